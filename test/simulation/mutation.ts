// A bug that is planted to prove that the simulation finds it.
import type { FocusName } from './focuses.ts';

export interface Mutation {
  readonly name: string;
  readonly file: string;
  /** The text to replace, which must occur once in the file, and its replacement. */
  readonly find: string;
  readonly replace: string;
  /** The laws that the bug violates; a failure must name one of them. */
  readonly laws: readonly string[];
  /** A run that finds the bug. A change of Mortar changes every run, so a rare bug needs a focus in which other seeds find it too. */
  readonly foundBy: { readonly seed: number; readonly focus?: FocusName };
}
