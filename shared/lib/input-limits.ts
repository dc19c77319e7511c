// The limits of everything that users give to Mortar as a file or a request, PURE. They are the same at every entrance.
import { formatBytes } from './bytes.ts';

export const inputLimits = {
  /** More than the export of a cluster of the design size. */
  bytes: 4 * 1024 * 1024,
  /** Tables and lists within each other. Mortar's own files have at most 8 levels. */
  depth: 32,
  /** The export of a cluster of the design size has half as many. */
  keys: 150_000,
  /** In all lists together: 1,000 volumes whose `allow` is as long as an option can be, and all mounts of 1,000 clients. */
  entries: 400_000,
  /** Keys of one table, or entries of one list. No schema takes more. */
  width: 10_000,
  /** Of a key together with those of its tables. */
  keyChars: 256,
  /** Of one value: a list of 2,000 hosts. The patterns of schemas run out of stack in far longer ones. */
  textChars: 100_000,
  /** Words, punctuation marks and line ends in YAML, whose parser needs about 400 bytes for each. */
  yamlWords: 400_000,
  /** The search for mistakes ends here, because a suggestion costs far more than a valid value. */
  problems: 20,
} as const;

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
