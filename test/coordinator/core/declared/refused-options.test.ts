// Options that Gluster refuses for a volume: all of them, or once it was started.

import { expect, test } from 'vitest';
import { previewDeclared } from '../../../../coordinator/core/declared/preview-declared.ts';
import { atOnce } from '../../../../shared/lib/in-parts.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { describeStep } from '../../../../shared/model/plan/step.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { activate, createPool } from '../../../support/plans/simulated-pool.ts';

const whole: ClusterSpec = { servers: alikeServers(3, { b1: {}, b2: {} }), volumes: {} };

/** A volume with these options, declared on three servers. */
function declaredWith(options: Record<string, string>): DeclaredCluster {
  const machines = declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2', gluster3: '10.0.0.3' });
  const volume = { name: 'vol1' as VolumeName, type: 'replica 3', subvolumes: 1, tags: [], options };
  return { ...machines, volumes: [volume] };
}

const preview = (declared: DeclaredCluster, cluster: ClusterSpec) =>
  atOnce(previewDeclared(buildState(cluster, declaring(declared)), morning));

test('what Gluster takes before the first start alone is set on a new volume, and refused for one that was started', () => {
  const declared = declaredWith({ 'storage.linux-aio': 'on', 'cluster.granular-entry-heal': 'on' });
  const { pieces, problems } = preview(declared, whole);
  expect(problems).toEqual([]);
  expect(pieces[0]?.plan?.steps.map(describeStep)).toContain('set storage.linux-aio of vol1 to on');
  const bricks = [1, 2, 3].map((n) => `gluster${n}:b1/x`);
  const there: ClusterSpec = { ...whole, volumes: { vol1: { kind: 'replicate', members: 3, bricks } } };
  expect(preview(declared, there).problems).toEqual([
    {
      pointer: '/volumes/0/options/cluster.granular-entry-heal',
      sentence:
        'Gluster takes cluster.granular-entry-heal only before the first start of a volume; to change it now: gluster volume heal vol1 granular-entry-heal enable',
    },
    {
      pointer: '/volumes/0/options/storage.linux-aio',
      sentence:
        'Gluster takes storage.linux-aio only before the first start of a volume; to change it now: gluster volume stop vol1, then gluster volume set vol1 storage.linux-aio on, then gluster volume start vol1',
    },
  ]);
});

test.each(['5 GB', '30%'])(
  'a reserve of "%s" is planned as Gluster keeps it, without white space',
  (reserve) => {
    const { pieces, problems } = preview(declaredWith({ 'storage.reserve': reserve }), whole);
    expect(problems).toEqual([]);
    const steps = pieces[0]?.plan?.steps.map(describeStep);
    expect(steps).toContain(`set storage.reserve of vol1 to ${reserve.replace(' ', '')}`);
  },
);

test('how df shows a quota is set once there is one, and told until then', () => {
  const declared = declaredWith({ 'features.quota-deem-statfs': 'off' });
  const pool = createPool(whole);
  for (let turn = 0; turn < 100; turn += 1) {
    activate(pool, declaring(declared));
    pool.now += 1000;
  }
  expect(activate(pool, declaring(declared)).findings.map(({ sentence }) => sentence)).toEqual([
    'Gluster takes features.quota-deem-statfs of vol1 only while it has a quota: gluster volume quota vol1 enable',
  ]);
  const { vol1 } = pool.cluster.volumes;
  expect(vol1?.status).toBe('started');
  expect(vol1?.options?.['features.quota-deem-statfs']).toBeUndefined();
  const bricks = [1, 2, 3].map((n) => `gluster${n}:b1/x`);
  const options = { 'features.quota': 'on', 'features.quota-deem-statfs': 'on' };
  const withQuota = { kind: 'replicate', members: 3, bricks, options } as const;
  const { pieces } = preview(declared, { ...whole, volumes: { vol1: withQuota } });
  expect(pieces[0]?.plan?.steps.map(describeStep)).toEqual(['set features.quota-deem-statfs of vol1 to off']);
});
