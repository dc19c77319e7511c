// Growths and new volumes of every shape over random clusters of 1 to 300 servers: unlike disks, zones, tags, bricks that are
// there, plans in flight. The laws are told here by counting, and the independent judge must never find a plan wrong.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Cluster, ClusterVolume } from '../../../../coordinator/core/cluster/cluster.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { planGrowth } from '../../../../coordinator/core/growth/plan-growth.ts';
import { shapeOf } from '../../../../coordinator/core/placement/brick-set.ts';
import { placeVolume } from '../../../../coordinator/core/placement/place-bricks.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { canonicalJson } from '../../../../shared/lib/canonical-json.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { Plan, PlanRecord } from '../../../../shared/model/plan/plan.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { defaultPolicy, type Policy } from '../../../../shared/model/policy/policy.ts';
import { GiB } from '../../../support/clusters/cluster-builder.ts';
import { type LargeSpec, largeNow, largeState, serverName } from '../../../support/clusters/large-cluster.ts';
import { createPoolMembers } from '../../../support/clusters/pool-members.ts';
import { shuffled } from '../../../support/random/arbitrary-cluster.ts';
import { expectPlans, randomCases } from '../../../support/random/random-cases.ts';

const runs = randomCases(500);

/** Mostly small, since what goes wrong does so with few servers; now and then hundreds. */
const count = fc.oneof(
  { weight: 24, arbitrary: fc.integer({ min: 1, max: 12 }) },
  { weight: 4, arbitrary: fc.integer({ min: 13, max: 40 }) },
  { weight: 1, arbitrary: fc.integer({ min: 41, max: 300 }) },
);

const shapes: NonNullable<LargeSpec['shape']>[] = [
  { kind: 'distribute', members: 1 },
  { kind: 'replicate', members: 2 },
  { kind: 'replicate', members: 3 },
  { kind: 'arbiter', members: 3 },
  { kind: 'disperse', members: 3, redundancy: 1 },
  { kind: 'disperse', members: 6, redundancy: 2 },
];

const rules: Policy['placement'][] = [
  { allowTags: [], excludeTags: [], excludeServers: [] },
  { allowTags: ['ssd'], excludeTags: [], excludeServers: [] },
  { allowTags: [], excludeTags: ['old'], excludeServers: [] },
  { allowTags: ['ssd', 'near'], excludeTags: ['old'], excludeServers: [serverName(0), serverName(4)] },
];

interface Case {
  readonly spec: LargeSpec;
  readonly policy: Policy;
  readonly subvolumes: number;
}

const sevenOf = <T>(arbitrary: fc.Arbitrary<T>) => fc.array(arbitrary, { minLength: 7, maxLength: 7 });

const clusters: fc.Arbitrary<Case> = fc
  .record({
    servers: count,
    shape: fc.constantFrom(...shapes),
    rule: fc.constantFrom(rules[0], ...rules),
    zones: sevenOf(fc.constantFrom(null, 'dc1', 'dc1/r1', 'dc1/r2', 'dc2/r1', 'dc2/r2', 'dc3')),
    isZoned: fc.boolean(),
    disks: sevenOf(fc.array(fc.constantFrom(1, 10, 50, 100, 400), { minLength: 1, maxLength: 4 })),
    serverTags: sevenOf(fc.constantFrom<string[]>([], [], ['near'], ['old'])),
    slotTags: sevenOf(fc.constantFrom<string[]>([], ['ssd'], ['old', 'ssd'])),
    freePercent: fc.constantFrom(5, 15, 30),
    emptyFreePercent: fc.constantFrom(19, 60, 100),
    subvolumes: fc.integer({ min: 1, max: 6 }),
  })
  .map(({ servers, shape, rule = rules[0], zones, isZoned, disks, ...one }) => ({
    spec: {
      shape,
      zones: Array.from({ length: servers }, (_, index) => (isZoned ? (zones[index % 7] ?? null) : null)),
      disksOf: (server) => (disks[server % 7] ?? []).map((size) => size * GiB),
      tagsOf: (server) => one.serverTags[server % 7] ?? [],
      slotTagsOf: (server, disk) => one.slotTags[(server + disk) % 7] ?? [],
      ...{ volumes: servers < shape.members ? 0 : 3, subvolumes: 1 },
      ...{ freePercent: one.freePercent, emptyFreePercent: one.emptyFreePercent },
    },
    policy: { ...defaultPolicy, placement: rule ?? defaultPolicy.placement },
    subvolumes: one.subvolumes,
  }));

function stateOf({ spec, policy }: Case): State {
  const state = largeState(spec);
  return { ...state, intent: { ...state.intent, defaults: policy } };
}

/** Every volume planned in turn, the plans before it being carried out meanwhile: what a burst of requests is. */
function planInTurn(state: State): { cluster: Cluster; plans: { volume: ClusterVolume; plan: Plan }[] } {
  const cluster = viewCluster(state, largeNow);
  const records = new Map<PlanRecord['plan']['id'], PlanRecord>();
  const plans = cluster.volumes.flatMap((volume) => {
    if (volume.space === null) return [];
    const growth = { volume, policy: state.intent.defaults, before: volume.space, trigger: 'a test' };
    const answer = planGrowth({ ...growth, state: { ...state, plans: records }, cluster });
    if (answer.kind === 'refused') throw new Error(`the judge found: ${answer.reasons.join('; ')}`);
    if (answer.kind !== 'planned') return [];
    records.set(answer.plan.id, { ...proposePlan(answer.plan), status: 'running', startedAt: largeNow });
    return [{ volume, plan: answer.plan }];
  });
  return { cluster, plans };
}

function isAllowed({ spec, policy }: Case, server: number, disk: number): boolean {
  const { allowTags, excludeTags, excludeServers } = policy.placement;
  const tags = [...(spec.tagsOf?.(server) ?? []), ...(spec.slotTagsOf?.(server, disk) ?? [])];
  return (
    !excludeServers.includes(serverName(server)) &&
    !tags.some((tag) => excludeTags.includes(tag)) &&
    (allowTags.length === 0 || tags.some((tag) => allowTags.includes(tag)))
  );
}

/** The zone (or server) that law 3 lets hold one member, told by counting the zones of servers with an allowed slot. */
function partsOf(one: Case): (server: number) => string {
  const { zones, shape, disksOf } = one.spec;
  const members = shape?.members ?? 3;
  const offering = zones.flatMap((_, server) =>
    disksOf(server).some((_, disk) => isAllowed(one, server, disk)) ? [server] : [],
  );
  for (const length of [1, 2]) {
    const part = (server: number): string =>
      [...(zones[server]?.split('/') ?? []), '', ''].slice(0, length).join('/');
    if (members > 1 && new Set(offering.map(part)).size >= members) return part;
  }
  return serverName;
}

const serverOf = (name: string): number => Number(name.slice('server'.length));
const diskOf = (path: string): number => Number(/^\/bricks\/b(\d+)/.exec(path)?.[1]);

interface Placed {
  readonly server: string;
  readonly path: string;
  readonly isArbiter: boolean;
}

/** What holds for every set: law 3, the policy, and an arbiter that is small and last. */
function judgeSets(one: Case, sets: readonly (readonly Placed[])[]): void {
  const part = partsOf(one);
  const members = one.spec.shape?.members ?? 3;
  for (const set of sets) {
    expect(set).toHaveLength(members);
    expect(new Set(set.map(({ server }) => server)).size).toBe(members);
    expect(new Set(set.map(({ server }) => part(serverOf(server)))).size).toBe(members);
    expect(set.every(({ server, path }) => isAllowed(one, serverOf(server), diskOf(path)))).toBe(true);
    const isArbitrated = one.spec.shape?.kind === 'arbiter';
    expect(set.map(({ isArbiter }) => isArbiter)).toEqual(
      set.map((_, index) => isArbitrated && index === members - 1),
    );
  }
}

function setsOfPlan(plan: Plan, { volume }: ClusterVolume): Placed[][] {
  const { members, data } = shapeOf(volume);
  const { bricks } = plan.steps.find((step): step is StepOf<'add-brick'> => step.kind === 'add-brick') ?? {
    bricks: [],
  };
  return Array.from({ length: bricks.length / members }, (_, set) =>
    bricks.slice(set * members, (set + 1) * members).map(({ host, path }, index) => ({
      ...{ server: host, path, isArbiter: index >= data },
    })),
  );
}

test('a growth of any shape keeps the laws and the policy, beside bricks that are there and plans in flight', async () => {
  let planned = 0;
  await fc.assert(
    fc.property(clusters, (one) => {
      const { cluster, plans } = planInTurn(stateOf(one));
      const sizes = new Map(
        cluster.slots.map(({ server, slot, filesystem }) => [`${server} ${slot.path}`, filesystem]),
      );
      for (const { volume, plan } of plans) {
        planned += 1;
        const sets = setsOfPlan(plan, volume);
        judgeSets(one, sets);
        const bricks = volume.volume.bricks.map(({ host, path }) => `${host} /bricks/b${diskOf(path)}`);
        const least = Math.min(
          ...volume.subvolumes.flatMap((set) =>
            set.bricks.filter(({ brick }) => !brick.isArbiter).map(({ sizeBytes }) => sizeBytes ?? 0),
          ),
        );
        const own = new Set(bricks);
        const withData = new Set(bricks.filter((_, at) => !volume.volume.bricks[at]?.isArbiter));
        for (const { server, path, isArbiter } of sets.flat()) {
          const place = `${server} /bricks/b${diskOf(path)}`;
          expect((isArbiter ? withData : own).has(place)).toBe(false);
          own.add(place);
          if (!isArbiter) withData.add(place);
          const { sizeBytes = 0, freeBytes = 0 } = sizes.get(place) ?? {};
          expect(sizeBytes).toBeGreaterThanOrEqual(least * (isArbiter ? 0.01 : 0.5));
          expect(freeBytes / sizeBytes).toBeGreaterThanOrEqual(0.2);
        }
      }
    }),
    { numRuns: runs },
  );
  expectPlans(planned, runs, 1 / 4);
});

function placeNew(one: Case, state: State) {
  const cluster = viewCluster(state, largeNow);
  const { kind, members, redundancy = 0 } = one.spec.shape ?? { kind: 'replicate', members: 3 };
  const arbiters = kind === 'arbiter' ? 1 : 0;
  const dataBricks = kind === 'disperse' ? members - redundancy : 1;
  const volume = {
    name: 'new' as VolumeName,
    shape: { members, data: members - arbiters, arbiters, dataBricks },
    sizeBytes: one.subvolumes * dataBricks * GiB,
    subvolumes: one.subvolumes,
    pool: createPoolMembers(cluster),
  };
  const promised = {
    ...{ server: serverName(1), mountPoint: '/bricks/b0', volume: 'other', bytes: 7 * GiB },
    isProposal: false,
  };
  const ground = { cluster, reserved: [promised], minFreePercent: 20, ...one.policy.placement };
  return { cluster, promised, placement: placeVolume(ground, volume) };
}

test('a new volume of any shape keeps the laws and the policy, and each of its bricks fits', async () => {
  let placed = 0;
  await fc.assert(
    fc.property(clusters, (one) => {
      const { promised, placement } = placeNew(one, stateOf(one));
      const sets = placement.sets.map(({ bricks }) => bricks);
      placed += sets.length;
      judgeSets(one, sets);
      const bricks = sets.flat();
      expect(new Set(bricks.map(({ server, path }) => server + path)).size).toBe(bricks.length);
      for (const { server, slot, isArbiter } of bricks) {
        const sharing = bricks.filter((other) => other.slot.filesystem === slot.filesystem).length;
        const { freeBytes = 0, sizeBytes = 1 } = slot.filesystem ?? {};
        const isPromised = server === promised.server && slot.slot.path === promised.mountPoint;
        const taken = (isPromised ? promised.bytes : 0) + (isArbiter ? 0.01 * sharing : 1) * GiB;
        if (!isArbiter) expect(sharing).toBe(1);
        expect((freeBytes - taken) / sizeBytes).toBeGreaterThanOrEqual(0.2);
      }
      expect(placement.missing === null).toBe(sets.length === one.subvolumes);
    }),
    { numRuns: runs },
  );
  expectPlans(placed, runs, 1 / 4);
});

test('shuffled input gives the same bytes for every shape', async () => {
  await fc.assert(
    fc.property(clusters, fc.integer({ min: 1, max: 1_000_000 }), (one, seed) => {
      const tell = (state: State): string => {
        const { sets, ...rest } = placeNew(one, state).placement;
        const bricks = sets.map((set) => set.bricks.map(({ server, path }) => `${server}:${path}`));
        return canonicalJson({ bricks, rest, plans: planInTurn(state).plans.map(({ plan }) => plan) });
      };
      const state = stateOf(one);
      expect(tell(shuffled(state, seed))).toBe(tell(state));
    }),
    { numRuns: Math.ceil(runs / 2) },
  );
});
