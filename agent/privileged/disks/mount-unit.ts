// The .mount unit of a disk that Mortar formats. It is written before the disk is changed and contains the UUID of the future filesystem.
// After a crash it therefore identifies the filesystem on the disk as Mortar's. All paths in it are plain (PlainPath), so systemd does not
// expand or unescape anything.

import { join } from 'node:path';
import { mountUnitName } from '../../../shared/lib/mount-unit-name.ts';
import { isThere, readTextOrNull, writeFileDurably } from '../../../shared/runtime/files.ts';
import type { DiskEdges } from './disk-edges.ts';

export type MountUnit =
  | { kind: 'none' }
  /** Not written by Mortar. */
  | { kind: 'foreign'; path: string }
  | { kind: 'own'; path: string; uuid: string; isEnabled: boolean };

type UnitEdges = Pick<DiskEdges, 'filesystem' | 'unitDirectory'>;

const mark = '# Written by Mortar, which formats this disk as a slot for bricks.';
const maxUnitBytes = 64 * 1024;

/** Returns the current unit for `mountPoint`. Throws MortarError if it cannot be read. */
export async function readMountUnit(mountPoint: string, edges: UnitEdges): Promise<MountUnit> {
  const path = join(edges.unitDirectory, mountUnitName(mountPoint));
  const text = await readTextOrNull(edges.filesystem, path, maxUnitBytes);
  if (text === null) return { kind: 'none' };
  const uuid = /^What=UUID=([0-9a-f-]{36})$/m.exec(text)?.[1];
  if (!text.startsWith(`${mark}\n`) || uuid === undefined) return { kind: 'foreign', path };
  return { kind: 'own', path, uuid, isEnabled: await isEnabled(mountPoint, edges) };
}

/** Writes the unit that mounts the XFS with `uuid` on `mountPoint`. Resolves when the file is stored durably. */
export async function writeMountUnit(
  unit: { mountPoint: string; device: string; uuid: string },
  { filesystem, unitDirectory }: UnitEdges,
): Promise<void> {
  const { mountPoint, device, uuid } = unit;
  const text = `${mark}
# Where the disk is declared: the slot ${mountPoint} in /etc/mortar/agent.toml, or the disk in cluster.toml.
[Unit]
Description=Bricks on ${device}
Before=glusterd.service

[Mount]
What=UUID=${uuid}
Where=${mountPoint}
Type=xfs
Options=noatime

[Install]
WantedBy=local-fs.target
`;
  await writeFileDurably(filesystem, join(unitDirectory, mountUnitName(mountPoint)), text, { mode: 0o644 });
}

function isEnabled(mountPoint: string, { filesystem, unitDirectory }: UnitEdges): Promise<boolean> {
  return isThere(filesystem, join(unitDirectory, 'local-fs.target.wants', mountUnitName(mountPoint)));
}
