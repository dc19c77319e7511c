// A disk that has held bricks is not formatted, however blank it looks, and only an operator releases one that may still be needed.
import { describe, expect, test } from 'vitest';
import type { State } from '../../../../../coordinator/core/cluster/state.ts';
import { checkDiskReplacement } from '../../../../../coordinator/core/goals/repairs/check-disk-replacement.ts';
import type { PlanFor } from '../../../../../coordinator/core/plans/goal-rule.ts';
import { policiesOf } from '../../../../../coordinator/core/plans/policy-of.ts';
import { reconcile } from '../../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName } from '../../../../../shared/model/names.ts';
import type { Plan } from '../../../../../shared/model/plan/plan.ts';
import type { RepairChoices } from '../../../../../shared/model/plan/repair.ts';
import { type LostDisk, mayBeSameDisk } from '../../../../../shared/model/report/lost-disk.ts';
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

const preview = (state: State, choices: RepairChoices = {}) =>
  previewRepair(state, 'disk-failed', lostSubject, choices);
const kindsOf = (plan: Plan | null) => plan?.steps.map(({ kind }) => kind) ?? [];
const risksOf = (plan: Plan | null, code: string) =>
  plan?.risks?.filter((risk) => risk.code === code).map(({ sentence }) => sentence);
const declared = withLostDisk({ b1: { isBlank: true, isDown: true } });
const single: ClusterSpec['volumes'] = {
  vol3: { kind: 'distribute', members: 1, bricks: ['gluster3:b1/vol3-1'] },
};

/** The inventory has the blank disk `newDevice` with the serial number WD-2. */
function lost(
  cluster: ClusterSpec,
  disk: Partial<LostDisk>,
  otherData?: string[],
  spec: StateSpec = {},
): State {
  const lostDisk = {
    state: 'missing',
    mountPoint: '/bricks/b1',
    device: '/dev/sdb',
    serial: 'WD-1',
    ...disk,
  };
  const lastKnown = { pendingHeals: 0, files: 10, ...(otherData && { otherData }) };
  const mark = bricksOn('gluster3', { lostDisk, lastKnown }).change!;
  return buildState(cluster, { ...spec, change: (report) => mark(reportingLost('missing')(report)) });
}

test.each<[string, string | null, string, string[], boolean]>([
  ['/dev/sdb', 'A', '/dev/sdc', ['A'], true],
  ['/dev/sdb', 'A', '/dev/sdb', ['B'], false],
  ['/dev/sdb', 'A', '/dev/sdb', [], true],
  ['/dev/sdb1', null, '/dev/sdb', ['B'], true],
  ['/dev/sdba', null, '/dev/sdb', [], false],
  ['/dev/nvme0n1p2', null, '/dev/nvme0n1', [], true],
  ['/dev/nvme0n12', null, '/dev/nvme0n1', [], false],
])('%s (%s) may be %s (%j): %s', (device, serial, path, serials, expected) => {
  expect(mayBeSameDisk({ device, serial }, { paths: [path], serials })).toBe(expected);
});

describe.each<[string, ClusterSpec, Partial<LostDisk>, RepairChoices]>([
  ['declared in its place', declared, { serial: 'gluster3-b1' }, {}],
  ['declared in its place, after a failure', declared, { serial: 'gluster3-b1', state: 'failed' }, {}],
  [
    'declared in its place, with an unknown filesystem',
    declared,
    { serial: 'gluster3-b1', state: 'unmounted' },
    {},
  ],
  ['named', withLostDisk({}), { serial: 'WD-2' }, { device: newDevice }],
  [
    'named, and was known only by its name',
    withLostDisk({}),
    { device: `${newDevice}1`, serial: null },
    { device: newDevice },
  ],
  ['declared as a spare', withLostDisk({ b2: { isBlank: true } }), { serial: 'gluster3-b2' }, {}],
])('a dead disk that looks blank and is %s', (_, cluster, disk, choices) => {
  const state = lost(cluster, disk);
  const other = lost(cluster, {});

  test('is not proposed for formatting', () => {
    expect(preview(other, choices).decision.kind).toBe('proposed');
    expect(preview(state, choices).decision.kind).toBe('blocked');
    expect(reconcile(withFindings(state), morning).plans).toEqual([]);
  });

  test('is refused by the check of a plan', () => {
    const plan = preview(other, choices).plan as PlanFor<'repair'>;
    expect(checkDiskReplacement(plan, viewCluster(state, morning), policiesOf(state))).toContainEqual(
      expect.objectContaining({ law: 4, sentence: expect.stringContaining('xfs_repair') }),
    );
  });

  test('ends a plan that is about to format it', () => {
    const record = approveRepair(other, preview(other, choices));
    const at = kindsOf(record.plan).indexOf('format-disk');
    const steps = record.steps.map((step, index) => ({
      ...step,
      attempts: 1,
      ...(index < at && { status: 'done' as const }),
    }));
    const plans = new Map([[record.plan.id, { ...record, steps }]]);
    expect(reconcile({ ...other, plans }, morning).orders).toMatchObject([{ step: { kind: 'format-disk' } }]);
    expect(reconcile({ ...state, plans }, morning)).toMatchObject({
      orders: [],
      plans: [{ status: 'failed' }],
    });
  });
});

test('the finding advises xfs_repair, and the repair does not offer the disk', () => {
  const state = lost(withLostDisk({}), { serial: 'WD-2' });
  expect(reconcile(state, morning).findings.find(({ code }) => code === 'disk-failed')).toMatchObject({
    sentence: expect.stringContaining('is attached, but its filesystem is damaged or locked'),
    remedy: expect.stringContaining('xfs_repair'),
  });
  expect(preview(state).guidance?.choices).toContainEqual({ name: 'device', offers: [] });
});

test('formatting is a loss if nothing identifies the old disk', () => {
  const { plan } = preview(lost(declared, { device: 'UUID=1', serial: null }));
  expect(risksOf(plan, 'only-copy-lost')).toEqual([expect.stringContaining('xfs_repair -n')]);
});

test('a new disk in its place names the brick that has no copy', () => {
  const { plan } = preview(lost(withLostDisk({}, single), {}), { device: newDevice });
  expect(risksOf(plan, 'only-copy-lost')).toEqual([
    expect.stringContaining('vol3-1 (about 10 files and directories) has the only copy of files of vol3'),
  ]);
});

describe('the release', () => {
  const on = { replace: { auto: 'on', holdSeconds: 20 } } as const;
  const policies = { vol1: on, vol2: on };

  /** The plan that the policy starts. */
  function automatic(state: LostDisk['state'], otherData?: string[]): Plan {
    let plans: State['plans'] = new Map();
    for (const now of [morning, morning + 20_000]) {
      const seen = withFindings(
        lost(withLostDisk(), { state }, otherData, { policies, now, rest: { plans } }),
        now,
      );
      plans = new Map(reconcile(seen, now).plans.map((record) => [record.plan.id, record]));
    }
    const [record] = plans.values();
    expect(record).toMatchObject({ status: 'running', approvedBy: 'policy' });
    return record!.plan;
  }

  test('of a failed disk with only bricks is automatic', () => {
    expect(kindsOf(automatic('failed', [])).at(-1)).toBe('release-disk');
  });

  test.each<[string, LostDisk['state'], string[] | undefined]>([
    ['may only be locked', 'missing', []],
    ['also has /bricks/b1/photos', 'failed', ['/bricks/b1/photos']],
    ['may have other data', 'failed', undefined],
  ])('of a disk that %s is left to an operator', (words, state, otherData) => {
    expect(kindsOf(automatic(state, otherData))).not.toContain('release-disk');
    const onto = { server: 'gluster3' as ServerName };
    for (const { plan } of [
      preview(lost(withLostDisk(), { state }, otherData)),
      preview(lost(withLostDisk(), { state }, otherData, { policies }), { onto }),
    ])
      expect(risksOf(plan, 'disk-released')).toEqual([expect.stringContaining(words)]);
  });
});
