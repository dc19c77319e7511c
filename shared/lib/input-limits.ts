// The limits of everything that users give to Mortar as a file or a request, PURE. They are the same at every entrance.
import { formatBytes } from './bytes.ts';

export const inputLimits = {
  /** More than the export of a cluster of the design size. */
  bytes: 4 * 1024 * 1024,
  /** Tables and lists within each other. Mortar's own files have at most 8 levels. */
  depth: 32,
  /** No valid declaration has more in 4 MiB of JSON, the form in which it is sent. */
  keys: 400_000,
  /** The same for all lists together. */
  entries: 1_050_000,
  /** Entries of one list. No schema takes more. */
  width: 10_000,
  /** Of one key. YAML itself takes no longer one before a colon. */
  keyChars: 1_024,
  /** Of all keys above a key together. They are repeated in the whole name of each option below them. */
  prefixChars: 256,
  /** Of one value: a list of 2,000 hosts with the longest names. The patterns of schemas run out of stack in far longer ones. */
  textChars: 520_000,
  /** The search for mistakes ends here, because a suggestion costs far more than a valid value. */
  problems: 20,
} as const;

/** For reading one YAML text. The parser needs about 1 KiB for each key or list entry. */
export interface YamlLimits {
  readonly heapBytes: number;
  /** Including the wait for other texts. */
  readonly timeMs: number;
}

export const yamlLimits = {
  /** Enough for twice the design size. The heap fits within the `MemoryMax` of its unit, and the API closes a silent connection after 60 s. */
  coordinator: { heapBytes: 512 * 1024 ** 2, timeMs: 45_000 },
  /** Enough for every valid declaration. */
  command: { heapBytes: 2048 * 1024 ** 2, timeMs: 300_000 },
} as const satisfies Record<string, YamlLimits>;

/** Returns the sentence for an input called `name` that has too many bytes. */
export function describeTooLarge(name: string): string {
  return `${name} has more than ${formatBytes(inputLimits.bytes)}`;
}

/** As `flatMap`, but it stops when there are enough problems. */
export function firstProblems<Item, Problem>(
  items: readonly Item[],
  problemsOf: (item: Item, index: number) => readonly Problem[],
): Problem[] {
  return items.values().flatMap(problemsOf).take(inputLimits.problems).toArray();
}
