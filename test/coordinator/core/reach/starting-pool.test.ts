// Bricks are added only when each glusterd of the pool has had the time to start.
import { expect, test } from 'vitest';
import { onServer, seenValue } from '../../../support/clusters/cluster-builder.ts';
import { addBrick, fillingCluster, policies, recordOf } from '../../../support/plans/plan-in-flight.ts';
import { run, started } from '../../../support/plans/running-replacement.ts';
import { activate, createPool, type SimulatedPool } from '../../../support/plans/simulated-pool.ts';
import { checking } from '../../../support/reports/port-checks.ts';
import { all, type Change } from '../health/cause-states.ts';

/** The clock of `server` is `aheadMs` ahead. */
function restarted(pool: SimulatedPool, server: string, at: number, aheadMs = 0): Change {
  return all(
    checking({ askedAt: pool.now }),
    onServer(server, ({ ports }) => {
      const value = seenValue(ports).map((each) =>
        each.port === 24_007 ? { ...each, startedAt: at + aheadMs } : each,
      );
      return { ports: { ...ports, value } as never };
    }),
    (report) => {
      if (report.server !== server) return report;
      const sections = Object.entries(report.sections).map(([name, section]) => [
        name,
        section.kind === 'seen' ? { ...section, seenAt: section.seenAt + aheadMs } : section,
      ]);
      return { ...report, sentAt: report.sentAt + aheadMs, sections: Object.fromEntries(sections) };
    },
  );
}

const isOrdered = (pool: SimulatedPool, kind: string) => pool.orders.some(({ step }) => step.kind === kind);

test.each([
  ['gluster1', 0],
  ['gluster2', 0],
  ['gluster2', -40_000],
  ['gluster3', 0],
])('an expansion waits for 30 s after a restart on %s, whose clock is %i ms ahead', (server, aheadMs) => {
  const pool = createPool({ ...fillingCluster, servers: { gluster3: {}, ...fillingCluster.servers } });
  const at = pool.now;
  const runFor = (seconds: number): void => {
    for (let turn = 0; turn < seconds; turn += 1) {
      activate(pool, { policies, change: restarted(pool, server, at, aheadMs) });
      pool.now += 1_000;
    }
  };
  runFor(30);
  expect([isOrdered(pool, 'add-brick'), recordOf(pool).steps[addBrick]?.message]).toEqual([
    false,
    `waiting: glusterd on ${server} started less than 30 seconds ago`,
  ]);
  runFor(1);
  expect(isOrdered(pool, 'add-brick')).toBe(true);
});

test('a replacement waits too', () => {
  const pool = started();
  run(pool, 4, { change: restarted(pool, 'gluster1', pool.now) });
  expect(isOrdered(pool, 'replace-brick')).toBe(false);
  run(pool, 1, { change: restarted(pool, 'gluster1', pool.now - 30_000) });
  expect(isOrdered(pool, 'replace-brick')).toBe(true);
});
