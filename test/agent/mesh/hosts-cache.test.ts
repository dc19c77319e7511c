// Which lookups are repeated, with a real hosts file that is changed as editors and Mortar change it.
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { withHostsCache } from '../../../agent/mesh/hosts-cache.ts';
import { createManualClock } from '../../support/manual-clock.ts';

let directory: string;
let path: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'mortar-hosts-'));
  path = join(directory, 'hosts');
  writeFileSync(path, '10.0.0.1\tg1.example g1 # g2\n# 10.0.0.1 g3\n10.0.0.4 g4\n');
});
afterEach(() => rmSync(directory, { recursive: true }));

function cached() {
  const clock = createManualClock();
  const system = { address: '10.0.0.1', lookups: 0 };
  async function lookup(): Promise<string[]> {
    system.lookups += 1;
    return [system.address];
  }
  const resolver = withHostsCache({ lookup, localAddresses: () => new Set() }, clock, path);
  return { clock, system, resolver };
}

test.each([
  ['a name in the file', 'g1.example', 1],
  ['an alias', 'g1', 1],
  ['a name in a comment', 'g2', 3],
  ['a name in a disabled line', 'g3', 3],
  ['a name whose address comes from another source', 'g4', 3],
  ['a name that is not in the file', 'g5', 3],
])('lookups of %s', async (_, name, lookups) => {
  const { system, resolver } = cached();
  for (let turn = 0; turn < 3; turn += 1) expect(await resolver.lookup(name)).toEqual(['10.0.0.1']);
  expect(system.lookups).toBe(lookups);
});

function replace(text: string): void {
  writeFileSync(`${path}.new`, text);
  renameSync(`${path}.new`, path);
}

test.each([
  ['edited', (text: string) => writeFileSync(path, text)],
  ['replaced', replace],
])('resolves again each time the file is %s', async (_, write) => {
  const { system, resolver } = cached();
  await resolver.lookup('g1');
  for (const address of ['10.0.0.2', '10.0.0.3']) {
    system.address = address;
    write(`${address} g1\n`);
    await expect.poll(() => resolver.lookup('g1')).toEqual([address]);
  }
});

test('resolves again after 30 s', async () => {
  const { clock, system, resolver } = cached();
  await resolver.lookup('g1');
  await clock.advance(30_000);
  await resolver.lookup('g1');
  expect(system.lookups).toBe(2);
});

test('caches nothing without the file', async () => {
  rmSync(path);
  const { system, resolver } = cached();
  await resolver.lookup('g1');
  await resolver.lookup('g1');
  expect(system.lookups).toBe(2);
});
