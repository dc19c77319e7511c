// An add-brick waits for the work on the directories, and for the consent to what a hold cannot prevent.
import { describe, expect, test } from 'vitest';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { isChangingPool } from '../../../../coordinator/core/execution/concurrent-plans.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import type { DirectoryJob } from '../../../../shared/model/report/directory-job.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { GiB, onServer, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { cluster } from '../../../support/plans/decided-growth.ts';
import {
  addBrick,
  fillingCluster,
  policies,
  poolAt,
  recordOf,
} from '../../../support/plans/plan-in-flight.ts';
import {
  activate,
  answer,
  apply,
  createPool,
  type SimulatedPool,
  stateOf,
} from '../../../support/plans/simulated-pool.ts';
import { bricks, gluster } from '../../../support/reports/section-changes.ts';

function pass(pool: SimulatedPool, spec: StateSpec, turns = 5, stepMs = 1_000): void {
  for (let turn = 0; turn < turns; turn += 1) {
    pool.now += stepMs;
    activate(pool, spec);
  }
}
const count = (pool: SimulatedPool, kind: string) =>
  pool.orders.filter(({ step }) => step.kind === kind).length;
const messageOf = (pool: SimulatedPool) => recordOf(pool).steps[addBrick]?.message;

const withJob = (job: Partial<DirectoryJob>): StateSpec => ({
  policies,
  change: onServer(
    'gluster1',
    gluster(({ volumes }) => ({
      directoryJobs: volumes.map(({ id }) => ({
        volumeId: id,
        status: 'running',
        message: 'copying',
        ...job,
      })),
    })),
  ),
});

describe('the work on directories', () => {
  test('delays the add-brick for hours, shows its progress, and holds back no other volume', () => {
    const { pool } = poolAt(addBrick);
    answer(pool, 'busy');
    pass(pool, withJob({}), 5, hourMs);
    expect(count(pool, 'add-brick')).toBe(1);
    expect(messageOf(pool)).toBe('gluster1 is copying');
    const state = stateOf(pool, withJob({}));
    expect(isChangingPool(state, viewCluster(state, pool.now), recordOf(pool))).toBe(false);
    pass(pool, { policies });
    expect([count(pool, 'add-brick'), count(pool, 'fix-layout')]).toEqual([2, 1]);
  });

  test.each([
    ['done', 'restored the owner and mode of 3 directories', []],
    ['failed', 'it cannot be mounted', ['directories-unprotected']],
  ] as const)('delays the fix-layout until it is %s', (status, message, codes) => {
    const { pool, order } = poolAt(addBrick);
    apply(pool, order);
    answer(pool, 'done');
    pass(pool, withJob({}), 5, hourMs);
    expect(count(pool, 'fix-layout')).toBe(0);
    const { findings } = activate(pool, withJob({ status, message }));
    expect([count(pool, 'add-brick'), count(pool, 'fix-layout')]).toEqual([1, 1]);
    expect(messageOf(pool)).toContain(message);
    expect(findings.map(({ code }) => code).filter((code) => code.startsWith('directories'))).toEqual(codes);
  });
});

const onBricks = (change: Parameters<typeof bricks>[0]) => (report: Report) => ({
  ...report,
  sections: { ...report.sections, ...bricks(change)(report.sections) },
});

test('deleted files that are still open are named with their size, and delay no expansion', () => {
  const pool = createPool(fillingCluster);
  const change = onBricks({ deletedFiles: { count: 2, bytes: 3 * GiB } });
  const { findings } = activate(pool, { policies, change });
  expect(findings.find(({ code }) => code === 'deleted-open-files')?.sentence).toMatch(
    /2 deleted files \(3(\.0)? GiB\)/,
  );
  pass(pool, { policies, change });
  expect([count(pool, 'add-brick'), recordOf(pool).plan.risks]).toEqual([1, []]);
});

describe.each([
  ['deleted-open-files', onBricks({ replacedFiles: ['/db/log'] }), '/db/log', { sparesOpenFiles: false }],
  [
    'clients-unheld',
    withJob({ status: 'failed', fault: 'unheld', message: 'no lock' }).change!,
    'no lock; without it, directories can have wrong permissions',
    { sparesOpenFiles: true, mayGoUnheld: true },
  ],
])('the risk %s', (code, change, words, consent) => {
  const orderedBrick = (pool: SimulatedPool) =>
    pool.orders.find(({ step }) => step.kind === 'add-brick')?.step;

  test('needs an approval in mode auto, even in an emergency, until it is gone', () => {
    const pool = createPool(cluster(2));
    pass(pool, { policies, change }, 30);
    expect(pool.orders).toEqual([]);
    expect(recordOf(pool)).toMatchObject({
      status: 'proposed',
      plan: { risks: [{ code, sentence: expect.stringContaining(words) }] },
    });
    pass(pool, { policies });
    expect(orderedBrick(pool)).toMatchObject({ sparesOpenFiles: true });
    expect(orderedBrick(pool)).not.toHaveProperty('mayGoUnheld');
  });

  test('stops an automatic plan that has started', () => {
    const pool = createPool(fillingCluster);
    activate(pool, { policies });
    pass(pool, { policies, change }, 5, hourMs);
    expect(count(pool, 'add-brick')).toBe(0);
    expect(messageOf(pool)).toContain(words);
    pass(pool, { policies }, 1);
    expect(orderedBrick(pool)).toMatchObject({ sparesOpenFiles: true });
  });

  test.each([
    ['is accepted if it appears before', { change }, expect.objectContaining(consent)],
    ['is not accepted if it appears after', {}, undefined],
  ])('%s the proposal of an approved plan', (_, atProposal, ordered) => {
    const pool = createPool(fillingCluster);
    const asking = { policies: { vol1: {} } };
    activate(pool, { ...asking, ...atProposal });
    const { id, hash } = recordOf(pool).plan;
    const approval = approvePlan(
      stateOf(pool, { ...asking, change }),
      { id, hash, who: 'operator' },
      pool.now,
    );
    if (!('record' in approval)) throw new Error(JSON.stringify(approval));
    pool.memory = { ...pool.memory, plans: new Map([[id, approval.record]]) };
    pass(pool, { ...asking, change });
    expect(orderedBrick(pool)).toEqual(ordered);
  });
});
