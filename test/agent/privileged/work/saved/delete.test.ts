// Deletes saved parts in a real folder.
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { deleteParts } from '../../../../../agent/privileged/work/saved/saved.ts';
import type { ServerName } from '../../../../../shared/model/names.ts';
import { type Filesystem, systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';

/** Lists 40,000 other archives first. */
const crowded = {
  ...systemFilesystem,
  opendir: async (path: string) =>
    (async function* () {
      for (let count = 0; count < 40_000; count += 1) yield { name: `other${count}.tar` };
      yield* await systemFilesystem.opendir(path);
    })(),
} as Filesystem;

function listOf(...names: string[]): string {
  const archives = names.map((name, index) => ({ index, archive: `${name}.tar` }));
  return JSON.stringify({ path: '/b', shards: { gfid: '00000000-0000-0000-0000-000000000002', archives } });
}

test('a crowded folder loses the named parts, and only those that were there count', async () => {
  const root = mkdtempSync(join(tmpdir(), 'mortar-saved-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, 'films'));
  const files = {
    'a.json': listOf('s1', 's2'),
    'b.json': listOf('s2'),
    's1.tar': '',
    's2.tar': '',
    'c.tar': '',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, 'films', name), text);
  const parts = ['a', 'c', 's2', 'gone'].map((name) => ({ folder: 'films', name }));
  const step = {
    kind: 'delete-saved' as const,
    server: 'gluster1' as ServerName,
    parts: [...parts, { folder: 'missing', name: 'a' }],
  };
  const count = await deleteParts(step, root, crowded);
  expect(readdirSync(join(root, 'films')).sort()).toEqual(['b.json', 's2.tar']);
  expect([count, await deleteParts(step, root, crowded)]).toEqual([2, 0]);
});
