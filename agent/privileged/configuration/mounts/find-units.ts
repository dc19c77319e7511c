// Finds the .mount units of Gluster volumes on disk: those written by Mortar, and units of others in their place. The units are Mortar's
// only record of its mounts, so nothing is lost in a crash.
import { join } from 'node:path';
import { errorCodeOf, systemCodeOf } from '../../../../shared/lib/errors.ts';
import { mountPointOf, mountUnitName } from '../../../../shared/lib/mount-unit-name.ts';
import { isThere, readTextFile, unlessMissing } from '../../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../../shared/runtime/filesystem.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { isOwnUnit, volumeOfUnit } from './mount-unit-text.ts';

/** Mortar's units have some hundred bytes. */
const maxUnitBytes = 64 * 1024;
/** More units than a machine has. */
const mostUnits = 4_000;
/** Directories where packages and fstab's generator create units. A unit of the same name in /etc would override them. */
const otherDirectories = ['/run/systemd/generator', '/usr/lib/systemd/system'];

export interface OwnUnit {
  readonly name: string;
  readonly path: string;
  readonly at: string;
  /** Null if a manual edit made its What unreadable. */
  readonly volume: string | null;
  readonly text: string;
  readonly isEnabled: boolean;
}

export type FoundUnit =
  | { readonly kind: 'none' }
  | { readonly kind: 'foreign'; readonly path: string }
  | ({ readonly kind: 'own' } & OwnUnit);

export type UnitEdges = Pick<HostEdges, 'filesystem' | 'unitDirectory'>;

/** Returns the unit for a mount on `at`. Throws MortarError if it cannot be read. */
export async function findUnit(at: string, edges: UnitEdges): Promise<FoundUnit> {
  const name = mountUnitName(at);
  const own = await readOwn(name, edges);
  if (own !== null) return { kind: 'own', ...own };
  for (const directory of [edges.unitDirectory, ...otherDirectories]) {
    const other = join(directory, name);
    if (await isThere(edges.filesystem, other)) return { kind: 'foreign', path: other };
  }
  return { kind: 'none' };
}

/** Returns the units that Mortar wrote for volumes, by name: all of them, or those for the mount points `places`. */
export async function findOwnUnits(edges: UnitEdges, places?: ReadonlySet<string>): Promise<OwnUnit[]> {
  const files = (await unlessMissing(edges.filesystem.readdir(edges.unitDirectory))) ?? [];
  const names = files.filter((each) => each.endsWith('.mount')).sort();
  const units: OwnUnit[] = [];
  for (const name of names.slice(0, mostUnits)) {
    if (places !== undefined && !places.has(mountPointOf(name) ?? '')) continue;
    const unit = await readOwn(name, edges);
    if (unit !== null) units.push(unit);
  }
  return units;
}

async function readOwn(name: string, edges: UnitEdges): Promise<OwnUnit | null> {
  const path = join(edges.unitDirectory, name);
  const at = mountPointOf(name);
  const text = at === null ? null : await textOf(path, edges.filesystem);
  if (at === null || text === null || !isOwnUnit(text)) return null;
  const enabled = join(edges.unitDirectory, 'remote-fs.target.wants', name);
  return {
    name,
    path,
    at,
    volume: volumeOfUnit(text),
    text,
    isEnabled: await isThere(edges.filesystem, enabled),
  };
}

/** The units are compared every few seconds, and a server has one for each disk. So each text is read once after a change. */
const texts = new Map<string, { readonly changedAt: number; readonly text: string }>();

/** Null if `path` is not a unit that Mortar could have written. A symbolic link is not; `systemctl mask` creates one. */
async function textOf(path: string, filesystem: Filesystem): Promise<string | null> {
  try {
    const stats = await filesystem.lstat(path);
    if (stats.isSymbolicLink() || stats.isDirectory()) return null;
    const known = texts.get(path);
    if (known !== undefined && known.changedAt === stats.ctimeMs) return known.text;
    const text = await readTextFile(filesystem, path, { maxBytes: maxUnitBytes });
    if (texts.size >= mostUnits) texts.clear();
    if (stats.ctimeMs !== undefined) texts.set(path, { changedAt: stats.ctimeMs, text });
    return text;
  } catch (error) {
    // It was deleted, or is too large to be Mortar's.
    if (systemCodeOf(error) === 'ENOENT' || ['not-found', 'too-large'].includes(errorCodeOf(error)))
      return null;
    throw error;
  }
}
