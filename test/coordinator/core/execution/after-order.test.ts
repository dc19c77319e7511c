// What follows once a step was ordered: each cell of the table, and an order of which nothing is heard or whose end the agent does not
// know. Its own words are said, for as long as they are the last.
import { describe, expect, test } from 'vitest';
import { afterOrder, observations, type Result } from '../../../../coordinator/core/execution/after-order.ts';
import { withStep } from '../../../../coordinator/core/execution/step-progress.ts';
import type { StepObservation } from '../../../../coordinator/core/execution/step-rule.ts';
import { ruleOf } from '../../../../coordinator/core/execution/step-rules.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { OutcomeKind } from '../../../../shared/model/plan/order.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import { morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import {
  addBrick,
  advance,
  directory,
  fixLayout,
  poolAt,
  recordOf,
} from '../../../support/plans/plan-in-flight.ts';
import { ordered, removalApproved, run } from '../../../support/plans/removal-in-flight.ts';
import { answer, finishRebalances, stateOf } from '../../../support/plans/simulated-pool.ts';

/** An order with that result: the step that it is for, what was answered, and how long ago it was given. */
const results: { readonly [R in Result]: readonly [step: number, OutcomeKind | null, afterMs: number] } = {
  open: [addBrick, null, 200_000],
  lost: [addBrick, null, 900_000],
  finished: [directory, 'done', 200_000],
  changed: [addBrick, 'done', 200_000],
  begun: [fixLayout, 'done', 200_000],
  unknown: [addBrick, 'unknown', 200_000],
  refused: [addBrick, 'busy', 200_000],
  failed: [addBrick, 'failed', 200_000],
};

type ObservationKind = (typeof observations)[number];
const sights: { readonly [O in ObservationKind]: StepObservation } = {
  shown: { kind: 'shown', note: 'as it should be' },
  running: { kind: 'running', sentence: 'it runs' },
  failed: { kind: 'failed', sentence: 'it was changed by another operator or program' },
  early: { kind: 'absent' },
  absent: { kind: 'absent' },
  partial: { kind: 'partial', sentence: 'one server shows it' },
  unknown: { kind: 'unknown', sentence: 'nothing is known' },
};

const told = "Gluster's words for";
const waits = 'wait: null';
const news = 'waiting for a new report from gluster2';
const changedByOthers = 'fail: it was changed by another operator or program';
const split = 'fail: one server shows it';
const noEffect = 'fail: GlusterFS reported success, but no server shows the change';
const stopped = 'fail: the task that GlusterFS had started was stopped by an operator or another program';

/** In the order of `observations`: what follows, with its words. */
const expected: { readonly [R in Result]: readonly string[] } = {
  open: [
    'wait: all servers show it; waiting for the result of the order',
    'watch: it runs',
    changedByOthers,
    waits,
    'again',
    waits,
    waits,
  ],
  lost: [
    'done: as it should be',
    'watch: it runs',
    changedByOthers,
    `wait: its result has not been reported; ${news}`,
    'again',
    split,
    'wait: nothing is known',
  ],
  finished: [
    'done: as it should be',
    'done: null',
    changedByOthers,
    'done: null',
    'done: null',
    'done: null',
    'done: null',
  ],
  changed: [
    'done: as it should be',
    'watch: it runs',
    changedByOthers,
    `wait: its result has not been reported; ${news}`,
    noEffect,
    split,
    'wait: nothing is known',
  ],
  begun: [
    'done: as it should be',
    'watch: it runs',
    changedByOthers,
    `wait: its result has not been reported; ${news}`,
    stopped,
    split,
    'wait: nothing is known',
  ],
  unknown: [
    'done: as it should be',
    'watch: it runs',
    changedByOthers,
    `wait: ${told} unknown; ${news}`,
    'again',
    split,
    'wait: nothing is known',
  ],
  refused: [
    'done: as it should be',
    ...Array.from({ length: 6 }, (_, at) => (at === 1 ? changedByOthers : `retry: ${told} busy`)),
  ],
  failed: [
    'done: as it should be',
    ...Array.from({ length: 6 }, (_, at) => (at === 1 ? changedByOthers : `fail: ${told} failed`)),
  ],
};

const cells = Object.entries(expected).flatMap(([result, row]) =>
  row.map((words, column) => [result as Result, observations[column] as ObservationKind, words] as const),
);

test.each(cells)(
  'of an order that is %s, while its step is seen as %s, follows "%s"',
  (result, observation, words) => {
    const [index, kind, afterMs] = results[result];
    const { pool } = poolAt(index);
    if (kind !== null) answer(pool, kind);
    pool.now = morning + afterMs;
    // Of an open order only a later coordinator concludes anything.
    const isEarly = observation === 'early';
    const silentMs = isEarly ? { gluster2: afterMs + 1 } : {};
    const state = stateOf(pool, { epoch: result === 'open' && !isEarly ? 2 : 1, silentMs });
    const { plan, steps } = recordOf(pool);
    const [step, progress] = [plan.steps[index], steps[index]];
    if (step === undefined || progress === undefined) throw new Error(`there is no step ${index}`);
    const cluster = viewCluster(state, pool.now);
    const observed = sights[observation];
    const next = afterOrder({
      state,
      cluster,
      step,
      progress,
      now: pool.now,
      rule: ruleOf(step),
      observed,
    } as never);
    const said = 'sentence' in next ? next.sentence : 'message' in next ? next.message : undefined;
    expect(said === undefined ? next.kind : `${next.kind}: ${said}`).toBe(words);
  },
);

test('an order that may have begun at its very deadline is neither given again nor given up minutes later', () => {
  const at = poolAt(addBrick);
  const { record, orders } = advance(at, null, at.order.deadline - at.order.issuedAt + 240_000);
  expect(record.status).toBe('running');
  expect(orders).toEqual([]);
});

test('an order whose end was not seen is not given again on a new report of what a server saw before', () => {
  const change = onServer('gluster2', ({ gluster }) => ({
    gluster: { ...gluster, seenAt: 'seenAt' in gluster ? gluster.seenAt - 2000 : 0 } as typeof gluster,
  }));
  const at = poolAt(addBrick);
  const { orders, record } = advance(at, null, 120_000 + 720_000 + 10_001, { change });
  expect(orders).toEqual([]);
  expect(record.steps[addBrick]?.message).toMatch(new RegExp(`${news}$`));
});

describe('an order whose end the agent does not know', () => {
  test('is given again as soon as every server has reported since, because its server begins it no more', () => {
    const { orders } = advance(poolAt(addBrick), 'unknown', 11_000);
    expect(orders).toMatchObject([{ id: expect.stringMatching(/\.2$/), step: { kind: 'add-brick' } }]);
  });

  test('is waited for the next time until its deadline and 10 s more, with what the agent said', () => {
    const at = poolAt(addBrick);
    const before = recordOf(at.pool);
    const plans = new Map([[before.plan.id, withStep(before, addBrick, { attempts: 2, repeats: 1 })]]);
    at.pool.memory = { ...at.pool.memory, plans };
    const { record, orders, wakeAt } = advance(at, 'unknown', 1000);
    expect(record.steps[addBrick]).toMatchObject({ status: 'ordered', message: 'Gluster says: unknown' });
    expect(orders).toEqual([]);
    expect(wakeAt).toBe(at.order.deadline + 10_000);
  });

  test('keeps the message of the agent while a server is offline', () => {
    const silent = { silentMs: { gluster2: 30_000 } };
    const { record } = advance(poolAt(addBrick), 'unknown', 20_000, silent);
    expect(record.steps[addBrick]?.message).toBe(
      'Gluster says: unknown; waiting for a new report from gluster2',
    );
  });

  test('fails the plan with what the agent said, when no attempt came to an end', () => {
    const pool = removalApproved();
    pool.interfere = ({ step }) => (step.kind === 'check-emptied' ? 'unknown' : undefined);
    run(pool, 2);
    finishRebalances(pool);
    const looked: PlanRecord = run(pool, 2);
    expect(looked.steps[2]?.message).toBe("Gluster's words for unknown");
    const failed = run(pool, 30, 200_000);
    expect(failed).toMatchObject({
      status: 'failed',
      message: "ordered 5 times, and no effect was reported; the last time: Gluster's words for unknown",
    });
    expect(ordered(pool).at(-1)).toBe('remove-brick-stop');
  });
});
