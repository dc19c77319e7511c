// The policy schedules scrubs, and many volumes are never read at once.
import { expect, test } from 'vitest';
import { nextScrub } from '../../../../coordinator/core/scrubs/schedule-scrubs.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { dayMs, hourMs } from '../../../../shared/lib/time.ts';
import { defaultPolicy, type Policy } from '../../../../shared/model/policy/policy.ts';
import { morning } from '../../../support/clusters/cluster-builder.ts';
import { clusterWith, threeBricks } from '../../../support/reports/scrub-results.ts';
import { ScrubbedPool } from './scrubbed-pool.ts';

function withVolumes(count: number): ScrubbedPool {
  const names = Array.from({ length: count }, (_, n) => `vol${n + 1}`);
  const volumes = names.map((name) => [name, { kind: 'replicate', members: 3, bricks: threeBricks(name) }]);
  return new ScrubbedPool({ ...clusterWith(), volumes: Object.fromEntries(volumes) });
}

/** Whether each scrub of four weeks read content. */
function scrubsWith(change: Partial<Policy['scrub']>): boolean[] {
  const pool = new ScrubbedPool();
  pool.spec = { policies: { vol1: { scrub: { ...defaultPolicy.scrub, ...change } } } };
  for (let next = pool.view().next; next && next.at < morning + 28 * dayMs; next = pool.view().next)
    pool.run(1, next.at - pool.now).run();
  return pool.orders.flatMap(({ task, scope }) => (task === 'compare' && scope ? scope.readsContent : []));
}

test('by default, metadata is scrubbed weekly and content monthly', () => {
  expect(scrubsWith({})).toEqual([true, false, false, false]);
  expect(scrubsWith({ contentIntervalSeconds: 14 * 86_400 }).filter(Boolean)).toHaveLength(2);
  expect(scrubsWith({ intervalSeconds: null, contentIntervalSeconds: null })).toEqual([]);
});

test('after an upgrade, the first scrubs are spread over the week, and none begins in the first hour', () => {
  const state = withVolumes(70).state();
  const times = viewCluster(state, morning).volumes.map(
    ({ volume }) => nextScrub(state, volume, morning)!.at - morning,
  );
  const perDay = Map.groupBy(times, (ms) => Math.floor((ms - hourMs) / dayMs));
  expect([...perDay.keys()].sort()).toEqual([0, 1, 2, 3, 4, 5, 6]);
  expect(Math.max(...perDay.values().map(({ length }) => length))).toBeLessThan(20);
});

test('scrubs that were missed are made up one at a time on a server, and give way to a request', () => {
  const pool = withVolumes(3).scrub(false, 0).scrub(false, 1).scrub(false, 2).run(20);
  const reading = () =>
    new Set([...pool.parts.values()].flatMap(({ running, volume }) => (running ? volume : [])));
  pool.isSlow = true;
  pool.run(1, 30 * dayMs).run();
  expect(reading().size).toBe(1);
  const waiting = [0, 1, 2].find((at) => pool.view(at).running?.whyPaused) ?? -1;
  pool.scrub(false, waiting).run();
  expect([...reading()]).toEqual([pool.view(waiting).volume]);
});
