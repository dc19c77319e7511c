// How large a growth is: what limits.maxSizeBytes leaves of it, and that it gains something at all.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { VolumeName } from '../../../../shared/model/names.ts';
import {
  buildState,
  GiB,
  morning,
  policyWith,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { previewGrowthAt } from '../../../support/plans/preview-growth-at.ts';
import { randomCases } from '../../../support/random/random-cases.ts';

const servers = ['gluster1', 'gluster2', 'gluster3'];

/** Each server has the volume's brick and slots of these sizes in GiB, the last server those of `last`. */
function grow(
  disks: Record<string, number>,
  volume: Partial<VolumeSpec>,
  maxSizeGiB: number | null,
  last = disks,
) {
  const spec: VolumeSpec = { kind: 'replicate', members: 3, bricks: servers.map((name) => `${name}:b1/v`) };
  const maxSizeBytes = maxSizeGiB === null ? null : maxSizeGiB * GiB;
  const policy = policyWith({ limits: { maxBricks: null, maxSizeBytes, maxGrowthsPerDay: null } });
  const slotsOf = (name: string) => {
    const free = Object.entries(name === 'gluster3' ? last : disks);
    const slots = Object.fromEntries(free.map(([disk, sizeGiB]) => [disk, { sizeGiB }]));
    return { b1: { sizeGiB: 100, freePercent: 10 }, ...slots };
  };
  const state = buildState(
    {
      servers: Object.fromEntries(servers.map((name) => [name, slotsOf(name)])),
      volumes: { v: { ...spec, ...volume } },
    },
    { policies: { v: policy } },
  );
  const preview = previewGrowthAt(state, 'v' as VolumeName, morning);
  const bricks = preview?.plan?.steps.flatMap((step) => (step.kind === 'add-brick' ? step.bricks : [])) ?? [];
  return { preview, paths: bricks.map(({ host, path }) => `${host}:${path}`) };
}

/** The GiB that a volume of 100 GiB has when it has grown; each server has free slots of these sizes in GiB. */
function sizeAfter(disks: readonly (readonly number[])[], members: number, maxGiB: number): number {
  const limits = { maxBricks: null, maxSizeBytes: maxGiB * GiB, maxGrowthsPerDay: null };
  const nameOf = (index: number) => `gluster${index + 1}`;
  const state = buildState(
    {
      servers: Object.fromEntries(
        disks.map((own, index) => [
          nameOf(index),
          Object.fromEntries([
            ['b1', { sizeGiB: 100, freePercent: 10 }],
            ...own.map((sizeGiB, disk) => [`b${disk + 2}`, { sizeGiB }] as const),
          ]),
        ]),
      ),
      volumes: {
        v: {
          ...{ kind: members === 1 ? 'distribute' : 'replicate', members },
          bricks: Array.from({ length: members }, (_, index) => `${nameOf(index)}:b1/v`),
        },
      },
    },
    { policies: { v: policyWith({ limits, target: { freePercent: 90 } }) } },
  );
  return (previewGrowthAt(state, 'v' as VolumeName, morning)?.plan?.after.sizeBytes ?? 100 * GiB) / GiB;
}

describe('limits.maxSizeBytes', () => {
  test('takes smaller slots where the larger ones exceed it, and says so of each', () => {
    const { preview, paths } = grow({ b2: 1000, b3: 100 }, {}, 250);
    expect(paths).toEqual(servers.map((name) => `${name}:/bricks/b3/v-2`));
    const large = preview?.plan?.candidates.filter(({ slot }) => slot === '/bricks/b2') ?? [];
    expect(large.map(({ verdict, reason }) => `${verdict}: ${reason}`)).toEqual(
      servers.map(
        () =>
          'possible: usable, but with a subvolume of such bricks v would have 1.1 TiB, and limits.maxSizeBytes is 250 GiB',
      ),
    );
  });

  test('leaves slots that are too large for data to arbiters', () => {
    const { paths } = grow({ b2: 1000, b3: 100 }, { kind: 'arbiter' }, 250, { b2: 1000 });
    expect(paths).toEqual(['gluster1:/bricks/b3/v-2', 'gluster2:/bricks/b3/v-2', 'gluster3:/bricks/b2/v-2']);
  });

  test('puts a large slot beside small ones where a server has no other', () => {
    expect(grow({ b2: 1000, b3: 100 }, {}, 250, { b2: 1000 }).paths).toEqual([
      ...['gluster1:/bricks/b3/v-2', 'gluster2:/bricks/b3/v-2', 'gluster3:/bricks/b2/v-2'],
    ]);
    expect(grow({ b2: 1000 }, {}, 250, { b2: 100 }).paths).toEqual(
      servers.map((name) => `${name}:/bricks/b2/v-2`),
    );
  });

  test('takes first the large and then the small slots, as far as it goes', () => {
    const disks = [400, 100, 100];
    expect(sizeAfter([disks, disks, disks], 1, 1420)).toBe(1400);
    expect(sizeAfter([disks, disks, disks], 3, 1420)).toBe(700);
  });

  test('keeps no growth off that would fit, and none exceeds it', async () => {
    const sizes = fc.array(fc.constantFrom(60, 100, 200, 400, 1000), { maxLength: 3 });
    const members = fc.constantFrom(1, 2, 3);
    const clusters = fc.record({ disks: fc.array(sizes, { minLength: 3, maxLength: 6 }), members });
    let grown = 0;
    await fc.assert(
      fc.property(clusters, fc.constantFrom(150, 160, 200, 300, 600), ({ disks, members }, maxGiB) => {
        const after = sizeAfter(disks, members, maxGiB);
        expect(after).toBeLessThanOrEqual(maxGiB);
        // A set is as large as its smallest brick: that one has to fit, with as many servers that have one like it or larger.
        const fits = disks.flat().some((size) => {
          const others = disks.filter((own) => own.some((other) => other >= size));
          return 100 + size <= maxGiB && others.length >= members;
        });
        expect(after > 100).toBe(fits);
        grown += fits ? 1 : 0;
      }),
      { numRuns: randomCases(300) },
    );
    expect(grown).toBeGreaterThan(0);
  });

  test('says what would exceed it where no slot is small enough', () => {
    const { preview, paths } = grow({ b2: 1000 }, {}, 250);
    expect(paths).toEqual([]);
    expect(preview?.decision.reasons).toEqual(['v would have 1.1 TiB, and limits.maxSizeBytes is 250 GiB']);
  });

  test('takes the large slots as long as it allows them', () => {
    expect(grow({ b2: 1000, b3: 100 }, {}, null).paths.length).toBeGreaterThan(0);
    expect(grow({ b2: 1000, b3: 100 }, {}, 1100).paths).toEqual(
      servers.map((name) => `${name}:/bricks/b2/v-2`),
    );
  });
});

test('a target that is out of reach is aimed at as far as it can be, and the plan says so', () => {
  const disks = { b1: { sizeGiB: 100, freePercent: 10 }, b2: { sizeGiB: 100 }, b3: { sizeGiB: 100 } };
  const state = buildState(
    { servers: { gluster1: disks }, volumes: { v: { kind: 'distribute', bricks: ['gluster1:b1/v'] } } },
    { policies: { v: policyWith({ target: { freePercent: 98 } }) } },
  );
  const preview = previewGrowthAt(state, 'v' as VolumeName, morning);
  expect(preview?.decision.kind).toBe('proposed');
  expect(preview?.plan?.after.subvolumes).toBe(3);
  expect(preview?.plan?.reasons).toContainEqual(
    expect.stringMatching(/the target is 98%, of which an expansion aims at 95% at most$/),
  );
});

test.each<[string, Partial<VolumeSpec>, string]>([
  [
    'disperses its files over redundancy alone',
    { kind: 'disperse', members: 3, redundancy: 3 },
    'v would gain nothing: of the 3 bricks of a subvolume, as its servers report it, 0 hold its files',
  ],
  ['has subvolumes of no bricks', { members: 0 }, 'v has no whole subvolume'],
])('a volume that %s is not grown', (_, volume, reason) => {
  const { preview } = grow({ b2: 100 }, volume, null);
  expect(preview?.plan).toBe(null);
  expect(preview?.decision).toMatchObject({ kind: 'blocked', reasons: [reason] });
});
