// Parses JSON from another process or from a file, and checks it against its schema. PURE.

import { describeError } from '../lib/errors.ts';
import { jsonIn } from '../lib/json-in.ts';
import type { Checker } from '../model/compile.ts';

export type CheckerOf<T> = Pick<Checker, 'Errors'> & { Check(value: unknown): value is T };

/** Returns the value in `text`, or one sentence about `what` that says why it is invalid. */
export function parseOrExplain<T>(
  what: string,
  checker: CheckerOf<T>,
  text: string,
): { ok: true; value: T } | { ok: false; sentence: string } {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    return { ok: false, sentence: `${what} is not JSON: ${describeError(error)}` };
  }
  if (checker.Check(value)) return { ok: true, value };
  return { ok: false, sentence: describeMismatch(what, checker, value) };
}

/** Returns the value in `text`; null if it is invalid. An error of `checker` is thrown, because callers discard invalid data. */
export function parseIfValid<T>(checker: CheckerOf<T>, text: string): T | null {
  const value = jsonIn(text);
  return checker.Check(value) ? value : null;
}

/** Names the first place at which `value` does not fit its schema. */
export function describeMismatch(what: string, checker: Pick<Checker, 'Errors'>, value: unknown): string {
  const [first] = checker.Errors(value);
  return `${what}${first?.instancePath ?? ''} ${first?.message ?? 'does not fit'}`;
}
