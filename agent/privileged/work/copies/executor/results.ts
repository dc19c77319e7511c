// The result of the work on each file of a step. A problem with one file does not stop the work on the others.
import { AssertionError } from '../../../../../shared/lib/assert.ts';
import { describeError, MortarError } from '../../../../../shared/lib/errors.ts';
import { shortenText } from '../../../../../shared/lib/printed-commands.ts';
import type { Applied } from '../../verb.ts';

/**
 * open: a client has the file open. outdated: it is no longer as the operator has seen it, so the approval does not hold. late: the step
 * has no time left for it. failed: anything else.
 */
export type Reason = 'open' | 'outdated' | 'late' | 'failed';

/** Gives up on one file. */
export class Leave extends MortarError {
  readonly reason: Reason;

  constructor(why: string, reason: Reason) {
    super('conflict', why);
    this.reason = reason;
  }
}

export function leave(why: string, reason: Reason = 'failed'): never {
  throw new Leave(why, reason);
}

export function leaveOutdated(what: string): never {
  return leave(`${what} since the preview: run mortar repair again`, 'outdated');
}

interface File {
  /** Its name in messages. */
  readonly path: string;
}

export interface Left<F extends File = File> {
  readonly kind: 'left';
  readonly file: F;
  readonly reason: Reason;
  readonly error: unknown;
}

/** `needless`: there was nothing to do, as after an earlier attempt. */
export type Result<F extends File = File, T = unknown> =
  | { readonly kind: 'done'; readonly file: F; readonly value: T }
  | { readonly kind: 'needless'; readonly file: F }
  | Left<F>;

/** Null from `use` means `needless`, and an error `left`. */
export async function tryEach<F extends File, T>(
  files: readonly F[],
  use: (file: F) => Promise<T | null>,
): Promise<Result<F, T>[]> {
  const results: Result<F, T>[] = [];
  for (const file of files) {
    try {
      const value = await use(file);
      results.push(value === null ? { kind: 'needless', file } : { kind: 'done', file, value });
    } catch (error) {
      if (error instanceof AssertionError) throw error;
      results.push({ kind: 'left', file, reason: error instanceof Leave ? error.reason : 'failed', error });
    }
  }
  return results;
}

export function valuesOf<T>(results: readonly Result<File, T>[]): T[] {
  return results.flatMap((result) => (result.kind === 'done' ? [result.value] : []));
}

/** With a `reason`, only the files that were left for it. */
export function leftOf<F extends File>(results: readonly Result<F>[], reason?: Reason): Left<F>[] {
  const left = results.filter((result) => result.kind === 'left');
  return left.filter((each) => reason === undefined || each.reason === reason);
}

/** For a step that ends at its first problem: throws that, or returns the values. */
export function expectDone<T>(results: readonly Result<File, T>[]): T[] {
  for (const { error } of leftOf(results)) throw error;
  return valuesOf(results);
}

/** A sentence for each file that was left. A path can be longer than a whole outcome, and an error can repeat it. */
export function problemsOf(results: readonly Result[]): string[] {
  return leftOf(results).map(
    ({ file, error }) => `${shortenText(file.path, 300)}: ${shortenText(describeError(error), 1_000)}`,
  );
}

/** The outcome of a step that fails if it has left a file. */
export function conclude(done: string, results: readonly Result[]): Applied {
  const problems = problemsOf(results);
  if (problems.length === 0) return { kind: 'begun', message: done };
  return { kind: 'failed', message: `${done}, but not ${problems.join('; ')}` };
}

/** An outcome has little room. */
export function firstOf(sentences: readonly string[], most = 8): string {
  const more = sentences.length > most ? [`and ${sentences.length - most} more`] : [];
  return [...sentences.slice(0, most), ...more].join('; ');
}
