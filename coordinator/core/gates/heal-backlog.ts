// Finds the bricks with pending heals, which block most changes, from the number of marks in their heal indices.

import { mostPendingHeals } from '../../../shared/model/report/brick.ts';
import { isDead } from '../../../shared/model/report/lost-disk.ts';
import type { VolumeKind } from '../../../shared/model/volume/volume.ts';
import type { ClusterBrick, ClusterVolume } from '../cluster/cluster.ts';
import { listBricks } from '../cluster/wording.ts';
import { incompleteBricks, whyUnproved } from '../redundancy/unfilled-bricks.ts';

/** The difference between the indices of such a set that is normal without pending heals. */
const marksInFlight = 64;

/**
 * The share of the marks that may differ while a brick of the set is dead: the servers look up to half a minute apart, and every new file gets
 * a mark for the dead brick meanwhile.
 */
export const marksApart = 0.1;

/**
 * The bricks of one set that have a backlog. `isSharing` is true if all of them have marks for a dead member. `apart` is the share of the marks
 * that may differ.
 *
 * A file of a dispersed set that is written during an outage or a heal has a mark on all members, so the agents inspect these files. With a
 * dead member, all of them need a heal, and only the numbers can be compared.
 */
export function healBacklog(
  kind: VolumeKind,
  bricks: readonly ClusterBrick[],
  isSharing = false,
  apart = 0,
): ClusterBrick[] {
  const sources = healSources(kind, bricks, isSharing, apart);
  if (sources.length > 0 || kind !== 'disperse' || isSharing) return sources;
  const hashes = new Set(bricks.flatMap(({ seen }) => seen?.busyHash ?? []));
  return bricks.filter(({ seen }) => hashes.size > 1 || seen?.isOnlyBusy === false);
}

/**
 * The bricks whose number of marks shows that they have data for another member.
 *
 * If all members of a replica set are up, only pending heals have marks; files in flight are in another index. A dispersed set marks every
 * file that is being written, equally on all members. So does a replica set with a dead member. After an outage, only the members that were
 * up have marks. In these sets a backlog therefore shows as a difference between members: a large one for marks that are seconds old, any
 * difference for marks that are older than a minute.
 */
export function healSources(
  kind: VolumeKind,
  bricks: readonly ClusterBrick[],
  isSharing = false,
  apart = 0,
): ClusterBrick[] {
  if (kind !== 'disperse' && !isSharing) return bricks.filter((member) => healsOf(member) > 0);
  const lingering = Math.min(...bricks.map(lingeringOf)) * (1 + apart);
  return bricks.filter((member) => exceeds(member, bricks, apart) || lingeringOf(member) > lingering);
}

/**
 * The bricks whose backlog is unknown: their marks could not be counted or inspected, or are less than a minute old and may belong to files
 * in flight.
 */
export function unknownBacklog(
  kind: VolumeKind,
  bricks: readonly ClusterBrick[],
  isSharing = false,
): ClusterBrick[] {
  const isTold = kind !== 'disperse' && !isSharing;
  return bricks.filter(({ seen }) => {
    if (seen?.pendingHeals == null) return true;
    if (kind === 'disperse' && !isSharing && seen.isOnlyBusy === null) return true;
    return !isTold && seen.pendingHeals > 0 && seen.lingeringHeals === null;
  });
}

/**
 * The bricks of a set with a new member that may still have pending heals. Equal numbers of marks are not enough here, because a file that
 * is being healed is marked on the new brick too. The heal is over only if no member has lingering marks, except those of busy files,
 * which all members have.
 */
export function unhealed(kind: VolumeKind, bricks: readonly ClusterBrick[]): ClusterBrick[] {
  const backlog = healBacklog(kind, bricks);
  return bricks.filter((member) => !isSettled(kind, member) || backlog.includes(member));
}

/** Whether the brick has no marks, except for files of a dispersed volume that are being written. */
export function isSettled(kind: VolumeKind, { seen }: ClusterBrick): boolean {
  if (seen?.pendingHeals === 0) return true;
  return kind === 'disperse' && (seen?.lingeringHeals === 0 || seen?.isOnlyBusy === true);
}

/** Whether the volume is dispersed, and the numbers of marks and files show no brick that is behind its set. */
export function isEvenlyMarked({ volume: { kind }, subvolumes }: ClusterVolume): boolean {
  return (
    kind === 'disperse' &&
    subvolumes.every(
      ({ bricks }) =>
        [...healSources(kind, bricks), ...unknownBacklog(kind, bricks), ...incompleteBricks(bricks)]
          .length === 0,
    )
  );
}

/**
 * Whether `member`, a brick that is down, last had data that other members of its set lack: marks from before its end. A dispersed set also
 * has marks of the files that were being written then.
 */
export function hasOnlyCopies(kind: VolumeKind, member: ClusterBrick): boolean {
  return member.isUp === false && hasUndeliveredData(kind, member);
}

/** The same for a brick that has stopped serving in any way. */
export function hasUndeliveredData(kind: VolumeKind, member: ClusterBrick): boolean {
  return isBacklog(kind, healsOf(member));
}

/** Whether that many marks on a brick that has stopped are more than those of files in flight. */
export function isBacklog(kind: VolumeKind, marks: number): boolean {
  return marks > (kind === 'disperse' ? marksInFlight : 0);
}

/** Why equal numbers of marks on `bricks` of one set do not show that they have the same data; null if all were counted. */
export function whyNotCompared(bricks: readonly ClusterBrick[]): string | null {
  const uncounted = bricks.filter((member) => member.isUp === true && healsOf(member) >= mostPendingHeals);
  return uncounted.length < 2
    ? null
    : `${listBricks(uncounted)} have too many pending heals to count, so one of them may lack data`;
}

/** Whether the process of the brick, which is down, may run again: its server is online, and its disk can be written. */
export function mayStart({ server, filesystem, seen }: ClusterBrick): boolean {
  return server?.isFresh === true && filesystem?.isReadOnly !== true && !isDead(seen?.lostDisk);
}

function exceeds(member: ClusterBrick, bricks: readonly ClusterBrick[], apart = 0): boolean {
  const least = Math.min(...bricks.map(healsOf));
  return healsOf(member) > least + Math.max(marksInFlight, least * apart);
}

function healsOf(member: ClusterBrick): number {
  return member.seen?.pendingHeals ?? 0;
}

function lingeringOf(member: ClusterBrick): number {
  return member.seen?.lingeringHeals ?? 0;
}

/** The pending or unknown heals among `bricks` of the volume, in one sentence; null if there are none. */
export function whyHealsPending(
  { volume: { kind }, subvolumes }: ClusterVolume,
  bricks: readonly ClusterBrick[],
): string | null {
  if (kind === 'distribute') return null;
  const asked = new Set(bricks);
  const sets = subvolumes.map((subvolume) => {
    const left = subvolume.bricks.filter((member) => asked.has(member));
    return { left, isSharing: left.length < subvolume.bricks.length };
  });
  const pending = sets.flatMap(({ left, isSharing }) => healBacklog(kind, left, isSharing));
  const unknown = sets.flatMap(({ left, isSharing }) => unknownBacklog(kind, left, isSharing));
  if (pending.length > 0)
    return `${listBricks(pending)} ${pending.length === 1 ? 'has' : 'have'} pending heals`;
  if (unknown.length > 0) return describeUnknownBacklog(unknown);
  return sets.flatMap(({ left }) => whyUnproved(left) ?? [])[0] ?? null;
}

export function describeUnknownBacklog(members: readonly ClusterBrick[]): string {
  const unread = members.filter(({ seen }) => seen?.pendingHeals == null);
  return unread.length > 0
    ? `the number of pending heals on ${listBricks(unread)} is unknown`
    : `${listBricks(members)} may have pending heals; Mortar knows for certain within two minutes`;
}
