// What is refused while GlusterFS 10 and 11 would share a pool.
import { expect, test } from 'vitest';
import { createVolumeRule } from '../../../../coordinator/core/execution/rules/brick-rules.ts';
import { probePeerRule } from '../../../../coordinator/core/execution/rules/probe-peer-rule.ts';
import { compareVolume } from '../../../../coordinator/core/goals/compare-volume.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { assess } from '../../../../coordinator/core/hazards/assess.ts';
import { foreseeOutage } from '../../../../coordinator/core/maintenance/foresee-outage.ts';
import { inMixedPools } from '../../../../coordinator/core/pool/mixed-versions.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName, VolumeName } from '../../../../shared/model/names.ts';
import { alikeServers, buildState, morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { gluster } from '../../../support/reports/section-changes.ts';
import { all } from '../health/cause-states.ts';

const servers = alikeServers(2, { b1: {} });
const upgraded = (names: string[]) =>
  all(
    ...names.map((name) =>
      onServer(
        name,
        gluster(() => ({ version: '11.1' })),
      ),
    ),
  );

test.each([
  [['gluster2'], 'failed'],
  [['gluster1'], 'absent'],
  [['gluster1', 'gluster2'], 'absent'],
])('with version 11 on %j, the probe of gluster2 is %s before its order', (names, kind) => {
  const volumes = { vol1: { kind: 'distribute' as const, bricks: ['gluster1:b1/vol1'] } };
  const cluster = viewCluster(
    buildState({ servers, volumes, pools: [] }, { change: upgraded(names) }),
    morning,
  );
  const step = {
    kind: 'probe-peer',
    server: 'gluster1' as ServerName,
    name: 'gluster2' as ServerName,
    peer: null,
  } as const;
  expect(probePeerRule.observe(step, cluster, {} as never)).toMatchObject({ kind });
});

test.each([
  [['gluster2'], 'vol1 cannot be created now: the pool runs both GlusterFS 10 and 11'],
  [['gluster1', 'gluster2'], 'vol1 can be created'],
])('with version 11 on %j, %s', (names, sentence) => {
  const name = 'vol1' as VolumeName;
  const volumes = [{ name, type: 'replica 2', subvolumes: 1, tags: [], options: {} }];
  const declared = declaring({ ...declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' }), volumes });
  const state = buildState({ servers, volumes: {} }, { ...declared, change: upgraded(names) });
  expect(previewRequest(state, { kind: 'create-volume', volume: name }, morning)).toMatchObject({
    decision: { sentence: expect.stringContaining(sentence) },
  });
});

test.each([
  { kind: 'disperse', names: ['gluster2'], isHeld: true, failsNow: true },
  { kind: 'disperse', names: ['gluster4'], isHeld: true, failsNow: false },
  { kind: 'disperse', names: [], isHeld: false, failsNow: false },
  { kind: 'replicate', names: ['gluster2'], isHeld: false, failsNow: false },
] as const)(
  '$kind on three of four servers, with version 11 on $names',
  ({ kind, names, isHeld, failsNow }) => {
    const bricks = [1, 2, 3].map((server) => `gluster${server}:b1/vol1`);
    const options = { 'user.mortar-check-clients': 'off' };
    const vol1 = { kind, members: 3, redundancy: kind === 'disperse' ? 1 : 0, bricks, options };
    const state = buildState(
      { servers: alikeServers(4, { b1: {} }), volumes: { vol1 } },
      { change: upgraded([...names]) },
    );
    const cluster = viewCluster(state, morning);
    const volume = cluster.volumes[0]!;
    const hazards = assess({ state, cluster, volume });
    const warns = (sentences: readonly string[]) => sentences.join().includes('both GlusterFS 10 and 11');
    expect(warns(hazards.waits('layout'))).toBe(isHeld);
    expect(warns(hazards.risks('replace').map((risk) => risk.sentence))).toBe(isHeld);
    const { effects } = foreseeOutage(state, cluster, cluster.servers[0]!);
    expect(warns(effects)).toBe(failsNow);
    expect(effects.join().includes('must be stopped first')).toBe(kind === 'disperse' && !failsNow);
    const declared = { name: volume.volume.name, type: 'replica 3', tags: [], options: {} };
    const stopped = { ...volume, volume: { ...volume.volume, status: 'stopped' as const } };
    expect(hazards.findings().map(({ code }) => code)).toEqual(failsNow ? ['brick-versions-differ'] : []);
    expect(assess({ state, cluster, volume: stopped }).findings()).toEqual([]);
    const { told } = compareVolume({ state, cluster, volume: stopped }, declared);
    expect(told.join().includes('once all its servers run GlusterFS 11')).toBe(failsNow);
  },
);

const mixedPool = buildState({ servers, volumes: {} }, { change: upgraded(['gluster2']) });

test('a plan that has started before the upgrade creates no volume', () => {
  const step = { kind: 'create-volume', server: 'gluster1', volume: 'vol1', bricks: [] };
  expect(createVolumeRule.whyNotYet(step as never, viewCluster(mixedPool, morning))).toContain(
    'both GlusterFS 10 and 11',
  );
});

test('a pool stays mixed while its servers are offline', () => {
  const nextDay = viewCluster(mixedPool, morning + 86_400_000);
  expect([...inMixedPools(nextDay.servers)]).toEqual(['gluster1', 'gluster2']);
});
