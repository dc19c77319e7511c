// Random described clusters, lived through for some days: whatever is described, the answer keeps the law of placement,
// nothing holds more than it has, and the order of the description does not matter.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type {
  DescribedCluster,
  DescribedVolume,
} from '../../../../coordinator/core/what-if/described-cluster.ts';
import { simulate } from '../../../../coordinator/core/what-if/simulate.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import { randomCases } from '../../../support/random/random-cases.ts';
import { cluster, servers, TiB, volume } from './describe.ts';

const runs = randomCases(20);

const shapes: Pick<DescribedVolume, 'kind' | 'members' | 'redundancy'>[] = [
  { kind: 'distribute', members: 1, redundancy: 0 },
  { kind: 'replicate', members: 2, redundancy: 0 },
  { kind: 'replicate', members: 3, redundancy: 0 },
  { kind: 'arbiter', members: 3, redundancy: 0 },
  { kind: 'disperse', members: 3, redundancy: 1 },
];

const day = fc.integer({ min: 0, max: 8 });

const volumes = fc.array(
  fc.record({
    shape: fc.constantFrom(...shapes),
    sizeTiB: fc.option(fc.integer({ min: 1, max: 30 })),
    subvolumes: fc.option(fc.integer({ min: 1, max: 3 })),
    usedTiB: fc.integer({ min: 0, max: 8 }),
    growth: fc.oneof(
      fc.integer({ min: 0, max: 3 }).map((tib) => ({ kind: 'bytes' as const, bytesPerDay: tib * TiB })),
      fc.integer({ min: 0, max: 30 }).map((percentPerDay) => ({ kind: 'percent' as const, percentPerDay })),
    ),
    mode: fc.constantFrom('plan' as const, 'auto' as const, 'off' as const),
    rebalance: fc.constantFrom('none' as const, 'layout' as const, 'data' as const),
    fromDay: day,
  }),
  { minLength: 1, maxLength: 3 },
);

const clusters: fc.Arbitrary<DescribedCluster> = fc
  .record({
    count: fc.integer({ min: 1, max: 8 }),
    disks: fc.array(fc.record({ sizeTiB: fc.integer({ min: 1, max: 16 }), fromDay: day }), {
      minLength: 1,
      maxLength: 3,
    }),
    zones: fc.constantFrom([], ['a', 'b'], ['a/1', 'a/2', 'b/1'], ['a', 'b', 'c', 'd']),
    volumes,
    lost: fc.option(
      fc.record({
        server: day,
        fromDay: fc.integer({ min: 1, max: 8 }),
        days: fc.integer({ min: 1, max: 4 }),
      }),
    ),
    approvalDays: fc.integer({ min: 0, max: 2 }),
  })
  .map(({ count, disks, zones, volumes: chosen, lost, approvalDays }) => {
    const machines = servers(count, [1], zones).map((server) => ({
      ...server,
      disks: disks.map(({ sizeTiB, fromDay }, index) => ({
        sizeBytes: sizeTiB * TiB,
        tags: [],
        fromDay: index === 0 ? 0 : fromDay,
      })),
    }));
    const gone = machines[(lost?.server ?? 0) % machines.length]?.name;
    return cluster({
      days: 10,
      approvalMs: approvalDays * 86_400_000,
      servers: machines,
      losses:
        lost === null || gone === undefined
          ? []
          : [{ servers: [gone], fromDay: lost.fromDay, untilDay: lost.fromDay + lost.days }],
      volumes: chosen.map(
        ({ shape, sizeTiB, subvolumes, usedTiB, growth, mode, rebalance, fromDay }, index) =>
          volume(`v${index}`, {
            ...shape,
            sizeBytes: sizeTiB === null ? null : sizeTiB * TiB,
            subvolumes,
            used: { bytes: usedTiB * TiB },
            ...{ growth, fromDay },
            policy: {
              ...defaultPolicy,
              mode,
              rebalance,
              limits: { maxBricks: 40, maxSizeBytes: null, maxGrowthsPerDay: 4 },
            },
          }),
      ),
    });
  });

test('every answer keeps law 3, holds no more than fits, and is the same for the same description in another order', async () => {
  await fc.assert(
    fc.property(clusters, (described) => {
      const answer = simulate(described);
      const turned = {
        ...described,
        servers: described.servers.toReversed(),
        volumes: described.volumes.toReversed(),
      };
      expect(JSON.stringify(simulate(turned))).toBe(JSON.stringify(answer));
      for (const { bricks } of answer.subvolumes) {
        expect(new Set(bricks.map(({ server }) => server)).size).toBe(bricks.length);
      }
      for (const { name, kind } of described.volumes) {
        // Arbiters may share a filesystem.
        const dataBricks = kind === 'arbiter' ? 2 : undefined;
        const disks = answer.subvolumes
          .filter((subvolume) => subvolume.volume === name)
          .flatMap(({ bricks }) =>
            bricks
              .slice(0, dataBricks)
              .map(({ server, path }) => `${server}${path.slice(0, path.lastIndexOf('/'))}`),
          );
        expect(new Set(disks).size).toBe(disks.length);
      }
      expect(answer.atEnd.overFilesystems.most).toBeLessThanOrEqual(100);
      expect(answer.stops.filter(({ kind }) => kind === 'failed')).toEqual([]);
      const added = answer.growths.reduce((sum, growth) => sum + growth.subvolumesAdded, 0);
      const first = answer.volumes.reduce((sum, { atStart }) => sum + (atStart?.subvolumes ?? 0), 0);
      expect(answer.subvolumes).toHaveLength(first + added);
    }),
    { numRuns: runs },
  );
});
