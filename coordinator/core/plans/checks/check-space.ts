// Checks law 5: the space before and after that a plan states must match the cluster and the plan's slots. Limits are compared with the
// space computed here, never with the numbers that the plan states.
import { formatBytes, formatSizes } from '../../../../shared/lib/bytes.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import { type BrickName, placeOf, slotPathOf } from '../../../../shared/model/plan/brick-name.ts';
import type { Plan, Space } from '../../../../shared/model/plan/plan.ts';
import type { Policy } from '../../../../shared/model/policy/policy.ts';
import type { Filesystem } from '../../../../shared/model/report/filesystem.ts';
import {
  dataBricksPerSubvolume,
  subvolumeSize,
  type Volume,
} from '../../../../shared/model/volume/volume.ts';
import {
  brickSpec,
  type Cluster,
  type ClusterBrick,
  type ClusterVolume,
  type Subvolume,
} from '../../cluster/cluster.ts';
import { slotAt } from '../../cluster/cluster-index.ts';
import { droppedAmong, type Exchange } from '../exchanges.ts';
import type { VolumeInCluster } from '../policy-of.ts';
import { broken, brokenIf, type Violation } from './violation.ts';

type Size = Pick<Space, 'subvolumes' | 'bricks' | 'sizeBytes'>;

/** The size of some filesystems changes slightly with their content; a plan stays valid despite that. */
const tolerance = 0.01;

/** The size of `volume` with `bricks` added in whole sets; null if its space is unknown. */
export function sizeWith(bricks: readonly BrickName[], { cluster, volume }: VolumeInCluster): Size | null {
  const { space } = volume;
  if (space === null) return null;
  return {
    subvolumes: space.subvolumes + Math.ceil(bricks.length / subvolumeSize(volume.volume)),
    bricks: space.bricks + bricks.length,
    sizeBytes:
      space.sizeBytes + capacityOf(bricks, volume.volume, (brick) => filesystemOf(brick, cluster)?.sizeBytes),
  };
}

/** The bytes for files that new sets of `bricks` have, by the data brick of each set for which `bytesOf` is least. */
export function capacityOf(
  bricks: readonly BrickName[],
  volume: Volume,
  bytesOf: (brick: BrickName) => number | undefined,
): number {
  const members = subvolumeSize(volume);
  const data = members - (volume.kind === 'arbiter' ? volume.arbiterCount : 0);
  let bytes = 0;
  for (let first = 0; first < bricks.length; first += members) {
    bytes += Math.min(...bricks.slice(first, first + data).map((brick) => bytesOf(brick) ?? 0));
  }
  return bytes * dataBricksPerSubvolume(volume);
}

/** The size of the existing sets of a volume if each data brick had `sizeOf` it. */
export function sizeBy(
  { volume, subvolumes }: ClusterVolume,
  sizeOf: (brick: ClusterBrick) => number,
): number {
  const sizes = subvolumes.map(({ bricks }) =>
    Math.min(...bricks.filter(({ brick }) => !brick.isArbiter).map(sizeOf)),
  );
  return sizes.reduce((sum, size) => sum + size * dataBricksPerSubvolume(volume), 0);
}

/** The size of `volume` without the subvolumes of `bricks`; null if its space is unknown. */
export function sizeWithout(
  bricks: readonly BrickName[],
  { volume, subvolumes, space }: ClusterVolume,
): Size | null {
  if (space === null) return null;
  const names = new Set(bricks.map(brickSpec));
  const rest = subvolumes.filter((set) => !set.bricks.some(({ brick }) => names.has(brickSpec(brick))));
  return {
    subvolumes: rest.length,
    bricks: volume.bricks.length - bricks.length,
    sizeBytes: rest.reduce((sum, { sizeBytes }) => sum + (sizeBytes ?? 0), 0),
  };
}

/** Violations by the space that `plan` states, if `subject` has `seen` now and will have `after`. */
export function checkSpace(plan: Plan, subject: string, seen: Size | null, after: Size | null): Violation[] {
  if (seen === null || after === null) return [broken(6, `the space of ${subject} is unknown`)];
  const { before, after: stated } = plan;
  const isRight = isAlike(stated, after) && stated.freeBytes <= stated.sizeBytes;
  return [
    ...brokenIf(
      !isAlike(before, seen),
      5,
      `${subject} has ${words(seen)}, and the plan says ${words(before)}`,
    ),
    ...brokenIf(!isRight, 5, `${subject} would have ${words(after)}, and the plan says ${words(stated)}`),
  ];
}

/**
 * The same for a plan that replaces bricks in `volumes` by `steps`. The size of a set with a dead brick is unknown: then only the numbers
 * of bricks are compared.
 */
export function checkReplacedSpace(
  plan: Plan,
  subject: string,
  steps: readonly Exchange[],
  volumes: readonly ClusterVolume[],
  cluster: Cluster,
): Violation[] {
  const seen = sumOfSizes(volumes.map(({ space }) => space));
  const dropped = droppedAmong(
    volumes.flatMap(({ subvolumes }) => subvolumes),
    plan.steps,
  );
  const after = sumOfSizes(volumes.map((volume) => sizeWithReplaced(steps, dropped, volume, cluster)));
  if (seen !== null && after !== null) return checkSpace(plan, subject, seen, after);
  const count = volumes.reduce((sum, { volume }) => sum + volume.bricks.length, 0);
  const { before, after: stated } = plan;
  const countAfter = count - dropped.flatMap(({ bricks }) => bricks).length;
  const sentence = `${subject} has ${counted(count, 'brick')} now and ${countAfter} afterwards, but the plan says ${before.bricks} now and ${stated.bricks} afterwards`;
  return brokenIf(before.bricks !== count || stated.bricks !== countAfter, 5, sentence);
}

/** Violations of the policy's limits by a volume of that size. */
export function checkLimits(name: string, { bricks, sizeBytes }: Size, { limits }: Policy): Violation[] {
  const { maxBricks, maxSizeBytes } = limits;
  const violations: Violation[] = [];
  if (maxBricks !== null && !(bricks <= maxBricks)) {
    const what = `${name} would have ${bricks} bricks`;
    violations.push(broken('limits', `${what}, and limits.maxBricks is ${maxBricks}`));
  }
  if (maxSizeBytes !== null && !(sizeBytes <= maxSizeBytes)) {
    const [size, most] = formatSizes(sizeBytes, maxSizeBytes);
    violations.push(broken('limits', `${name} would have ${size}, and limits.maxSizeBytes is ${most}`));
  }
  return violations;
}

function isAlike(stated: Size, seen: Size): boolean {
  const isSameShape = stated.subvolumes === seen.subvolumes && stated.bricks === seen.bricks;
  return isSameShape && Math.abs(stated.sizeBytes - seen.sizeBytes) <= seen.sizeBytes * tolerance;
}

function words({ subvolumes, bricks, sizeBytes }: Size): string {
  return `${counted(subvolumes, 'subvolume')} of ${counted(bricks, 'brick')} with ${formatBytes(sizeBytes)}`;
}

/** The filesystem of the brick's slot; null if unknown. */
export function filesystemOf({ host, path }: BrickName, cluster: Cluster): Filesystem | null {
  return slotAt(cluster, host, slotPathOf(path))?.filesystem ?? null;
}

/** The size of `volume` after the replacements in `steps` and without `dropped`; null if its space is unknown. */
function sizeWithReplaced(
  steps: readonly Exchange[],
  dropped: readonly Subvolume[],
  volume: ClusterVolume,
  cluster: Cluster,
): Size | null {
  const own = steps.filter(({ volumeId }) => volumeId === volume.volume.id);
  const news = new Map(own.map((step) => [brickSpec(step.old), placeOf(step.new)]));
  const sizeOf = ({ brick, sizeBytes }: ClusterBrick): number => {
    const replaced = news.get(brickSpec(brick));
    return (replaced === undefined ? sizeBytes : filesystemOf(replaced, cluster)?.sizeBytes) ?? 0;
  };
  const subvolumes = volume.subvolumes.filter((each) => !dropped.includes(each));
  const bricks = subvolumes.flatMap((each) => each.bricks).length;
  const sizeBytes = sizeBy({ ...volume, subvolumes }, sizeOf);
  return volume.space && { subvolumes: subvolumes.length, bricks, sizeBytes };
}

/** The sum of the sizes of several volumes; null if one is unknown. */
function sumOfSizes(sizes: readonly (Size | null)[]): Size | null {
  if (!sizes.every((size) => size !== null)) return null;
  const sumOf = (field: keyof Size): number => sizes.reduce((sum, size) => sum + size[field], 0);
  return { subvolumes: sumOf('subvolumes'), bricks: sumOf('bricks'), sizeBytes: sumOf('sizeBytes') };
}
