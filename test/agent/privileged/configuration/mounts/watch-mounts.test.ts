// Whether mounts answer: each is asked once at a time, and one that hangs blocks no caller.
import { expect, test } from 'vitest';
import {
  type ProbeAnswer,
  probeMount,
} from '../../../../../agent/privileged/configuration/mounts/probe-mount.ts';
import { createMountWatch } from '../../../../../agent/privileged/configuration/mounts/watch-mounts.ts';
import { createMountTable } from '../../../../../shared/lib/mount-table.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

const root = '1 0 8:1 / / rw - ext4 /dev/sda1 rw\n';
const line = (id: number, at: string, type = 'fuse.glusterfs', source = 'alpha:/films') =>
  `${id} 1 0:${id} / ${at} rw - ${type} ${source} rw\n`;

function setUp(text: string) {
  const clock = createManualClock(1_000_000);
  const asked: string[] = [];
  const pending = new Map<string, (answer: ProbeAnswer) => void>();
  const world = { text, hanging: new Set<string>(), failing: new Map<string, string>() };
  const watch = createMountWatch({
    findConnections: async () => new Map(),
    clock,
    readMounts: async () => createMountTable(world.text),
    probeMount(mountPoint) {
      asked.push(mountPoint);
      if (world.hanging.has(mountPoint)) return new Promise((resolve) => pending.set(mountPoint, resolve));
      const message = world.failing.get(mountPoint);
      return Promise.resolve(message === undefined ? { kind: 'answers' } : { kind: 'failed', message });
    },
  });
  const look = async () =>
    (await watch.look()).map(({ mountPoint, answer, since }) => [mountPoint, answer, since]);
  return { clock, asked, pending, world, watch, look };
}

test('only Gluster’s mounts are asked, and not those that glusterd makes for a moment', async () => {
  const mounts = [
    line(2, '/mnt/b'),
    line(3, '/mnt/a'),
    line(4, '/tmp/mntaB3xYz'),
    line(5, '/mnt/nfs', 'nfs4'),
    line(6, '/tmp/S13create-subdir-mounts.sh.WjBbBg'),
  ];
  const { look, asked } = setUp(root + mounts.join(''));
  expect(await look()).toEqual([
    ['/mnt/a', 'answers', 1_000_000],
    ['/mnt/b', 'answers', 1_000_000],
  ]);
  expect(asked.sort()).toEqual(['/mnt/a', '/mnt/b']);
});

test('one that hangs is silent since then, hides no other, and is not asked a second time', async () => {
  const { clock, look, world, asked, pending } = setUp(root + line(2, '/mnt/a') + line(3, '/mnt/b'));
  world.hanging.add('/mnt/a');
  const first = look();
  await clock.advance(5_000);
  expect(await first).toEqual([
    ['/mnt/a', 'silent', 1_000_000],
    ['/mnt/b', 'answers', 1_000_000],
  ]);
  await clock.advance(10_000);
  expect(await look()).toEqual([
    ['/mnt/a', 'silent', 1_000_000],
    ['/mnt/b', 'answers', 1_000_000],
  ]);
  expect(asked.filter((each) => each === '/mnt/a')).toHaveLength(1);
  world.hanging.clear();
  pending.get('/mnt/a')?.({ kind: 'failed', message: 'it was stopped because it did not respond' });
  await clock.advance(5_000);
  expect((await look())[0]).toEqual(['/mnt/a', 'answers', 1_020_000]);
});

test('a client that has ended is told apart from other errors', async () => {
  const { look, world } = setUp(root + line(2, '/mnt/a') + line(3, '/mnt/b'));
  world.failing.set(
    '/mnt/a',
    "stat: cannot read file system information for '/mnt/a': Transport endpoint is not connected",
  );
  world.failing.set('/mnt/b', "stat: cannot read file system information for '/mnt/b': Permission denied");
  expect((await look()).map(([, answer]) => answer)).toEqual(['disconnected', 'failing']);
});

test('a place that was remounted starts again', async () => {
  const { look, world, clock } = setUp(root + line(2, '/mnt/a'));
  await look();
  await clock.advance(60_000);
  world.text = root + line(9, '/mnt/a');
  expect(await look()).toEqual([['/mnt/a', 'answers', 1_060_000]]);
});

test('a real filesystem answers, and a directory that is not there fails', async () => {
  expect(await probeMount('/', 5_000)).toEqual({ kind: 'answers' });
  expect(await probeMount('/nonexistent', 5_000)).toEqual({
    kind: 'failed',
    message: expect.stringMatching(/No such file or directory$/),
  });
});
