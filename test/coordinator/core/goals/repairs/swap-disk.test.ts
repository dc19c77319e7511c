// A named disk takes the place of a dead one, however that was set up.
import { describe, expect, test } from 'vitest';
import { slotAt } from '../../../../../coordinator/core/cluster/cluster-index.ts';
import type { State } from '../../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { Declaration } from '../../../../../shared/model/declared/declared-cluster.ts';
import type { ServerName } from '../../../../../shared/model/names.ts';
import type { PlanRecord } from '../../../../../shared/model/plan/plan.ts';
import type { Report } from '../../../../../shared/model/report/report.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  seenValue,
} from '../../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../../support/clusters/declare.ts';
import {
  lostSubject,
  newDevice,
  reportingLost,
  withLostDisk,
  withoutSlots,
} from '../../../../support/clusters/lost-disks.ts';
import { approveRepair, previewRepair, withFindings } from '../../../../support/plans/repairs.ts';

const handMade = (report: Report): Report => withoutSlots(reportingLost('failed')(report));
const dead = buildState(withLostDisk({}), { change: handMade });
const preview = (state: State) => previewRepair(state, 'disk-failed', lostSubject, { device: newDevice });

/** `state` with the plan, of which `count` steps are done. */
function withDone(state: State, record: PlanRecord, count: number): State {
  const steps = record.steps.map((step, at) =>
    at < count ? { ...step, status: 'done' as const, attempts: 1, endedAt: morning - 1000 } : step,
  );
  return { ...state, plans: new Map([[record.plan.id, { ...record, steps }]]) };
}

describe('a disk that is no slot', () => {
  /** The new filesystem is mounted, and lacks the directories of the old bricks. */
  const emptied = onServer('gluster3', ({ bricks }) => ({
    bricks: {
      kind: 'seen',
      seenAt: morning,
      value: seenValue(bricks).map((brick) => ({ ...brick, mountPoint: null, hasVolumeId: null })),
    },
  }));
  const formatted = buildState(withLostDisk({ b1: { isDown: true, freePercent: 99 } }), {
    change: (report) => withoutSlots(emptied(report)),
  });
  const record = () => approveRepair(dead, preview(dead));

  test('is released, and its bricks get the new disk at the same mount point', () => {
    const mountPoint = '/bricks/b1';
    expect(record().plan.steps.slice(0, 4)).toMatchObject([
      { kind: 'release-disk', mountPoint },
      { kind: 'format-disk', mountPoint, device: newDevice, serial: 'WD-2' },
      { kind: 'make-brick-directory', path: '/bricks/b1/vol1-2' },
      { kind: 'replace-brick', mountPoint },
    ]);
  });

  test.each([
    [0, 'release-disk', dead],
    [1, 'format-disk', dead],
    [2, 'make-brick-directory', formatted],
    [3, 'replace-brick', formatted],
  ])('after %i steps, %s is ordered without a new alarm', (count, kind, state) => {
    const { orders, findings } = reconcile(withDone(withFindings(state), record(), count), morning);
    expect(orders).toMatchObject([{ step: { kind } }]);
    const alarms = findings.filter(({ severity, causedBy }) => severity === 'critical' && !causedBy);
    expect(alarms.map(({ code }) => code)).toEqual(state === dead ? ['disk-failed'] : []);
  });

  test.each([2, 3])('after %i steps, no brick is placed while the new disk is not mounted', (count) => {
    expect(reconcile(withDone(dead, record(), count), morning).orders).toEqual([]);
  });

  test('is offered to no other plan, and only while the plan runs', () => {
    const during = viewCluster(withDone(formatted, record(), 2), morning);
    expect(during.slots.filter(({ server }) => server === 'gluster3')).toEqual([]);
    expect(slotAt(viewCluster(formatted, morning), 'gluster3', '/bricks/b1')).toBeUndefined();
  });

  const withBrick = (place: string): ClusterSpec => ({
    ...withLostDisk({}),
    volumes: {
      vol1: {
        kind: 'replicate',
        members: 3,
        bricks: ['gluster1:b1/v', 'gluster2:b1/v', `gluster3:${place}`],
      },
    },
  });

  test('gets no brick around the path of an old one', () => {
    const { plan } = preview(buildState(withBrick('b1/vol1-1/brick'), { change: handMade }));
    expect(plan?.steps[2]).toMatchObject({ path: '/bricks/b1/vol1-2' });
  });

  test.each([
    [{ isBlank: false, sentence: 'it has ext4' }, 'formats only blank disks'],
    [{ serials: ['WD-1'] }, 'xfs_repair'],
    [{ sizeBytes: 2 ** 30 }, 'are needed'],
  ])('is not swapped for a disk with %o', (other, words) => {
    const change = (report: Report) => withoutSlots(reportingLost('failed', other)(report));
    const found = preview(buildState(withLostDisk({}), { change }));
    expect(found.plan).toBeNull();
    expect(JSON.stringify(found.decision)).toContain(words);
  });

  test.each([
    ['ext4', true],
    ['xfs', false],
  ])('beside copies on %s, its XFS is named as a risk: %s', (type, isNamed) => {
    const cluster = withLostDisk({});
    const servers = { ...cluster.servers, ...alikeServers(2, { b1: { type } }) };
    const state = buildState({ ...cluster, servers }, { change: handMade });
    const { plan } = approveRepair(state, preview(state));
    expect(plan.risks.some(({ code }) => code === 'mixed-filesystems')).toBe(isNamed);
  });

  test('is not swapped while another copy is down', () => {
    const cluster = withLostDisk({});
    const servers = { ...cluster.servers, gluster1: { b1: { isDown: true } } };
    expect(preview(buildState({ ...cluster, servers }, { change: handMade })).decision.kind).toBe('blocked');
  });

  test.each([
    ['has returned from its maintenance', 'gluster3', morning - 60_000, true],
    ['was not seen offline in its maintenance', 'gluster3', null, true],
    ['waits for the maintenance of another', 'gluster1', morning - 60_000, false],
  ])('on a server that %s', (_, server, leftAt, isSwapped) => {
    const maintenance = {
      ...{ server: server as ServerName, startedAt: morning - 120_000, endsAt: morning + 60_000 },
      ...{ limitMs: 180_000, reason: null, by: 'ann', leftAt, doneAt: null, wellSince: null },
      ...{ next: [], total: 1 },
    };
    const intent = { ...dead.intent, maintenance };
    const found = preview({ ...dead, intent });
    if (!isSwapped) return expect(found.decision.sentence).toContain('is in maintenance');
    const running = withDone({ ...formatted, intent }, approveRepair({ ...dead, intent }, found), 3);
    expect(reconcile(running, morning).orders).toMatchObject([{ step: { kind: 'replace-brick' } }]);
  });
});

describe('a declared disk', () => {
  const refused = onServer('gluster3', ({ slots }) => ({
    slots: {
      kind: 'seen',
      seenAt: morning,
      value: seenValue(slots).map((slot) => ({
        ...slot,
        disk: {
          ...{ state: 'refused', sentence: 'it is missing', hasPartition: false, serial: 'WD-1' },
          ...{ device: null, deviceNumber: null, sizeBytes: null },
        } as const,
      })),
    },
  }));
  const state = buildState(withLostDisk({}), {
    change: (report) => refused(reportingLost('failed')(report)),
  });

  test('in agent.toml is swapped, and the plan says what to edit', () => {
    expect(approveRepair(state, preview(state)).plan.reasons.join()).toContain('agent.toml of gluster3');
  });

  test('leaves the declaration when the new one is formatted', () => {
    const { servers, ...rest } = declare({ gluster3: '10.0.0.3' });
    const disks = [{ serial: 'WD-1', mount: '/bricks/b1', partition: true, wsync: true }];
    const cluster = { ...rest, servers: servers.map((server) => ({ ...server, disks })) };
    const declared = {
      ...state,
      declaration: { cluster, changedAt: morning - 1000 } as unknown as Declaration,
    };
    const running = withDone(declared, approveRepair(declared, preview(declared)), 1);
    const ordered = reconcile(running, morning);
    expect(ordered.declaration).toBeUndefined();
    const [order] = ordered.orders;
    const { id: orderId, plan, stepIndex, server } = order!;
    const outcome = { orderId, plan, stepIndex, server, message: '', beganAt: morning, endedAt: morning };
    const { declaration } = reconcile(
      {
        ...running,
        plans: new Map(ordered.plans.map((record) => [record.plan.id, record])),
        outcomes: new Map([[orderId, { ...outcome, kind: 'done' }]]),
      },
      morning,
    );
    expect(declaration?.cluster.servers[0]?.disks).toEqual([
      { serial: 'WD-2', mount: '/bricks/b1', wsync: true },
    ]);
  });
});
