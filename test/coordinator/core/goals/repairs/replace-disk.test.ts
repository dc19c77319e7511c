// The finding about a dead disk, its plans, and when they start without an operator.

import { describe, expect, test } from 'vitest';
import type { State } from '../../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../../coordinator/core/reconcile.ts';
import type { AbsolutePath, ServerName } from '../../../../../shared/model/names.ts';
import type { PlanRecord } from '../../../../../shared/model/plan/plan.ts';
import type { RepairChoices } from '../../../../../shared/model/plan/repair.ts';
import {
  buildState,
  type ClusterSpec,
  morning,
  type StateSpec,
} from '../../../../support/clusters/cluster-builder.ts';
import {
  lostSubject,
  newDevice,
  reportingLost,
  withLostDisk,
} from '../../../../support/clusters/lost-disks.ts';
import { approveRepair, previewRepair, withFindings } from '../../../../support/plans/repairs.ts';
import { bricksOn } from '../../../../support/plans/replacement-cases.ts';

const change = reportingLost('failed');
const failed = (cluster: ClusterSpec, spec: StateSpec = {}): State =>
  buildState(cluster, { change, ...spec });
const preview = (state: State, choices: RepairChoices = {}) =>
  previewRepair(state, 'disk-failed', lostSubject, choices);
const move = ['make-brick-directory', 'replace-brick', 'heal'];
const inPlace = ['release-disk', 'format-disk', ...move, ...move];
const declaredAnew = withLostDisk({ b1: { isBlank: true, isDown: true }, b2: {} });
const single: ClusterSpec['volumes'] = {
  vol3: { kind: 'distribute', members: 1, bricks: ['gluster3:b1/vol3-1'] },
};

test.each(['failed', 'missing'] as const)('a %s disk is the only critical cause', (state) => {
  const { findings } = reconcile(failed(withLostDisk(), { change: reportingLost(state) }), morning);
  expect(findings.filter(({ severity, causedBy }) => severity === 'critical' && !causedBy)).toMatchObject([
    {
      code: 'disk-failed',
      subject: lostSubject,
      sentence: expect.stringContaining('/dev/sdb (serial WD-1)'),
    },
  ]);
  const consequences = findings.filter(({ causedBy }) => causedBy);
  expect(consequences.filter(({ code }) => code === 'brick-down')).toHaveLength(2);
  expect(consequences.map(({ remedy }) => remedy).join()).not.toMatch(/wipe|force|mortar repair/);
});

test.each<[string, ClusterSpec, RepairChoices, string[]]>([
  ['a spare slot', withLostDisk(), {}, [...move, ...move, 'release-disk']],
  [
    'one blank spare',
    withLostDisk({ b2: { isBlank: true } }),
    {},
    ['format-disk', ...move, ...move, 'release-disk'],
  ],
  ['a named disk', withLostDisk({}), { device: newDevice }, inPlace],
  ['a disk declared in its place', declaredAnew, {}, inPlace],
  ['a spare, if one brick has no copy', withLostDisk({ b2: {} }, single), {}, [...move, ...move]],
])('its bricks move to %s', (_, cluster, choices, kinds) => {
  const state = failed(cluster);
  const { plan } = approveRepair(state, preview(state, choices));
  expect(plan.steps.map(({ kind }) => kind)).toEqual(kinds);
  expect(plan.risks?.some(({ code }) => code === 'disk-formatted')).toBe(kinds.includes('format-disk'));
});

test.each<[ClusterSpec, RepairChoices, string]>([
  [withLostDisk({}), {}, 'name it with --device'],
  [
    withLostDisk({}),
    { device: '/dev/sdy' as AbsolutePath },
    'gluster3 has no disk /dev/sdy; blank there: /dev/sdx',
  ],
  [declaredAnew, { device: newDevice }, 'another disk is declared'],
  [{ ...withLostDisk(), volumes: single }, {}, 'Keep the disk: no other brick has its files'],
])('there is no plan in case %#', (cluster, choices, why) => {
  expect(preview(failed(cluster), choices)).toMatchObject({
    plan: null,
    decision: { sentence: expect.stringContaining(why) },
  });
});

test.each([{ isBlank: false }, { serials: ['WD-3'] }, { sizeBytes: 2 ** 40 }])(
  'a named disk is not formatted once it has %o',
  (other) => {
    const proposed = preview(failed(withLostDisk({})), { device: newDevice });
    const later = failed(withLostDisk({}), { change: reportingLost('failed', other) });
    expect(() => approveRepair(later, proposed)).toThrow('cannot be carried out');
  },
);

describe('without a request', () => {
  const on = { replace: { auto: 'on', holdSeconds: 20 } } as const;
  const policies = { vol1: on, vol2: on };
  const pair: ClusterSpec['volumes'] = {
    vol1: { kind: 'replicate', members: 2, bricks: ['gluster1:b1/vol1-1', 'gluster3:b1/vol1-1'] },
  };
  const marked: StateSpec['change'] = (report) =>
    change(bricksOn('gluster1', { pendingHeals: 9, lingeringHeals: 9 }).change!(report));

  function statusAfter(ms: number, cluster: ClusterSpec, spec: StateSpec): string[] {
    const plans = new Map<PlanRecord['plan']['id'], PlanRecord>();
    for (const now of [morning, morning + ms]) {
      const state = withFindings(failed(cluster, { ...spec, now, rest: { plans: new Map(plans) } }), now);
      for (const record of reconcile(state, now).plans) plans.set(record.plan.id, record);
    }
    return [...plans.values()].map(({ status }) => status);
  }

  test('it starts after the hold time', () => {
    expect(statusAfter(19_000, withLostDisk(), { policies })).toEqual(['proposed']);
    expect(statusAfter(20_000, withLostDisk(), { policies })).toEqual(['running']);
  });

  test.each<[string, ClusterSpec, StateSpec]>([
    ['by default', withLostDisk(), {}],
    ['if one volume does not allow more', withLostDisk(), { policies: { vol1: on } }],
    ['for a new disk in its place', declaredAnew, { policies }],
    ['if no brick can tell whether the last copy is complete', withLostDisk({ b2: {} }, pair), { policies }],
    ['if a remaining copy is incomplete', withLostDisk(), { policies, change: marked }],
  ])('it is only proposed %s', (_, cluster, spec) => {
    expect(statusAfter(20_000, cluster, spec)).toEqual(['proposed']);
  });

  test('mode off proposes nothing', () => {
    expect(
      statusAfter(20_000, withLostDisk(), { policies: { vol1: { mode: 'off' }, vol2: { mode: 'off' } } }),
    ).toEqual([]);
  });
});

test.each(['unmounted', 'shut-down'] as const)('a disk that is only %s is mounted again', (lost) => {
  const state = failed(withLostDisk(), { change: reportingLost(lost) });
  expect(() => preview(state)).toThrow('there is no finding');
  const { plan } = approveRepair(state, previewRepair(state, 'brick-unmounted', `${lostSubject}/vol1-1`));
  expect(plan.steps).toMatchObject([
    { kind: 'mount-disk', mountPoint: '/bricks/b1' },
    { volume: 'vol1' },
    { volume: 'vol2' },
  ]);
});

test.each([
  ['has returned from its maintenance', 'gluster3', morning - 60_000, true],
  ['was not seen offline in its maintenance', 'gluster3', null, true],
  ['waits for the maintenance of another', 'gluster1', morning - 60_000, false],
])('the unmounted disk of a server that %s', (_, server, leftAt, isMounted) => {
  const lost = failed(withLostDisk(), { change: reportingLost('unmounted') });
  const maintenance = {
    ...{
      server: server as ServerName,
      startedAt: morning - 120_000,
      endsAt: morning + 60_000,
      limitMs: 180_000,
    },
    ...{ reason: null, by: 'ann', leftAt, doneAt: null, wellSince: null, next: [], total: 1 },
  };
  const state = { ...lost, intent: { ...lost.intent, maintenance } };
  const found = previewRepair(state, 'brick-unmounted', `${lostSubject}/vol1-1`);
  if (!isMounted) return expect(found.decision.sentence).toContain('is in maintenance');
  const record = approveRepair(state, found);
  const { orders } = reconcile({ ...state, plans: new Map([[record.plan.id, record]]) }, morning);
  expect(orders).toMatchObject([{ step: { kind: 'mount-disk' } }]);
});
