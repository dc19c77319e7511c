// The bytes that unfinished plans will place on each filesystem. Free space shows only what was written, so without reservations several
// new plans could choose the same slot.

import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import { type NewBrick, placeOf } from '../../../shared/model/plan/brick-name.ts';
import { concerns, volumeOf, volumesOf } from '../../../shared/model/plan/goal.ts';
import { isUnderWay, type Plan, type PlanRecord } from '../../../shared/model/plan/plan.ts';
import { completesBricks, isAdding, type Step, type StepOf } from '../../../shared/model/plan/step.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { brickSpec, type Cluster, type ClusterVolume, volumeById } from '../cluster/cluster.ts';
import { type BrickInSet, findBrick, sourceOf } from '../redundancy/brick-in-set.ts';
import { shapeOf } from './brick-set.ts';
import type { Reservation } from './placement-request.ts';
import { contentOf } from './shared-disks.ts';

/**
 * The reservations of `records` that a placement for `volume` must respect; `own` is its open proposal, if there is one. A running plan
 * reserves its bytes on its slots. A proposal only makes them less attractive, and only to volumes whose own proposal is newer or missing.
 * Otherwise two proposals could displace each other forever.
 */
export function reservationsFor(
  cluster: Cluster,
  volume: Volume,
  records: Iterable<PlanRecord>,
  own: PlanRecord | undefined,
): Reservation[] {
  return sortedByText(records, ({ plan }) => plan.id).flatMap((record) => {
    const { plan, status } = record;
    if (isUnderWay(status)) return placesOf(record, false, cluster);
    if (status !== 'proposed' || concerns(plan.goal, volume.id)) return [];
    // A declared volume keeps its place against later plans.
    const isFirm = plan.goal.kind === 'create-volume';
    return own === undefined || isOlder(plan, own.plan) ? placesOf(record, !isFirm, cluster) : [];
  });
}

/** The places of all bricks that plans will still create, for any volume. */
export function plannedPlaces(records: Iterable<PlanRecord>, cluster: Cluster): Reservation[] {
  return [...records].flatMap((record) => {
    const isProposal = record.status === 'proposed';
    return isProposal || isUnderWay(record.status) ? placesOf(record, isProposal, cluster) : [];
  });
}

/** `reservations`, of which those with the same source and filesystem together have only the bytes of the largest. */
export function sharingSources(reservations: readonly Reservation[]): Reservation[] {
  const largest = new Map<string, number>();
  return reservations.map((reservation) => {
    const { server, mountPoint, source, bytes } = reservation;
    if (source === undefined) return reservation;
    const key = `${source} ${server} ${mountPoint}`;
    const before = largest.get(key) ?? 0;
    largest.set(key, Math.max(before, bytes));
    return { ...reservation, bytes: Math.max(0, bytes - before) };
  });
}

/** Plans of one activation have the same time; they were written in the order of their volumes. */
function isOlder(a: Plan, b: Plan): boolean {
  return (a.writtenAt - b.writtenAt || compareText(subjectOf(a), subjectOf(b))) < 0;
}

function subjectOf({ goal }: Plan): string {
  return volumeOf(goal) ?? volumesOf(goal)[0]?.volume ?? '';
}

/** The places of the bricks that the plan has yet to create or to fill, with their expected content. */
function placesOf({ plan, steps }: PlanRecord, isProposal: boolean, cluster: Cluster): Reservation[] {
  // Of adjacent heals, the last counts.
  const filled = plan.steps.findLastIndex(
    (step, at) =>
      completesBricks(step) && plan.steps[at + 1]?.kind !== 'heal' && steps[at]?.status === 'done',
  );
  const other = { volume: subjectOf(plan), bytes: bytesOfAdded(plan) };
  const bricks = new Map(plan.steps.flatMap((step) => bricksMadeBy(step, plan, cluster)));
  const places = plan.steps.slice(filled + 1).flatMap((step) => {
    if (step.kind !== 'make-brick-directory') return [];
    const { server, mountPoint, path } = step;
    const brick = bricks.get(brickSpec({ host: server, path })) ?? other;
    return [{ server, mountPoint, ...brick, isProposal }];
  });
  return sharingSources(places);
}

type MadeBrick = [place: string, content: Pick<Reservation, 'volume' | 'bytes' | 'source' | 'arbiterPath'>];

/** The bricks that a step of `plan` creates. Bricks of an unknown volume count as full copies. */
function bricksMadeBy(step: Step, plan: Plan, cluster: Cluster): MadeBrick[] {
  if (!isAdding(step)) return [];
  const made = (brick: NewBrick, bytes: number, isArbiter: boolean, source?: string): MadeBrick => [
    brickSpec(placeOf(brick)),
    {
      volume: step.volume,
      bytes: contentOf(bytes, isArbiter),
      ...(isArbiter ? { arbiterPath: brick.path } : { source }),
    },
  ];
  if (step.kind === 'create-volume') {
    const { arbiterCount, replicaCount, expectedBytes } = step;
    const isArbiter = (index: number) => arbiterCount > 0 && index % replicaCount === replicaCount - 1;
    return step.bricks.map((brick, index) => made(brick, expectedBytes, isArbiter(index)));
  }
  const volume = volumeById(cluster, step.volumeId);
  if (step.kind === 'replace-brick') {
    const found = volume && (findBrick(volume, step.old) ?? findBrick(volume, step.new));
    const source = volume && found && sourceOf(volume, found);
    return [made(step.new, step.expectedBytes, found?.member.brick.isArbiter === true, source)];
  }
  if (volume === undefined) return step.bricks.map((brick) => made(brick, bytesOfAdded(plan), false));
  if (step.kind === 'add-copies')
    return step.bricks.map((brick, index) =>
      made(brick, volume.subvolumes[index]?.heldBytes ?? 0, step.isArbiter),
    );
  const { members, data, dataBricks } = shapeOf(volume.volume);
  const old = predecessorOf(step, plan, volume);
  const bytes = ((old && volume.subvolumes[old.index]?.heldBytes) ?? bytesOfAdded(plan)) / dataBricks;
  const source = old && sourceOf(volume, old, true);
  return step.bricks.map((brick, index) => made(brick, bytes, index % members >= data, source));
}

/** A brick of the subvolume that the plan removes after it has added one by `step`, or undefined. */
function predecessorOf(
  step: StepOf<'add-brick'>,
  { steps }: Plan,
  volume: ClusterVolume,
): BrickInSet | undefined {
  const removal = steps.slice(steps.indexOf(step)).find((later) => later.kind === 'remove-brick-start');
  return removal?.bricks[0] && findBrick(volume, removal.bricks[0]);
}

/** The expected content of a new subvolume: its share if the files were spread evenly afterwards. */
function bytesOfAdded({ before, after }: Plan): number {
  const added = after.subvolumes - before.subvolumes;
  const used = after.sizeBytes === 0 ? 0 : 1 - after.freeBytes / after.sizeBytes;
  // A subvolume that takes over from an old one leaves their number as it was.
  if (added < 1) return Math.round((used * after.sizeBytes) / Math.max(1, after.subvolumes));
  return Math.round((used * (after.sizeBytes - before.sizeBytes)) / added);
}
