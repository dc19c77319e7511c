// The checks that `force` makes GlusterFS skip, and when it is used.
import { expect, test } from 'vitest';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import { addCopies } from '../../../../../agent/privileged/work/volumes/add-copies.ts';
import type { AddCopies } from '../../../../../shared/model/plan/add-copies.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { runTaskWithoutHolds } from '../../../../support/agent/run-task.ts';

/** `a1 b1` are the bricks a:/1 and b:/1. The server `x` has its bricks down. */
const bricksIn = (text: string) =>
  text.split(' ').map(([host, disk]) => ({ host, path: `/${disk}`, isUp: host !== 'x' }));

async function add(present: string, added: string, volume: object = {}) {
  const bricks = bricksIn(present);
  const commands: string[] = [];
  const gluster = {
    readVolume: async () => ({
      name: 'v',
      id: 'id',
      status: 'started',
      replicaCount: 2,
      options: {},
      bricks,
      ...volume,
    }),
    readBricks: async () => bricks,
    change: async (words: string[]) => commands.push(words.join(' ')) && { kind: 'accepted' },
  };
  const edges = {
    gluster,
    filesystem: systemFilesystem,
    storeDirectory: '/nonexistent',
    runTask: runTaskWithoutHolds,
  };
  const step = { volume: 'v', volumeId: 'id', bricks: bricksIn(added), isArbiter: true };
  return {
    commands,
    ...(await addCopies.apply(step as unknown as AddCopies, edges as unknown as VerbEdges)),
  };
}

test.each([
  ['a1 b1', 'c1', 'c:/1'],
  ['a1 b1 b2 c2', 'c1 a2', 'c:/1 a:/2 force'],
])('%s gets %s', async (present, added, words) => {
  expect((await add(present, added)).commands).toEqual([`volume add-brick v replica 3 arbiter 1 ${words}`]);
});

test.each<[string, string, string, object?]>([
  ['x:/2 is down', 'a1 b1 a2 x2', 'c1 c2'],
  ['would be on the server of C:/2', 'a1 b1 b2 C2', 'c1 c3'],
  ['is a brick of v already', 'a1 b1 b2 c2', 'c2 a2'],
  ['has 4 bricks now', 'a1 b1 a2 b2', 'c1'],
  ['not replica 2', 'a1 b1', 'c1', { replicaCount: 1 }],
  ['only a started volume heals', 'a1 b1', 'c1', { status: 'stopped' }],
])('changes nothing with "%s"', async (words, present, added, volume) => {
  expect(await add(present, added, volume)).toMatchObject({
    commands: [],
    message: expect.stringContaining(words),
  });
});
