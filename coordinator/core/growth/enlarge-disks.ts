// Chooses a larger size for the disks under the bricks of a volume. Files are spread over all subvolumes, so the disks of all of them get the
// same size. Their filesystems are then expanded in place (grow-in-place.ts), and no files move.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { dayMs, minuteMs } from '../../../shared/lib/time.ts';
import type { ProvidedDisk } from '../../../shared/model/plan/provided-disk.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { aimPercentOf } from '../../../shared/model/policy/policy-problems.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import { leastGainBytes } from '../../../shared/model/report/layer.ts';
import {
  brickSpec,
  bricksOf,
  type ClusterBrick,
  type ClusterVolume,
  type Subvolume,
} from '../cluster/cluster.ts';
import { type DiskSupply, offeredDisks } from '../cluster/disks/disk-supply.ts';
import type { State } from '../cluster/state.ts';
import { directoryMsOf } from '../plans/directory-time.ts';
import type { ChosenDisks, NoDisks } from './choose-disks.ts';
import { costOf } from './disk-cost.ts';
import type { NewDisk } from './disks-to-be.ts';
import { fillRateOf, lastsForLeadTime } from './fill-rate.ts';
import { hasGrown, withGrownFilesystems } from './grow-in-place.ts';
import { waitForNewSizes } from './hold-and-cooldown.ts';
import { crossedLevels } from './level.ts';
import { lastDiskFailure } from './past-growths.ts';
import { type Growth, sizeLimit } from './size-growth.ts';

/** A server sees the new size of a disk at once and reports it within a minute, or it needs a rescan by an operator. */
const appearsWithinMs = 10 * minuteMs;
/** A provider that has failed to enlarge a disk may be unable to. New disks are created meanwhile. */
const afterFailureMs = dayMs;
/** The sizes to try, relative to the smallest disk. They are coarse, so that a proposal stays the same while the volume fills. */
const factors = [1.25, 1.5, 1.75, 2, 2.5, 3, 4];
const gibibyte = 1024 ** 3;

interface DiskInUse {
  readonly disk: ProvidedDisk;
  readonly filesystem: Filesystem;
}

/** The smallest enlargement with which `volume`, or only its subvolume `part`, reaches the target of its policy, within the limits. */
export function chooseEnlargement(
  growth: Growth,
  supply: DiskSupply,
  part?: Subvolume,
): ChosenDisks | NoDisks {
  const { state, volume, policy } = growth;
  const disks = disksUnder(state, part?.bricks ?? bricksOf(volume), supply);
  if (typeof disks === 'string') return refused(disks);
  const smallest = Math.min(...disks.map(({ disk }) => disk.sizeBytes));
  const why = whyNotNow(growth, disks, smallest);
  if (why !== null) return why;
  const { maxSizeBytes: most } = supply;
  if (most === null) return refused('disks.max_size is not set');
  if (smallest + leastGainBytes > most) return refused(`the limit disks.max_size is ${formatBytes(most)}`);
  const sizes = factors.map((factor) => Math.min(most, Math.ceil((smallest * factor) / gibibyte) * gibibyte));
  const bytesPerDay = fillRateOf(growth);
  const sizeBytes = sizes.find((size) => {
    const after = enlarged(volume, disks, size);
    if (part === undefined) return isEnough(after, policy, bytesPerDay, directoryMsOf(growth));
    // The alternative is to move files, so the largest size is taken even if it misses the target.
    return size === sizes.at(-1) || (after.subvolumes[part.index]?.freePercent ?? 0) >= aimPercentOf(policy);
  });
  if (sizeBytes === undefined) {
    return refused(`disks of ${formatBytes(Math.max(...sizes))} would not be sufficient`);
  }
  const afterBytes = enlarged(volume, disks, sizeBytes).space?.sizeBytes ?? 0;
  const { maxSizeBytes } = policy.limits;
  if (maxSizeBytes !== null && afterBytes > maxSizeBytes) {
    return refused(sizeLimit(volume.volume.name, afterBytes, policy));
  }
  const small = disks.map(({ disk }) => disk).filter((disk) => disk.sizeBytes < sizeBytes);
  const steps = small.map(({ server, name, mountPoint, volumeGroup }): NewDisk => {
    return { kind: 'provide-disk', server, name, mountPoint, sizeBytes, volumeGroup, mustExist: true };
  });
  const cost = costOf(state, supply, steps);
  if (cost.excess !== null) return refused(cost.excess);
  const what = `with ${counted(steps.length, 'disk')} enlarged to ${formatBytes(sizeBytes)}`;
  return {
    kind: 'chosen',
    steps,
    addedBytes: small.reduce((sum, disk) => sum + sizeBytes - disk.sizeBytes, 0),
    reasons: [
      `${what}, it can be expanded to ${formatBytes(afterBytes)} without moving files`,
      ...cost.notes,
    ],
  };
}

function refused(sentence: string): NoDisks {
  return { kind: 'refused', sentence };
}

/** The disks of all data bricks, sorted by name; or a sentence about a disk that cannot be changed. */
function disksUnder(state: State, bricks: readonly ClusterBrick[], supply: DiskSupply): DiskInUse[] | string {
  const names = new Set(supply.listed?.disks.map(({ name }) => name));
  // The others are those of a provider that was configured before.
  const own = offeredDisks(state).filter(({ name, volumeGroup }) =>
    volumeGroup === null ? names.has(name) : volumeGroup === supply.volumeGroup,
  );
  const byPlace = new Map(own.map((disk) => [`${disk.server}:${disk.mountPoint}`, disk]));
  const found = new Map<string, DiskInUse>();
  for (const { brick, server, filesystem } of bricks) {
    if (brick.isArbiter) continue;
    const disk = byPlace.get(`${server?.name}:${filesystem?.mountPoint}`);
    if (disk === undefined || filesystem === null)
      return `${brickSpec(brick)} is not on a disk of the provider`;
    found.set(disk.name, { disk, filesystem });
  }
  return sortedByText(found.values(), ({ disk }) => disk.name);
}

/** Why an earlier enlargement prevents the next one; null if none does. `smallest` is the size of the smallest disk. */
function whyNotNow(growth: Growth, disks: readonly DiskInUse[], smallest: number): NoDisks | null {
  const { state, cluster } = growth;
  const { volume } = growth.volume;
  const { now } = cluster;
  const wait = waitForNewSizes(state, cluster, volume);
  if (wait !== null) return { kind: 'waiting', sentence: wait.words };
  for (const { disk, filesystem } of disks) {
    const { name, server, sizeBytes, changedAt } = disk;
    const seenBytes = filesystem.deviceBytes ?? null;
    if (seenBytes === null) return refused(`${server} does not report the size of the disk ${name}`);
    if (seenBytes + leastGainBytes > sizeBytes) continue;
    const sentence = `the disk ${name} has ${formatBytes(sizeBytes)}, but ${server} still reports ${formatBytes(seenBytes)}`;
    return { kind: Math.abs(now - changedAt) < appearsWithinMs ? 'waiting' : 'refused', sentence };
  }
  const failure = lastDiskFailure(state, volume, { now, withinMs: afterFailureMs, isEnlarging: true });
  if (failure !== undefined) return refused(`${failure.plan.id} failed: ${failure.message}`);
  const unused = disks.find(
    ({ disk, filesystem }) => disk.sizeBytes === smallest && hasGrown(filesystem, 'xfs', smallest),
  );
  return unused === undefined
    ? null
    : refused(`the filesystem on ${unused.disk.name} does not fill the disk yet`);
}

/** `volume` after its disks have at least `sizeBytes`, and its filesystems fill them. Mortar formats disks with XFS. */
function enlarged(volume: ClusterVolume, disks: readonly DiskInUse[], sizeBytes: number): ClusterVolume {
  const steps = disks.map(({ disk, filesystem }) => ({
    server: disk.server,
    mountPoint: disk.mountPoint,
    type: 'xfs' as const,
    sizeBytesBefore: filesystem.sizeBytes,
    deviceBytes: Math.max(sizeBytes, disk.sizeBytes),
  }));
  return withGrownFilesystems(volume, steps);
}

/** The fullest subvolume must reach the target too, because no rebalance follows. */
function isEnough(
  volume: ClusterVolume,
  policy: Policy,
  bytesPerDay: number | null,
  directoryMs: number,
): boolean {
  const { fullest, space } = volume;
  return (
    space !== null &&
    (fullest?.freePercent ?? 0) >= aimPercentOf(policy) &&
    crossedLevels(volume, policy).length === 0 &&
    lastsForLeadTime(space, policy, bytesPerDay, directoryMs)
  );
}
