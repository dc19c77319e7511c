// State files in a real directory: missing, damaged, older and unreadable ones, and the order of writes.
import { mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Type } from 'typebox';
import { expect, onTestFinished, test } from 'vitest';
import { openStateFile } from '../../../../agent/privileged/host/state-file.ts';
import { systemFilesystem as filesystem } from '../../../../shared/runtime/filesystem.ts';

const numbers = { name: 'numbers.json', schema: Type.Array(Type.Number()), ifDamaged: 'throw' } as const;

function newEdges() {
  const stateDirectory = mkdtempSync(join(tmpdir(), 'mortar-state-'));
  onTestFinished(() => rmSync(stateDirectory, { recursive: true }));
  return { filesystem, stateDirectory };
}

test('the last value stays, and only root reads it', async () => {
  const file = openStateFile(newEdges(), { ...numbers, name: 'a/b/numbers' });
  expect(await file.read()).toBeNull();
  await Promise.all([file.write(Array(100_000).fill(1)), file.write([2])]);
  expect([await file.read(), statSync(file.path).mode & 0o777]).toEqual([[2], 0o600]);
  await file.remove();
  expect(await file.read()).toBeNull();
  await file.write([2]);
  expect(await file.read()).toEqual([2]);
});

test('the same value is written once, unless that has failed', async () => {
  const file = openStateFile(newEdges(), numbers);
  mkdirSync(file.path);
  await expect(file.write([1])).rejects.toThrow(/cannot write/);
  rmSync(file.path, { recursive: true });
  await file.write([1]);
  const { ino } = statSync(file.path);
  await file.write([1]);
  expect(statSync(file.path).ino).toBe(ino);
});

test.each([
  ['[1,', {}, /numbers.json is damaged/],
  ['["one"]', {}, /numbers.json\/0 must be number/],
  ['[1, 2, 3]', { maxBytes: 4 }, /more than 4/],
])('%s with %o is damaged', async (text, options, reason) => {
  const edges = newEdges();
  writeFileSync(join(edges.stateDirectory, numbers.name), text);
  await expect(openStateFile(edges, { ...numbers, ...options }).read()).rejects.toThrow(reason);
  expect(await openStateFile(edges, { ...numbers, ...options, ifDamaged: 'ignore' }).read()).toBeNull();
});

test('a file that cannot be read is never taken as missing', async () => {
  const file = openStateFile(newEdges(), { ...numbers, ifDamaged: 'ignore' });
  mkdirSync(file.path);
  await expect(file.read()).rejects.toThrow(/cannot read/);
});

test('an older form is converted before the check', async () => {
  const file = openStateFile(newEdges(), { ...numbers, upgrade: (stored) => [stored].flat() });
  writeFileSync(file.path, '7');
  expect(await file.read()).toEqual([7]);
});
