// Keeps dead disks from counting as blank. A damaged first sector hides the signature of a filesystem that xfs_repair could restore. While
// its bricks are in their volumes, such a disk is known by its serial number or name. The UUID in its other blocks also shows it later, and
// the copies of its superblock show any damaged filesystem.

import { Type } from 'typebox';
import { describeSameDisk, mayBeSameDisk } from '../../../shared/model/report/lost-disk.ts';
import { openStateFile, type StateEdges } from '../host/state-file.ts';
import type { Devices } from './devices.ts';
import type { DeadDisk, DiskEdges } from './disk-edges.ts';
import { findRemains } from './filesystem-remains.ts';
import type { BlockDevice } from './find-block-device.ts';
import { type KnownDisk, readKnownDisks } from './known-disks.ts';

const Remembered = Type.Array(Type.Object({ mountPoint: Type.String(), uuid: Type.String() }));
const stateFile = { name: 'dead-disks.json', schema: Remembered, ifDamaged: 'ignore' } as const;
const mostRemembered = 64;
/** XFS has its UUID in each block of metadata. Partitions and logical volumes begin at 1 MiB. */
const searchedMebibytes = 4;

/** Returns `edges` with `dead`. Any disk of bricks that is not mounted counts, so no disk has to be read, which could hang. */
export function withDeadDisks<E extends DiskEdges & StateEdges>(edges: E): E {
  async function dead(): Promise<DeadDisk[]> {
    const mounts = await edges.readMounts();
    const absent = (await readKnownDisks(edges)).filter(
      ({ mountPoint }) => mounts.mountAt(mountPoint) === null,
    );
    const remembered = (await openStateFile(edges, stateFile).read()) ?? [];
    return [
      ...absent.map(({ mountPoint, uuid, device, serial, disks = [] }) => ({
        mountPoint,
        uuid,
        devices: [{ device, serial }, ...disks],
      })),
      ...remembered.map((disk) => ({ ...disk, devices: [] })),
    ];
  }
  return { ...edges, dead };
}

/** Remembers the filesystems of `disks` beyond the replacement of their bricks. */
export async function rememberDead(disks: readonly KnownDisk[], edges: StateEdges): Promise<void> {
  const file = openStateFile(edges, stateFile);
  const before = (await file.read()) ?? [];
  const added = disks.flatMap(({ mountPoint, uuid }) =>
    uuid === null || before.some((disk) => disk.uuid === uuid) ? [] : { mountPoint, uuid },
  );
  if (added.length > 0) await file.write([...before, ...added].slice(-mostRemembered));
}

/** Returns why a disk without signatures is not blank, as a part of a sentence; null if it is none of `dead` and has no damaged filesystem. */
export async function whyDeadDisk(
  device: BlockDevice,
  dead: readonly DeadDisk[] | undefined,
  devices: Devices,
): Promise<string | null> {
  const { path, serials } = device;
  const start = dead?.length ? await devices.read(path, 0, searchedMebibytes * 1024 ** 2) : Buffer.alloc(0);
  const same = dead?.find(
    (disk) =>
      disk.devices.some((last) => mayBeSameDisk(last, { paths: [path], serials })) || hasUuid(start, disk),
  );
  if (same !== undefined && same.devices.length > 0) return describeSameDisk('it', same.mountPoint);
  const remains = await findRemains(device, devices);
  if (same === undefined && remains === null) return null;
  const what = same
    ? `the damaged filesystem that was mounted on ${same.mountPoint}`
    : `a damaged ${remains?.name} filesystem`;
  // Zeros at the start leave the copies of the superblock. A wiped signature says that they are given up.
  const release = `dd if=/dev/zero of=${path} bs=1M count=${searchedMebibytes} && mkfs.xfs -f ${path} && wipefs -a ${path}`;
  return `it has ${what}, which ${remains?.checker ?? 'xfs_repair or e2fsck'} may restore; if its data is no longer needed: ${release}`;
}

function hasUuid(bytes: Buffer, { uuid }: DeadDisk): boolean {
  const wanted = Buffer.from(uuid?.replaceAll('-', '') ?? '', 'hex');
  return wanted.length === 16 && bytes.includes(wanted);
}
