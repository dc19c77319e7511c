// Finds the blank disk that takes the place of a dead one, and shows the cluster as it will be once a disk is formatted.

import type { AbsolutePath } from '../../../../shared/model/names.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { SeenDisk } from '../../../../shared/model/report/disk.ts';
import { isBlankDisk } from '../../../../shared/model/report/slot.ts';
import { type Cluster, type ClusterSlot, serverNamed } from '../../cluster/cluster.ts';
import { slotAt } from '../../cluster/cluster-index.ts';
import { filesystemToBe } from '../../cluster/disks/blank-disk.ts';
import { whyFormerDisk } from '../../cluster/disks/former-disks.ts';
import type { DiskWithBricks } from '../../cluster/disks/lost-disks.ts';
import { findDisk, freeDisks } from '../../cluster/disks/server-disks.ts';
import { listed } from '../../cluster/wording.ts';
import { formatStep } from '../../plans/write-plan.ts';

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
  cluster: Cluster,
): FormatDisk | { refusal: string } {
  const { server, mountPoint, subject } = disk;
  const slot = slotAt(cluster, server.name, mountPoint)?.slot;
  if (slot === undefined)
    return { refusal: `${subject} is not a slot: first add ${mountPoint} to the slots of ${server.name}` };
  const found = findDisk(server, { device, serial: null });
  const free = possibleSuccessors(disk, cluster);
  if (found === undefined) {
    const blank = listed(free.map((each) => each.device)) || 'none';
    return { refusal: `${server.name} has no disk ${device}; blank there: ${blank}` };
  }
  const former = whyFormerDisk(cluster, { server: server.name, device, serial: null });
  if (former !== null) return { refusal: former };
  if (found.isBlank !== true) return { refusal: `Mortar formats only blank disks, and ${found.sentence}` };
  if (slot.disk !== undefined) {
    const declared = declaredSuccessor(disk, cluster);
    if (declared !== null && findDisk(server, declared) === found) return declared;
    return {
      refusal: `another disk is declared for ${subject}: declare ${device} instead, in cluster.toml or agent.toml, and repeat the repair`,
    };
  }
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

/** `cluster` with an empty filesystem in the slot of `step`. Unlike a blank disk, that can take several bricks. */
export function afterFormat(cluster: Cluster, step: FormatDisk): Cluster {
  const old = slotAt(cluster, step.server, step.mountPoint);
  if (old === undefined) return cluster;
  const { isHanging: _, ...rest } = old;
  // No real device has the number 0:0.
  const deviceNumber = old.slot.disk?.deviceNumber ?? '0:0';
  const slot = { ...old.slot, problem: null, entries: [], disk: null };
  const server = serverNamed(cluster, step.server);
  const sectorBytes = (server && findDisk(server, step))?.sectorBytes ?? old.slot.disk?.sectorBytes;
  const filesystem = filesystemToBe({
    ...slot,
    disk: { ...step, state: 'blank', sentence: '', deviceNumber, ...(sectorBytes && { sectorBytes }) },
  });
  const formatted: ClusterSlot = { ...rest, slot, filesystem };
  return { ...cluster, slots: cluster.slots.map((each) => (each === old ? formatted : each)) };
}
