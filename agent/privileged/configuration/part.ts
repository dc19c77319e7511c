// The interface of a part of the configuration: it compares the machine with the bundle, and writes the difference. The reconciler handles
// manual edits, in the same way for all parts.
import { describeError, MortarError } from '../../../shared/lib/errors.ts';
import type { BundleContent } from '../../../shared/model/configuration/bundle.ts';
import type { PartFacts } from '../../../shared/model/configuration/configuration-state.ts';
import type { PartKind } from '../../../shared/model/configuration/part-kinds.ts';

export interface Wanted<K extends PartKind> {
  /** The part's content in the bundle; undefined if the bundle does not include it, and nothing of Mortar's should exist. */
  readonly content: BundleContent[K];
  /** The generation of that bundle. */
  readonly generation: number;
}

export type PartLook<K extends PartKind> = {
  /** Additional facts for the report. */
  readonly facts: PartFacts<K>;
} & (
  | { readonly kind: 'as-wanted' }
  /** Written but not confirmed yet; the reconciler does nothing. */
  | { readonly kind: 'pending' }
  /** `- ` lines are missing, `+ ` lines are present instead. */
  | { readonly kind: 'differs'; readonly difference: string[] }
  /** Must not be written, with the reason. */
  | { readonly kind: 'refused'; readonly sentence: string }
);

export interface Part<K extends PartKind> {
  /** The name for logs, such as `/etc/hosts`. */
  readonly name: string;
  /** Set if a manual change is reverted even where the bundle only wants it reported. */
  readonly isAlwaysRepaired?: true;
  /** Called once at the start if an earlier process accepted a bundle: completes or reverts unfinished work. */
  begin(): Promise<void>;
  /** Compares the machine with `wanted` and changes nothing. Does not throw for any state of the machine. Ends within some seconds. */
  look(wanted: Wanted<K>): Promise<PartLook<K>>;
  /** Applies `wanted`. Returns null on success, else the reason. After a crash, the next `begin` and `look` continue from there. */
  write(wanted: Wanted<K>): Promise<string | null>;
  /** Starts no more work; resolves when nothing is in progress. */
  stop(): Promise<void>;
}

/** Returns an operating error of a look as its result. Other errors are thrown again. */
export function refusedBy<F>(error: unknown, facts: F): { kind: 'refused'; sentence: string; facts: F } {
  if (!(error instanceof MortarError)) throw error;
  return { kind: 'refused', sentence: describeError(error), facts };
}
