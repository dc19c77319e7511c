// Reads the bricks of this server: process, port, mount, identity and pending heals. Only files are read, so this works while glusterd is
// down. A hanging disk blocks every thread that accesses it, so a program with a time limit accesses each brick first. A read that still
// hangs is abandoned, and the brick is not accessed again until it ends.

import { AssertionError } from '../../../shared/lib/assert.ts';
import type { MountTable } from '../../../shared/lib/mount-table.ts';
import { Compile } from '../../../shared/model/compile.ts';
import type { AbsolutePath, VolumeId, VolumeName } from '../../../shared/model/names.ts';
import { Brick, mostBricks } from '../../../shared/model/report/brick.ts';
import type { BrickWalk } from '../../../shared/model/report/brick-walk.ts';
import { mapAtMost } from '../../../shared/runtime/map-at-most.ts';
import type { HealMarks } from '../brick/heal-marks.ts';
import {
  type BrickAttributes,
  readAllBrickAttributes,
  readBrickAttributes,
  readBrickShares,
} from '../brick/read-brick-attributes.ts';
import type { HealIndex } from '../brick/read-heal-index.ts';
import type { WithReader } from '../brick/run-task.ts';
import { findBrickProcess, isHealDaemonUp } from '../gluster/gluster-processes.ts';
import {
  expectGlusterd,
  hasMultiplexing,
  readStore,
  type StoredBrick,
  type StoredVolume,
} from '../gluster/read-store.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { isReplacedAndWritten, listNameless } from '../host/open-files.ts';
import { type ReplicaEdges, readReplicas } from '../work/replication/read-worker.ts';
import { inspectMarks } from './busy-files.ts';
import { withFailedChecks } from './failed-checks.ts';
import { type SignalEdges, withFatalSignals } from './fatal-signals.ts';
import { type DiskEdges, readBrickDisk } from './read-brick-disk.ts';
import { readDirectoryQuotas } from './read-directory-quotas.ts';

/** A brick on a failed disk takes 9 s, so the look ends in time with a dozen of them. */
const maxAtOnce = 4;
/** A healthy disk responds in ms; counting 100,000 entries takes a second on a slow one. */
const answerLimitMs = 5_000;

export interface BrickEdges
  extends ReplicaEdges,
    DiskEdges,
    SignalEdges,
    WithReader,
    Pick<HostEdges, 'oneAtATime' | 'readMounts' | 'runCommand'> {
  /** Entries of the heal indices at earlier looks. */
  healMarks: HealMarks;
  withRefusals?(bricks: readonly Brick[]): Promise<Brick[]>;
  /** The current result of the slow walk of a brick; null before it has started. */
  walkOf(brick: { volumeId: string; path: string }): BrickWalk | null;
}

const validBrick = Compile(Brick);

/**
 * Returns the bricks of this server from glusterd's store, in its order, up to the limit of a report. An unreadable brick is omitted. The
 * volumes (look-at-gluster.ts) list all bricks, so the state of an omitted one counts as unknown. Throws MortarError: `bad-output` if
 * nothing can be read, `not-installed`.
 */
export async function lookAtBricks(edges: BrickEdges): Promise<Brick[]> {
  await expectGlusterd(edges.filesystem, edges.storeDirectory);
  const store = await readStore(edges, edges.storeDirectory);
  const isMultiplexed = await hasMultiplexing(edges);
  const mounts = await edges.readMounts();
  const bricks = store.volumes
    .flatMap((volume) =>
      volume.bricks.filter(({ peer }) => peer === store.uuid).map((brick) => ({ volume, brick })),
    )
    .slice(0, mostBricks);
  const paths = bricks.map(({ brick }) => brick.path);
  const attributes = await readAllBrickAttributes(paths, edges.runCommand);
  const healDaemons = new Map<string, Known['healDaemon']>();
  const looks = await mapAtMost(maxAtOnce, bricks, async ({ volume, brick }) => {
    const { name } = volume;
    const healDaemon = healDaemons.getOrInsertComputed(name, () =>
      answered(edges, `the self-heal daemon of ${name}`, () => isHealDaemonUp(name, edges)),
    );
    const known = { isMultiplexed, mounts, healDaemon, attributes: attributes.get(brick.path) };
    return { place: { ...brick, volume: name }, seen: await lookAtBrick(volume, brick, known, edges) };
  });
  const started = new Set(store.volumes.flatMap(({ name, isStarted }) => (isStarted ? name : [])));
  const marked = await answered(edges, 'the logs of ended processes', async () =>
    withFailedChecks(await withFatalSignals(looks, edges), { started, isMultiplexed }, edges),
  );
  const seen = marked?.value ?? looks.map((look) => look.seen);
  const refusing = await answered(edges, 'the logs of bricks', async () => edges.withRefusals?.(seen));
  return (refusing?.value ?? seen).filter((brick) => validBrick.Check(brick));
}

/** Data that one read gives for several bricks. */
interface Known {
  readonly isMultiplexed: boolean;
  readonly mounts: MountTable;
  readonly healDaemon: Promise<{ value: boolean | null } | null>;
  readonly attributes: BrickAttributes | undefined;
}

async function lookAtBrick(
  volume: StoredVolume,
  brick: StoredBrick,
  known: Known,
  edges: BrickEdges,
): Promise<Brick> {
  const { isMultiplexed, mounts } = known;
  const { path, sharers = 1 } = brick;
  const [process, healDaemon, attributes] = await Promise.all([
    answered(edges, `the process of ${path}`, () =>
      findBrickProcess({ ...brick, volume: volume.name }, isMultiplexed, edges),
    ),
    known.healDaemon,
    known.attributes ?? readBrickAttributes(path, edges.runCommand),
  ]);
  const isHanging = attributes.kind === 'hanging';
  const disk = isHanging
    ? null
    : await answered(edges, `the disk of ${path}`, () => readBrickDisk(path, mounts, edges));
  const quota = attributes.kind === 'read' ? attributes.quota : null;
  const shares =
    quota === null || quota.usedBytes === null
      ? undefined
      : await answered(edges, `the shares of ${path}`, () =>
          readBrickShares(path, edges.filesystem, edges.runCommand),
        );
  const directoryQuotas =
    shares === undefined
      ? undefined
      : await answered(edges, `the quotas of ${path}`, () => readDirectoryQuotas(volume.name, path, edges));
  const replicas =
    volume.sessions.length === 0 || isHanging
      ? undefined
      : await answered(edges, `the replicas of ${path}`, () => readReplicas(volume, path, edges));
  const pid = process?.value?.pid;
  const hasVolumeId = attributes.kind === 'read' ? attributes.volumeId === volume.id : null;
  // The brick of another volume has its own ID.
  const isUnmarked =
    attributes.kind === 'read' && (attributes.volumeId === null || (hasVolumeId && disk?.value.isBlank));
  const replaced =
    volume.isDispersed && pid !== undefined && disk !== null
      ? await answered(edges, `the open files of ${path}`, () => findReplacedFiles(path, pid, edges))
      : null;
  return {
    volume: volume.name as VolumeName,
    volumeId: volume.id as VolumeId,
    path: path as AbsolutePath,
    isUp: process && process.value !== null,
    pid: process?.value?.pid ?? null,
    port: process?.value?.port ?? null,
    // The mount table is read without accessing the disk, so a busy or hanging disk does not look unmounted.
    mountPoint: disk === null ? (mounts.mountOf(path).mountPoint as AbsolutePath) : disk.value.mountPoint,
    hasVolumeId,
    isRootDirty: attributes.kind === 'read' ? attributes.isRootDirty : null,
    isRootMarked: disk?.value.healIndex?.isRootMarked ?? null,
    quota,
    ...(shares !== undefined && { shares: shares?.value ?? null }),
    ...(directoryQuotas !== undefined && { directoryQuotas: directoryQuotas?.value?.quotas ?? null }),
    ...(directoryQuotas?.value?.isPartial === true && { hasUnreadQuotas: true }),
    ...(replicas !== undefined && { replicas: replicas?.value ?? null }),
    ...(await healsOf(volume, path, process?.value?.pid ?? null, disk?.value.healIndex ?? null, edges)),
    held: disk?.value.held ?? null,
    ...(disk?.value.directories !== undefined && { directories: disk.value.directories }),
    ...(disk?.value.isBlank === true && { isBlank: true }),
    ...(isUnmarked && disk?.value.hasEntries && { hasLooseFiles: true }),
    ...(disk?.value.isRootEmpty != null && { isRootEmpty: disk.value.isRootEmpty }),
    ...(disk?.value.hasShards && { hasShards: true }),
    ...(disk?.value.isRootLocked === true && { isRootLocked: true }),
    ...(attributes.kind === 'read' && { rootAclCount: attributes.aclCount }),
    ...(attributes.kind === 'read' && attributes.hasCommitHash && { hasCommitHash: true }),
    ...(disk?.value.corruptFiles?.[0] && { hasCorruptFiles: true, corruptFiles: disk.value.corruptFiles }),
    ...(process?.value != null && healDaemon?.value === false && { isHealDaemonDown: true }),
    ...(disk?.value.deletedFiles?.count !== 0 && { deletedFiles: disk?.value.deletedFiles ?? null }),
    ...(replaced?.value[0] !== undefined && { replacedFiles: replaced.value }),
    ...(sharers > 1 && { sharers }),
    walk: edges.walkOf({ volumeId: volume.id, path }),
  };
}

/** Only the reader can tell their names, and it is rarely needed. */
async function findReplacedFiles(brick: string, pid: number, edges: BrickEdges): Promise<string[]> {
  const open = listNameless(edges.procDirectory, pid, await edges.filesystem.realpath(brick));
  if (!open.some((file) => isReplacedAndWritten(file, edges.clock.now()))) return [];
  return edges.runTask('name-replaced-files', { path: brick, pid }, { timeoutMs: answerLimitMs });
}

/** Null after a timeout or an error: the value is then unknown, which is neither down nor 0. */
async function answered<T>(
  { oneAtATime }: Pick<BrickEdges, 'oneAtATime'>,
  key: string,
  call: () => Promise<T>,
): Promise<{ value: T } | null> {
  try {
    return { value: await oneAtATime.run(key, answerLimitMs, call) };
  } catch (error) {
    if (error instanceof AssertionError) throw error;
    return null;
  }
}

async function healsOf(
  { isDispersed }: StoredVolume,
  path: string,
  pid: number | null,
  index: HealIndex | null,
  edges: BrickEdges,
): Promise<Pick<Brick, 'pendingHeals' | 'lingeringHeals' | 'isOnlyBusy' | 'busyHash'>> {
  if (index === null) return { pendingHeals: null, lingeringHeals: null };
  const { healMarks, clock } = edges;
  const counts = { pendingHeals: index.count, lingeringHeals: healMarks(path, pid, index, clock.now()) };
  if (!isDispersed || !counts.lingeringHeals) return counts;
  if (index.marks === null) return { ...counts, isOnlyBusy: false };
  const marks = healMarks.lingering(path, index.marks);
  const answer = await answered(edges, `the marked files of ${path}`, () => inspectMarks(path, marks, edges));
  return { ...counts, isOnlyBusy: null, ...answer?.value };
}
