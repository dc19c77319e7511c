// Stores what is known about each requested disk: before the first call that may change it, and when its new state is confirmed.
import type { AbsolutePath } from '../../shared/model/names.ts';
import type { ProvidedDisk } from '../../shared/model/plan/provided-disk.ts';
import type { StepOf } from '../../shared/model/plan/step.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { ListedDisk } from '../core/cluster/disks/disk-supply.ts';

type ProvideDisk = StepOf<'provide-disk'>;

export interface RecordEdges {
  readonly clock: Clock;
  /** The stored disk of that name. */
  readonly known: (name: string) => ProvidedDisk | undefined;
  /** Stores the disk durably. Throws if that is not possible. */
  readonly save: (disk: ProvidedDisk) => void;
}

/** Stores that the disk of `step` may exist from now on, or that it is being removed. `isAbsent`: the provider does not list it. */
export function recordRequest(
  step: ProvideDisk,
  { known, save, clock }: RecordEdges,
  isAbsent = false,
): void {
  const { name, server, mountPoint, volumeGroup, sizeBytes } = step;
  const disk = known(name);
  const changedAt = clock.now();
  const isChanged = disk?.sizeBytes !== sizeBytes || disk.volumeGroup !== volumeGroup;
  if (sizeBytes === null) {
    if (disk?.state !== 'leaving' && disk !== undefined) save({ ...disk, state: 'leaving', changedAt });
  } else if (disk === undefined || (disk.state === 'requested' && isChanged)) {
    const unknown = {
      device: null,
      serial: null,
      ...((isAbsent || disk?.isNew) && { isNew: true as const }),
    };
    save({ name, server, mountPoint, volumeGroup, sizeBytes, ...unknown, state: 'requested', changedAt });
  }
}

/** Stores that a disk stays, because the provider refused to remove it. If it is no longer ready, the next expansion attaches it again. */
export function recordRefusal(
  { name }: ProvideDisk,
  isReady: boolean,
  { known, save, clock }: RecordEdges,
): void {
  const disk = known(name);
  if (disk?.state !== 'leaving') return;
  // Only a disk that was attached has a serial number or a device.
  const state = isReady && (disk.serial ?? disk.device) !== null ? 'attached' : 'requested';
  save({ ...disk, state, changedAt: clock.now() });
}

/** Stores that the disk exists as `found`, or with null that it no longer exists. */
export function recordResult(
  { name, server, mountPoint, volumeGroup }: ProvideDisk,
  found: Pick<ProvidedDisk, 'sizeBytes' | 'serial' | 'device' | 'isNew'> | null,
  { known, save, clock }: RecordEdges,
): void {
  const changedAt = clock.now();
  const disk = known(name);
  if (found !== null) {
    save({ name, server, mountPoint, volumeGroup, ...found, state: 'attached', changedAt });
  } else if (disk !== undefined) save({ ...disk, state: 'removed', changedAt });
}

/** Stores that the one of `disks` that gets the brick of `step` is no longer new. */
export function recordUse(
  step: StepOf<'make-brick-directory'>,
  disks: Iterable<ProvidedDisk>,
  { save }: RecordEdges,
): void {
  for (const { isNew, ...disk } of [...disks])
    if (isNew && disk.server === step.server && disk.mountPoint === step.mountPoint) save(disk);
}

/**
 * Stores what the provider has done without confirming it, from two of its lists. Any other disk that is missing keeps its record: the list
 * may be wrong, and the disk may hold a brick.
 */
export function recordListing(
  before: readonly ListedDisk[],
  listed: readonly ListedDisk[],
  { known, save, clock }: RecordEdges,
): void {
  const byName = Map.groupBy(listed, ({ name }) => name);
  for (const name of new Set([...before, ...listed].map(({ name }) => name))) {
    const disk = known(name);
    if (disk === undefined || disk.volumeGroup !== null) continue;
    const [found, ...others] = byName.get(name) ?? [];
    if (found === undefined) {
      if (disk.state === 'leaving') save({ ...disk, state: 'removed', changedAt: clock.now() });
    } else if (disk.state === 'attached' && found.server === disk.server && others.length === 0) {
      // Disks do not shrink, so a smaller size is from a list that began before an enlargement.
      const { sizeBytes } = found;
      if (sizeBytes > disk.sizeBytes) save({ ...disk, sizeBytes, changedAt: clock.now() });
    }
  }
}

/** The path that udev gives a logical volume. Device mapper doubles the hyphens in both names. */
export function pathOfLogicalVolume(volumeGroup: string, name: string): AbsolutePath {
  const escaped = [volumeGroup, name].map((part) => part.replaceAll('-', '--')).join('-');
  return `/dev/disk/by-id/dm-name-${escaped}` as AbsolutePath;
}
