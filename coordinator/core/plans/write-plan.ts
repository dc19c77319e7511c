// Writes plans, whose steps leave no choice to the servers. New subvolumes first get every blank disk and brick directory, then join the
// volume by one add-brick. A crash between two steps leaves either empty directories, which the next plan avoids, or a larger volume that
// only lacks the new layout of its old directories.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import { compareText } from '../../../shared/lib/compare-text.ts';
import { atTime } from '../../../shared/lib/time.ts';
import type { PlanId, ServerName } from '../../../shared/model/names.ts';
import type { NewBrick } from '../../../shared/model/plan/brick-name.ts';
import { type Goal, goalTable, volumeOf } from '../../../shared/model/plan/goal.ts';
import type { Plan, Space } from '../../../shared/model/plan/plan.ts';
import type { Risk } from '../../../shared/model/plan/risk.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import { isBlankDisk, type Slot } from '../../../shared/model/report/slot.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { type Cluster, type ClusterVolume, volumeByName } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { upToDateServer } from '../gates/outdated-brick.ts';
import { type ChosenBrick, noSpace } from '../placement/brick-set.ts';
import { copysetsOf, scatterWidthOf } from '../placement/copysets.ts';
import { brickHost } from '../pool/brick-host.ts';
import { portNotes } from '../reach/port-gate.ts';
import { serversOf } from '../view/view-volumes.ts';
import type { PlanWith } from './goal-rule.ts';
import { hashPlan } from './hash-plan.ts';
import { fullestFirst, moveSteps } from './move-steps.ts';
import type { VolumeContext, VolumeInCluster } from './policy-of.ts';
import { findRisks } from './risks/find-risks.ts';
import { findStakes } from './risks/find-stakes.ts';
import { harmOf } from './risks/harm-table.ts';
import { withSettings } from './risks/step-hazards.ts';
import { forceFor, reserveForAdded, rootNotes } from './root-steps.ts';
import { stepsForNewServers } from './session-steps.ts';
import { sharingNotes } from './sharing-notes.ts';

/** What a plan states besides its goal and its steps. */
export interface PlanNotes {
  readonly reasons: readonly string[];
  /** The risks that only the placement knows. All others are found from the steps. */
  readonly risks?: readonly Risk[] | undefined;
  /** The space of the volumes; left out if none is changed. */
  readonly before?: Space;
  /** Left out if it stays the same. */
  readonly after?: Space;
  /** The considered slots and the effect of their choice; left out if no brick is placed. */
  readonly placement?: Pick<Plan, 'candidates' | 'copysets' | 'scatterWidth'> | undefined;
}

/** The plan that reaches `goal` by `steps`, dated `cluster.now`. */
export function writePlan<G extends Goal>(
  state: State,
  cluster: Cluster,
  goal: G,
  steps: readonly Step[],
  { reasons, risks = [], before = noSpace, after = before, placement }: PlanNotes,
): PlanWith<G> {
  const unchanged = (value: number) => ({ before: value, after: value });
  const isDestructive = steps.some((step) => harmOf(step).destroys !== null);
  const atStake = isDestructive && { stakes: findStakes(steps, cluster, state) };
  return {
    id: freeId(goal, cluster.now, state.plans),
    goal,
    writtenAt: cluster.now,
    hash: hashPlan({ goal, steps: [...steps], ...atStake }),
    steps: [...steps],
    reasons: [
      ...reasons,
      ...sharingNotes(state, cluster, steps),
      ...rootNotes(steps),
      ...portNotes(steps, cluster),
      ...quotaNote(cluster, goal, Math.max(before.sizeBytes, after.sizeBytes)),
    ],
    risks: [...risks, ...findRisks(steps, cluster, state)],
    ...atStake,
    candidates: placement?.candidates ?? [],
    before,
    after,
    copysets: placement?.copysets ?? unchanged(copysetsOf(cluster).size),
    scatterWidth: placement?.scatterWidth ?? unchanged(scatterWidthOf(copysetsOf(cluster))),
  };
}

/** A plan states the sizes of disks, but `df` shows a smaller quota on the root instead. */
function quotaNote(cluster: Cluster, goal: Goal, sizeBytes: number): string[] {
  const name = volumeOf(goal);
  const quota = name === null ? undefined : volumeByName(cluster, name)?.quota;
  if (quota?.kind !== 'set' || quota.limitBytes >= sizeBytes) return [];
  return [
    `these sizes are those of the disks: the quota of ${name} limits clients to ${formatBytes(quota.limitBytes)}`,
  ];
}

/** The server that receives the orders for a volume: the first one that is online. */
export function serverFor(volume: ClusterVolume): ServerName | undefined {
  const servers = serversOf(volume);
  return (servers.find(({ isFresh }) => isFresh) ?? servers[0])?.name;
}

/** The space of a volume that a plan does not change; unknown bytes count as 0. */
export function spaceNow({ volume, subvolumes, space }: ClusterVolume): Space {
  return space ?? { ...noSpace, subvolumes: subvolumes.length, bricks: volume.bricks.length };
}

/** Adds new subvolumes to `volume`, then fixes its layout or moves files to them, as `ending` says. */
export function growthSteps(
  context: VolumeContext,
  bricks: readonly ChosenBrick[],
  ending: 'fix-layout' | 'rebalance' | null,
): Step[] {
  const { cluster, volume, policy } = context;
  const servers = bricks.map((brick) => brick.server);
  const server =
    upToDateServer(volume) ??
    serversOf(volume).find(({ isFresh }) => isFresh)?.name ??
    servers.toSorted(compareText)[0];
  if (server === undefined) return [];
  const { name, id, bricks: present } = volume.volume;
  return [
    ...addSteps(context, bricks, server),
    ...(ending === 'fix-layout' ? withSettings([layoutStep(volume.volume, server)], context, server) : []),
    ...(ending === 'rebalance'
      ? moveSteps(context, fullestFirst(volume.subvolumes), policy.longWork.throttle, server)
      : []),
    { kind: 'prove-expansion', server, volume: name, volumeId: id, brickCountBefore: present.length },
    // At the end, because the other cluster may be unreachable.
    ...stepsForNewServers(cluster, volume, servers),
  ];
}

export function layoutStep({ name, id }: Volume, server: ServerName): Step {
  return { kind: 'fix-layout', server, volume: name, volumeId: id, taskIdBefore: null };
}

/** Makes the places of whole subvolumes, and adds them to `volume` by an order to `server`. */
export function addSteps(
  context: VolumeInCluster,
  bricks: readonly ChosenBrick[],
  server: ServerName,
): Step[] {
  const { name, id, bricks: present } = context.volume.volume;
  return [
    ...placeSteps(bricks),
    {
      kind: 'add-brick',
      server,
      volume: name,
      volumeId: id,
      brickCountBefore: present.length,
      bricks: bricks.map((brick) => newBrick(context, brick)),
      ...forceFor(bricks),
      ...reserveForAdded(context.volume, bricks),
    },
  ];
}

/** Makes the places of new bricks: formats the blank disks, then makes the directories. */
export function placeSteps(bricks: readonly ChosenBrick[]): Step[] {
  const formats = bricks.flatMap(({ server, slot: { slot } }) =>
    isBlankDisk(slot) ? (formatStep(server, slot) ?? []) : [],
  );
  const directories = bricks.map(({ server, slot, path }): Step => {
    return { kind: 'make-brick-directory', server, mountPoint: slot.slot.mountPoint, path };
  });
  return [...formats, ...directories];
}

/** A brick of `volume` on that server, with the host name that Gluster uses. */
export function newBrick({ cluster, volume }: VolumeInCluster, { server, path }: ChosenBrick): NewBrick {
  const { host } = brickHost(cluster, volume.volume, server);
  return { host, path, ...(host === server ? {} : { server }) };
}

/** The step that formats the disk of `slot` and mounts it; null while the disk is unknown. */
export function formatStep(server: ServerName, { disk, mountPoint }: Slot): StepOf<'format-disk'> | null {
  if (disk == null || disk.device === null || disk.sizeBytes === null) return null;
  const { device, hasPartition, sizeBytes, serial } = disk;
  return { kind: 'format-disk', server, mountPoint, device, hasPartition, sizeBytes, serial };
}

/** The id of a plan has at most 128 characters, including its time and a number if two are equal. */
const longestName = 100;

/** `grow-vol1-20261121t104500z`, with the time in UTC; `-2`, `-3`, … follows if another plan of the same second has it. */
function freeId(goal: Goal, now: number, taken: { has(id: PlanId): boolean }): PlanId {
  const subject = volumeOf(goal) ?? ('server' in goal ? goal.server.replaceAll('.', '-') : null);
  const { prefix } = goalTable[goal.kind];
  const name = subject === null ? prefix : `${prefix}-${subject}`;
  const digits = atTime(now).replaceAll(/\D/g, '');
  const id = `${name.slice(0, longestName)}-${digits.slice(0, 8)}t${digits.slice(8)}z`;
  let free = id;
  for (let n = 2; taken.has(free as PlanId); n += 1) free = `${id}-${n}`;
  return free as PlanId;
}
