// cluster.lookup-optimize is off before the layout changes under clients that mount a directory.

import { expect, test } from 'vitest';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { alikeServers, buildState, morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { sampleMount } from '../../../support/reports/sample-mount.ts';
import { bricks } from '../../../support/reports/section-changes.ts';
import { seen } from '../health/finding-cases.ts';

const name = 'films' as VolumeName;
const sharded = { 'features.shard': 'on' };
const on = { 'cluster.lookup-optimize': 'on' };

test.each([
  ['alpha:/films/', {}, {}, { turnsOff: true, isReported: false }],
  ['fd00::1:films/a', {}, {}, { turnsOff: true, isReported: true }],
  ['alpha:/films/a', on, on, { turnsOff: false, isReported: true }],
  ['alpha:/films', sharded, {}, { turnsOff: true, isReported: false }],
  ['alpha:/films/a', sharded, {}, { turnsOff: true, isReported: true }],
  ['alpha:/films', { ...sharded, 'auth.allow': '/a(web1)' }, {}, { turnsOff: true, isReported: true }],
])('a mount of %s with the options %j, and %j declared: %j', (source, options, declared, expected) => {
  const rebalance = { taskId: 'task-1', status: 'fix-layout-completed' } as const;
  const films = {
    kind: 'distribute' as const,
    bricks: ['gluster1:b1/films', 'gluster2:b1/films'],
    options,
    rebalance,
  };
  const volumes = [{ name, type: 'distribute', subvolumes: 2, tags: [], options: declared }];
  const state = buildState(
    { servers: alikeServers(2, { b1: {} }), volumes: { films } },
    {
      ...declaring({ ...declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' }), volumes }),
      change: onServer('gluster2', () => ({ mounts: seen([sampleMount({ source })]) })),
    },
  );
  const preview = previewRequest(
    state,
    { kind: 'rebalance', volume: name, isLayoutOnly: true, throttle: null },
    morning,
  );
  const steps = [...(expected.turnsOff ? [{ value: 'off' }] : []), { kind: 'fix-layout' }];
  expect(preview).toMatchObject({ plan: { steps } });
  expect(reconcile(state, morning).findings.some(({ code }) => code === 'files-hidden')).toBe(
    expected.isReported,
  );
});

test.each([true, false])(
  'a layout that was changed without a task (%s) hides files from a mounted directory',
  (hasCommitHash) => {
    const films = { kind: 'distribute' as const, bricks: ['gluster1:b1/films', 'gluster1:b2/films'] };
    const change = onServer('gluster1', (sections) => ({
      ...bricks({ hasCommitHash })(sections),
      mounts: seen([sampleMount({ source: 'alpha:/films/a' })]),
    }));
    const state = buildState(
      { servers: alikeServers(1, { b1: {}, b2: {} }), volumes: { films } },
      { change },
    );
    expect(reconcile(state, morning).findings.some(({ code }) => code === 'files-hidden')).toBe(
      hasCommitHash,
    );
  },
);
