// Finds the blank disk that takes the place of a dead one, and shows the cluster as it will be once a disk is formatted.

import { sortedByText } from '../../../../shared/lib/compare-text.ts';
import { whyNoPlaceForBricks } from '../../../../shared/model/declared/mount-rules.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { SeenDisk } from '../../../../shared/model/report/disk.ts';
import { validPlainPath } from '../../../../shared/model/report/offered-slot.ts';
import { isBlankDisk } from '../../../../shared/model/report/slot.ts';
import { type Cluster, type ClusterSlot, serverNamed } from '../../cluster/cluster.ts';
import { slotAt } from '../../cluster/cluster-index.ts';
import { filesystemToBe } from '../../cluster/disks/blank-disk.ts';
import { offeredDisks } from '../../cluster/disks/disk-supply.ts';
import { whyFormerDisk } from '../../cluster/disks/former-disks.ts';
import type { DiskWithBricks } from '../../cluster/disks/lost-disks.ts';
import { findDisk, freeDisks } from '../../cluster/disks/server-disks.ts';
import { swapPlace } from '../../cluster/disks/swap-place.ts';
import type { State } from '../../cluster/state.ts';
import { listed } from '../../cluster/wording.ts';
import { formatStep } from '../../plans/write-plan.ts';
import type { RepairContext } from './repair.ts';

export type FormatDisk = StepOf<'format-disk'>;

/** The step for a blank disk that is declared for the mount point of `disk`; null if there is none, or if it may be `disk` itself. */
export function declaredSuccessor(
  { server, mountPoint }: DiskWithBricks,
  cluster: Cluster,
): FormatDisk | null {
  const slot = slotAt(cluster, server.name, mountPoint)?.slot;
  if (slot?.disk == null || slot.disk.state === 'mounted') return null;
  // While the dead disk holds the mount point, only the inventory tells whether the declared one is blank.
  const isBlank = isBlankDisk(slot) || findDisk(server, slot.disk)?.isBlank;
  const step = isBlank ? formatStep(server.name, slot) : null;
  return step === null || whyFormerDisk(cluster, step) !== null ? null : step;
}

/** The blank disks that an operator may name for the place of `disk`. */
export function possibleSuccessors({ server }: DiskWithBricks, cluster: Cluster): SeenDisk[] {
  return freeDisks(server, cluster).filter(
    ({ device }) => whyFormerDisk(cluster, { server: server.name, device, serial: null }) === null,
  );
}

/** The step for the disk that an operator has named, or why it cannot be used. */
export function namedSuccessor(
  disk: DiskWithBricks,
  device: AbsolutePath,
  { state, cluster }: Pick<RepairContext, 'state' | 'cluster'>,
): FormatDisk | { refusal: string } {
  const { server, mountPoint, subject } = disk;
  const noPlace = whyNotInPlace(disk, state);
  if (noPlace !== null)
    return {
      refusal: `no new disk can be mounted on ${subject}: ${noPlace}. Add it with mortar disk add, and choose its slot with --onto`,
    };
  const found = findDisk(server, { device, serial: null });
  const free = possibleSuccessors(disk, cluster);
  if (found === undefined) {
    const blank = listed(free.map((each) => each.device)) || 'none';
    return { refusal: `${server.name} has no disk ${device}; blank there: ${blank}` };
  }
  const former = whyFormerDisk(cluster, { server: server.name, device, serial: null });
  if (former !== null) return { refusal: former };
  if (found.isBlank !== true) return { refusal: `Mortar formats only blank disks, and ${found.sentence}` };
  const declared = declaredSuccessor(disk, cluster);
  if (declared !== null)
    return findDisk(server, declared) === found
      ? declared
      : { refusal: `another disk is declared for ${subject}, and is blank: use ${declared.device}` };
  if (found.smart?.health === 'failing') return { refusal: `${device} fails its SMART check` };
  if (!free.includes(found))
    return { refusal: `${device} is declared for another slot: choose that slot with --onto` };
  const marks = { device, sizeBytes: found.sizeBytes, serial: found.serials[0] ?? null };
  return {
    kind: 'format-disk',
    server: server.name,
    mountPoint,
    ...marks,
    hasPartition: false,
    isUndeclared: true,
  };
}

/** The agent would refuse these only after the approval, or after the release of the old disk. */
function whyNotInPlace({ server, mountPoint }: DiskWithBricks, state: State): string | null {
  if (offeredDisks(state).some((each) => each.server === server.name && each.mountPoint === mountPoint))
    return 'it belongs to a disk of the disk provider';
  if (!validPlainPath.Check(mountPoint)) return 'its path may have only letters, digits and . _ + @ -';
  return whyNoPlaceForBricks(mountPoint);
}

/** `cluster` with an empty filesystem in the slot of `step`. Unlike a blank disk, that can take several bricks. */
export function afterFormat(cluster: Cluster, step: FormatDisk): Cluster {
  const server = serverNamed(cluster, step.server);
  const old = slotAt(cluster, step.server, step.mountPoint) ?? (server && swapPlace(server, step.mountPoint));
  if (old === undefined) return cluster;
  const { isHanging: _, ...rest } = old;
  // No real device has the number 0:0.
  const deviceNumber = old.slot.disk?.deviceNumber ?? '0:0';
  const slot = { ...old.slot, problem: null, entries: [], disk: null };
  const sectorBytes = (server && findDisk(server, step))?.sectorBytes ?? old.slot.disk?.sectorBytes;
  const filesystem = filesystemToBe({
    ...slot,
    disk: { ...step, state: 'blank', sentence: '', deviceNumber, ...(sectorBytes && { sectorBytes }) },
  });
  const formatted: ClusterSlot = { ...rest, slot, filesystem };
  const slots = [...cluster.slots.filter((each) => each !== old), formatted];
  return { ...cluster, slots: sortedByText(slots, (each) => `${each.server} ${each.slot.path}`) };
}
