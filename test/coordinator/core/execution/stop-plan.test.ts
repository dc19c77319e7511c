// How what a plan has begun is stopped: by what the reports show after its last order, and not by what that order was.
import { describe, expect, test } from 'vitest';
import { stepsToStop } from '../../../../coordinator/core/execution/stop-plan.ts';
import { untouchedStep } from '../../../../coordinator/core/plans/propose-plan.ts';
import type { VolumeId } from '../../../../shared/model/names.ts';
import type { Step, StepOf } from '../../../../shared/model/plan/step.ts';
import { onServer, seenValue } from '../../../support/clusters/cluster-builder.ts';
import { recordOf } from '../../../support/plans/plan-in-flight.ts';
import {
  cancel,
  commitOrdered,
  ordered,
  removalApproved,
  run,
} from '../../../support/plans/removal-in-flight.ts';
import { answer, apply } from '../../../support/plans/simulated-pool.ts';

describe('a removal whose commit', () => {
  test('failed is stopped, so that its bricks take files again', () => {
    const pool = commitOrdered();
    answer(pool, 'failed');
    expect(run(pool, 5)).toMatchObject({ status: 'failed', message: "Gluster's words for failed" });
    expect(ordered(pool).at(-1)).toBe('remove-brick-stop');
    expect(pool.cluster.volumes.vol1).toMatchObject({ leaving: [], bricks: { length: 4 } });
  });

  test.each(['busy', 'refused'] as const)('was %s for good is stopped', (kind) => {
    const pool = commitOrdered();
    answer(pool, kind);
    pool.interfere = ({ step }) => (step.kind === 'remove-brick-commit' ? kind : undefined);
    expect(run(pool, 70, 31_000)).toMatchObject({
      status: 'failed',
      message: expect.stringMatching(/^given up after 12 attempts/),
    });
    expect(ordered(pool).at(-1)).toBe('remove-brick-stop');
  });

  test('took effect although it was said to have failed only loses its mark, and says so', () => {
    const pool = commitOrdered();
    answer(pool, 'failed');
    run(pool, 1);
    pool.cluster.volumes.vol1!.bricks.length = 2;
    pool.cluster.volumes.vol1!.leaving = [];
    expect(run(pool, 3)).toMatchObject({
      status: 'failed',
      message:
        "Gluster's words for failed; it could not be stopped: the bricks are already removed from vol1",
    });
    expect(pool.cluster.volumes.vol1?.options).toMatchObject({ 'user.mortar-leaving': 'none' });
  });

  test('reached only one server is not changed any more', () => {
    const pool = commitOrdered();
    answer(pool, 'failed');
    const change = onServer('gluster2', ({ gluster }) => {
      const value = seenValue(gluster);
      const volumes = value.volumes.map((volume) => ({ ...volume, bricks: volume.bricks.slice(0, 2) }));
      return { gluster: { kind: 'seen', seenAt: pool.now, value: { ...value, volumes } } };
    });
    expect(run(pool, 5, 1000, { change }).status).toBe('failed');
    expect(ordered(pool)).not.toContain('remove-brick-stop');
  });
});

test('an option that the plan has not set yet for another volume stays as it is', () => {
  const pool = removalApproved();
  run(pool, 2);
  const record = recordOf(pool);
  const removal = record.plan.steps[0] as StepOf<'remove-brick-start'>;
  const optionOf = (volumeId: string): Step => {
    const of = { server: removal.server, volume: removal.volume, volumeId: volumeId as VolumeId };
    return { kind: 'set-option', ...of, option: 'cluster.lookup-optimize', value: 'off' };
  };
  const steps = [optionOf(removal.volumeId), removal, optionOf('another')];
  const begun = { ...record.steps[1]!, attempts: 1 };
  const progress = [{ ...begun, status: 'done' as const }, begun, untouchedStep];
  const stops = stepsToStop({ ...record, plan: { ...record.plan, steps }, steps: progress });
  expect(stops.map(({ kind }) => kind)).toEqual(['remove-brick-stop']);
});

describe('what was just begun', () => {
  test('is stopped by reports that can show it, and not by older ones', () => {
    const pool = removalApproved();
    run(pool, 1);
    expect(cancel(pool)).toMatchObject({ stop: { beganAt: pool.now } });
    const old = { silentMs: { gluster2: 5000 } };
    expect(run(pool, 3, 1000, old).steps.at(-1)).toMatchObject({
      status: 'waiting',
      message: 'waiting for new reports of gluster2, which show what was started',
    });
    expect(ordered(pool)).toEqual(['remove-brick-start']);
    expect(run(pool, 4).status).toBe('cancelled');
    expect(ordered(pool)).toEqual(['remove-brick-start', 'remove-brick-stop']);
  });

  test('is stopped only when its own order has ended, although the reports show it before', () => {
    const pool = removalApproved();
    pool.interfere = (order) => {
      if (order.step.kind !== 'remove-brick-start') return undefined;
      apply(pool, order);
      return 'lost';
    };
    run(pool, 2);
    pool.interfere = () => undefined;
    cancel(pool);
    expect(run(pool, 20).status).toBe('stopping');
    expect(ordered(pool)).toEqual(['remove-brick-start']);
    answer(pool, 'done');
    expect(run(pool, 5).status).toBe('cancelled');
    expect(ordered(pool)).toEqual(['remove-brick-start', 'remove-brick-stop']);
  });

  test('is not taken for ended while an order that was heard late may still be at it', () => {
    const pool = removalApproved();
    pool.interfere = ({ step }) => (step.kind === 'remove-brick-start' ? 'lost' : undefined);
    run(pool, 1);
    pool.interfere = () => undefined;
    cancel(pool);
    const [order] = pool.orders;
    pool.now = order!.deadline + 240_000;
    expect(run(pool, 5).status).toBe('stopping');
    apply(pool, order!);
    answer(pool, 'done');
    expect(run(pool, 5).status).toBe('cancelled');
    expect(ordered(pool)).toEqual(['remove-brick-start', 'remove-brick-stop']);
  });

  test('has half an hour of its own to be stopped in, however long it took', () => {
    const pool = removalApproved();
    run(pool, 90, 60_000);
    cancel(pool);
    const { length } = pool.orders;
    const away = { silentMs: { gluster2: 100_000 } };
    expect(run(pool, 29, 60_000, away).status).toBe('stopping');
    expect(run(pool, 4, 60_000, away)).toMatchObject({
      status: 'failed',
      message: expect.stringMatching(/^cancelled by ann; it could not be stopped: given up after 30 min/),
    });
    expect(ordered(pool).slice(length)).toEqual(['stop-moves']);
    expect(recordOf(pool).plan.goal.kind).toBe('shrink');
  });
});
