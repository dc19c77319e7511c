// The files that the releases have left on a server open whole, and those of a newer Mortar are refused.
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readIdentity } from '../../../agent/link/identity.ts';
import { openBundleStore } from '../../../agent/privileged/configuration/bundle-store.ts';
import { withDeadDisks } from '../../../agent/privileged/disks/dead-disks.ts';
import { readKnownDisks } from '../../../agent/privileged/disks/known-disks.ts';
import { openEpochStore } from '../../../agent/privileged/host/epoch-store.ts';
import { openStateDirectory } from '../../../agent/privileged/host/open-state-directory.ts';
import { openJournal } from '../../../agent/privileged/orders/journal.ts';
import { readMemory } from '../../../agent/privileged/work/crash/crash-watch.ts';
import { readFolder } from '../../../agent/privileged/work/saved/read-folder.ts';
import { systemFilesystem as filesystem } from '../../../shared/runtime/filesystem.ts';
import { runTaskHere } from '../../support/agent/run-task.ts';
import { releasedState, releases } from '../../support/runtime/released-state.ts';

const edges = { filesystem, runTask: runTaskHere };

test.each(releases)(
  'the orders, the epoch, the configuration and the disks of %s are known',
  async (release) => {
    const stateDirectory = join(releasedState(release), 'privileged');
    const textOf = (name: string): string =>
      existsSync(join(stateDirectory, name)) ? readFileSync(join(stateDirectory, name), 'utf8') : '[]';
    const ends = textOf('journal.jsonl')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
      .filter(({ kind }) => kind === 'end');
    await openStateDirectory(filesystem, stateDirectory);
    expect(textOf('format')).toBe('1\n');

    const journal = await openJournal(filesystem, stateDirectory);
    await journal.close();
    expect([journal.dropped, ends.length > 0]).toEqual([0, true]);
    for (const { outcome } of ends)
      expect(journal.find(outcome.orderId)).toMatchObject({ kind: 'ended', outcome });
    expect((await openEpochStore(filesystem, stateDirectory)).highest()).toBe(1);
    expect((await openBundleStore(filesystem, stateDirectory)).newest()?.bundle).toEqual(
      JSON.parse(textOf('bundle').split('\n')[0] ?? ''),
    );
    expect(await readKnownDisks({ filesystem, stateDirectory })).toEqual(
      JSON.parse(textOf('brick-disks.json')),
    );
  },
);

test('a crash and a dead disk of f56c6e5 are remembered', async () => {
  const edges = {
    filesystem,
    stateDirectory: join(releasedState('f56c6e5'), 'privileged'),
    procDirectory: '/proc',
  };
  expect((await readMemory(edges))?.bricks.filter(({ crash }) => crash)).toMatchObject([
    { path: '/bricks/d4/mail' },
  ]);
  const readMounts = async () => ({ mountAt: () => ({}) });
  const disks = withDeadDisks({ ...edges, readMounts } as unknown as Parameters<typeof withDeadDisks>[0]);
  expect(await disks.dead?.()).toMatchObject([{ mountPoint: '/bricks/d3' }]);
});

test('the notes of 207a20b are completed once, and keep their times', async () => {
  const place = { root: join(releasedState('207a20b'), 'saved'), folder: 'mail' };
  const folder = join(place.root, place.folder);
  const list = async () => [...(await readFolder(edges, place)).values()].map(({ part }) => part);
  const notes = () =>
    readdirSync(folder)
      .filter((name) => name.endsWith('.json'))
      .sort()
      .map((name) => JSON.parse(readFileSync(join(folder, name), 'utf8')));
  const before = notes();
  const first = await list();
  expect(first.map(({ type, holds }) => `${type} ${holds}`)).toEqual([
    'directory content',
    'file content',
    'symlink content',
    'null attributes',
  ]);
  expect(notes()).toMatchObject(before.map((note, at) => ({ ...note, format: 2, holds: first[at]?.holds })));
  expect(await list()).toEqual(first);
});

test('a note stays as it is while its archive cannot be read', async () => {
  const place = { root: join(releasedState('207a20b'), 'saved'), folder: 'mail' };
  const name = 'harbour.mkv.8162e8ef7dfa9927';
  const archive = join(place.root, place.folder, `${name}.tar`);
  renameSync(archive, `${archive}.good`);
  writeFileSync(archive, 'damaged');
  expect((await readFolder(edges, place)).get(name)?.part.holds).toBe('nothing');
  renameSync(`${archive}.good`, archive);
  expect((await readFolder(edges, place)).get(name)?.part.holds).toBe('content');
});

test.each<[string, string, (state: string) => Promise<unknown>]>([
  ['privileged/format', '9\n', (state) => openStateDirectory(filesystem, join(state, 'privileged'))],
  ['identity.json', '{"format": 9}', (state) => readIdentity(join(state, 'identity.json'))],
  [
    'saved/mail/new.json',
    '{"format": 9}',
    (state) => readFolder(edges, { root: join(state, 'saved'), folder: 'mail' }),
  ],
])('%s of a newer Mortar is refused, and stays', async (name, text, open) => {
  const state = releasedState('f56c6e5');
  writeFileSync(join(state, name), text);
  await expect(open(state)).rejects.toThrow(
    /written by a newer Mortar \(its format is 9.*install that version/,
  );
  expect(readFileSync(join(state, name), 'utf8')).toBe(text);
});
