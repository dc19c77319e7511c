// Hours in which a pool only fills: the decisions are those of the whole core, and the cluster is not viewed for them.
import assert from 'node:assert/strict';
import { expect, test } from 'vitest';
import { decide } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { DescribedVolume } from '../../../../coordinator/core/what-if/described-cluster.ts';
import { fillVolumes } from '../../../../coordinator/core/what-if/fill-volumes.ts';
import { placeDescribed } from '../../../../coordinator/core/what-if/place-described.ts';
import { concludeQuietly } from '../../../../coordinator/core/what-if/quiet-hour.ts';
import { createSampleLog } from '../../../../coordinator/core/what-if/sample-log.ts';
import { samplePool } from '../../../../coordinator/core/what-if/sample-pool.ts';
import { type Settled, settle } from '../../../../coordinator/core/what-if/settle.ts';
import { createPool, type SyntheticPool } from '../../../../coordinator/core/what-if/synthetic-pool.ts';
import { noMemory, stateOf } from '../../../../coordinator/core/what-if/synthetic-state.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import { cluster, monday, servers, share, volume } from './describe.ts';

const hourMs = 3_600_000;

/** 75% full, and 0.1% more each day. */
const slow: Partial<DescribedVolume> = {
  ...{ sizeBytes: null, subvolumes: 2, used: { percent: 75 } },
  growth: { kind: 'percent', percentPerDay: 0.1 },
};

/** A pool with these volumes on their first day. */
function poolOf(volumes: readonly DescribedVolume[], count = 6): SyntheticPool {
  const described = cluster({ servers: servers(count, [10, 10, 7], ['a', 'b', 'c']), volumes });
  const pool = createPool(described);
  expect(placeDescribed(pool, described.volumes, monday)).toEqual([]);
  return pool;
}

/** Activates the core every six hours, and calls `look` before each activation. */
function live(pool: SyntheticPool, days: number, look: (last: Settled, now: number) => void): void {
  const samples = createSampleLog();
  let last: Settled = { memory: noMemory, decisions: [], ended: [], seen: null };
  for (let hour = 0; hour <= 24 * days; hour += 1) {
    const now = monday + hour * hourMs;
    if (hour > 0) fillVolumes(pool, 1);
    samples.add(samplePool(pool, now));
    if (hour % 6 !== 0) continue;
    last = { ...last, memory: { ...last.memory, histories: samples.histories() } };
    look(last, now);
    last = settle(pool, last.memory, now, last.seen);
  }
}

test('each decision is that of the whole core, until one needs it', () => {
  const quick = { ...slow, growth: { kind: 'percent', percentPerDay: 1 } } as const;
  const pool = poolOf(
    [
      volume('above', slow),
      volume('early', { ...slow, used: { percent: 79.5 } }),
      volume('quick', { ...quick, used: { percent: 60 } }),
      volume('off', { ...quick, policy: { ...defaultPolicy, mode: 'off' } }),
      volume('wide', { ...{ ...slow, kind: 'disperse', members: 6 }, redundancy: 2, subvolumes: 1 }),
    ],
    24,
  );
  let quiet = 0;
  let others = 0;
  live(pool, 40, ({ memory, seen }, now) => {
    const conclusions = seen && concludeQuietly(pool, seen, memory, now);
    if (conclusions === null) {
      others += 1;
      return;
    }
    quiet += 1;
    const state = stateOf(pool, now, memory);
    expect(conclusions).toEqual(decide(state, viewCluster(state, now)).conclusions);
  });
  expect(quiet).toBeGreaterThan(100);
  expect(others).toBeGreaterThan(1);
});

test.each([3, 30])('a cluster of %d servers that only fills is viewed once, however long', (count) => {
  const views = new Set<unknown>();
  live(poolOf([volume('films', slow)], count), 30, ({ seen }) => views.add(seen?.cluster));
  // None before the first activation.
  expect(views.size).toBe(2);
});

test('after new bricks, and while a server is lost, the cluster is viewed again', () => {
  const pool = poolOf([volume('films', slow)]);
  const { memory, seen } = settle(pool, noMemory, monday);
  const look = () => seen && concludeQuietly(pool, seen, memory, monday + hourMs);
  expect(look()).toHaveLength(1);
  const [first] = pool.servers;
  assert(first !== undefined);
  first.silent = stateOf(pool, monday).servers.get(first.name) ?? null;
  expect(look()).toBeNull();
  first.silent = null;
  expect(look()).toHaveLength(1);
  pool.revision += 1;
  expect(look()).toBeNull();
});

test('the use of shares is only in the reports, so it needs a new view', () => {
  const pool = poolOf([volume('films', { ...slow, shares: [share('photos')] })]);
  const { memory, seen } = settle(pool, noMemory, monday);
  expect(seen && concludeQuietly(pool, seen, memory, monday + hourMs)).toBeNull();
});
