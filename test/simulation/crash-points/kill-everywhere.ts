// Repeats the order of one example, each time with its process killed at a different point: right before, during and right after each of
// its actions, with or without a power failure. After the coordinator repeats the order, the result must be the same as without a fault.
import { expect } from 'vitest';
import type { PlanId } from '../../../shared/model/names.ts';
import type { Order, Outcome } from '../../../shared/model/plan/order.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { signAsCoordinator } from '../../../shared/protocol/signing.ts';
import { spreadCases } from '../../support/random/random-cases.ts';
import { settle } from '../scheduler.ts';
import {
  type CrashWorld,
  createCrashWorld,
  type Loss,
  type Run,
  self,
  signingKeys,
  stateDirectory,
} from './crash-world.ts';
import type { CrashPoint, Side } from './deed-gate.ts';
import { truthOf } from './truth-of.ts';

/** Each unsuccessful attempt is followed by another. glusterd may be locked or offline for some seconds. */
const maxAttempts = 20;
/** Enough for tasks to end and for heals to complete. */
const restMs = 300_000;
const epoch = 7;

/** Prepares the world and returns the step. */
export type Prepare = (world: CrashWorld) => Step | Promise<Step>;

/** Kills the process at each of its actions in turn, and loses `loss` with it. */
export async function killEverywhere(prepare: Prepare, loss: Loss): Promise<void> {
  const calm = await carryOut({ prepare, point: null, loss: 'nothing' });
  // An epoch and two journal lines alone need this many actions; fewer would mean that the gate does not count.
  expect(calm.deeds.length).toBeGreaterThan(10);
  const points = calm.deeds.flatMap((words, deed) => sidesOf(words).map((side) => ({ deed, side })));
  for (const point of spreadCases(points)) {
    const where = `killed ${point.side} ${calm.deeds[point.deed]} (${point.deed})`;
    const end = await carryOut({ prepare, point, loss });
    expect(end.isKilled, where).toBe(true);
    expect(end.truth, where).toEqual(calm.truth);
    expect(end.accepted, where).toEqual(calm.accepted);
  }
}

interface Attempt {
  prepare: Prepare;
  point: CrashPoint | null;
  loss: Loss;
}

/** Carries out one order, with as many attempts as needed. Returns the final state and the actions of the first process. */
async function carryOut({ prepare, point, loss }: Attempt) {
  const world = await createCrashWorld();
  const step = await prepare(world);
  let run = world.start(point, loss);
  const { deeds } = run;
  let isKilled = false;
  let beganAt: number | null = null;
  let order = orderOf(step, 1, epoch, world.now());
  for (let attempt = 1; attempt <= maxAttempts;) {
    const outcome = await obey(world, run, order);
    if (outcome === null) {
      isKilled = true;
      // It has changed something, so after its restart it must know that and when it started.
      if (deeds.some((words) => !words.includes(stateDirectory))) beganAt = order.issuedAt;
      const highest = await highestOf(world, run);
      await world.recover();
      run = world.start();
      expect(await highestOf(world, run)).toBeGreaterThanOrEqual(highest);
      continue;
    }
    if (attempt === 1 && beganAt !== null) expect(outcome.beganAt).toBe(beganAt);
    if (outcome.kind === 'done') {
      await expectRecorded(world, run, order, outcome, loss);
      await world.pass(restMs);
      return { truth: truthOf(world.pool), accepted: world.accepted, deeds, isKilled };
    }
    // Any other outcome would make a plan fail.
    const isLate = isKilled && outcome.message.endsWith('its ticket has expired');
    expect(['busy', 'unknown', ...(isLate ? ['refused'] : [])], outcome.message).toContain(outcome.kind);
    attempt += 1;
    await world.pass(2_000);
    order = orderOf(step, attempt, epoch, world.now());
  }
  return expect.fail(`not done in ${maxAttempts} attempts`);
}

/**
 * A repeated order must return the same outcome, even after another kill. Neither it nor an order of an earlier coordinator may change
 * anything.
 */
async function expectRecorded(
  world: CrashWorld,
  run: Run,
  order: Order,
  outcome: Outcome,
  loss: Loss,
): Promise<void> {
  expect(await obey(world, run, order)).toEqual(outcome);
  world.kill(run, loss);
  await world.recover();
  const next = world.start();
  expect(await highestOf(world, next)).toBe(epoch);
  const before = next.deeds.length;
  expect(await obey(world, next, order)).toEqual(outcome);
  const late = orderOf(order.step, maxAttempts + 1, epoch - 1, world.now());
  expect(await obey(world, next, late)).toMatchObject({ kind: 'refused' });
  expect(next.deeds.slice(before)).toEqual([]);
}

async function obey(world: CrashWorld, run: Run, order: Order): Promise<Outcome | null> {
  return world.resultOf(
    run,
    run.answers.then((answers) => {
      // A repeated order keeps the ticket of the process that has first received it.
      order.ticket ??= answers.ticket();
      return answers.obey(signAsCoordinator(order, signingKeys));
    }),
  );
}

/** Returns the highest epoch that `run` has obeyed; 0 if it was killed before it could respond. */
async function highestOf(world: CrashWorld, run: Run): Promise<number> {
  if (run.process.isAlive())
    return (
      (await world.resultOf(
        run,
        run.answers.then(({ looks }) => looks.epoch()),
      )) ?? 0
    );
  return Promise.race([run.answers.then(({ looks }) => looks.epoch()), settle().then(() => 0)]);
}

function orderOf(step: Step, attempt: number, of: number, issuedAt: number): Order {
  const plan = 'grow-vol1-20261121T000000Z' as PlanId;
  const id = `${of}.${plan}.0.${attempt}`;
  return { id, epoch: of, plan, stepIndex: 0, server: self, issuedAt, deadline: issuedAt + 600_000, step };
}

function sidesOf(words: string): Side[] {
  return words.startsWith('run ') ? ['before', 'during', 'after'] : ['before', 'after'];
}
