// The gates of a brick replacement, in addition to those of every change. A replacement removes a copy before it creates the new one.

import {
  brickSpec,
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterVolume,
} from '../cluster/cluster.ts';
import { listBricks } from '../cluster/wording.ts';
import { deadMembers, poolOf } from '../pool/pool.ts';
import { type BrickInSet, livenessOf, toleratedLosses } from '../redundancy/brick-in-set.ts';
import { whyNotHealed } from '../redundancy/heal-daemons.ts';
import { hasAllFiles, incompleteBricks, whyUnproved } from '../redundancy/unfilled-bricks.ts';
import { closedOf, type GateName, type Gates, gateTable } from './gate-table.ts';
import {
  describeUnknownBacklog,
  hasOnlyCopies,
  healBacklog,
  mayStart,
  unknownBacklog,
} from './heal-backlog.ts';
import { backlogBesideDead } from './marks-of-dead.ts';
import { whyUnsupported } from './unsupported-volume.ts';
import {
  closedGates,
  type GateInput,
  type GateQuestion,
  type IgnoredMembers,
  questionOf,
} from './volume-gates.ts';

interface Question extends GateQuestion {
  readonly found: BrickInSet;
  readonly isDead: boolean;
  readonly givenUp: IgnoredMembers;
}

const replacementGates: Gates<GateName<'replacement'>, Question> = {
  /** No other brick has the files. Gluster refuses this replacement too. */
  'has-copies': ({ volume: { volume }, found }) =>
    volume.kind === 'distribute'
      ? `no other brick has the files of ${brickSpec(found.member.brick)}, because ${volume.name} is a distribute volume. To move them to other bricks: mortar volume shrink ${volume.name} --subvolume ${found.index + 1}. If these lack space, first: mortar volume grow ${volume.name}`
      : null,

  'liveness-known': ({ cluster, volume, found }) => {
    const liveness = livenessOf(cluster, volume, found.member);
    return liveness.kind === 'unknown' ? liveness.sentence : null;
  },

  /** Law 10: a dead brick may be replaced if the others still have all files, a live one only if they could lose one more copy. */
  'copies-left': ({ cluster, volume, found, isDead }) => {
    if (volume.volume.kind === 'distribute') return null;
    const good = found.others.filter(isServing);
    const spares = toleratedLosses(volume.volume, good);
    const spec = brickSpec(found.member.brick);
    if (spares < 0) {
      return `the other bricks of its subvolume that are up (${listBricks(good) || 'none'}) do not have all files of ${spec}`;
    }
    // While it is unknown whether the brick is up, the gate before is closed.
    if (isDead || spares > 0 || livenessOf(cluster, volume, found.member).kind === 'unknown') return null;
    const failing = found.others.filter((other) => !isServing(other));
    if (toleratedLosses(volume.volume, found.others) > 0)
      return `${spec} is up, and its subvolume cannot spare it without ${listBricks(failing)} (to see why: mortar health)`;
    return `${spec} is up, and ${volume.volume.name} has too few copies to replace a brick that is up: one more failure during the heal would stop its subvolume. To move it without losing a copy: mortar volume grow ${volume.volume.name}, then mortar volume shrink ${volume.volume.name} --subvolume ${found.index + 1}`;
  },

  'others-alive': ({ cluster, volume, found, isDead }) => {
    const dead = found.others.filter((one) => isDead && livenessOf(cluster, volume, one).kind === 'dead');
    if (dead.length === 0) return null;
    const loose = dead.filter(({ seen }) => seen?.hasLooseFiles);
    if (loose.length > 0)
      return `the files on ${listBricks(loose)} still exist, but cannot be healed from. First see: mortar findings brick-metadata-missing`;
    return `${listBricks(dead)} of the same subvolume ${dead.length === 1 ? 'is' : 'are'} down, too, and GlusterFS heals a new brick only if the others are up when it is added. First bring back all but one of the bricks that are down, or restore the files from a backup`;
  },

  /** The offline servers may be partitioned instead of dead, and continue with the old volume. */
  'most-are-heard': ({ cluster, volume, givenUp }) => {
    const { length } = poolOf(cluster, volume);
    const dead = givenUp.members.length;
    if (dead < 2 || 2 * (length - dead) > length) return null;
    return `only ${length - dead} of the ${length} servers of the pool are online: the others may be cut off, not dead. If they are dead, add servers until a majority is online`;
  },

  /** A live brick may have data that is still to be healed to the others. So may the one to replace, even if its process has ended. */
  'set-healed': ({ volume, found, isDead }) => {
    const { name, kind } = volume.volume;
    const { member, others } = found;
    if (mayStart(member) && hasOnlyCopies(kind, member)) {
      return `${brickSpec(found.member.brick)} has pending heals: the other bricks may lack this data, which would be lost. To start the brick, so it is healed: gluster volume start ${name} force`;
    }
    const set = isDead ? others : [member, ...others];
    const unknown = unknownBacklog(kind, set, isDead);
    if (unknown.length > 0) return describeUnknownBacklog(unknown);
    const waiting = isDead ? backlogBesideDead(kind, found) : healBacklog(kind, set);
    if (waiting.length === 0) return whyOthersUnproved(volume, found, isDead);
    return `${listBricks(waiting)} ${waiting.length === 1 ? 'has' : 'have'} pending heals: the other bricks of the subvolume do not have this data yet`;
  },

  /** The heal of a dispersed set deletes a file whose name is on too few bricks. If the old disk is lost, waiting saves nothing. */
  'names-survive': ({ volume: { volume }, found: { member, others } }) => {
    const hasDisk = mayStart(member) && member.seen?.hasVolumeId === true && member.seen.isBlank !== true;
    const tampered = others.filter(({ seen }) => seen?.walk?.tampered.some(({ kind }) => kind === 'removed'));
    if (volume.kind !== 'disperse' || !hasDisk || hasAllFiles(volume, others, tampered)) return null;
    return `files were removed from ${listBricks(tampered)} outside GlusterFS, and the heal would delete them from the other bricks too. First repair them while all bricks are up (to see how: mortar health). If the old brick cannot start, unmount its disk to replace it anyway`;
  },

  /** A heal can stop at a corrupt copy. If all others of a file are corrupt, clients read it as empty after the replacement. */
  'sources-intact': ({ volume: { volume }, found: { member, others }, isDead }) => {
    const corrupt = others.filter(({ seen }) => seen?.hasCorruptFiles);
    if (corrupt.length === 0 || member.brick.isArbiter) return null;
    const sentence = `files on ${listBricks(corrupt)} are corrupt, and their repair may need ${brickSpec(member.brick)}. First repair them (to see how: mortar health)`;
    if (!isDead) return sentence;
    // A read-only disk still has its files.
    const isMounted =
      member.server?.isFresh === true && member.filesystem !== null && member.seen?.isBlank !== true;
    if (!isMounted || hasAllFiles(volume, others, [...corrupt, ...incompleteBricks([member, ...others])]))
      return null;
    return `${sentence}. To give up the files of the old brick, unmount its disk`;
  },

  /** Replacing a dead brick loses no copy, so its heal can wait. */
  'heal-works': ({ volume: { volume }, found, isDead }) =>
    isDead ? null : whyNotHealed(volume, found.others),
};

/**
 * Beside an incomplete brick, only a dead or incomplete one may be replaced, and only if a complete copy remains. Beside a dead brick, a crash
 * cannot be settled. It is a loss of the plan instead.
 */
function whyOthersUnproved(
  { volume }: ClusterVolume,
  { member, others }: BrickInSet,
  isDead: boolean,
): string | null {
  const set = [member, ...others];
  const incomplete = incompleteBricks(set);
  const isSpared = (isDead || incomplete.includes(member)) && hasAllFiles(volume, others, incomplete);
  return whyUnproved(
    set,
    others.filter((other) => (incomplete.includes(other) ? !isSpared : !isDead)),
  );
}

/** The sentences of all closed gates for replacing `found`; empty if it may be replaced. */
export function closedReplacementGates(input: GateInput, found: BrickInSet): string[] {
  const { cluster, volume } = input;
  const never = whyUnsupported(volume.volume);
  if (never !== null) return [never];
  const isDead = livenessOf(cluster, volume, found.member).kind === 'dead';
  const givenUp = isDead ? whatIsDead(cluster, volume, found) : { bricks: [], members: [] };
  const question = questionOf({ ...input, found, isDead, givenUp });
  const own = closedOf(gateTable.replacement, replacementGates, question);
  // Pending heals of other sets do not matter.
  return [...new Set([...own, ...closedGates({ ...input, givenUp }, ['heals-done'])])];
}

/**
 * Dead servers and bricks that do not prevent the replacement. Otherwise two failures would block each other's repair. These are all dead
 * servers, and dead bricks of other sets whose files are complete. Another dead brick of the same set does prevent it, because Gluster
 * could not mark what the new brick lacks.
 */
function whatIsDead(cluster: Cluster, volume: ClusterVolume, { member, index }: BrickInSet): IgnoredMembers {
  const bricks = volume.subvolumes.flatMap((set) => {
    if (set.index === index) return [member];
    const dead = set.bricks.filter((one) => livenessOf(cluster, volume, one).kind === 'dead');
    const others = set.bricks.filter((one) => !dead.includes(one) && isServing(one));
    return volume.volume.kind !== 'distribute' && toleratedLosses(volume.volume, others) >= 0 ? dead : [];
  });
  const asked = bricksOf(volume).filter((one) => !bricks.includes(one));
  const members = deadMembers(poolOf(cluster, volume)).filter(
    ({ uuid }) => !asked.some(({ brick }) => brick.peer === uuid),
  );
  return { bricks, members };
}

function isServing({ isUp, server, filesystem }: ClusterBrick): boolean {
  return isUp === true && server?.isFresh === true && filesystem !== null;
}
