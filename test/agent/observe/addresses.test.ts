// The addresses that a server says are its own.
import { expect, test } from 'vitest';
import { observeAddresses } from '../../../agent/observe/names.ts';

test('are those by which others could reach it, in one order', async () => {
  const all = ['::1', 'fe80::1', '10.77.0.9', 'fd00::1', '127.0.0.1', '10.77.0.10'];
  const observer = observeAddresses({ localAddresses: () => new Set(all) });
  expect(await observer.look()).toEqual(['10.77.0.10', '10.77.0.9', 'fd00::1']);
});
