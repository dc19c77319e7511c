// Long work begins within the maintenance window of its volume, also after a manual approval; running work continues. A deleted volume ends it.
import { describe, expect, test } from 'vitest';
import { nextTransition } from '../../../../coordinator/core/execution/advance-step.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import type { MaintenanceWindow } from '../../../../shared/model/policy/window.ts';
import type { Dropped } from '../../../../shared/model/report/dropped.ts';
import { autoPolicy, morning, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { photos, stateWith } from '../../../support/clusters/shared-volume.ts';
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

  test('is stopped at any time', () => {
    const pool = removalApproved();
    run(pool, 2);
    cancel(pool);
    expect(run(pool, 6, 1000, spec).status).toBe('cancelled');
    expect(ordered(pool)).toEqual(['remove-brick-start', 'remove-brick-stop']);
  });
});

test('a plan ends at once when its volume was deleted, and there is nothing to stop', () => {
  const pool = removalApproved();
  run(pool, 2);
  delete pool.cluster.volumes.vol1;
  expect(run(pool, 4)).toMatchObject({ status: 'failed', message: 'vol1 was deleted' });
  expect(ordered(pool)).toEqual(['remove-brick-start']);
});

const probeOf = (name: string) => ({ kind: 'probe-peer', name, member: 'gluster9', peer: null });
const creationOn = (host: string) => ({
  kind: 'create-volume',
  volume: 'new',
  bricks: [{ host, path: '/bricks/b2/new', server: 'gluster1' }],
});

test.each([
  [{ kind: 'set-share', volume: 'films', share: photos.name, sizeBytes: photos.size, files: 'none' }, true],
  [probeOf('fd00::9'), true],
  [probeOf('10.0.0.9'), false],
  [creationOn('fd00::1'), true],
  [creationOn('10.0.0.1'), false],
])('after a dropped order, %j fails at once because the agent is too old: %s', (fields, isTooOld) => {
  const sent = stateWith([photos]);
  const dropped: Dropped[] = [
    {
      sender: 'mortar.v1.order.gluster1',
      reason: 'not-understood',
      count: 3,
      problem: 'the signed text is not an order',
    },
  ];
  const next = (told: Dropped[]) => {
    const servers = new Map(
      [...sent.servers].map(([name, server]) => [
        name,
        { ...server, report: { ...server.report, dropped: told } },
      ]),
    );
    const state = { ...sent, servers };
    const cluster = viewCluster(state, morning);
    const volumeId = cluster.volumes[0]!.volume.id;
    return nextTransition({
      ...{ state, cluster, now: morning },
      step: { server: 'gluster1', volumeId, ...fields } as Step,
      progress: {
        ...{
          status: 'ordered',
          attempts: 1,
          orderId: '1.x.0.1',
          orderedAt: morning,
          deadline: morning + 1000,
        },
        ...{ retryAt: null, endedAt: null, message: null },
      },
    });
  };
  const sentence = expect.stringContaining('the agent of gluster1 is too old');
  expect(next(dropped)).toMatchObject(isTooOld ? { kind: 'fail', sentence } : { kind: 'wait' });
  expect(next([]).kind).toBe('wait');
});
