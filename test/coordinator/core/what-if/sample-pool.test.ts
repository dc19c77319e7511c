// The samples of a pool of numbers are those that the coordinator would take from its reports, and the log of them holds for each
// subvolume just its own.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { takeSamples } from '../../../../coordinator/core/growth/take-samples.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { DescribedVolume } from '../../../../coordinator/core/what-if/described-cluster.ts';
import { fillVolumes } from '../../../../coordinator/core/what-if/fill-volumes.ts';
import { placeDescribed } from '../../../../coordinator/core/what-if/place-described.ts';
import { createSampleLog } from '../../../../coordinator/core/what-if/sample-log.ts';
import { samplePool } from '../../../../coordinator/core/what-if/sample-pool.ts';
import { createPool } from '../../../../coordinator/core/what-if/synthetic-pool.ts';
import { stateOf } from '../../../../coordinator/core/what-if/synthetic-state.ts';
import { cluster, monday, servers, TiB, volume } from './describe.ts';

const hourMs = 3_600_000;

const shapes: Partial<DescribedVolume>[] = [
  { kind: 'distribute', members: 1 },
  { kind: 'replicate', members: 3 },
  { kind: 'arbiter', members: 3 },
  { kind: 'disperse', members: 6, redundancy: 2 },
];

const pools = fc.record({
  disks: fc.array(fc.integer({ min: 2, max: 20 }), { minLength: 1, maxLength: 3 }),
  subvolumes: fc.integer({ min: 1, max: 2 }),
  percentPerDay: fc.integer({ min: 0, max: 60 }),
  lost: fc.option(fc.nat({ max: 5 })),
});

function poolOf({
  disks,
  subvolumes,
  percentPerDay,
}: typeof pools extends fc.Arbitrary<infer T> ? T : never) {
  const described = cluster({
    servers: servers(6, disks),
    volumes: shapes.map((shape, index) =>
      volume(`v${index}`, {
        ...{ ...shape, subvolumes, sizeBytes: null, used: { bytes: TiB } },
        growth: { kind: 'percent', percentPerDay },
      }),
    ),
  });
  const pool = createPool(described);
  placeDescribed(pool, described.volumes, monday);
  return pool;
}

test('every hour, also while a server is lost, both take the same samples', async () => {
  let taken = 0;
  await fc.assert(
    fc.property(pools, (one) => {
      const pool = poolOf(one);
      for (let hour = 0; hour < 6; hour += 1) {
        const at = monday + hour * hourMs;
        if (hour > 0) fillVolumes(pool, 7);
        const lost = one.lost === null ? undefined : pool.servers[one.lost];
        if (hour === 2 && lost !== undefined) {
          lost.silent = stateOf(pool, at - hourMs).servers.get(lost.name) ?? null;
          pool.revision += 1;
        }
        const samples = samplePool(pool, at);
        expect(samples).toEqual(takeSamples(viewCluster(stateOf(pool, at), at)).samples);
        taken += samples.length;
      }
    }),
    { numRuns: 60 },
  );
  expect(taken).toBeGreaterThan(500);
});

test('each subvolume has the hours that were its own, however alike some are for a while', async () => {
  const hours = fc.array(
    fc.array(fc.option(fc.integer({ min: 1, max: 2 }), { freq: 8 }), { minLength: 4, maxLength: 4 }),
    { maxLength: 12 },
  );
  await fc.assert(
    fc.property(hours, (rows) => {
      const log = createSampleLog();
      const expected = new Map<string, object[]>();
      for (const [hour, row] of rows.entries()) {
        const samples = row.flatMap((used, index) => {
          if (used === null) return [];
          const sample = { at: monday + hour * hourMs, usedBytes: used, sizeBytes: 10 };
          return [{ key: `v ${index}` as never, sample }];
        });
        log.add(samples);
        for (const { key, sample } of samples) expected.set(key, [...(expected.get(key) ?? []), sample]);
      }
      const histories = log.histories();
      expect([...histories.keys()].sort()).toEqual([...expected.keys()].sort());
      for (const [key, all] of expected)
        expect(histories.get(key as never)).toEqual({ hours: all, recent: [] });
    }),
    { numRuns: 300 },
  );
});

test('subvolumes that are alike share one list, and what was given out stays as it was', () => {
  const log = createSampleLog();
  const keys = ['a', 'b', 'c'] as never[];
  for (let hour = 0; hour < 1500; hour += 1) {
    const sample = { at: hour * hourMs, usedBytes: hour, sizeBytes: 10_000 };
    log.add(keys.map((key) => ({ key, sample })));
  }
  const [a, b] = [...log.histories().values()];
  expect(a?.hours).toBe(b?.hours);
  expect(a?.hours).toHaveLength(672);
  log.add([{ key: 'a' as never, sample: { at: 1500 * hourMs, usedBytes: 1, sizeBytes: 10_000 } }]);
  expect(a?.hours).toHaveLength(672);
  expect(
    log
      .histories()
      .get('b' as never)
      ?.hours.at(-1)?.at,
  ).toBe(1499 * hourMs);
});
