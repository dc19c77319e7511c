// Writes the steps that create a declared volume: first blank disks and directories, then the volume, its options and its start. A crash
// between two steps leaves empty directories, or a volume that clients cannot mount yet.

import { formatBytes, formatExactBytes, roundDownBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { type DeclaredVolume, sizeOf, typeOf } from '../../../shared/model/declared/declared-volumes.ts';
import { storageHosts } from '../../../shared/model/declared/storage-network.ts';
import type { ServerName, VolumeName } from '../../../shared/model/names.ts';
import { type NewBrick, placeOf } from '../../../shared/model/plan/brick-name.ts';
import type { GoalOf } from '../../../shared/model/plan/goal.ts';
import type { Candidate } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { isRootSlot } from '../../../shared/model/report/slot.ts';
import { whyNotWithoutQuota } from '../../../shared/model/volume/unsettable-options.ts';
import { describeVolumeType } from '../../../shared/model/volume/volume-type.ts';
import { allowOption } from '../clients/allow-list.ts';
import { describeNewAccess } from '../clients/describe-access.ts';
import { accessOptions, declaredIn, entriesOfPool } from '../clients/kept-access.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { entriesOfServers } from '../cluster/declared-access.ts';
import {
  declaredClients,
  declaredOptions,
  declaredVolume,
  type WantedOption,
} from '../cluster/declared-options.ts';
import { openPlans } from '../cluster/plan-index.ts';
import { reserveOption } from '../cluster/space/root-reserve.ts';
import type { State } from '../cluster/state.ts';
import { whyHarmful } from '../hazards/harmful-options.ts';
import { whyNoSharding } from '../hazards/shards-hidden.ts';
import { type BrickSet, shapeOf } from '../placement/brick-set.ts';
import type { Sized } from '../placement/place-bricks.ts';
import { placeNewVolume } from '../placement/place-new-volume.ts';
import { type PlacementGround, rulesOf } from '../placement/placement-request.ts';
import { reservationsFor } from '../placement/reservations.ts';
import type { PlanFor } from '../plans/goal-rule.ts';
import { contextOf, type VolumeContext } from '../plans/policy-of.ts';
import { forceFor, reserveFor } from '../plans/root-steps.ts';
import { placeSteps, writePlan } from '../plans/write-plan.ts';
import { glusterHosts } from '../pool/gluster-hosts.ts';
import { poolOf } from '../pool/pool.ts';
import { adviseOwnDisks } from './disk-sharing.ts';
import { kindOf, volumeToBe } from './volume-to-be.ts';

type NoRoom = { readonly missing: string; readonly candidates: Candidate[] };

/** The goal of a declared volume, or of one that an operator requests without a declaration. */
export function creationOf(declared: DeclaredVolume, isRequested = false): GoalOf<'create-volume'> {
  const { replicaCount, arbiterCount, disperseCount, redundancyCount } = typeOf(declared);
  const { type, tags, options, allow } = declared;
  return {
    kind: 'create-volume',
    volume: declared.name,
    replicaCount,
    arbiterCount,
    disperseCount,
    redundancyCount,
    sizeBytes: sizeOf(declared),
    subvolumes: declared.subvolumes ?? null,
    ...(isRequested && { requested: { type, tags, options, ...(allow && { allow }) } }),
  };
}

/** The declaration of the volume that `goal` requests; undefined if the goal comes from the declaration. */
export function requestedBy({
  volume,
  sizeBytes,
  subvolumes,
  requested,
}: GoalOf<'create-volume'>): DeclaredVolume | undefined {
  return (
    requested && {
      name: volume,
      ...requested,
      ...(sizeBytes !== null && { size: formatExactBytes(sizeBytes) }),
      ...(subvolumes !== null && { subvolumes }),
    }
  );
}

/** Why the volume must not be created with its options, in one sentence; null if it may. */
export function whyNotWithOptions(state: State, cluster: Cluster, declared: DeclaredVolume): string | null {
  const { name } = declared;
  const options = Object.fromEntries(
    declaredOptions(declaredIn(state), declared).map(({ option, value }) => [option, value]),
  );
  const kind = kindOf(typeOf(declared));
  return whyNoSharding(state, cluster, { name, options }) ?? whyHarmful(name, { kind, options: {} }, options);
}

/** A new plan that creates `declared` in the pool of `server`, or why it does not fit. */
export function planCreation(
  state: State,
  cluster: Cluster,
  server: ServerName,
  declared: DeclaredVolume,
  goal = creationOf(declared),
): PlanFor<'create-volume'> | NoRoom {
  const options = optionsOf(state, cluster, server, declared);
  const volume = volumeToBe(declared.name, goal, server, options);
  const { placement, sizeBytes } = placeCreation(contextOf(state, cluster, volume), declared);
  const { sets, added: after, missing, candidates } = placement;
  if (missing !== null) return { missing, candidates };
  const shape = shapeOf(volume.volume);
  const expectedBytes = Math.ceil(sizeBytes / sets.length / shape.dataBricks);
  const bricks = sets.flatMap((set) => set.bricks);
  const placeIn = (other: Cluster) => {
    const found = placeCreation(contextOf(state, other, volume), declared).placement;
    return found.missing === null ? found.sets.flatMap((set) => set.bricks) : [];
  };
  const reasons = [
    `${goal.volume} is ${goal.requested ? 'requested' : 'declared'} as ${describeDeclared(goal)}`,
    `${counted(sets.length, 'subvolume')} of ${describeVolumeType(goal)} will have ${formatBytes(after.freeBytes)} for files`,
    describeNewAccess(declaredIn(state), declared),
  ];
  const { reservePercent } = reserveFor(volume.volume, bricks);
  const reserve = reservePercent === undefined ? [] : [{ option: reserveOption, value: `${reservePercent}` }];
  const steps = stepsOf(state, cluster, goal, sets, expectedBytes, [...options, ...reserve]);
  const plan = writePlan(state, cluster, goal, steps, { reasons, after, placement });
  return { ...plan, reasons: [...plan.reasons, ...adviseOwnDisks(cluster, goal.volume, bricks, placeIn)] };
}

/** Each takes a search. */
const mostBrickSizes = 12;

/** About the largest size in bytes with which `declared` fits into the pool of `server`, rounded down as it is shown; 0 if none fits. */
export function largestSizeOf(
  state: State,
  cluster: Cluster,
  server: ServerName,
  declared: DeclaredVolume,
): number {
  const volume = volumeToBe(
    declared.name,
    typeOf(declared),
    server,
    optionsOf(state, cluster, server, declared),
  );
  const context = contextOf(state, cluster, volume);
  const kept = context.policy.level.freePercent / 100;
  const rooms = cluster.slots.map(({ filesystem: disk }) =>
    disk ? disk.freeBytes - kept * disk.sizeBytes : 0,
  );
  const sizes = [...new Set(rooms)].filter((room) => room > 0).sort((a, b) => b - a);
  // Smaller bricks fit on more slots.
  const totals = sizes
    .filter((_, at) => at % Math.ceil(sizes.length / mostBrickSizes) === 0)
    .map((room) => {
      const bytes = Math.floor(0.99 * room) * shapeOf(volume.volume).dataBricks;
      const subvolumes = Math.min(
        declared.subvolumes ?? rooms.length,
        Math.floor(Number.MAX_SAFE_INTEGER / bytes),
      );
      const { sets } = placeCreation(context, {
        ...declared,
        size: `${bytes * subvolumes}B`,
        subvolumes,
      }).placement;
      return sets.length < (declared.subvolumes ?? 0) ? 0 : bytes * sets.length;
    });
  return roundDownBytes(Math.max(0, ...totals));
}

/** Finds places for the bricks of the new volume under its policy. Its declared tags narrow the choice further. */
function placeCreation({ state, cluster, volume, policy }: VolumeContext, declared: DeclaredVolume): Sized {
  const { name, options } = volume.volume;
  const { tags, subvolumes } = declared;
  const shape = shapeOf(volume.volume);
  const ground = {
    cluster,
    reserved: reservationsFor(cluster, volume.volume, openPlans(state), undefined),
    ...rulesOf(policy, volume.volume),
    ...(tags.length > 0 && { allowTags: [...tags] }),
  };
  const asked = {
    name,
    shape,
    options,
    pool: poolOf(cluster, volume),
    ...(subvolumes != null && { subvolumes }),
  };
  const share = 1 - policy.level.freePercent / 100;
  const room = cluster.slots.map(({ filesystem }) => Math.floor((filesystem?.sizeBytes ?? 0) * share));
  const largest = [...new Set(room)].map((bytes) => bytes * (subvolumes ?? 1) * shape.dataBricks);
  const sizes = [...largest.filter((bytes) => bytes > 1).sort((a, b) => b - a), 1];
  const sizeBytes = sizeOf(declared);
  const [first = 1, ...others] = sizeBytes === null ? sizes : [sizeBytes];
  const placeOn = (allowed: PlacementGround): Sized => placeNewVolume(allowed, asked, [first, ...others]);
  // A large root would otherwise win against smaller disks.
  const onDisks = placeOn({
    ...ground,
    whyUnwanted: ({ slot }) =>
      isRootSlot(slot) ? 'it is on the root filesystem, and other slots suffice' : null,
  });
  const needsRoots = onDisks.placement.missing !== null && cluster.slots.some(({ slot }) => isRootSlot(slot));
  return needsRoots ? placeOn(ground) : onDisks;
}

/** `replica 3, 10 TiB in 2 subvolumes`. */
export function describeDeclared(goal: GoalOf<'create-volume'>): string {
  const { sizeBytes, subvolumes } = goal;
  const size = sizeBytes === null ? '' : `, ${formatBytes(sizeBytes)}`;
  const sets = subvolumes === null ? '' : `${size === '' ? ',' : ' in'} ${counted(subvolumes, 'subvolume')}`;
  return `${describeVolumeType(goal)}${size}${sets}`;
}

/** The steps after the creation: first the options, then the start, so no client mounts the volume before the options are set. */
export function stepsAfterCreation(
  server: ServerName,
  volume: VolumeName,
  options: readonly WantedOption[],
): Step[] {
  const of = { server, volume, volumeId: null };
  return [
    ...options.map(({ option, value }): Step => ({ kind: 'set-option', ...of, option, value })),
    { kind: 'start-volume', ...of },
  ];
}

/** `brick` of a new volume, under the declared host of its server. A member that is not declared keeps the one that GlusterFS uses. */
export function withStorageHost({ declaration }: State, { servers }: Cluster, brick: NewBrick): NewBrick {
  const { host: server, path } = placeOf(brick);
  const declared = declaration && storageHosts(declaration.cluster).get(server);
  const host = declared ?? glusterHosts(servers).get(server)?.[0] ?? server;
  return { host, path, ...(host !== server && { server }) };
}

function stepsOf(
  state: State,
  cluster: Cluster,
  goal: GoalOf<'create-volume'>,
  sets: readonly BrickSet[],
  expectedBytes: number,
  options: readonly WantedOption[],
): Step[] {
  const bricks = sets.flatMap((set) => set.bricks);
  const server = bricks.map((brick) => brick.server).sort()[0];
  if (server === undefined) return [];
  const { volume, replicaCount, arbiterCount, disperseCount, redundancyCount } = goal;
  return [
    ...placeSteps(bricks),
    {
      kind: 'create-volume',
      server,
      volume,
      replicaCount,
      arbiterCount,
      disperseCount,
      redundancyCount,
      bricks: bricks.map((brick) =>
        withStorageHost(state, cluster, { host: brick.server, path: brick.path }),
      ),
      expectedBytes,
      ...forceFor(bricks),
    },
    ...stepsAfterCreation(server, volume, options),
  ];
}

/** The declared options that a new volume in the pool of `server` accepts, and those that close it to all hosts that are not named. */
export function optionsOf(
  state: State,
  cluster: Cluster,
  server: ServerName,
  declared: DeclaredVolume,
): WantedOption[] {
  const whole = declaredIn(state);
  const situation = { state, cluster, volume: volumeToBe(declared.name, typeOf(declared), server) };
  // A declared volume is previewed before its pool is formed. The servers of a requested one need not be declared.
  const isDeclared = declaredVolume(state, declared.name) !== undefined;
  const pool = isDeclared ? new Set(entriesOfServers(whole.servers)) : entriesOfPool(situation);
  return [
    ...accessOptions(situation, declaredClients(whole, declared) ?? '', { pool }),
    ...declaredOptions(whole, declared).filter(
      ({ option }) => option !== allowOption && whyNotWithoutQuota(declared.name, option) === null,
    ),
  ];
}
