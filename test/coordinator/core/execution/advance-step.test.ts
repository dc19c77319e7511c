// Long work begins within the maintenance window of its volume, also after a manual approval; running work continues. A deleted volume ends it.
import { describe, expect, test } from 'vitest';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import type { MaintenanceWindow } from '../../../../shared/model/policy/window.ts';
import { autoPolicy, morning, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { addBrick, advance, fixLayout, poolAt } from '../../../support/plans/plan-in-flight.ts';
import { cancel, ordered, removalApproved, run } from '../../../support/plans/removal-in-flight.ts';
import { apply } from '../../../support/plans/simulated-pool.ts';

/** It is a Saturday morning, 10:00. */
const night: MaintenanceWindow = { days: ['sat'], from: '22:00', to: '04:00' };
const tillOpeningMs = 12 * 3_600_000;

/** The policy with that window, for whatever a plan does. */
function under(window: MaintenanceWindow | null, outsideWindow: 'wait' | 'start' = 'wait'): StateSpec {
  return { policies: { vol1: { ...autoPolicy, window, longWork: { outsideWindow, throttle: null } } } };
}

/** The plan after its bricks were added, and its next step is the layout. */
function grown() {
  const at = poolAt(addBrick);
  apply(at.pool, at.order);
  return at;
}

describe('a fix-layout outside of the window', () => {
  test('waits for it, and the plan says until when', () => {
    const { record, orders, wakeAt } = advance(grown(), 'done', 1000, under(night));
    expect(orders).toEqual([]);
    expect(record.steps[fixLayout]).toMatchObject({
      status: 'waiting',
      message: 'waiting for the maintenance window of vol1, which opens at 2026-11-21 22:00:00Z',
    });
    expect(wakeAt).toBe(morning + tillOpeningMs);
  });

  test('does not lose its patience, and begins when the window opens', () => {
    const at = grown();
    expect(advance(at, 'done', tillOpeningMs - 1, under(night)).record.status).toBe('running');
    const { orders } = advance(at, 'done', tillOpeningMs, under(night));
    expect(orders.map(({ step }) => step.kind)).toEqual(['fix-layout']);
  });

  test.each<[string, StateSpec]>([
    ['the policy says so', under(night, 'start')],
    ['no window is set', under(null)],
    [
      'the volume is below its emergency level',
      { ...under(night), rest: { emergencySince: new Map([['vol1' as never, morning]]) } },
    ],
  ])('begins anyway when %s', (_, spec) => {
    expect(advance(grown(), 'done', 1000, spec).orders).toHaveLength(1);
  });

  test('goes on when the window closes while it runs', () => {
    const at = poolAt(fixLayout);
    apply(at.pool, at.order);
    const { record, orders } = advance(at, 'done', 3_600_000, under(night));
    expect(orders).toEqual([]);
    expect(record.steps[fixLayout]?.message).toMatch(/^the fix-layout of vol1 runs on /);
  });

  test('keeps nothing else of the plan waiting', () => {
    const { orders } = advance(poolAt(1), 'done', 1000, under(night));
    expect(orders.map(({ step }) => step.kind)).toEqual(['add-brick']);
  });
});

describe('a removal of bricks', () => {
  const spec = { policies: { vol1: { ...defaultPolicy, mode: 'off', window: night } } } as const;

  test('moves files within the window only, and can be cancelled before', () => {
    const pool = removalApproved();
    expect(run(pool, 3, 1000, spec).steps[0]?.message).toMatch(/^waiting for the maintenance window of vol1/);
    expect(ordered(pool)).toEqual([]);
    expect(cancel(pool).status).toBe('cancelled');
  });

  test('goes on after its mark, although the window has closed', () => {
    const pool = removalApproved();
    run(pool, 1);
    run(pool, 1, 1000, spec);
    expect(ordered(pool)).toEqual(['remove-brick-start', 'rebalance']);
  });

  test('is stopped at any time', () => {
    const pool = removalApproved();
    run(pool, 2);
    cancel(pool);
    expect(run(pool, 6, 1000, spec).status).toBe('cancelled');
    expect(ordered(pool)).toEqual(['remove-brick-start', 'rebalance', 'stop-moves', 'remove-brick-stop']);
  });
});

test('a plan ends at once when its volume was deleted, and there is nothing to stop', () => {
  const pool = removalApproved();
  run(pool, 2);
  delete pool.cluster.volumes.vol1;
  expect(run(pool, 4)).toMatchObject({ status: 'failed', message: 'vol1 was deleted' });
  expect(ordered(pool)).toEqual(['remove-brick-start', 'rebalance']);
});
