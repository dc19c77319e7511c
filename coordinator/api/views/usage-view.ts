// Where the space of a volume is, from the last walk of its bricks. Each subvolume counts once.

import { type Static, Type } from 'typebox';
import { sumKnown } from '../../../shared/lib/sum-known.ts';
import { VolumeName } from '../../../shared/model/names.ts';
import { type BrickUsage, largestFirst, mostUsageRows } from '../../../shared/model/report/brick-usage.ts';
import { sumWaste, WasteAmount, type WasteKind } from '../../../shared/model/report/waste.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import { dataBricksPerSubvolume, isSharded } from '../../../shared/model/volume/volume.ts';
import type { Cluster, ClusterBrick, ClusterVolume, Subvolume } from '../../core/cluster/cluster.ts';
import { bricksOf } from '../../core/cluster/cluster.ts';
import { trashOf, wasteCountedAt, wasteOf } from '../../core/cluster/space/waste.ts';
import { DiskUsageView, lastScanOf, usedBytesOf, viewDiskUsages } from './disk-usage-view.ts';

const Amount = Type.Object({ count: Type.Integer(), bytes: Type.Integer() });
type Amount = Static<typeof Amount>;

const PathUsage = Type.Object({
  path: Type.String({ description: 'From the root of the volume.' }),
  bytes: Type.Integer({ description: 'As du counts it on a client.' }),
  files: Type.Integer(),
  isPartial: Type.Boolean({ description: 'Whether it can be larger.' }),
});
export type PathUsage = Static<typeof PathUsage>;

const { bytes, files, isPartial } = PathUsage.properties;

const BrickName = Type.String({ description: 'SERVER:PATH' });

export const UsageRequest = Type.Object({
  askedAt: Type.Integer(),
  bricks: Type.Array(BrickName, {
    description: 'Those that were asked. `refreshes` of the usage has their answers.',
  }),
});
export type UsageRequest = Static<typeof UsageRequest>;

const Refresh = Type.Object({
  brick: BrickName,
  askedAt: Type.Integer({ description: 'Of the newest request that it has received.' }),
  isRunning: Type.Boolean(),
  problem: Type.Optional(Type.String()),
});

export const UsageView = Type.Object({
  volume: VolumeName,
  scannedAt: Nullable(Type.Integer({ description: 'The start of the oldest scan in these figures.' })),
  unscanned: Type.Array(Type.Integer(), { description: 'Subvolumes without a complete scan, from 0.' }),
  files: Nullable(
    Type.Object(Amount.properties, { description: 'Null while a subvolume has no complete scan.' }),
  ),
  deletedOpen: Nullable(
    Type.Object(Amount.properties, { description: 'Deleted files that a client has open now.' }),
  ),
  orphans: Nullable(
    Type.Object(Amount.properties, {
      description: 'Files in .glusterfs that have lost their name, and shards without a file.',
    }),
  ),
  waste: Type.Optional(
    Type.Object(
      { ...WasteAmount.properties, countedAt: Type.Integer() },
      {
        description: 'What no file holds. Missing until all bricks have counted it.',
      },
    ),
  ),
  trash: Type.Optional(
    Type.Object(Amount.properties, {
      description: 'Deleted files that features.trash keeps. Missing if none are known.',
    }),
  ),
  directories: Type.Array(PathUsage, {
    description: 'The largest, each followed by its largest subdirectories.',
  }),
  largestFiles: Type.Array(PathUsage),
  owners: Type.Array(Type.Object({ uid: Type.Integer(), bytes, files, isPartial }), {
    description: 'The largest.',
  }),
  changedBytes: Nullable(
    Type.Integer({
      description: 'The growth of its disks since the scan, without copies. No list includes it.',
    }),
  ),
  disks: Type.Array(DiskUsageView),
  refreshes: Type.Optional(
    Type.Array(Refresh, { description: 'The scans on request, on servers that are online.' }),
  ),
});
export type UsageView = Static<typeof UsageView>;

/** If the gfid links have this much more than the names, the scan has missed names, such as those that are not UTF-8. */
const tolerance = 1.02;

/** A count that has not begun by then is not awaited. */
const countBeginsMs = 10_000;

interface Scan extends BrickUsage {
  readonly at: number;
  /** The growth of its filesystem since then. */
  readonly changedBytes: number | null;
}

export function viewUsage(cluster: Cluster, whole: ClusterVolume): UsageView {
  const found = whole.subvolumes.map(scanOf);
  const scans = found.filter((scan) => scan !== undefined);
  const isComplete = scans.length === found.length;
  const sum = (key: 'files' | 'namedBytes' | 'linkedBytes'): number =>
    Math.round(scans.reduce((total, scan) => total + scan[key], 0));
  const trash = trashOf(whole);
  // The scan skips the names in the trash, but not their gfid links.
  const linkedBytes = sum('linkedBytes') - trash.bytes;
  const lacksNames = linkedBytes > tolerance * sum('namedBytes');
  const changedBytes = sumKnown(scans.map((scan) => scan.changedBytes));
  const fromRoot = (row: PathUsage): PathUsage => ({ ...row, path: `/${row.path}` });
  const countedAt = wasteCountedAt(whole);
  return {
    volume: whole.volume.name,
    scannedAt: scans.length === 0 ? null : Math.min(...scans.map(({ at }) => at)),
    unscanned: found.flatMap((scan, index) => (scan ? [] : [index])),
    files: isComplete ? { count: sum('files'), bytes: Math.max(sum('namedBytes'), linkedBytes) } : null,
    deletedOpen: amountIn(whole, ({ seen }) =>
      seen && seen.deletedFiles === undefined ? { count: 0, bytes: 0 } : seen?.deletedFiles,
    ),
    orphans: amountIn(whole, (member) => orphansOn(member, isSharded(whole.volume))),
    ...(countedAt !== null && { waste: { ...wasteOf(whole), countedAt } }),
    ...(trash.inodes > 0 && { trash: { count: trash.inodes, bytes: trash.bytes } }),
    directories: asTree(sumRows(found, 'directories', 'hasMoreDirectories', lacksNames).map(fromRoot)),
    largestFiles: largestFirst(scans.flatMap(({ largestFiles }) => largestFiles))
      .slice(0, mostUsageRows)
      .map((file) => fromRoot({ ...file, isPartial: false })),
    owners: largestFirst(sumRows(found, 'owners', 'hasMoreOwners', lacksNames))
      .slice(0, mostUsageRows)
      .map(({ path, ...row }) => ({ uid: Number(path), ...row })),
    changedBytes:
      changedBytes === null || !isComplete ? null : changedBytes * dataBricksPerSubvolume(whole.volume),
    disks: viewDiskUsages(cluster, whole),
    refreshes: bricksOf(whole).flatMap((member) => viewRefresh(member, cluster.now)),
  };
}

/** A newer count of waste can add to the scan. It leaves out what other bricks still name, but only it finds shards. */
function orphansOn({ server, seen }: ClusterBrick, hasShards: boolean): Amount | null {
  const [scan, count] = [lastScanOf(seen), seen?.waste?.count];
  if (count === undefined || server === null)
    return hasShards && scan?.usage.orphans.count === 0 ? null : (scan?.usage.orphans ?? null);
  const partOf = (kind: WasteKind) => sumWaste(count.parts.filter((part) => part.kind === kind));
  const [counted, shards] = [partOf('orphans'), partOf('shards')];
  const isScanNewer = scan && scan.from + server.state.reportAt - server.state.report.sentAt > count.askedAt;
  const files =
    scan && (isScanNewer || scan.usage.orphans.count > counted.inodes)
      ? scan.usage.orphans
      : { count: counted.inodes, bytes: counted.bytes };
  return { count: files.count + shards.inodes, bytes: files.bytes + shards.bytes };
}

/** A request also has the waste counted, unless something prevents that, such as a freeze. */
function viewRefresh({ server, seen }: ClusterBrick, now: number): Static<typeof Refresh>[] {
  if (!server?.isFresh || seen?.usageRefresh === undefined) return [];
  const { last: _, ...refresh } = seen.usageRefresh;
  const { waste } = seen;
  const isOwed = waste !== undefined && (waste.count?.askedAt ?? 0) < refresh.askedAt;
  const isCounting = isOwed && (waste.isCounting === true || now - refresh.askedAt < countBeginsMs);
  return [{ brick: `${server.name}:${seen.path}`, ...refresh, isRunning: refresh.isRunning || isCounting }];
}

function dataBricksOf({ bricks }: Subvolume): ClusterBrick[] {
  return bricks.filter(({ brick }) => !brick.isArbiter);
}

/** A brick that was down or new during its scan lacked files. So the scan is that of the fullest brick, unless that one is down. */
function scanOf(subvolume: Subvolume): Scan | undefined {
  const scans = dataBricksOf(subvolume).flatMap(({ seen, server, filesystem, isUp }) => {
    const last = lastScanOf(seen);
    if (server === null || last === undefined) return [];
    const { reportAt, report } = server.state;
    const at = Math.round(last.from + reportAt - report.sentAt);
    const changedBytes = filesystem && usedBytesOf(filesystem) - last.usage.filesystemBytes;
    return { ...last.usage, at, changedBytes, isUp: isUp === true };
  });
  return scans.sort((a, b) => Number(b.isUp) - Number(a.isUp) || b.linkedBytes - a.linkedBytes)[0];
}

/** A subvolume has lost as much space as its worst brick. Null if none of its bricks is known. */
function amountIn(
  whole: ClusterVolume,
  amountOf: (brick: ClusterBrick) => Amount | null | undefined,
): Amount | null {
  const total = { count: 0, bytes: 0 };
  for (const subvolume of whole.subvolumes) {
    const [worst] = largestFirst(dataBricksOf(subvolume).flatMap((brick) => amountOf(brick) ?? []));
    if (worst === undefined) return null;
    total.count += worst.count;
    total.bytes += worst.bytes * dataBricksPerSubvolume(whole.volume);
  }
  return total;
}

function sumRows(
  scans: readonly (Scan | undefined)[],
  list: 'directories' | 'owners',
  hasMore: 'hasMoreDirectories' | 'hasMoreOwners',
  lacksNames: boolean,
): PathUsage[] {
  const isCut = (scan: Scan | undefined): boolean => scan?.[list] === undefined || scan[hasMore] === true;
  const cutLists = scans.filter(isCut).length;
  const rows = scans.flatMap((scan) => scan?.[list]?.map((row) => ({ ...row, scan })) ?? []);
  return [...Map.groupBy(rows, ({ path }) => path)].map(([path, parts]) => ({
    path,
    bytes: Math.round(parts.reduce((sum, { bytes }) => sum + bytes, 0)),
    files: parts.reduce((sum, { files }) => sum + files, 0),
    isPartial: lacksNames || parts.filter(({ scan }) => isCut(scan)).length < cutLists,
  }));
}

function asTree(directories: readonly PathUsage[]): PathUsage[] {
  const parentOf = ({ path }: PathUsage): string => path.slice(0, path.lastIndexOf('/'));
  const { top = [], below = [] } = Object.groupBy(largestFirst(directories), (row) =>
    parentOf(row) === '' ? 'top' : 'below',
  );
  const children = Map.groupBy(below.slice(0, mostUsageRows), parentOf);
  return top.slice(0, mostUsageRows).flatMap((row) => [row, ...(children.get(row.path) ?? [])]);
}
