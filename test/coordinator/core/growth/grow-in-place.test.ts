// A device that has grown is used before new bricks are asked for, once, and only where it really has grown.
import { describe, expect, test } from 'vitest';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  policyWith,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import { previewGrowthAt } from '../../../support/plans/preview-growth-at.ts';
import { activate, createPool, runToEnd, stateOf } from '../../../support/plans/simulated-pool.ts';
import { withClients } from '../../../support/reports/pool-clients.ts';
import { failed } from '../../../support/reports/section-changes.ts';

const vol1 = 'vol1' as VolumeName;

function cluster(disk: DiskSpec): ClusterSpec {
  return {
    servers: alikeServers(2, { b1: { freePercent: 12, ...disk }, b2: {} }),
    volumes: {
      vol1: { kind: 'replicate', members: 2, bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1'] },
    },
  };
}

function kindsOf(disk: DiskSpec, policy = policyWith({}), type = 'xfs'): string[] {
  const change = (server: string) =>
    onServer(server, (sections) => ({
      filesystems: {
        kind: 'seen',
        seenAt: morning,
        value: seenValue(sections.filesystems).map((filesystem) => ({ ...filesystem, type })),
      },
    }));
  const state = buildState(cluster(disk), {
    policies: { vol1: policy },
    change: (report) => change('gluster1')(change('gluster2')(report)),
  });
  return previewGrowthAt(state, vol1, morning)?.plan?.steps.map((step) => step.kind) ?? [];
}

const inPlace = ['grow-filesystem', 'grow-filesystem'];
const newBricks = [
  'make-brick-directory',
  'make-brick-directory',
  'add-brick',
  'set-option',
  'fix-layout',
  'prove-expansion',
];

test.each<[string, DiskSpec, string, string[]]>([
  ['a device that has doubled', { deviceGiB: 200 }, 'xfs', inPlace],
  ['a device that has doubled under ext4', { deviceGiB: 200 }, 'ext4', inPlace],
  ['a device whose size is not known', {}, 'xfs', newBricks],
  ['the log of XFS', { sizeGiB: 0.9375, deviceGiB: 1 }, 'xfs', newBricks],
  ['the inode tables and the journal of ext4', { deviceGiB: 102.5 }, 'ext4', newBricks],
  ['half a percent', { deviceGiB: 100.5 }, 'xfs', newBricks],
  ['a filesystem that Mortar cannot grow', { deviceGiB: 200 }, 'btrfs', newBricks],
  ['a disk that is read-only', { deviceGiB: 200, isReadOnly: true }, 'xfs', newBricks],
])('%s', (_, disk, type, expected) => {
  expect(kindsOf(disk, policyWith({}), type)).toEqual(expected);
});

test('the size that the policy allows is not exceeded in place either', () => {
  const limits = { maxBricks: null, maxSizeBytes: 150 * 1024 ** 3, maxGrowthsPerDay: 4 };
  expect(kindsOf({ deviceGiB: 200 }, policyWith({ limits }))).toEqual([]);
});

test('a volume with more bricks than its limit is expanded in place, which adds none', () => {
  const policy = policyWith({ limits: { maxBricks: 1, maxSizeBytes: null, maxGrowthsPerDay: 4 } });
  const spec = { policies: { vol1: policy } };
  const pool = createPool(cluster({ deviceGiB: 200 }));
  const plan = previewGrowthAt(stateOf(pool, spec), vol1, morning)?.plan;
  expect(plan?.steps.map(({ kind }) => kind)).toEqual(inPlace);
  const { id, hash } = plan!;
  const state = { ...stateOf(pool, spec), plans: new Map([[id, proposePlan(plan!, 'ada')]]) };
  expect(approvePlan(state, { id, hash, who: 'ada' }, morning)).toMatchObject({ ok: true });
});

test('one disk of two that hold the same files gives nothing, so there are new bricks', () => {
  const spec = cluster({});
  spec.servers.gluster1 = { ...spec.servers.gluster1, b1: { freePercent: 12, deviceGiB: 200 } };
  const state = buildState(spec, { policies: { vol1: {} } });
  const plan = previewGrowthAt(state, vol1, morning)?.plan;
  expect(plan?.steps.map((step) => step.kind)).toEqual(newBricks);
});

test('a filesystem with two bricks of the volume, made so by hand, is grown once', () => {
  const spec: ClusterSpec = {
    servers: { gluster1: { b1: { freePercent: 12, deviceGiB: 200 } } },
    volumes: { vol1: { kind: 'distribute', bricks: ['gluster1:b1/one', 'gluster1:b1/two'] } },
  };
  const plan = previewGrowthAt(buildState(spec), vol1, morning)?.plan;
  expect(plan?.steps.map((step) => step.kind)).toEqual(['grow-filesystem']);
});

describe('carried out', () => {
  const policies = { vol1: { ...autoPolicy, cooldownSeconds: 3600 } };

  test('it ends with more space and without a new brick', () => {
    const pool = createPool(cluster({ deviceGiB: 200 }));
    const record = runToEnd(pool, { policies });
    expect([record.status, record.plan.steps.map((step) => step.kind)]).toEqual(['done', inPlace]);
    expect(pool.cluster.volumes.vol1?.bricks).toHaveLength(2);
    expect(record.plan.after.sizeBytes).toBeGreaterThan(199 * 1024 ** 3);
  });

  test('one larger disk is used if its copy takes much more space than the other', () => {
    const spec = cluster({ freePercent: 55 });
    spec.servers.gluster1 = { ...spec.servers.gluster1, b1: { freePercent: 12, deviceGiB: 200 } };
    const pool = createPool(spec);
    const { status, plan } = runToEnd(pool, { policies });
    expect([status, plan.steps.map(({ kind, server }) => [kind, server])]).toEqual([
      'done',
      [['grow-filesystem', 'gluster1']],
    ]);
    expect(activate(pool, { policies }).findings.map(({ code }) => code)).not.toContain(
      'volume-low-on-space',
    );
  });

  test('what finds nothing to grow is not tried again, and new bricks follow without a cooldown', () => {
    const pool = createPool(cluster({ deviceGiB: 200 }));
    const apply = { ...pool.cluster.servers };
    runToEnd(pool, { policies });
    Object.assign(pool.cluster.servers, apply);
    const kindsAfter = (ms: number) => {
      pool.now += ms;
      activate(pool, { policies });
      return [...pool.memory.plans.values()].map(({ plan }) => plan.steps[0]?.kind);
    };
    // The report of the new sizes may still arrive.
    expect(kindsAfter(1000)).toEqual(['grow-filesystem']);
    expect(kindsAfter(120_000)).toEqual(['grow-filesystem', 'make-brick-directory']);
  });

  test('a disk whose turn never came, because the plan failed before, is grown by the next plan', () => {
    const bricks = ['gluster1:b1/one', 'gluster2:b1/two'];
    const pool = createPool({
      ...cluster({ deviceGiB: 200 }),
      volumes: { vol1: { kind: 'distribute', bricks } },
    });
    pool.interfere = ({ server }) => (server === 'gluster1' ? 'failed' : undefined);
    expect(runToEnd(pool, { policies }).status).toBe('failed');
    const steps = [...pool.memory.plans.values()].at(-1)?.plan.steps;
    expect(steps?.map(({ kind, server }) => [kind, server])).toEqual([['grow-filesystem', 'gluster2']]);
  });
});

describe('with a stranded client', () => {
  const change = withClients(['192.0.2.1']);
  const stateWith = (disk: DiskSpec) => buildState(cluster(disk), { policies: { vol1: autoPolicy }, change });

  test('filesystems still grow, automatically and on request', () => {
    const state = stateWith({ deviceGiB: 200 });
    const { decisions, ordersToSend } = reconcile(state, morning);
    expect(decisions).toMatchObject([{ kind: 'growing' }]);
    expect(JSON.stringify(ordersToSend)).toContain('grow-filesystem');
    expect(previewGrowthAt(state, vol1, morning)?.decision.kind).toBe('proposed');
  });

  test('no bricks are added', () => {
    expect(reconcile(stateWith({}), morning).decisions).toMatchObject([{ kind: 'blocked' }]);
  });

  test('other gates still hold the filesystems back', () => {
    const state = buildState(cluster({ deviceGiB: 200 }), {
      policies: { vol1: autoPolicy },
      change: (report) => onServer('gluster2', () => ({ names: failed }))(change(report)),
    });
    expect(reconcile(state, morning)).toMatchObject({ decisions: [{ kind: 'blocked' }], orders: [] });
  });
});
