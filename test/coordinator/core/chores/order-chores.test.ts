// When preallocated space is reclaimed and directories are marked, and how that delays an expansion.
import { describe, expect, test } from 'vitest';
import type { Chores } from '../../../../coordinator/core/cluster/chore.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { journalEntries } from '../../../../coordinator/loop/journal-entries.ts';
import { hourMs, minuteMs } from '../../../../shared/lib/time.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { OutcomeKind } from '../../../../shared/model/plan/order.ts';
import { defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { cluster, uneven } from '../../../support/plans/decided-growth.ts';

const change = (report: Report): Report => ({ ...report, ticket: 'a'.repeat(16) });
const frozen = { ...defaultClusterIntent, isFrozen: true };
const auto = { policies: { vol1: autoPolicy } };

function activate(of: ClusterSpec, spec: StateSpec = {}, afterMs = 0, chores: Chores = new Map()) {
  const now = morning + afterMs;
  const result = reconcile(buildState(of, { change, now, ...spec, rest: { chores, ...spec.rest } }), now);
  return { ...result, sent: result.ordersToSend.map(({ step }) => `${step.kind} ${step.server}`) };
}

const answered = ({ chores }: { chores?: Chores }, kind: OutcomeKind): Chores =>
  new Map(
    [...(chores ?? [])].map(([subject, chore]) => {
      const outcome = {
        ...chore.order,
        orderId: chore.order.id,
        kind,
        message: '',
        beganAt: morning,
        endedAt: morning,
      };
      return [subject, { ...chore, outcome }];
    }),
  );

describe('preallocated space', () => {
  const onBoth = ['reclaim-space gluster1', 'reclaim-space gluster2'];

  test('is reclaimed on each brick below the threshold, and that is journaled once', () => {
    const first = activate(cluster(15));
    expect(first.sent).toEqual(onBoth);
    const before = { plans: new Map(), decisions: first.decisions };
    expect(journalEntries(before, first, morning).map(({ message }) => message)).toEqual([
      'reclaim the space that XFS has preallocated on gluster1:/bricks/b1',
      'reclaim the space that XFS has preallocated on gluster2:/bricks/b1',
    ]);
    const second = activate(cluster(15), {}, 1_000, first.chores);
    expect(second.ordersToSend).toEqual(first.ordersToSend);
    expect(journalEntries({ ...before, chores: first.chores }, second, morning)).toEqual([]);
  });

  test('is reclaimed on an old subvolume of a volume that has room', () => {
    expect(activate(uneven(8, 90)).sent).toEqual(onBoth);
  });

  test.each<[string, number, StateSpec]>([
    ['above the threshold', 25, {}],
    ['with mode=off', 3, { policies: { vol1: { mode: 'off' } } }],
    ['while frozen', 3, { rest: { intent: frozen } }],
    ['with an agent of another release', 3, { change: (report) => ({ ...report, agentVersion: '0.3.0' }) }],
    ['on offline servers', 3, { silentMs: { gluster1: hourMs, gluster2: hourMs } }],
  ])('stays %s', (_, freePercent, spec) => {
    expect(activate(cluster(freePercent), spec).sent).toEqual([]);
  });

  test('stays if the cluster is frozen before the order begins', () => {
    const { ordersToSend } = activate(
      cluster(15),
      { rest: { intent: frozen } },
      1,
      activate(cluster(15)).chores,
    );
    expect(ordersToSend.map(({ isWithdrawn }) => isWithdrawn)).toEqual([true, true]);
  });

  test.each<[OutcomeKind, number, number, boolean]>([
    ['done', 14, 4 * minuteMs, false],
    ['done', 14, 5 * minuteMs, true],
    ['done', 15, 23 * hourMs, false],
    ['done', 8, 9_000, false],
    ['done', 8, 10_000, true],
    ['failed', 8, 59 * minuteMs, false],
    ['failed', 8, hourMs, true],
  ])(
    'after %s at 15 percent, with %d percent after %d ms, is reclaimed again: %s',
    (kind, free, afterMs, isDue) => {
      const chores = answered(activate(cluster(15)), kind);
      expect(activate(cluster(free), {}, afterMs, chores).sent).toEqual(isDue ? onBoth : []);
    },
  );

  test('delays an expansion until its result is reported, or for 15 seconds without an answer', () => {
    const first = activate(cluster(15), auto);
    const spec = { ...auto, rest: { crossedSince: new Map([['vol1' as VolumeName, morning - hourMs]]) } };
    const decided = (free: number, afterMs: number, chores = first.chores) =>
      activate(cluster(free), spec, afterMs, chores).decisions[0]?.kind;
    expect(first.decisions[0]?.sentence).toContain('first reclaiming the space that XFS has preallocated');
    expect([decided(15, 14_000), decided(15, 15_000)]).toEqual(['waiting', 'growing']);
    const done = answered(first, 'done');
    expect(decided(8, 10_000, done), 'a frequent order delays nothing').toBe('growing');
    expect([decided(15, 1_000, done), decided(30, 1_000, done)]).toEqual(['growing', 'nothing-to-do']);
    const unreported = { ...spec, silentMs: { gluster1: 2_000 } };
    expect(activate(cluster(15), unreported, 1_000, done).decisions[0]?.kind).toBe('waiting');
  });

  test('causes no expansion through a beat that was measured before', () => {
    const now = morning + 1_000;
    const spec = { ...auto, change, now, rest: { chores: answered(activate(cluster(15), auto), 'done') } };
    const [before, after] = [buildState(cluster(15), spec), buildState(cluster(30), spec)];
    const servers = new Map(
      [...after.servers].map(([name, server]) => [name, { ...server, beat: before.servers.get(name)!.beat }]),
    );
    expect(reconcile({ ...after, servers }, now).decisions[0]?.kind).toBe('waiting');
  });
});
