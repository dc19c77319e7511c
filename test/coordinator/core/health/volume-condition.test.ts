// How whole a volume is, by its worst subvolume.
import { expect, test } from 'vitest';
import { conditionOf } from '../../../../coordinator/core/health/volume-condition.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import {
  alikeServers,
  buildState,
  morning,
  type StateSpec,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';

const bricks = ['gluster1:b1/v', 'gluster2:b1/v', 'gluster3:b1/v'];
const copies: VolumeSpec = { kind: 'replicate', members: 3, bricks };

function condition(volume: VolumeSpec, down: string[] = [], spec: StateSpec = {}): string | null {
  const servers = alikeServers(3, { b1: {} });
  for (const name of down) servers[name] = { b1: { isDown: true } };
  const [seen] = viewCluster(buildState({ servers, volumes: { v: volume } }, spec), morning).volumes;
  const found = conditionOf(seen!);
  return found && [found.kind, found.sentence].join(': ');
}

test.each<[string, () => string | null, string | null]>([
  ['a volume with all of its bricks', () => condition(copies), 'healthy: '],
  [
    'a volume that lacks a copy',
    () => condition(copies, ['gluster2']),
    'degraded: subvolume 1 has 2 of 3 copies',
  ],
  [
    'a volume without a quorum',
    () => condition(copies, ['gluster2', 'gluster3']),
    'offline: subvolume 1 has 1 of 3 copies',
  ],
  [
    'the worst of several subvolumes',
    () => condition({ kind: 'distribute', bricks }, ['gluster2']),
    'offline: subvolume 2 has 0 of 1 copies',
  ],
  [
    'a brick in an unknown state',
    () => condition(copies, [], { silentMs: { gluster3: 60_000 } }),
    'unknown: no data about 1 of 3 bricks in subvolume 1',
  ],
  ['a volume that was stopped', () => condition({ ...copies, status: 'stopped' }), null],
])('%s', (_, ask, expected) => {
  expect(ask()).toBe(expected);
});
