// Remembers the disk under each brick. A disk that has failed or vanished no longer tells its serial number, and one that was mounted by
// hand leaves no trace after a reboot.

import { join } from 'node:path';
import { type Static, Type } from 'typebox';
import type { Mount } from '../../../shared/lib/parse-mountinfo.ts';
import { LastKnown } from '../../../shared/model/report/brick.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import { readFstab } from '../host/fstab-mounts.ts';
import { openStateFile, type StateEdges } from '../host/state-file.ts';
import { readDeviceStack } from './device-stack.ts';
import type { DiskEdges } from './disk-edges.ts';
import { readSignatures } from './read-signatures.ts';

const KnownDisk = Type.Object({
  mountPoint: Type.String(),
  device: Type.String(),
  serial: Nullable(Type.String()),
  /** Of the filesystem; null if unknown. */
  uuid: Nullable(Type.String()),
  type: Type.String(),
  /** Null if the mount cannot be repeated safely from these values. */
  options: Nullable(Type.Array(Type.String())),
  /** Stays set when the failed disk is unmounted. */
  hasFailed: Type.Optional(Type.Boolean()),
  /** The devices below an array or a logical volume. */
  disks: Type.Optional(Type.Array(Type.Object({ device: Type.String(), serial: Nullable(Type.String()) }))),
  /** By path. */
  bricks: Type.Optional(Type.Record(Type.String(), LastKnown)),
});
export type KnownDisk = Static<typeof KnownDisk>;

/** A damaged file counts as empty: working disks are identified again. */
const stateFile = { name: 'brick-disks.json', schema: Type.Array(KnownDisk), ifDamaged: 'ignore' } as const;
/** heketi's container mounts bricks from this file, which systemd does not read. */
const heketiFstab = '/var/lib/heketi/fstab';

export async function readKnownDisks(edges: StateEdges): Promise<KnownDisk[]> {
  return (await openStateFile(edges, stateFile).read()) ?? [];
}

export function writeKnownDisks(disks: KnownDisk[], edges: StateEdges): Promise<void> {
  return openStateFile(edges, stateFile).write(disks);
}

/** The disks that /etc/fstab and heketi list. */
export async function readListedDisks(edges: DiskEdges): Promise<KnownDisk[]> {
  const lines = [...(await readFstab(edges)), ...(await readFstab({ ...edges, fstabPath: heketiFstab }))];
  return lines.map(({ spec, where, type, options }) => {
    const uuid = /^UUID="?([0-9a-f-]{36})"?$/.exec(spec)?.[1] ?? null;
    return { mountPoint: where, device: spec, serial: null, uuid, type, options };
  });
}

/** Describes the disk of `mount`, as far as it still answers. */
export async function identifyDisk(mount: Mount, edges: DiskEdges): Promise<KnownDisk> {
  const { mountPoint, source: device, type, root } = mount;
  const stack = (await readDeviceStack(device, edges)).disks;
  const disks = stack.flatMap((disk) => (disk ? { device: disk.path, serial: disk.serials[0] ?? null } : []));
  const serial = stack.length === 1 ? (disks[0]?.serial ?? null) : null;
  const uuid = await readUuid(device, edges);
  const options = [...new Set([...mount.options, ...mount.superOptions])];
  return {
    mountPoint,
    device,
    serial,
    uuid,
    type,
    disks,
    options: root === '/' && uuid !== null ? options : null,
  };
}

/** Returns the source from which `disk` can be mounted now; null if its filesystem is gone. */
export async function findSource({ device, uuid }: KnownDisk, edges: DiskEdges): Promise<string | null> {
  if (uuid === null || (await readUuid(device, edges)) === uuid) return device;
  // A logical volume keeps its name, and its snapshots have the same UUID.
  if (device.startsWith('/dev/mapper/')) return null;
  const link = join(edges.byUuidDirectory, uuid);
  return (await readUuid(link, edges)) === uuid ? link : null;
}

/** Null if `path` is not a readable device with a filesystem. */
async function readUuid(path: string, { devices, runCommand }: DiskEdges): Promise<string | null> {
  if (['missing', 'no-device'].includes(await devices.numberAt(path))) return null;
  const signatures = await readSignatures(path, runCommand).catch(() => []);
  return signatures.find(({ uuid }) => uuid !== null)?.uuid ?? null;
}
