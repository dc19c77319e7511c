// Reads the snapshots in glusterd's store. `get-state` does not show which are active, and it fails after some replacements of bricks.
import { join } from 'node:path';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { VolumeSnapshot } from '../../../shared/model/volume/volume-snapshot.ts';
import { readTextOrNull, unlessMissing } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { parseSnapshot, type StoredSnapshot } from './parse-store.ts';

type SnapshotEdges = Pick<HostEdges, 'filesystem' | 'storeDirectory' | 'clock'>;

/** For all volumes together. They take about 300 KB of a report. */
const mostReported = 2_000;
const maxFileBytes = 1024 * 1024;
/** A directory may change again within the resolution of its timestamp. */
const settledMs = 1_000;

interface Found extends StoredSnapshot {
  /** The directory of the snapshot's own volume, and when that last changed. */
  readonly directory: string;
  readonly changedAt: number | undefined;
}

/** The last read, by name. An unchanged snapshot then costs one system call. */
const knownIn = new WeakMap<Filesystem, ReadonlyMap<string, Found>>();

/** The snapshots of each volume by its name, oldest first. Throws if any of them is unknown. */
export async function readSnapshots(edges: SnapshotEdges): Promise<ReadonlyMap<string, VolumeSnapshot[]>> {
  const { filesystem, storeDirectory, clock } = edges;
  const names = await filesystem.readdir(join(storeDirectory, 'snaps'));
  if (names.length > mostReported)
    throw new MortarError('unsupported', `more than ${mostReported} snapshots`);
  const settledAt = clock.now() - settledMs;
  const all: Found[] = [];
  for (const name of names) {
    const known = knownIn.get(filesystem)?.get(name);
    const isSame = known !== undefined && known.changedAt === (await changeOf(known.directory, filesystem));
    const found = isSame ? known : await readSnapshot(name, edges);
    if (found !== null) all.push(found);
  }
  const settled = all.filter(({ changedAt = Infinity }) => changedAt < settledAt);
  knownIn.set(filesystem, new Map(settled.map((found) => [found.snapshot.name, found])));
  all.sort((a, b) => a.snapshot.createdAt - b.snapshot.createdAt);
  const byVolume = Map.groupBy(all, ({ volume }) => volume);
  return new Map([...byVolume].map(([volume, own]) => [volume, own.map(({ snapshot }) => snapshot)]));
}

/** Null if there is no snapshot with that name, or glusterd is still creating it. */
export async function readSnapshot(
  name: string,
  { filesystem, storeDirectory }: SnapshotEdges,
): Promise<Found | null> {
  // This file of glusterd is among the directories.
  if (/^missed_snaps_list(\.tmp)?$/.test(name)) return null;
  const parent = join(storeDirectory, 'snaps', name);
  const entries = await unlessMissing(filesystem.readdir(parent));
  const ownVolume = entries?.find((entry) => /^[0-9a-f]{32}$/.test(entry));
  if (ownVolume === undefined) return null;
  const directory = join(parent, ownVolume);
  const changedAt = await changeOf(directory, filesystem);
  const info = await readTextOrNull(filesystem, join(parent, 'info'), maxFileBytes);
  const volumeInfo = await readTextOrNull(filesystem, join(directory, 'info'), maxFileBytes);
  const stored = info && volumeInfo ? parseSnapshot(name, info, volumeInfo) : null;
  // Without the copy, the values would keep the whole text in memory, with its password.
  return stored && { ...structuredClone(stored), directory, changedAt };
}

async function changeOf(directory: string, filesystem: Filesystem): Promise<number | undefined> {
  return (await unlessMissing(filesystem.lstat(directory)))?.ctimeMs;
}
