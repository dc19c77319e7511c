// What the coordinator believes of what arrives: epochs that run ahead, outcomes without an order.
import { expect, test } from 'vitest';
import { soundCondition } from '../../../coordinator/core/cluster/own-condition.ts';
import { createLiveState } from '../../../coordinator/loop/live-state.ts';
import { createMessageHandlers } from '../../../coordinator/loop/message-handlers.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { sampleReport } from '../../support/reports/sample-report.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';
import { change, planId, sampleOrder, sampleOutcome, samplePlan } from '../store/samples.ts';

function setUp() {
  const store = openStore({ directory: ':memory:', log: recordLog().log });
  const order = sampleOrder(1, 1);
  const record = samplePlan(1, 'running');
  const steps = record.steps.map((step, index) =>
    index === order.stepIndex ? { ...step, orderId: order.id } : step,
  );
  store.save(change({ plans: [{ ...record, steps }], orders: [order] }));
  const live = createLiveState({
    ...store.load(),
    epoch: store.takeEpoch(0),
    reports: [],
    steadySince: () => 0,
    histories: () => new Map(),
    dropped: () => [],
    notified: () => [],
    own: () => soundCondition,
  });
  const dropped: string[] = [];
  const answered: string[] = [];
  const activations: string[] = [];
  const intake = createMessageHandlers({
    live,
    store,
    clock: createManualClock(),
    activate: () => activations.push('soon'),
    hurry: () => activations.push('at once'),
    markUnsaved: () => {},
    drop: (sender, problem) => dropped.push(`${sender}: ${problem}`),
    noteUnknownServer: () => {},
    answerView: ({ server }) => answered.push(server),
    isRevoked: (server) => server === 'revoked',
    settleDisk: () => {},
  });
  const journal = () =>
    store.journal({ plan: planId(1), order: 'oldest-first', limit: 10, from: null }).items;
  return { intake, live, store, order, dropped, answered, journal, activations };
}

test('a report does not bring a revoked server back', () => {
  const { intake, live, dropped } = setUp();
  intake.report(sampleReport('revoked'));
  expect(live.view().servers.size).toBe(0);
  expect(dropped).toEqual(['revoked: its access was revoked; it has to join again']);
});

test('an agent that has obeyed a higher epoch lifts this coordinator above it', () => {
  const { intake, live, store } = setUp();
  intake.report(sampleReport('gluster1', { epoch: 7 }));
  expect(live.view().epoch).toBe(8);
  expect(store.takeEpoch(0)).toBe(9);
});

test('an agent that has obeyed this epoch lifts a frozen coordinator above it, once, and no other', () => {
  const { intake, live } = setUp();
  // As after a restore: nothing was ordered in this epoch, as far as this coordinator knows.
  live.apply({ plans: [samplePlan(1, 'running')] });
  intake.report(sampleReport('gluster1', { epoch: 1, sequence: 1 }));
  expect(live.view().epoch).toBe(1);
  live.apply({ intent: { ...live.view().intent, isFrozen: true } });
  intake.report(sampleReport('gluster1', { epoch: 1, sequence: 2 }));
  expect(live.view().epoch).toBe(2);
  intake.report(sampleReport('gluster1', { epoch: 1, sequence: 3 }));
  expect(live.view().epoch).toBe(2);
});

test('a coordinator that is frozen after an order keeps its epoch', () => {
  const { intake, live } = setUp();
  live.apply({ intent: { ...live.view().intent, isFrozen: true } });
  intake.report(sampleReport('gluster1', { epoch: 1 }));
  expect(live.view().epoch).toBe(1);
});

test('an epoch that no coordinator can have reached is not believed, and changes nothing', () => {
  const { intake, live, dropped, activations } = setUp();
  intake.report(sampleReport('gluster1', { epoch: 999_999_999_999 }));
  expect(dropped).toEqual([expect.stringMatching(/^gluster1: its epoch 999999999999 is far above/)]);
  expect([live.view().epoch, live.view().servers.size, activations]).toEqual([1, 0, []]);
});

test('a view is answered once, and only to a server that is known by a report', () => {
  const { intake, answered } = setUp();
  const view = {
    ...{ server: 'gluster1' as ServerName, run: 'a-random-name', sequence: 1, sentAt: 0 },
    ...{ isFull: true, roster: null, slowness: 0, readings: [] },
  };
  intake.view(view);
  expect(answered).toEqual([]);
  intake.report(sampleReport('gluster1'));
  intake.view(view);
  intake.view(view);
  expect(answered).toEqual(['gluster1']);
});

test('an awaited outcome is kept as of when it came, with its line in the journal, once; and its order is out no more', () => {
  const { intake, live, store, order, journal, activations } = setUp();
  expect([...live.view().orders.keys()]).toEqual([order.id]);
  const sample = sampleOutcome(order);
  const outcome = { ...sample, endedAt: sample.beganAt + 7_500_000 };
  intake.outcome(outcome);
  intake.outcome(outcome);
  const endedAt = 1_700_000_000_000;
  const kept = { ...outcome, beganAt: endedAt - 7_500_000, endedAt };
  expect(store.load().outcomes.get(order.id)).toEqual(kept);
  expect(journal()).toMatchObject([
    { event: 'outcome', message: expect.stringMatching(/ \(the command took 2h 5m\)$/) },
  ]);
  expect([live.view().orders.size, activations]).toEqual([0, ['at once']]);
});

test.each([
  ['of an unknown plan', { plan: planId(9) }],
  ['of another attempt', { orderId: '1.another.0.9' }],
  ['of another server', { server: 'gluster9' as never }],
  ['of a step that there is not', { stepIndex: 99 }],
])('an outcome %s is passed over without a write', (_, over) => {
  const { intake, live, order, journal, activations } = setUp();
  intake.outcome({ ...sampleOutcome(order), ...over });
  expect([journal(), live.view().orders.size, activations]).toEqual([[], 1, []]);
});
