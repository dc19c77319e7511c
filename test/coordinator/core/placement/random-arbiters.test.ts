// Sets with arbiters over random clusters: as many as there can be, told by counting, however many are asked for.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { placeSubvolumes, placeVolume } from '../../../../coordinator/core/placement/place-bricks.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { buildState, GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { type LargeSpec, largeNow, largeState, serverName } from '../../../support/clusters/large-cluster.ts';
import { createPoolMembers } from '../../../support/clusters/pool-members.ts';
import { randomCases } from '../../../support/random/random-cases.ts';

const runs = randomCases(500);

/** Disks of 1 GiB have no room for a data brick of 1 GiB beside the level. */
const clusters = fc
  .record({
    servers: fc.array(
      fc.record({
        zone: fc.constantFrom('r1', 'r2', 'r3', 'r4', 'r5'),
        disks: fc.array(fc.constantFrom(1, 10, 40), { maxLength: 4 }),
      }),
      { minLength: 1, maxLength: 9 },
    ),
    isZoned: fc.boolean(),
    data: fc.integer({ min: 1, max: 3 }),
  })
  .map(({ servers, isZoned, data }) => ({ servers, isZoned, data }));

type Case = typeof clusters extends fc.Arbitrary<infer T> ? T : never;

function place({ servers, isZoned, data }: Case, count: number) {
  const spec: LargeSpec = {
    zones: servers.map(({ zone }) => (isZoned ? zone : null)),
    disksOf: (server) => (servers[server]?.disks ?? []).map((size) => size * GiB),
    ...{ volumes: 0, subvolumes: 0, freePercent: 100 },
  };
  const cluster = viewCluster(largeState(spec), largeNow);
  const shape = { members: data + 1, data, arbiters: 1, dataBricks: 1 };
  const volume = { name: 'new' as VolumeName, shape, sizeBytes: count * GiB, subvolumes: count };
  const ground = { cluster, reserved: [], minFreePercent: 20 };
  return placeVolume(ground, { ...volume, pool: createPoolMembers(cluster) });
}

/** A small disk has room for the arbiters of more sets than the large ones can form. */
const manyArbiters = 60;

/** The slots of each zone, or of each server where the zones do not suffice. */
function roomOf({ servers, isZoned, data }: Case): { data: number; all: number }[] {
  const offering = servers.filter(({ disks }) => disks.length > 0);
  const suffice = isZoned && new Set(offering.map(({ zone }) => zone)).size > data;
  const room = new Map<string, { data: number; all: number }>();
  for (const [index, { zone, disks }] of servers.entries()) {
    const place = suffice ? zone : serverName(index);
    const known = room.get(place) ?? { data: 0, all: 0 };
    const large = disks.filter((size) => size > 1).length;
    room.set(place, {
      data: known.data + large,
      all: known.all + large + (disks.length - large) * manyArbiters,
    });
  }
  return [...room.values()];
}

test('as many sets with an arbiter as there can be, and never fewer for who asks for more', async () => {
  let most = 0;
  await fc.assert(
    fc.property(clusters, (one) => {
      const room = roomOf(one);
      const total = (kind: 'data' | 'all', sets: number): number =>
        room.reduce((sum, place) => sum + Math.min(place[kind], sets), 0);
      let possible = 0;
      const next = (): number => possible + 1;
      while (total('data', next()) >= one.data * next() && total('all', next()) >= (one.data + 1) * next())
        possible += 1;
      for (let count = 1; count <= possible; count += 1) expect(place(one, count).sets).toHaveLength(count);
      // Beyond that, a large disk can take several arbiters.
      const [some, more] = [1, 2].map((extra) => place(one, possible + extra).sets.length);
      expect(some).toBeGreaterThanOrEqual(possible);
      expect(more).toBeGreaterThanOrEqual(some ?? 0);
      most = Math.max(most, possible);
    }),
    { numRuns: runs },
  );
  expect(most).toBeGreaterThan(3);
});

/** A small and a large server in each of three zones, the large ones with `disks` free ones beside the volume's own brick. */
function grow(count: number) {
  const slots = (
    from: number,
    number: number,
    slot: { sizeGiB?: number },
  ): Record<string, { sizeGiB?: number }> =>
    Object.fromEntries(Array.from({ length: number }, (_, index) => [`b${from + index}`, slot]));
  const three = [1, 2, 3];
  const state = buildState({
    servers: Object.fromEntries(
      three.flatMap((rack) => [
        [`a${rack}`, slots(1, 4, { sizeGiB: 2 })],
        [`b${rack}`, { b0: { freePercent: 10 }, ...slots(1, 3, {}) }],
      ]),
    ),
    zones: Object.fromEntries(
      three.flatMap((rack) => [
        [`a${rack}`, `r${rack}`],
        [`b${rack}`, `r${rack}`],
      ]),
    ),
    volumes: { v: { kind: 'arbiter', members: 3, bricks: ['b1:b0/v', 'b2:b0/v', 'b3:b0/v'] } },
  });
  const cluster = viewCluster(state, morning);
  const [volume] = cluster.volumes;
  if (volume === undefined) throw new Error('there is no volume');
  return placeSubvolumes({ cluster, volume, count, reserved: [], minFreePercent: 20 });
}

test('arbiters on small slots take turns, so that data stays even over the zones', () => {
  const { sets } = grow(3);
  const arbiters = sets.map(({ bricks }) => bricks.at(-1)?.server);
  expect(arbiters.sort()).toEqual(['a1', 'a2', 'a3']);
  const data = sets.flatMap(({ bricks }) => bricks.slice(0, -1).map(({ server }) => server));
  expect(data.sort()).toEqual(['b1', 'b1', 'b2', 'b2', 'b3', 'b3']);
});

test('what is missing for a set with an arbiter names who has a slot for data', () => {
  const { sets, missing } = grow(9);
  expect(sets).toHaveLength(4);
  expect(missing).toBe(
    'a further subvolume of v needs 2 zones with a usable slot for data and 1 more for the arbiter, but only r1 has one for data left',
  );
});
