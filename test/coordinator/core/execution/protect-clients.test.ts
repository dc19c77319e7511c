// An add-brick waits for the work on the directories, and for deleted files that are still open.
import { describe, expect, test } from 'vitest';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { isChangingPool } from '../../../../coordinator/core/execution/concurrent-plans.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import type { DirectoryJob } from '../../../../shared/model/report/directory-job.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { GiB, onServer, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { cluster, uneven } from '../../../support/plans/decided-growth.ts';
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

describe('the work on directories', () => {
  const withJob = (job: Partial<DirectoryJob>): StateSpec => ({
    policies,
    change: onServer(
      'gluster1',
      gluster(({ volumes }) => ({
        directoryJobs: volumes.map(({ id }) => ({
          volumeId: id,
          task: 'record',
          status: 'running',
          percent: 40,
          message: null,
          ...job,
        })),
      })),
    ),
  });

  test('delays the add-brick for hours, shows its progress, and holds back no other volume', () => {
    const { pool } = poolAt(addBrick);
    answer(pool, 'busy');
    pass(pool, withJob({}), 5, hourMs);
    expect(count(pool, 'add-brick')).toBe(1);
    expect(messageOf(pool)).toBe('gluster1 is marking and recording the directories of vol1: 40% done');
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
    pass(pool, withJob({ task: 'restore' }), 5, hourMs);
    expect(count(pool, 'fix-layout')).toBe(0);
    const { findings } = activate(pool, withJob({ task: 'restore', status, message }));
    expect([count(pool, 'add-brick'), count(pool, 'fix-layout')]).toEqual([1, 1]);
    expect(messageOf(pool)).toContain(message);
    expect(findings.map(({ code }) => code).filter((code) => code.startsWith('directories'))).toEqual(codes);
  });
});

describe('deleted files that are still open', () => {
  const reporting = (deletedFiles: { count: number; bytes: number } | null) => (report: Report) => ({
    ...report,
    sections: { ...report.sections, ...bricks({ deletedFiles })(report.sections) },
  });
  const change = reporting({ count: 2, bytes: 3 * GiB });
  const words = /2 deleted files \(3(\.0)? GiB\) that clients still have open/;

  test('are named with their size, and an automatic expansion waits for them', () => {
    const { findings, decisions, plans } = activate(createPool(fillingCluster), { policies, change });
    const naming = findings.filter(({ sentence }) => words.test(sentence));
    expect(naming.map(({ code }) => code)).toEqual(['volume-low-on-space', 'deleted-open-files']);
    expect(naming[0]?.remedy).toContain('An automatic expansion waits');
    expect(decisions).toMatchObject([{ kind: 'waiting', sentence: expect.stringMatching(words) }]);
    expect(plans).toEqual([]);
  });

  test('are assumed if no brick could be read', () => {
    expect(activate(createPool(fillingCluster), { policies, change: reporting(null) }).plans).toEqual([]);
  });

  test('are lost after ten seconds of an emergency, as the plan says', () => {
    const pool = createPool(cluster(2));
    pass(pool, { policies, change }, 10);
    expect(pool.orders).toEqual([]);
    pass(pool, { policies, change });
    expect(count(pool, 'add-brick')).toBe(1);
    expect(recordOf(pool).plan.risks).toMatchObject([{ code: 'deleted-open-files' }]);
  });

  test('are not lost for the emergency of one old subvolume', () => {
    const pool = createPool(uneven(0.5, 30));
    pass(pool, { policies, change }, 20);
    expect(activate(pool, { policies, change }).decisions[0]?.sentence).toContain('4 deleted files');
    expect(pool.orders).toEqual([]);
  });

  test('stop an automatic plan that has started', () => {
    const pool = createPool(fillingCluster);
    activate(pool, { policies });
    pass(pool, { policies, change }, 5, hourMs);
    expect(count(pool, 'add-brick')).toBe(0);
    expect(messageOf(pool)).toMatch(words);
    pass(pool, { policies }, 1);
    expect(pool.orders.at(-1)?.step).toMatchObject({ kind: 'add-brick', sparesOpenFiles: true });
  });

  test.each([
    ['before', { change }, 1],
    ['after', {}, 0],
  ])('that appear %s the proposal of an approved plan', (_, atProposal, orders) => {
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
    expect(count(pool, 'add-brick')).toBe(orders);
  });
});
