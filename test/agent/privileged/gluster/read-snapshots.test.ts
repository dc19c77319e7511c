// Reads snapshots from files as glusterd 10.3 writes them, and deletes only the one that was meant.
import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { beforeEach, expect, test, vi } from 'vitest';
import { readSnapshots } from '../../../../agent/privileged/gluster/read-snapshots.ts';
import { runStep } from '../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../agent/privileged/orders/table.ts';
import type { Step, StepOf } from '../../../../shared/model/plan/step.ts';
import { systemClock } from '../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';

const id = 'f96d7742-ea47-4996-8224-ee3173312638';
let edges: VerbEdges;

beforeEach(async () => {
  const storeDirectory = await mkdtemp(join(tmpdir(), 'mortar-snapshots-'));
  await mkdir(join(storeDirectory, 'snaps'));
  await writeFile(join(storeDirectory, 'snaps/missed_snaps_list'), '');
  // With this clock, each file is old enough to be cached.
  const clock = { ...systemClock, now: () => Date.now() + 60_000 };
  edges = { storeDirectory, clock, filesystem: systemFilesystem } as VerbEdges;
  return () => rm(storeDirectory, { recursive: true });
});

async function store(
  name: string,
  { status = 2, desc = 'mine', time = '1798890290', volumeStatus = 2 } = {},
) {
  const directory = join(edges.storeDirectory, 'snaps', name, 'cfe6f52fc8de45918532ba73178ae7ec');
  await mkdir(directory, { recursive: true });
  await writeFile(
    join(directory, '../info'),
    `snap-id=${id}\nstatus=${status}\nsnap-restored=0\ndesc=${desc}\ntime-stamp=${time}\n`,
  );
  await writeFile(join(directory, 'info.tmp'), `type=0\nstatus=${volumeStatus}\nparent_volname=films\n`);
  await rename(join(directory, 'info.tmp'), join(directory, 'info'));
}

const read = async () => (await readSnapshots(edges)).get('films');

test('finished snapshots are listed by age, and only the mark makes one scheduled', async () => {
  await store('a', { desc: 'Scheduled by Mortar' });
  await store('scheduled-films', { time: '5' });
  await store('unfinished', { status: 1 });
  expect(await read()).toEqual([
    { name: 'scheduled-films', id, createdAt: 5000, isScheduled: false, isActive: false },
    { name: 'a', id, createdAt: 1_798_890_290_000, isScheduled: true, isActive: false },
  ]);
});

test('an activation and a deletion are noticed', async () => {
  await store('a');
  await read();
  // The resolution of timestamps.
  await delay(20);
  await store('a', { volumeStatus: 1 });
  expect(await read()).toMatchObject([{ isActive: true }]);
  await rm(join(edges.storeDirectory, 'snaps/a'), { recursive: true });
  expect(await read()).toBeUndefined();
});

test('a damaged file is an error, and not a missing snapshot', async () => {
  await store('a', { time: '' });
  await expect(read()).rejects.toThrow('time-stamp');
});

test.each([
  ['another one of the same name', 'a', 'an earlier id', 'done'],
  ['one whose name means all of them', 'all', id, 'refused'],
])('no command deletes %s', async (_, snapshot, snapshotId, kind) => {
  await store(snapshot);
  const step = {
    kind: 'delete-snapshot',
    volume: 'films',
    snapshot,
    snapshotId,
  } as StepOf<'delete-snapshot'>;
  expect(await runStep(step, edges)).toMatchObject({ kind });
});

test.each([
  ['the schedule keeps', { unlessActive: true }, 'refused', 0],
  ['an operator deletes', {}, 'done', 1],
])('%s a snapshot that is activated at the last moment', async (_, choice, kind, commands) => {
  await store('a');
  const step = { kind: 'delete-snapshot', volume: 'films', volumeId: id, snapshot: 'a', snapshotId: id };
  const gluster = {
    readVolume: () => store('a', { volumeStatus: 1 }).then(() => ({ id })),
    change: vi.fn(async () => {
      await rm(join(edges.storeDirectory, 'snaps/a'), { recursive: true });
      return { kind: 'accepted' };
    }),
  };
  const result = await runStep({ ...step, ...choice } as Step, { ...edges, gluster } as unknown as VerbEdges);
  expect(result).toMatchObject({ kind });
  expect(gluster.change).toHaveBeenCalledTimes(commands);
});
