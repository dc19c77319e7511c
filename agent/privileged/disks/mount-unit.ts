// The .mount unit of a disk that Mortar formats. It is written before the disk is changed and contains the UUID of the future filesystem.
// After a crash it therefore identifies the filesystem on the disk as Mortar's. All paths in it are plain (PlainPath), so systemd does not
// expand or unescape anything.

import { join } from 'node:path';
import { mountPointOf, mountUnitName } from '../../../shared/lib/mount-unit-name.ts';
import { warnOfFailure } from '../../../shared/runtime/failures.ts';
import {
  isThere,
  readTextFile,
  readTextOrNull,
  unlessMissing,
  writeFileDurably,
} from '../../../shared/runtime/files.ts';
import type { HostEdges } from '../host/host-edges.ts';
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
  unit: { mountPoint: string; device: string; uuid: string; wsync?: boolean },
  { filesystem, unitDirectory }: UnitEdges,
): Promise<void> {
  const { mountPoint, device, uuid, wsync } = unit;
  const text = `${mark}
# Where the disk is declared: the slot ${mountPoint} in /etc/mortar/agent.toml, or the disk in cluster.toml.
[Unit]
${waitingFor(uuid)}
Description=Bricks on ${device}
Before=glusterd.service

[Mount]
What=UUID=${uuid}
Where=${mountPoint}
Type=xfs
Options=noatime${wsync ? ',wsync' : ''}

[Install]
WantedBy=local-fs.target
`;
  await writeFileDurably(filesystem, join(unitDirectory, mountUnitName(mountPoint)), text, { mode: 0o644 });
}

/**
 * systemd 252 does not wait for the device of `What=UUID=`. With a path there, it would bind the mount to the device unit, and may unmount it
 * while udev does not announce the device. A wanted one is awaited for 90 s, and not at all in a container. By default the whole boot would
 * wait too, including the network that a disk may need. The option `nofail` would be lost with a drop-in that sets options.
 */
function waitingFor(uuid: string): string {
  const device = mountUnitName(`/dev/disk/by-uuid/${uuid}`).replace(/mount$/, 'device');
  return `Wants=${device}
After=${device} local-fs-pre.target
DefaultDependencies=no
Conflicts=umount.target
Before=umount.target`;
}

/** Adds the wait to Mortar's units that lack it, and keeps their other lines. Returns the mount points of the enabled units. */
export async function correctMountUnits(
  edges: UnitEdges & Pick<HostEdges, 'systemctl' | 'log'>,
): Promise<string[]> {
  const { filesystem, unitDirectory, systemctl, log } = edges;
  const names = (await unlessMissing(filesystem.readdir(unitDirectory))) ?? [];
  const enabled: string[] = [];
  let isChanged = false;

  async function correct(mountPoint: string): Promise<void> {
    const unit = await readMountUnit(mountPoint, edges);
    if (unit.kind !== 'own') return;
    if (unit.isEnabled) enabled.push(mountPoint);
    const text = await readTextFile(filesystem, unit.path, { maxBytes: maxUnitBytes });
    if (/^Wants=.*\.device$/m.test(text)) return;
    await writeFileDurably(
      filesystem,
      unit.path,
      text.replace(/^\[Unit\]$/m, `[Unit]\n${waitingFor(unit.uuid)}`),
      { mode: 0o644 },
    );
    isChanged = true;
  }

  for (const mountPoint of names.flatMap((name) => mountPointOf(name) ?? []))
    await correct(mountPoint).catch(warnOfFailure(log, `cannot check the unit of ${mountPoint}`));
  // A crash before the reload does no harm: the lines are only needed at the next boot.
  if (isChanged) await systemctl.run('daemon-reload');
  return enabled;
}

/** Adds or removes `wsync` in the units of formatted disks, as declared. XFS ignores it in a remount, so it applies from the next mount on. */
export async function followWsync(
  edges: UnitEdges & Pick<DiskEdges, 'declared'> & Pick<HostEdges, 'systemctl' | 'log'>,
): Promise<void> {
  const { filesystem, systemctl, log } = edges;

  async function follow(mountPoint: string, wsync: boolean): Promise<void> {
    const unit = await readMountUnit(mountPoint, edges);
    if (unit.kind !== 'own' || !unit.isEnabled) return;
    const text = await readTextFile(filesystem, unit.path, { maxBytes: maxUnitBytes });
    const wanted = text.replace(/(?<=^Options=).*/m, (options) =>
      [...options.split(',').filter((option) => option !== 'wsync'), ...(wsync ? ['wsync'] : [])].join(),
    );
    if (wanted === text) return;
    await writeFileDurably(filesystem, unit.path, wanted, { mode: 0o644 });
    await systemctl.run('daemon-reload');
  }

  for (const { mountPoint, wsync } of edges.declared())
    if (wsync !== undefined)
      await follow(mountPoint, wsync).catch(warnOfFailure(log, `cannot set wsync for ${mountPoint}`));
}

function isEnabled(mountPoint: string, { filesystem, unitDirectory }: UnitEdges): Promise<boolean> {
  return isThere(filesystem, join(unitDirectory, 'local-fs.target.wants', mountUnitName(mountPoint)));
}
