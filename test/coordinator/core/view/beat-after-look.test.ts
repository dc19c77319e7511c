// Whether a beat or a report knows better how full a disk is: not what came last, but what was seen last.
import { expect, test } from 'vitest';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { buildState, GiB, morning, onServer, seenValue } from '../../../support/clusters/cluster-builder.ts';

const cluster = {
  servers: { gluster1: { b1: { freePercent: 50 } } },
  volumes: { vol1: { kind: 'distribute' as const, bricks: ['gluster1:b1/vol1'] } },
};

test('a beat knows better than a later report whose disks were looked at before it, and not about bricks that were looked at since', () => {
  const change = onServer('gluster1', ({ filesystems }) => ({
    filesystems: { kind: 'seen', seenAt: morning - 20_000, value: seenValue(filesystems) },
  }));
  const state = buildState(cluster, { change });
  const [server] = state.servers.values();
  const { filesystems, bricks } = server!.beat!;
  const beat = {
    ...server!.beat!,
    filesystems: filesystems.map((moved) => ({ ...moved, freeBytes: 7 * GiB })),
    bricks: bricks.map((brick) => ({ ...brick, isUp: false })),
  };
  const servers = new Map([[server!.name, { ...server!, beat, beatAt: morning - 900 }]]);
  const [seen] = viewCluster({ ...state, servers }, morning).servers;
  expect([seen?.filesystems[0]?.freeBytes, seen?.bricks[0]?.isUp]).toEqual([7 * GiB, true]);
});
