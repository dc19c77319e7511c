// For how long a plan waits for others: from when its step was last seen at work, on the watch of one coordinator.
import { describe, expect, test } from 'vitest';
import { beginMaintenance } from '../../../../coordinator/core/maintenance/follow-maintenance.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import type { StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { addBrick, advance, fixLayout, poolAt, recordOf } from '../../../support/plans/plan-in-flight.ts';
import { apply } from '../../../support/plans/simulated-pool.ts';

const minuteMs = 60_000;
const silent: StateSpec = { silentMs: { gluster2: 100_000 } };

/** The plan after each of these looks: minutes since the order, and what the servers show then. */
function lookAt(at: ReturnType<typeof poolAt>, looks: readonly (readonly [number, StateSpec])[]) {
  for (const [minutes, spec] of looks) {
    const { record } = advance(
      at,
      at.order.stepIndex === fixLayout ? 'done' : null,
      minutes * minuteMs,
      spec,
    );
    at.pool.memory = { ...at.pool.memory, plans: new Map([[record.plan.id, record]]) };
  }
  return recordOf(at.pool);
}

function layoutUnderWay(): ReturnType<typeof poolAt> {
  const at = poolAt(fixLayout);
  apply(at.pool, at.order);
  return at;
}

describe('long work that was seen for an hour and a half', () => {
  test('is not given up because one server is silent for a moment', () => {
    const record = lookAt(layoutUnderWay(), [
      [1, {}],
      [90, silent],
      [91, {}],
      [200, silent],
    ]);
    expect(record.status).toBe('running');
  });

  test('is given up when nothing was seen of it for half an hour since', () => {
    const at = layoutUnderWay();
    const looks = [
      [90, {}],
      [91, silent],
    ] as const;
    expect(lookAt(at, [...looks, [120, silent]]).status).toBe('running');
    expect(lookAt(at, [[121, silent]])).toMatchObject({
      status: 'stopping',
      message: expect.stringMatching(/given up after 30 min without progress; .*gluster2/),
    });
  });

  test('gives the wait a new half hour each time that it is seen again', () => {
    const at = layoutUnderWay();
    expect(
      lookAt(at, [
        [91, silent],
        [120, {}],
        [121, silent],
      ]).status,
    ).toBe('running');
    expect(lookAt(at, [[150, silent]]).status).toBe('running');
    expect(lookAt(at, [[151, silent]]).status).toBe('stopping');
  });
});

test('the time in which a maintenance held the plan does not count', () => {
  const at = poolAt(addBrick);
  const maintenance = beginMaintenance(
    ['gluster2' as ServerName],
    { limitMs: 4 * 60 * minuteMs, reason: null, by: 'ada', total: 1 },
    at.order.issuedAt,
  );
  const held = { ...silent, rest: { intent: { ...defaultClusterIntent, maintenance } } };
  const looks = [
    [15, silent],
    [16, held],
    [90, held],
    [91, silent],
  ] as const;
  expect(lookAt(at, looks).status).toBe('running');
  expect(lookAt(at, [[121, silent]]).status).toBe('failed');
});

test('a coordinator that was away for hours has seen nothing meanwhile, and waits again', () => {
  const at = poolAt(addBrick);
  expect(lookAt(at, [[15, silent]]).steps[addBrick]?.stalled).toMatchObject({ epoch: 1 });
  const next = { ...silent, epoch: 2 };
  expect(lookAt(at, [[500, next]]).status).toBe('running');
  expect(lookAt(at, [[529, next]]).status).toBe('running');
  expect(lookAt(at, [[530, next]]).status).toBe('failed');
});

test('a clock that was set back does not make the wait longer', () => {
  const at = poolAt(addBrick);
  lookAt(at, [[600, silent]]);
  const { record, wakeAt } = advance(at, null, 15 * minuteMs, silent);
  expect(wakeAt).toBe(at.order.issuedAt + 45 * minuteMs);
  expect(record.status).toBe('running');
});

test('a clock that was set back does not make the rest before the next attempt longer', () => {
  const at = poolAt(fixLayout);
  const { record } = advance(at, 'busy', 60 * minuteMs);
  at.pool.memory = { ...at.pool.memory, plans: new Map([[record.plan.id, record]]) };
  expect(advance(at, 'busy', 60 * minuteMs).orders).toEqual([]);
  expect(advance(at, 'busy', minuteMs).orders).toHaveLength(1);
});

test('a record that an earlier version stored begins to wait when it is first looked at', () => {
  const at = poolAt(addBrick);
  const [earlier] = [...at.pool.memory.plans.values()];
  expect(earlier?.steps.every(({ stalled }) => stalled === undefined)).toBe(true);
  expect(lookAt(at, [[300, silent]]).status).toBe('running');
  expect(lookAt(at, [[330, silent]]).status).toBe('failed');
});
