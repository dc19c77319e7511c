// Findings about single bricks: those that are down, those whose disk is missing or replaced, and those with files that
// are corrupt or were changed directly, bypassing Gluster.

import { counted } from '../../../../shared/lib/counted.ts';
import { isWithin } from '../../../../shared/lib/mount-table.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { slotPathOf } from '../../../../shared/model/plan/brick-name.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import type { BrickWalk } from '../../../../shared/model/report/brick-walk.ts';
import type { TamperKind } from '../../../../shared/model/report/damaged-files.ts';
import { describeDevice, type LostDisk } from '../../../../shared/model/report/lost-disk.ts';
import { seen as seenIn } from '../../../../shared/model/report/section.ts';
import { isRootSlot, type Slot } from '../../../../shared/model/report/slot.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import {
  brickSpec,
  type Cluster,
  type ClusterBrick,
  type ClusterServer,
  type ClusterVolume,
  type Subvolume,
} from '../../cluster/cluster.ts';
import { lostDiskOf } from '../../cluster/disks/lost-disks.ts';
import type { State } from '../../cluster/state.ts';
import { lostQuorumFor } from '../../pool/server-quorum.ts';
import { toleratedLosses } from '../../redundancy/brick-in-set.ts';
import { isKeptDown } from '../../redundancy/crashed-bricks.ts';
import { describeCrash } from '../crashed-processes.ts';
import { makeFinding } from '../make-finding.ts';
import { setFindings } from './redundancy-findings.ts';

export function subvolumeFindings(state: State, cluster: Cluster, whole: ClusterVolume): Finding[] {
  const { volume, subvolumes } = whole;
  return subvolumes.flatMap((subvolume): Finding[] => [
    ...subvolume.bricks.flatMap((member) => [
      ...findDown(state, cluster, whole, member),
      ...findDisk(volume, subvolume, member),
      ...findHiddenSpace(volume, member),
      ...findTampering(volume, subvolume, member),
      ...findCorruption(volume, member),
    ]),
    ...setFindings(volume, subvolume),
  ]);
}

function findDown(state: State, cluster: Cluster, whole: ClusterVolume, member: ClusterBrick): Finding[] {
  const { volume } = whole;
  const { brick, server, seen, isUp, isMissing } = member;
  // The bricks of a volume that was stopped or never started are down on purpose.
  if (volume.status !== 'started' || isUp === true || server === null) return [];
  const spec = brickSpec(brick);
  if (isUp === null) {
    // Offline servers, and servers that cannot read their bricks or the volume, have their own findings.
    if (!server.isFresh || seen === null) return [];
    const why = seen.isDiskHanging ? 'waits for its disk' : 'does not respond';
    const sentence = `the state of the brick ${spec} of ${volume.name} is unknown: its process ${why}`;
    return [makeFinding('brick-unknown', spec, sentence, { VOLUME: volume.name })];
  }
  const sentence = `the brick ${spec} of ${volume.name} is down`;
  if (server.isFresh && isKeptDown(member)) return [];
  const find = (why: string, as: string) => [
    makeFinding('brick-down', spec, `${sentence}: ${why}`, {
      as,
      VOLUME: volume.name,
      SERVER: server.name,
      BRICK: spec,
    }),
  ];
  if (isMissing) return find(`glusterd on ${server.name} does not know it`, 'missing');
  if (server.isFresh && seen?.fence === 'misplaced')
    return find('its directory is another brick of the volume', 'misplaced');
  const other = slotOfSwapped(member);
  if (other !== undefined) return find(`its disk seems to be mounted on ${other.mountPoint}`, 'misplaced');
  if (lostDiskOf(member)?.isDead) return find('its disk is dead', 'dead-disk');
  const quorum = lostQuorumFor(volume, server);
  if (quorum !== null) {
    const { connected, poolSize, needed } = quorum;
    const why = `${server.name} sees ${connected} of ${poolSize} servers, and the server quorum needs ${needed}`;
    return find(why, 'no-quorum');
  }
  if (server.isFresh && (seen?.isUp === false || seen?.lostDisk !== undefined)) {
    const { ending, as } = describeCrash(state, cluster, whole, seen.isUp === false ? [member] : []);
    return [
      makeFinding('brick-down', spec, `${sentence}${ending}`, { as, VOLUME: volume.name, BRICK: spec }),
    ];
  }
  return find(`${server.name} is offline`, 'offline');
}

function findDisk(volume: Volume, subvolume: Subvolume, member: ClusterBrick): Finding[] {
  const { brick, seen, server, filesystem } = member;
  if (seen === null || server?.isFresh !== true || lostDiskOf(member)?.isDead) return [];
  if (seen.lostDisk !== undefined) return [describeUnmounted(volume, brickSpec(brick), seen.lostDisk)];
  // This spares the search for the slots of nearly all bricks.
  const isServing = seen.isUp === true && filesystem !== null && seen.hasVolumeId === true;
  if (isServing && !seen.hasLooseFiles) return [];
  if (slotOfSwapped(member) !== undefined) return [];
  const spec = brickSpec(brick);
  const slot = slotOf(server, brick.path);
  const mountPoint = seen.mountPoint ?? slot?.mountPoint ?? mountAround(server, brick.path);
  const mounted = server.filesystems.find((filesystem) => filesystem.mountPoint === mountPoint);
  const isInRootSlot = slot !== undefined && isRootSlot(slot) && seen.missingDisk === undefined;
  // Below an unmounted disk, programs may have left files on the root filesystem.
  const isOnDisk = mounted?.isRoot === false || isInRootSlot;
  if (seen.hasLooseFiles && volume.status !== 'created' && (isOnDisk || seen.hasVolumeId))
    return [describeLooseFiles(volume, subvolume, member)];
  // A brick that was never started is empty too.
  const isNew =
    volume.status === 'started' &&
    isOnDisk &&
    seen.isUp === false &&
    (slot?.problem ?? null) === null &&
    (seen.mountPoint === null ? slotsOf(server) !== null && isGoneFrom(slot, brick.path) : isEmpty(seen));
  const mount = seen.missingDisk ?? slot?.mountPoint ?? slotPathOf(brick.path);
  const details = { VOLUME: volume.name, SERVER: server.name, BRICK: spec, MOUNT: mount };
  const findings: Finding[] = [];
  if (isNew) {
    const sentence = isInRootSlot
      ? `the directory of the brick ${spec} of ${volume.name} was deleted or emptied`
      : `the disk of the brick ${spec} of ${volume.name} was replaced by an empty one, mounted on ${mountPoint}`;
    const as = volume.kind === 'distribute' ? 'without-copies' : undefined;
    findings.push(makeFinding('disk-replaced', spec, sentence, { ...details, as }));
  }
  const why = whyNotThere(seen, mounted?.isRoot === true && filesystem === null && !isInRootSlot);
  if (why !== null) {
    const sentence =
      isNew || (mounted?.isRoot === false && seen.mountPoint !== null)
        ? `the brick ${spec} of ${volume.name} is not on the disk that is mounted: ${why}`
        : `the disk of the brick ${spec} of ${volume.name} is not mounted: ${why}`;
    const as = seen.isUp && seen.hasVolumeId && mounted?.isRoot ? 'running' : undefined;
    findings.push(makeFinding('brick-unmounted', spec, sentence, { ...details, as }));
  }
  return findings;
}

function describeLooseFiles(volume: Volume, { bricks }: Subvolume, member: ClusterBrick): Finding {
  const { brick, seen, server } = member;
  const spec = brickSpec(brick);
  const hasAttributes = seen?.hasVolumeId === true;
  const gone = hasAttributes ? 'its directory .glusterfs is' : 'the extended attributes of GlusterFS are';
  const sentence = `the brick ${spec} of ${volume.name} has files, but ${gone} gone`;
  const intact = bricks.filter(
    (other) => other !== member && !other.seen?.isBlank && other.seen?.hasVolumeId !== false,
  );
  const canHeal = intact.length === bricks.length - 1 && toleratedLosses(volume, intact) >= 0;
  const as = canHeal ? undefined : hasAttributes ? 'links' : 'attributes';
  const details = { as, VOLUME: volume.name, BRICK: spec, SERVER: server?.name, DIRECTORY: brick.path };
  return makeFinding('brick-metadata-missing', spec, sentence, details);
}

function describeUnmounted({ name }: Volume, spec: string, disk: LostDisk): Finding {
  const as = disk.state === 'shut-down' ? disk.state : undefined;
  const state = as === undefined ? 'is not mounted' : 'has shut down';
  const sentence = `the disk of the brick ${spec} of ${name} ${state}: it was ${describeDevice(disk)} on ${disk.mountPoint}`;
  return makeFinding('brick-unmounted', spec, sentence, { as, VOLUME: name, BRICK: spec });
}

function whyNotThere({ mountPoint, hasVolumeId }: Brick, isStrayOnRoot: boolean): string | null {
  if (mountPoint === null) return 'its path cannot be reached';
  if (hasVolumeId === false) return 'the directory at its path has no volume ID';
  return isStrayOnRoot ? 'its path is on the root filesystem' : null;
}

/**
 * Whether the directory at its path contains no brick. "gluster volume start force" writes the volume's mark there, but the brick still
 * does not start, because its data in .glusterfs is gone.
 */
function isEmpty({ hasVolumeId, pendingHeals, held, isBlank = false }: Brick): boolean {
  return isBlank || (hasVolumeId === false && pendingHeals === null && (held ?? null) === null);
}

/** Whether the slot is readable but lacks the directory that leads to `path`. Without a slot, the agent knows of no disk further down. */
function isGoneFrom(slot: Slot | undefined, path: string): boolean {
  return slot === undefined || slot.entries?.includes(entryFor(slot, path)) === false;
}

function entryFor(slot: Slot, path: string): string {
  return path.slice(slot.path.length + 1).split('/')[0] ?? '';
}

/** The slot that has the directory of the brick, while its own has other content. There, the directory is no brick. */
function slotOfSwapped({ brick: { path }, server, seen }: ClusterBrick): Slot | undefined {
  if (server?.isFresh !== true || seen?.mountPoint !== null) return undefined;
  const own = slotOf(server, path);
  if (!own?.entries?.some((name) => name !== 'lost+found') || !isGoneFrom(own, path)) return undefined;
  const name = entryFor(own, path);
  return slotsOf(server)?.find(
    (slot) =>
      slot.entries?.includes(name) &&
      !server.bricks.some((each) => isWithin(each.path, `${slot.path}/${name}`)),
  );
}

/** The mount point of the innermost filesystem that contains `path`. */
function mountAround({ filesystems }: ClusterServer, path: string): string | undefined {
  const around = filesystems.flatMap(({ mountPoint }) => (isWithin(path, mountPoint) ? mountPoint : []));
  return around.sort((a, b) => b.length - a.length)[0];
}

/** The innermost slot that contains `path`. Deeper in a root slot, `path` may belong to an unmounted disk. */
function slotOf(server: ClusterServer, path: string): Slot | undefined {
  const around = (slotsOf(server) ?? []).filter((slot) =>
    isRootSlot(slot) ? slotPathOf(path) === slot.path : isWithin(path, slot.path),
  );
  return around.sort((a, b) => b.path.length - a.path.length)[0];
}

/** Null if they are unread. */
function slotsOf({ state }: ClusterServer): readonly Slot[] | null {
  return seenIn(state.report.sections.slots) ?? null;
}

/** Mortar's own figures are those of the filesystem, so only what clients see is wrong. */
function findHiddenSpace({ name }: Volume, { brick, seen, server, isUp, sharedBy }: ClusterBrick): Finding[] {
  const sharers = seen?.sharers ?? 1;
  if (server?.isFresh !== true || isUp !== true || sharers <= sharedBy) return [];
  const spec = brickSpec(brick);
  const sentence = `df on clients shows too little space for ${name}: GlusterFS divides the space of the brick ${spec} by ${sharers}, but its filesystem holds only ${counted(sharedBy, 'brick')} of the volume`;
  return [makeFinding('df-too-small', spec, sentence, { SERVER: server.name })];
}

function findCorruption({ name }: Volume, { brick, server, seen }: ClusterBrick): Finding[] {
  if (server?.isFresh !== true || seen?.hasCorruptFiles !== true) return [];
  const spec = brickSpec(brick);
  const sentence = `GlusterFS has found corrupt files on the brick ${spec} of ${name}`;
  return [makeFinding('files-corrupt', spec, sentence, { VOLUME: name, SERVER: server.name })];
}

const tamperWords: Record<TamperKind, string> = {
  foreign: 'not created by GlusterFS',
  unlinked: 'without its link in .glusterfs',
  replaced: 'replaced outside GlusterFS',
  changed: 'changed outside GlusterFS',
  removed: 'removed outside GlusterFS, or lost in a crash of the brick',
};

function findTampering(volume: Volume, subvolume: Subvolume, member: ClusterBrick): Finding[] {
  const walk = member.server?.isFresh === true ? member.seen?.walk : undefined;
  if (!walk) return [];
  const tampered = walk.tampered.filter(({ kind }) => kind !== 'changed' || isHealed(subvolume));
  if (tampered.length === 0) return [];
  const spec = brickSpec(member.brick);
  const files = tampered.map(describeTampered).join('; ');
  const more = walk.hasMore ? '; and more' : '';
  const sentence = `the brick ${spec} of ${volume.name} was modified outside GlusterFS: ${files}${more}`;
  return [makeFinding('brick-tampered', spec, sentence, { VOLUME: volume.name })];
}

/** The times of a copied file are set only at the end of its heal. */
function isHealed({ bricks }: Subvolume): boolean {
  return bricks.every(({ seen }) => (seen?.lingeringHeals ?? 0) === 0);
}

function describeTampered({ kind, count, examples }: BrickWalk['tampered'][number]): string {
  const rest = count > examples.length ? ', …' : '';
  return `${counted(count, 'file')} ${tamperWords[kind]} (${examples.join(', ')}${rest})`;
}
