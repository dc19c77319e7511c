// What the schedule creates and deletes, what holds it back, and how it goes on after a failure.

import { expect, test, vi } from 'vitest';
import type { Reconciliation } from '../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { createPacer } from '../../../../coordinator/loop/pace-agents.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { OutcomeKind } from '../../../../shared/model/plan/order.ts';
import { defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import type { VolumeSnapshot } from '../../../../shared/model/volume/volume-snapshot.ts';
import { encodeMessage } from '../../../../shared/protocol/messages.ts';
import { subjects } from '../../../../shared/protocol/subjects.ts';
import { createMemoryBus } from '../../../support/bus/memory-bus.ts';
import { morning } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { unreadablePool } from '../../../support/clusters/thin-pools.ts';
import {
  snapshotFrom as from,
  onVolumes,
  type SnapshotSpec,
  stateWithSnapshots,
} from '../../../support/clusters/volume-snapshots.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';

function activate(snapshots: VolumeSnapshot[], spec: SnapshotSpec = {}) {
  const result = reconcile(stateWithSnapshots(snapshots, spec), spec.now ?? morning);
  return {
    ...result,
    sent: result.ordersToSend.flatMap(({ step }) =>
      'snapshot' in step ? `${step.kind} ${step.snapshot}` : [],
    ),
    overdue: result.findings.find(({ code }) => code === 'snapshots-overdue')?.sentence,
  };
}

/** `ms` after the chores of an activation have ended. */
function after({ chores }: Reconciliation, kind: OutcomeKind, ms: number): SnapshotSpec {
  const end = { kind, message: 'lvcreate failed', beganAt: morning, endedAt: morning };
  const ended = [...(chores ?? [])].map(
    ([subject, chore]) =>
      [subject, { ...chore, outcome: { ...chore.order, orderId: chore.order.id, ...end } }] as const,
  );
  return { now: morning + ms, rest: { chores: new Map(ended) } };
}

const creation = `create-snapshot ${from(0).name}`;
const deletion = (hoursAgo: number): string => `delete-snapshot ${from(hoursAgo).name}`;
const kept = [from(1), from(0)];

test.each<[string, VolumeSnapshot[], string[]]>([
  ['the first one is taken at once', [], [creation]],
  ['the new one comes before the oldest goes', [from(900), from(800)], [creation]],
  ['an interval gets only one', kept, []],
  ['the oldest is deleted first', [from(3), from(2), ...kept], [deletion(3)]],
  ['a manual one stays, whatever its name', [from(2, { isScheduled: false }), ...kept], []],
  ['a manual one does not count', [...kept, from(0, { name: 'z', isScheduled: false })], []],
  ['an active one is passed over', [from(3, { isActive: true }), from(2), ...kept], [deletion(2)]],
  ['an active one stays, however old', [from(9000, { isActive: true }), ...kept], []],
  ['the current one stays after the clock was set back', [from(0), from(-5), from(-6)], []],
])('%s', (_, snapshots, sent) => {
  expect(activate(snapshots)).toMatchObject({ sent, overdue: undefined });
});

test('active ones are reported once they have expired', () => {
  const reported = (...hoursAgo: number[]) =>
    activate(hoursAgo.map((each) => from(each, { isActive: true }))).findings.filter(
      ({ code }) => code === 'snapshot-still-active',
    );
  expect(reported(1, 0)).toEqual([]);
  expect(reported(3, 2, 1, 0)).toMatchObject([
    { subject: 'vol1', sentence: expect.stringContaining('2 expired snapshots of vol1') },
  ]);
  expect(reported(3, 1, 0)[0]?.remedy).toContain(`snapshot deactivate ${from(3).name}`);
});

test.each<[string, VolumeSnapshot, SnapshotSpec, boolean | undefined]>([
  ['stands while nothing changes', from(2), {}, undefined],
  ['is withdrawn if the snapshot is activated', from(2, { isActive: true }), {}, true],
  [
    'is withdrawn if the policy keeps more',
    from(2),
    { policies: { vol1: { snapshots: { intervalSeconds: 3600, keep: 3 } } } },
    true,
  ],
])('the order of a deletion %s', (_, oldest, spec, isWithdrawn) => {
  const { chores = new Map() } = activate([from(2), ...kept]);
  const [order] = activate([oldest, ...kept], { ...spec, rest: { chores } }).ordersToSend;
  expect(order?.step).toMatchObject({ snapshot: oldest.name, unlessActive: true });
  expect(order?.isWithdrawn).toBe(isWithdrawn);
});

test('a schedule that is turned off deletes nothing', () => {
  const policies = { vol1: { snapshots: { intervalSeconds: null, keep: 1 } } };
  expect(activate([from(3), from(2)], { policies })).toMatchObject({ sent: [], overdue: undefined });
});

test.each<[string, SnapshotSpec]>([
  ['18.0% of 50 GiB free for data', { pool: { freeGiB: 9 } }],
  ['20.0% of 100 MiB for metadata', { pool: { freeGiB: 40, metadataFreeMiB: 20 } }],
  ['cannot be read', { pool: unreadablePool }],
  ['need all bricks directly on thin volumes', { pool: { freeGiB: 40, disks: [] } }],
  ['vol1 is not started', { volume: { status: 'stopped' } }],
  [
    'a rebalance of vol1 is running',
    { volume: { rebalance: { taskId: 'a', status: 'started', failures: 0, skipped: 0 } } },
  ],
  ['no recent data from the glusterd of gluster2', { silentMs: { gluster2: 10 * minuteMs } }],
  ['check its servers', { change: (report) => report }],
  ['mode=off', { policies: { vol1: { mode: 'off' } } }],
  ['frozen', { rest: { intent: { ...defaultClusterIntent, isFrozen: true } } }],
])('none is taken, and the finding says: %s', (words, spec) => {
  const first = activate([from(2), from(1)], spec);
  expect(first).toMatchObject({ sent: [], overdue: expect.stringContaining(words) });
  // Other chores of the server come first.
  expect(activate([from(2), from(1)], { ...after(first, 'done', 1000), ...spec }).sent).toEqual([]);
});

test('a volume that is declared as stopped is not overdue', () => {
  const volumes = [{ name: 'vol1' as VolumeName, type: 'replica 3', tags: [], options: {}, stopped: true }];
  const declaration = { cluster: { ...declare({ gluster1: '10.0.0.1' }), volumes }, changedAt: 0 };
  expect(activate([], { volume: { status: 'stopped' }, rest: { declaration } }).overdue).toBeUndefined();
});

test('an expired one is deleted while the pool is short of space', () => {
  const pool = { freeGiB: 40, metadataFreeMiB: 20 };
  expect(activate([from(3), from(2), from(1)], { pool }).sent).toEqual([deletion(3)]);
});

test('a failure is reported until a later attempt has succeeded', () => {
  const first = activate([]);
  const resting = activate([], after(first, 'failed', minuteMs));
  expect(resting).toMatchObject({ sent: [], overdue: expect.stringContaining('lvcreate failed') });
  const second = activate([], after(first, 'failed', 5 * minuteMs));
  expect(second).toMatchObject({ sent: [creation], overdue: expect.stringContaining('trying again') });
  expect(activate([], after(second, 'done', 6 * minuteMs))).toMatchObject({ sent: [], overdue: undefined });
});

test('a snapshot that cannot be deleted does not end the schedule', () => {
  const snapshots = [from(3), from(2), from(1)];
  expect(activate(snapshots, after(activate(snapshots), 'failed', 1000)).sent).toEqual([creation]);
});

test('a snapshot that cannot be deleted does not keep the other expired ones', () => {
  const snapshots = [from(3), from(2), ...kept];
  const first = activate(snapshots);
  expect(activate(snapshots, after(first, 'failed', minuteMs)).sent).toEqual([]);
  const second = activate(snapshots, after(first, 'failed', 5 * minuteMs));
  expect(second.sent).toEqual([deletion(2)]);
  expect(activate(snapshots, after(second, 'failed', 6 * minuteMs)).sent).toEqual([]);
  expect(activate(snapshots, after(second, 'failed', 10 * minuteMs)).sent).toEqual([deletion(3)]);
});

test.each([
  ['one that is due wakes quiet agents, and waits for them', [from(1)], false],
  ['they stay quiet while none is due', kept, true],
])('%s', (_, snapshots, mayBeQuiet) => {
  const spec: SnapshotSpec = {
    change: (report) => ({ ...onVolumes(() => ({ snapshots }))(report), isQuiet: true }),
  };
  expect(activate(snapshots, spec)).toMatchObject({ sent: [], overdue: undefined });
  const state = stateWithSnapshots(snapshots, spec);
  const bus = createMemoryBus().connect();
  const publish = vi.spyOn(bus, 'publish');
  const snapshot = { state, cluster: viewCluster(state, morning), findings: [], decisions: [], now: morning };
  createPacer(bus, createManualClock(), () => snapshot).follow(state);
  expect(publish.mock.calls).toEqual([[subjects.pace(), encodeMessage('pace', { mayBeQuiet })]]);
});
