// Grows filesystems whose devices have grown (a larger virtual disk, an extended logical volume) before new bricks are added. This uses no
// slot, moves no files and needs no new layout. A thin volume is enlarged by the same step.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { growableTypes } from '../../../shared/model/plan/brick-steps.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import { aimPercentOf } from '../../../shared/model/policy/policy-problems.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import { type Layer, leastGainBytes } from '../../../shared/model/report/layer.ts';
import { hasRoom, percentFree } from '../../../shared/model/report/thin-pool.ts';
import { isLimitedByPool } from '../../../shared/model/report/thin-space.ts';
import { dataBricksPerSubvolume } from '../../../shared/model/volume/volume.ts';
import { bricksOf, type ClusterBrick, type ClusterVolume, type Subvolume } from '../cluster/cluster.ts';
import { xfsOverheadBytes } from '../cluster/disks/blank-disk.ts';
import { existingDisks } from '../cluster/disks/disk-supply.ts';
import { brickSpace } from '../cluster/space/brick-space.ts';
import { thinPoolUnder } from '../cluster/space/thin-pools.ts';
import { fullestOf, spaceOf, viewSubvolume } from '../cluster/space/volume-space.ts';
import type { State } from '../cluster/state.ts';
import type { PlanFor, RecordFor } from '../plans/goal-rule.ts';
import { policyOf } from '../plans/policy-of.ts';
import { writePlan } from '../plans/write-plan.ts';
import { plansOfKind } from './past-growths.ts';
import { allowsPool } from './pool-extension.ts';
import { type Growth, judgeGrowthsPerDay } from './size-growth.ts';

type GrowFilesystem = StepOf<'grow-filesystem'>;
type Enlargement = Pick<GrowFilesystem, 'server' | 'mountPoint' | 'type' | 'deviceBytes' | 'sizeBytesBefore'>;

/** A device counts as grown if it exceeds its filesystem and the overhead by this share, and by `leastGainBytes`. */
const leastGainShare = 0.01;
/** Copies of the same files differ by less. */
const leastFreedPercent = 5;

/** The plan that grows the filesystems of `volume` whose devices have grown; null if there are none or a limit forbids it. */
export function growInPlace(growth: Growth): PlanFor<'grow'> | null {
  const { state, cluster, volume, policy, before, trigger } = growth;
  const wanted = stepsFor(state, volume, bricksOf(volume));
  if (wanted.length === 0 || judgeGrowthsPerDay(growth) !== null) return null;
  const grown = withGrownFilesystems(volume, wanted);
  if (!volume.subvolumes.some((subvolume) => gainsIn(grown, subvolume))) return null;
  const after = grown.space ?? before;
  const { maxSizeBytes } = policy.limits;
  if (maxSizeBytes !== null && after.sizeBytes > maxSizeBytes) return null;
  const reasons = wanted.map((step) =>
    step.thinPool !== undefined
      ? `the thin volume of ${step.server}:${step.mountPoint} is enlarged to ${formatBytes(step.deviceBytes)}, because its pool ${step.thinPool} has room`
      : `the device of ${step.server}:${step.mountPoint} has ${formatBytes(step.deviceBytes)} and its filesystem only ${formatBytes(step.sizeBytesBefore)}`,
  );
  const { name, id } = volume.volume;
  return writePlan(state, cluster, { kind: 'grow', volume: name, volumeId: id }, wanted, {
    reasons: [trigger, ...reasons, 'expanding existing filesystems comes before adding bricks'],
    before,
    after,
  });
}

/**
 * The largest part of a device that its filesystem does not report as its size in statfs, in bytes: XFS leaves out its log, ext4 its inode
 * tables and journal. A device counts as grown only beyond this.
 */
function overheadBytes(type: GrowFilesystem['type'], deviceBytes: number): number {
  if (type === 'xfs') return xfsOverheadBytes(deviceBytes);
  // One inode of 256 bytes for each 16 KiB is 1.6%. The journal has up to 1 GiB, or a sixteenth of a small disk.
  return deviceBytes * 0.02 + Math.min(1024 ** 3, deviceBytes / 16);
}

/** Whether growing its filesystems would give this subvolume of `volume` more room. */
export function canGrowInPlace(state: State, volume: ClusterVolume, subvolume: Subvolume): boolean {
  const steps = stepsFor(state, volume, subvolume.bricks);
  return steps.length > 0 && gainsIn(withGrownFilesystems(volume, steps), subvolume);
}

/** One larger disk does not enlarge a set of copies, and the others may follow within a minute. It helps only a much fuller copy. */
function gainsIn(grown: ClusterVolume, { index, sizeBytes, freePercent }: Subvolume): boolean {
  const after = grown.subvolumes[index];
  return (
    (after?.sizeBytes ?? 0) > (sizeBytes ?? Infinity) ||
    (after?.freePercent ?? 0) >= (freePercent ?? Infinity) + leastFreedPercent
  );
}

/** One untried step for each filesystem: a manually created volume may have two bricks on one. */
function stepsFor(state: State, volume: ClusterVolume, bricks: readonly ClusterBrick[]): GrowFilesystem[] {
  const steps = bricks
    .flatMap((member) => stepFor(state, volume, member) ?? [])
    .filter((step) => !wasTried(state, volume, step));
  return [...new Map(steps.map((step) => [`${step.server} ${step.mountPoint}`, step])).values()];
}

export interface LayerGrowth {
  /** Each has the step for its filesystem once its layers are enlarged. */
  readonly filesystems: readonly { readonly layers: Layer[]; readonly step: GrowFilesystem }[];
  readonly gainBytes: number;
}

/** What the volume gains if the layers below its filesystems are enlarged. Null for nothing, as with one larger disk in a set of copies. */
export function growthOfLayers(state: State, volume: ClusterVolume): LayerGrowth | null {
  const found = bricksOf(volume).flatMap((member) => {
    const layers = member.seen?.layers;
    const top = layers?.at(-1);
    if (layers === undefined || top?.device !== member.filesystem?.device || isProvided(state, member))
      return [];
    const step = stepFor(state, volume, member, top?.sizeBytes);
    return step === null || step.thinPool !== undefined ? [] : { layers, step };
  });
  if (found.length === 0) return null;
  const filesystems = [
    ...new Map(found.map((each) => [`${each.step.server} ${each.step.mountPoint}`, each])).values(),
  ];
  const unasked = stepsFor(state, volume, bricksOf(volume));
  const sizeWith = (steps: GrowFilesystem[]): number =>
    withGrownFilesystems(volume, steps).space?.sizeBytes ?? 0;
  const gainBytes = sizeWith([...unasked, ...filesystems.map(({ step }) => step)]) - sizeWith(unasked);
  return gainBytes > 0 ? { filesystems, gainBytes } : null;
}

/** The provider enlarges its own disks, within its limits. */
function isProvided(state: State, { server, filesystem }: ClusterBrick): boolean {
  return existingDisks(state).some(
    (disk) => disk.server === server?.name && disk.mountPoint === filesystem?.mountPoint,
  );
}

function stepFor(
  state: State,
  whole: ClusterVolume,
  member: ClusterBrick,
  deviceBytes = member.filesystem?.deviceBytes ?? null,
): GrowFilesystem | null {
  const { volume } = whole;
  const { server, filesystem } = member;
  if (server?.isFresh !== true || filesystem === null || filesystem.isReadOnly) return null;
  const type = growableTypes.find((growable) => growable === filesystem.type);
  if (type === undefined || deviceBytes === null) return null;
  const larger = hasGrown(filesystem, type, deviceBytes)
    ? { deviceBytes }
    : largerThinVolume(state, whole, member);
  if (larger === null) return null;
  return {
    kind: 'grow-filesystem',
    server: server.name,
    volume: volume.name,
    volumeId: volume.id,
    mountPoint: filesystem.mountPoint,
    device: filesystem.device as AbsolutePath,
    type,
    sizeBytesBefore: filesystem.sizeBytes,
    ...larger,
  };
}

/** Whether a device of `deviceBytes` is so much larger than its filesystem that expanding it is worth a change. */
export function hasGrown(
  { sizeBytes, device }: Filesystem,
  type: GrowFilesystem['type'],
  deviceBytes: number,
): boolean {
  const gain = deviceBytes - sizeBytes - overheadBytes(type, deviceBytes);
  return device.startsWith('/') && gain >= Math.max(leastGainBytes, deviceBytes * leastGainShare);
}

/**
 * Whether a finished or failed plan already ordered this step for the same device size. If the estimated overhead was wrong, the step
 * changes nothing and must not be repeated.
 */
function wasTried(state: State, { volume }: ClusterVolume, wanted: GrowFilesystem): boolean {
  return plansOfKind(state, volume, 'grow').some(
    ({ status, plan, steps }) =>
      (status === 'done' || status === 'failed') &&
      plan.steps.some((step, index) => steps[index]?.attempts !== 0 && isSameGrowth(step, wanted)),
  );
}

export function growsInPlace({ steps }: { readonly steps: readonly Step[] }): boolean {
  return steps.every(({ kind }) => kind === 'grow-filesystem');
}

/** Whether `plan` only grows filesystems that a cancelled plan would have grown, for example after it was cancelled halfway. */
export function isRestOfCancelled({ steps }: PlanFor<'grow'>, { status, plan }: RecordFor<'grow'>): boolean {
  return (
    status === 'cancelled' && steps.every((step) => plan.steps.some((other) => isSameGrowth(step, other)))
  );
}

function isSameGrowth(a: Step, b: Step): boolean {
  if (a.kind !== 'grow-filesystem' || b.kind !== 'grow-filesystem') return false;
  return a.server === b.server && a.mountPoint === b.mountPoint && a.deviceBytes === b.deviceBytes;
}

/** `whole` after these filesystems have grown to the size of their devices. */
export function withGrownFilesystems(whole: ClusterVolume, steps: readonly Enlargement[]): ClusterVolume {
  const { volume, subvolumes } = whole;
  const gains = new Map(
    steps.map(({ server, mountPoint, type, deviceBytes, sizeBytesBefore }) => [
      `${server} ${mountPoint}`,
      deviceBytes - sizeBytesBefore - overheadBytes(type, deviceBytes),
    ]),
  );
  const grown = (member: ClusterBrick): ClusterBrick => {
    const { server, filesystem, sharedBy } = member;
    const gain = gains.get(`${server?.name} ${filesystem?.mountPoint}`);
    if (filesystem === null || gain === undefined) return member;
    const { sizeBytes, freeBytes, inodes, inodesFree } = filesystem;
    // The number of inodes is proportional to the size.
    const more = Math.floor((inodes * gain) / Math.max(1, sizeBytes));
    const larger = {
      ...filesystem,
      sizeBytes: sizeBytes + gain,
      freeBytes: freeBytes + gain,
      inodes: inodes + more,
      inodesFree: inodesFree + more,
    };
    return { ...member, filesystem: larger, ...brickSpace(volume, larger, sharedBy) };
  };
  const data = dataBricksPerSubvolume(volume);
  const after = subvolumes.map(({ index, bricks }) => viewSubvolume(index, bricks.map(grown), data));
  return { ...whole, subvolumes: after, fullest: fullestOf(after), space: spaceOf(volume, after) };
}

/** Coarse, so that a proposal stays the same while the volume fills. */
const factors = [1.5, 2, 3, 4];

/**
 * Chooses a larger size for the thin volume under a brick. That takes nothing from its pool at once, so it comes before new bricks. Null if
 * the brick has enough space, or if its pool is not allowed or could not fill a larger volume.
 */
function largerThinVolume(
  state: State,
  { volume, fullest }: ClusterVolume,
  member: ClusterBrick,
): Required<Pick<StepOf<'grow-filesystem'>, 'deviceBytes' | 'thinPool'>> | null {
  const { brick, filesystem } = member;
  const under = thinPoolUnder(member);
  if (under.kind !== 'thin' || !under.isVolume || brick.isArbiter || filesystem?.deviceBytes == null)
    return null;
  const policy = policyOf(state, volume.name);
  if (!allowsPool(policy, under.pool.name) || !hasRoom(under.pool) || isLimitedByPool(filesystem))
    return null;
  if (isProvided(state, member)) return null;
  const reachesTarget = (factor: number): boolean =>
    100 - (100 - percentFree(filesystem)) / factor >= aimPercentOf(policy);
  if (reachesTarget(1) && !fullest?.bricks.includes(member)) return null;
  const factor = factors.find(reachesTarget) ?? Math.max(...factors);
  return { deviceBytes: Math.ceil(filesystem.deviceBytes * factor), thinPool: under.pool.name };
}
