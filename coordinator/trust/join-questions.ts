// The questions that the join port answers: those of servers, and those of other coordinators.

import type { Static, TSchema } from 'typebox';
import { Compile } from 'typebox/compile';
import { MortarError } from '../../shared/lib/errors.ts';
import { jsonIn } from '../../shared/lib/json-in.ts';

/** By path. Each gets the body of a request. */
export type Questions = Record<string, (text: string) => Promise<object>>;

export function question<T extends TSchema>(schema: T, ask: (body: Static<T>) => Promise<object>) {
  const valid = Compile(schema);
  return async (text: string): Promise<object> => {
    const body = jsonIn(text);
    if (!valid.Check(body)) throw new MortarError('bad-input', 'the question does not fit its form');
    return ask(body as Static<T>);
  };
}
