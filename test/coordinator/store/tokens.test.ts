// The list of tokens that each activation reads is cached.
import { expect, test } from 'vitest';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';

test('the list of all tokens follows each change, and has no secret', () => {
  const { tokens } = openStore({ directory: ':memory:', log: recordLog().log });
  const token = {
    id: 'a1',
    name: 'nagios',
    role: 'viewer',
    createdAt: 1,
    createdBy: 'ann',
    expiresAt: 2,
  } as const;
  expect(tokens.all()).toEqual([]);
  tokens.add({ ...token, secretHash: 'f'.repeat(64) });
  expect(tokens.all()).toEqual([token]);
  tokens.remove(token.id);
  expect(tokens.all()).toEqual([]);
});
