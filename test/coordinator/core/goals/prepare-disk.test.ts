// Declared disks are formatted and mounted by themselves, one after the other, and nothing that is not blank is touched.

import { expect, test } from 'vitest';
import { checkPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { declaredWork } from '../../../../coordinator/core/declared/declared-work.ts';
import { previewDeclared } from '../../../../coordinator/core/declared/preview-declared.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { diskFindings } from '../../../../coordinator/core/health/findings/disk-findings.ts';
import { hashPlan } from '../../../../coordinator/core/plans/hash-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { atOnce } from '../../../../shared/lib/in-parts.ts';
import type { DeclaredCluster, DeclaredServer } from '../../../../shared/model/declared/declared-cluster.ts';
import type { AbsolutePath, ServerName, VolumeName } from '../../../../shared/model/names.ts';
import { describeStep, type Step } from '../../../../shared/model/plan/step.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import type { SlotDisk } from '../../../../shared/model/report/disk.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { activate, createPool, runToEnd } from '../../../support/plans/simulated-pool.ts';

const path = (text: string) => text as AbsolutePath;
const spec: ClusterSpec = {
  servers: { gluster1: { b1: {}, b2: { isBlank: true }, b3: { isBlank: true } } },
  volumes: {},
};
const withDisks = (
  disks: DeclaredServer['disks'],
  drift: 'repair' | 'report' = 'repair',
): DeclaredCluster => {
  const cluster = declare({ gluster1: '10.0.0.1' }, drift);
  return { ...cluster, servers: cluster.servers.map((server) => ({ ...server, ...(disks && { disks }) })) };
};
const disk = (name: string) => ({ serial: `gluster1-${name}`, mount: path(`/bricks/${name}`) });
const both = withDisks([disk('b2'), disk('b3')]);
const request = {
  kind: 'prepare-disk',
  server: 'gluster1' as ServerName,
  mountPoint: path('/bricks/b2'),
} as const;

/** The disk b2 is found otherwise. */
const found = (over: Partial<SlotDisk>): ((report: Report) => Report) =>
  onServer('gluster1', ({ slots }) => ({
    slots: {
      kind: 'seen',
      seenAt: morning,
      value: seenValue(slots).map((slot) =>
        slot.path === '/bricks/b2' && slot.disk ? { ...slot, disk: { ...slot.disk, ...over } } : slot,
      ),
    },
  }));
function stateWith(cluster: DeclaredCluster, over: Partial<SlotDisk> = {}, rest: StateSpec['rest'] = {}) {
  const declared = declaring(cluster);
  return buildState(spec, {
    change: (report) => found(over)(declared.change?.(report) ?? report),
    rest: { ...declared.rest, ...rest },
  });
}

test('the blank disks that are declared are formatted and mounted, one plan after the other', () => {
  const pool = createPool(spec);
  const declared = declaring(both);
  const first = runToEnd(pool, declared);
  expect(first).toMatchObject({ status: 'done', approvedBy: 'declaration' });
  expect(first.plan.steps.map(describeStep)).toEqual([
    'format the blank disk /dev/disk/by-id/gluster1-b2 of gluster1 and mount it on /bricks/b2',
  ]);
  for (let turn = 0; turn < 20; turn += 1) {
    activate(pool, declared);
    pool.now += 1000;
  }
  const ended = [...pool.memory.plans.values()].map(({ status, plan }) => [status, plan.steps.length]);
  expect(ended).toEqual([
    ['done', 1],
    ['done', 1],
  ]);
  expect(pool.orders).toHaveLength(2);
});

test('a disk that Mortar is formatting is no finding, although it is no longer blank', () => {
  const pool = createPool(spec);
  const { plan, ...record } = runToEnd(pool, declaring(both));
  const problem = { code: 'disk-refused', sentence: '/dev/vdc is not blank: it has xfs' } as const;
  const change = onServer('gluster1', ({ slots }) => ({
    slots: {
      kind: 'seen',
      seenAt: morning,
      value: seenValue(slots).map((slot) => (slot.path === '/bricks/b2' ? { ...slot, problem } : slot)),
    },
  }));
  const codesWhile = (status: 'running' | 'failed') => {
    const steps = record.steps.map((step) => ({ ...step, status: 'ordered' as const }));
    const plans = new Map([
      [plan.id, { ...record, plan, steps, status, endedAt: status === 'failed' ? morning : null }],
    ]);
    const state = buildState(spec, { change, rest: { plans } });
    return diskFindings(state, viewCluster(state, morning)).map(({ code }) => code);
  };
  expect([codesWhile('running'), codesWhile('failed')]).toEqual([[], ['slot-refused']]);
});

test('a blank disk that only its own server offers waits for a growth, and is prepared when an operator asks', () => {
  const pool = createPool(spec);
  const declared = declaring(withDisks([disk('b3')]));
  for (let turn = 0; turn < 60; turn += 1) {
    activate(pool, declared);
    pool.now += 1000;
  }
  expect(pool.orders.map(({ step }) => ('mountPoint' in step ? step.mountPoint : null))).toEqual([
    '/bricks/b3',
  ]);
  const preview = previewRequest(stateWith(withDisks([])), request, morning);
  expect(preview).toMatchObject({ decision: { kind: 'proposed' }, plan: { goal: request } });
});

test.each<[string, DeclaredCluster, Partial<SlotDisk>, number]>([
  ['a blank disk', both, {}, 2],
  ['one that Mortar has begun', both, { state: 'begun' }, 2],
  ['one that has lost its mount', both, { state: 'unmounted' }, 2],
  [
    'one that has lost its mount, where edits by hand are left',
    { ...both, configuration: { drift: 'report' } },
    { state: 'unmounted' },
    1,
  ],
  ['one with something on it', both, { state: 'refused' }, 1],
  ['one that agent.toml declares with a partition', both, { hasPartition: true }, 1],
  ['one of which nothing is known', both, { device: null, sizeBytes: null }, 2],
])('%s is work or not', (_, cluster, over, count) => {
  const state = stateWith(cluster, over);
  const work = viewCluster(state, morning);
  expect(work.servers).toHaveLength(1);
  expect(atOnce(declaredWork(state, work))).toHaveLength(count);
});

test.each<[string, Partial<SlotDisk>, StateSpec['rest'], string, RegExp]>([
  ['is mounted', { state: 'mounted' }, {}, 'nothing-to-do', /formatted and mounted$/],
  [
    'belongs to another program',
    { state: 'refused', sentence: 'it has ext4' },
    {},
    'blocked',
    /is not formatted: it has ext4$/,
  ],
  [
    'is not found',
    { device: null, sentence: 'no disk has the serial number S' },
    {},
    'blocked',
    /no disk has/,
  ],
  [
    'is in a cluster that is frozen',
    {},
    { intent: { defaults: defaultPolicy, isFrozen: true, freezeReason: null, changedAt: 1 } },
    'blocked',
    /the cluster is frozen$/,
  ],
])('a disk that %s is not prepared now', (_, over, rest, kind, sentence) => {
  const preview = previewRequest(stateWith(both, over, rest), request, morning);
  expect(preview).toMatchObject({ decision: { kind, sentence: expect.stringMatching(sentence) } });
});

test('a server or a mount without a declared disk is not found', () => {
  const other = { ...request, mountPoint: path('/bricks/b1') };
  expect(previewRequest(stateWith(both), other, morning)).toEqual({
    notFound: 'gluster1 reports no declared disk for /bricks/b1; see: mortar slots --server gluster1',
  });
});

test.each<[string, (step: Step) => Step[], Partial<SlotDisk>, RegExp | null]>([
  ['as it was written', (step) => [step], {}, null],
  ['for a disk that has lost its mount', (step) => [step], { state: 'unmounted' }, null],
  ['for a disk that is taken by then', (step) => [step], { state: 'refused' }, /is not blank/],
  ['for a disk that is mounted', (step) => [step], { state: 'mounted' }, /is not blank/],
  ['for another disk', (step) => [step], { serial: 'other' }, /not the one that the plan was written for/],
  ['twice', (step) => [step, step], {}, /one step formats the disk/],
  [
    'elsewhere',
    (step) => [{ ...step, mountPoint: path('/bricks/b3') } as Step],
    {},
    /one step formats the disk/,
  ],
])('a plan %s is judged by what the server says', (_, change, over, sentence) => {
  const preview = previewRequest(stateWith(both), request, morning);
  if ('notFound' in preview || preview.plan === null) throw new Error('there is no plan');
  const steps = preview.plan.steps.flatMap(change);
  const plan = { ...preview.plan, steps, hash: hashPlan({ goal: preview.plan.goal, steps }) };
  const [violation] = checkPlan(plan, viewCluster(stateWith(both, over), morning), () => defaultPolicy);
  if (sentence === null) expect(violation).toBeUndefined();
  else expect(violation?.sentence).toMatch(sentence);
});

test('a volume that is declared together with its disks is placed when they are ready, and not refused for request of room', () => {
  const volume = { name: 'vol1' as VolumeName, type: 'distribute', subvolumes: 1, tags: [], options: {} };
  const waitsFor = (servers: ClusterSpec['servers'], name: string) => {
    const cluster = { ...withDisks([disk(name)]), volumes: [volume] };
    const { pieces, problems } = atOnce(
      previewDeclared(buildState({ servers, volumes: {} }, declaring(cluster)), morning),
    );
    expect(problems).toEqual([]);
    return pieces.find(({ subject }) => subject === 'vol1')?.waitsFor;
  };
  const blank = { gluster1: { b2: { isBlank: true } } };
  expect(waitsFor(blank, 'b2')).toEqual(['the disk of gluster1:/bricks/b2 comes first']);
  expect(waitsFor({ gluster1: {} }, 'b9')).toContain('gluster1 does not offer /bricks/b9 yet');
});
