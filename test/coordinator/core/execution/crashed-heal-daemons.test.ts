// A replacement in vol1 during which the self-heal daemon of gluster2 crashes. That server also has a brick of the volume "other".
import { expect, test } from 'vitest';
import type { Report } from '../../../../shared/model/report.ts';
import type { StateSpec, VolumeSpec } from '../../../support/cluster-builder.ts';
import { bricksOn, withDeadDisk } from '../../../support/replacement-cases.ts';
import { half, run, started } from '../../../support/running-replacement.ts';
import type { SimulatedPool } from '../../../support/simulated-pool.ts';

function replacingBeside(spec: Partial<VolumeSpec> = {}): SimulatedPool {
  const bricks = ['gluster1:b1/other', 'gluster2:b1/other'];
  const other = { kind: 'replicate', members: 2, bricks, ...spec } as const;
  return started({ ...withDeadDisk, volumes: { ...withDeadDisk.volumes, other } });
}

const crashed = bricksOn('gluster2', { isHealDaemonDown: true });
const startsIn = ({ orders }: SimulatedPool) =>
  orders.flatMap(({ step }) =>
    step.kind === 'heal' ? (step.daemonsToStart ?? []).map(({ volume }) => volume).join(' ') : [],
  );

test('the plan starts it for both volumes, and ends when it is back', () => {
  const pool = replacingBeside();
  expect(run(pool, 20, crashed).steps.at(-1)?.message).toMatch(/is healed; starting self-heal daemons/);
  expect(run(pool, 2).status).toBe('done');
  expect(startsIn(pool)).toEqual(['', 'vol1 other']);
});

test.each<[string, Partial<VolumeSpec>]>([
  ['is stopped', { status: 'stopped' }],
  ['has self-heal turned off', { options: { 'cluster.self-heal-daemon': 'off' } }],
  ['has a brick on the dead disk', { bricks: ['gluster2:b1/other', 'gluster3:b1/other'] }],
])('a volume that %s is left alone', (_, spec) => {
  const pool = replacingBeside(spec);
  run(pool, 20, crashed);
  expect(startsIn(pool)).toEqual(['', 'vol1']);
});

test.each([undefined, 'busy', 'failed'] as const)(
  'the plan ends if it stays down (reminders: %s)',
  (kind) => {
    const pool = replacingBeside();
    run(pool, 8, crashed);
    pool.interfere = () => kind;
    expect(run(pool, 600, crashed).status).toBe('done');
    expect(startsIn(pool).length).toBeLessThanOrEqual(10);
  },
);

test('it is started after three refused heals, although no server reports it', () => {
  const pool = replacingBeside();
  pool.interfere = ({ step }) => (step.kind === 'heal' && !step.daemonsToStart ? 'busy' : undefined);
  run(pool, 22, half);
  expect(startsIn(pool)).toEqual(['', '', '', 'vol1']);
});

test('the plan does not wait for an agent of the first release to start it', () => {
  const older: StateSpec = {
    change: ({ avoidsFullHeal: _, ...report }: Report) => crashed.change!(report),
  };
  expect(run(replacingBeside(), 8, older).status).toBe('done');
});
