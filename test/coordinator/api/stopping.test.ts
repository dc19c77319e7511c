// A plan that is cancelled or fails while what it began runs: it is being stopped, and has ended only then. So say the answer,
// the list, the decision, the journal and the command.

import { describe, expect, onTestFinished, test } from 'vitest';
import { journalEntries } from '../../../coordinator/loop/journal-entries.ts';
import { removalApproved, run } from '../../support/plans/removal-in-flight.ts';
import { quiet } from '../../support/plans/replacement-cases.ts';
import { activate, stateOf } from '../../support/plans/simulated-pool.ts';
import { changeMoves } from '../../support/reports/moves.ts';
import { runMortar } from '../cli/run-mortar.ts';
import { serveOnPort } from './served-state.ts';

const stop =
  'stop moving files of vol1 off gluster1:/bricks/b2/vol1-2; stop the removal of gluster1:/bricks/b2/vol1-2, gluster2:/bricks/b2/vol1-2 from vol1';

/** The API over a removal whose files move, which an operator has just cancelled. */
async function cancelled() {
  const pool = removalApproved();
  const { plan } = run(pool, 2, 0);
  const { served, url } = await serveOnPort(stateOf(pool, quiet));
  onTestFinished(() => served.api.close());
  const cancel = `/v1/plans/${plan.id}/cancel`;
  const answer = await served.api.inject({ method: 'POST', url: cancel, payload: {} });
  await served.settle();
  return { served, url, plan, answer };
}

describe('a plan that is cancelled while its work runs', () => {
  test('is being stopped since then, and is listed so', async () => {
    const { served, plan, answer } = await cancelled();
    expect(answer.json()).toMatchObject({ status: 'stopping', stoppingSince: expect.any(Number) });
    const { items } = (await served.api.inject('/v1/plans?status=stopping')).json();
    expect(items).toMatchObject([{ id: plan.id, endedAt: null }]);
  });

  test('has not ended yet in the journal', async () => {
    const { served, plan } = await cancelled();
    const { items } = (await served.api.inject(`/v1/plans/${plan.id}`)).json().journal;
    const events = items.map(({ event }: { event: string }) => event);
    expect(events).toContain('plan-stopping');
    expect(events).not.toContain('plan-ended');
    expect(items.at(-1).message).toContain(
      `cancelled by an operator on the coordinator host; first: ${stop}`,
    );
  });

  test('is at the step that stops it, says the decision', async () => {
    const { served } = await cancelled();
    const { decision } = (await served.api.inject('/v1/volumes/vol1')).json();
    expect(decision.sentence).toMatch(
      /, stopping \(cancelled by an operator on the coordinator host\), step 8 of 9: stop moving files of /,
    );
  });

  test('is found by the command too', async () => {
    const { url, plan } = await cancelled();
    const { stdout } = await runMortar(['plans', '--status', 'stopping'], { url });
    expect(stdout).toContain(plan.id);
    const one = await runMortar(['plans', plan.id], { url });
    expect(one.stdout).toMatch(/, stopping since 2026-11-21 10:00:00Z \(cancelled by /);
    expect((await runMortar(['plans', '--help'], { url })).stdout).toMatch(/stopping/);
  });
});

test('a plan that fails is stopped first, and has ended when that is done, in the journal', () => {
  const pool = removalApproved();
  run(pool, 2);
  changeMoves(pool.cluster, { status: 'failed', message: '1 file is too large' });
  const told: string[] = [];
  for (let turn = 0; turn < 5; turn += 1) {
    const before = { plans: pool.memory.plans, decisions: [] };
    const entries = journalEntries(before, activate(pool, quiet), pool.now);
    told.push(...entries.filter(({ plan }) => plan !== null).map(({ event }) => event));
    pool.now += 1000;
  }
  expect(told).toEqual([
    'step-failed',
    'plan-stopping',
    'step-done',
    'order-sent',
    'step-done',
    'plan-ended',
  ]);
});
