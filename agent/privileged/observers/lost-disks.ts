// Finds out what has happened to the disks of bricks that do not work. A working disk is identified once, and what its bricks hold is noted.
import { isWithin, type MountTable } from '../../../shared/lib/mount-table.ts';
import type { Mount } from '../../../shared/lib/parse-mountinfo.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { type Brick, isRead, lastKnownOf } from '../../../shared/model/report/brick.ts';
import { isDead, type LostDisk, vacancyPath } from '../../../shared/model/report/lost-disk.ts';
import { warnOfFailure } from '../../../shared/runtime/failures.ts';
import { mapAtMost } from '../../../shared/runtime/map-at-most.ts';
import { rememberDead } from '../disks/dead-disks.ts';
import type { DiskEdges } from '../disks/disk-edges.ts';
import { isForcedReadOnly, judgeFilesystem, refusesWrites } from '../disks/judge-filesystem.ts';
import {
  findSource,
  identifyDisk,
  type KnownDisk,
  readKnownDisks,
  readListedDisks,
  writeKnownDisks,
} from '../disks/known-disks.ts';
import { findOtherData } from '../disks/other-data.ts';
import type { HostEdges } from '../host/host-edges.ts';

export type LostDiskEdges = DiskEdges & Pick<HostEdges, 'log' | 'oneAtATime' | 'stateDirectory'>;

/** Also the number of disks that one look identifies. */
const maxAtOnce = 4;
/** A dead disk answers at once. One that hangs has a finding of its own. */
const limitMs = 3_000;

/** Returns a function that takes the bricks of each look, and sets `lostDisk` and `lastKnown`. Its errors are only logged. */
export function watchLostDisks(edges: LostDiskEdges): (bricks: Brick[]) => Promise<Brick[]> {
  const warn = warnOfFailure(edges.log, 'cannot check the disks of the bricks');
  /** All by mount point. */
  const known = new Map<string, KnownDisk>();
  const identifiedMounts = new Map<string, number>();
  let lost = new Map<string, LostDisk | undefined>();
  let stored: KnownDisk[] | undefined;

  function inTime<T>(mountPoint: string, call: () => Promise<T>): Promise<T> {
    return edges.oneAtATime.run(`the disk on ${mountPoint}`, limitMs, call);
  }

  async function identify(mount: Mount): Promise<void> {
    const { mountPoint, id } = mount;
    const disk = await inTime(mountPoint, () => identifyDisk(mount, edges));
    known.set(mountPoint, { ...known.get(mountPoint), ...disk, hasFailed: false });
    identifiedMounts.set(mountPoint, id);
    await edges.filesystem.rm(vacancyPath(mountPoint, edges.unitDirectory), { force: true });
  }

  async function noteContent(mount: Mount, bricks: readonly Brick[]): Promise<void> {
    const { mountPoint } = mount;
    const disk = known.get(mountPoint);
    if (disk === undefined) return;
    const search = () =>
      findOtherData(
        mount,
        bricks.map(({ path }) => path),
        edges.filesystem,
      );
    const otherData = await inTime(mountPoint, search).catch(
      () => Object.values(disk.bricks ?? {})[0]?.otherData,
    );
    const noted = bricks.flatMap((brick) => {
      const facts = lastKnownOf(brick);
      return facts === undefined
        ? []
        : [[brick.path, { ...facts, ...(otherData && { otherData }) }] as const];
    });
    known.set(mountPoint, { ...disk, bricks: { ...disk.bricks, ...Object.fromEntries(noted) } });
  }

  async function examineMounted(mount: Mount): Promise<LostDisk | undefined> {
    const state = await judgeFilesystem(mount, edges);
    const before = known.get(mount.mountPoint);
    if (state === 'working') {
      if (before?.hasFailed) known.set(mount.mountPoint, { ...before, hasFailed: false });
      return undefined;
    }
    const disk = before?.device === mount.source ? before : await identifyDisk(mount, edges);
    known.set(mount.mountPoint, { ...before, ...disk, hasFailed: state === 'failed' });
    return describe(disk, state);
  }

  async function examineUnmounted(disk: KnownDisk): Promise<LostDisk> {
    if (disk.hasFailed) return describe(disk, 'failed');
    return describe(disk, (await findSource(disk, edges)) === null ? 'missing' : 'unmounted');
  }

  async function examine(
    bricks: readonly Brick[],
    mounts: MountTable,
  ): Promise<Map<Brick, LostDisk | undefined>> {
    const expected = bricks.length === 0 ? [] : [...known.values(), ...(await readListedDisks(edges))];
    const places = new Map(bricks.map((brick) => [brick, placeOf(brick, mounts, expected)]));
    const disks = [...new Set(places.values())].filter(({ mountPoint }) => mountPoint !== '/');
    lost = new Map(
      await mapAtMost(maxAtOnce, disks, async (place) => {
        const { mountPoint } = place;
        const look = () => ('source' in place ? examineMounted(place) : examineUnmounted(place));
        const disk = await inTime(mountPoint, look).catch(() => lost.get(mountPoint));
        // The kernel reuses the IDs of mounts.
        if (disk !== undefined) identifiedMounts.delete(mountPoint);
        return [mountPoint, disk] as const;
      }),
    );
    return new Map([...places].map(([brick, { mountPoint }]) => [brick, lost.get(mountPoint)]));
  }

  async function save(bricks: readonly Brick[]): Promise<void> {
    for (const [mountPoint, disk] of known) {
      const own = bricks.filter(
        (brick) => brick.mountPoint === mountPoint || isWithin(brick.path, mountPoint),
      );
      const noted = Object.entries(disk.bricks ?? {}).filter(([path]) =>
        own.some((brick) => brick.path === path),
      );
      known.set(mountPoint, { ...disk, bricks: Object.fromEntries(noted) });
      if (own.length > 0) continue;
      known.delete(mountPoint);
      identifiedMounts.delete(mountPoint);
    }
    const disks = [...known.values()];
    if (outlineOf(disks) !== outlineOf(stored)) await writeKnownDisks(disks, edges);
    stored = disks;
  }

  /** A brick that runs tests its disk itself, and ends if that fails. */
  async function findRefusing(bricks: readonly Brick[], mounts: MountTable): Promise<Mount[]> {
    const idle = bricks.flatMap((brick) => (brick.isUp === false && workingMountOf(brick, mounts)) || []);
    const found = await mapAtMost(maxAtOnce, [...new Set(idle)], async (mount) => {
      const isRefusing = inTime(mount.mountPoint, () => refusesWrites(mount, edges));
      return (await isRefusing.catch(() => lost.get(mount.mountPoint) !== undefined)) ? [mount] : [];
    });
    return found.flat();
  }

  async function mark(bricks: Brick[]): Promise<Brick[]> {
    if (stored === undefined) {
      stored = await readKnownDisks(edges);
      for (const disk of stored) known.set(disk.mountPoint, disk);
    }
    const mounts = await edges.readMounts();
    const refusing = await findRefusing(bricks, mounts);
    const byMount = Map.groupBy(bricks, (brick) => {
      const mount = workingMountOf(brick, mounts);
      return mount === null || refusing.includes(mount) ? null : mount;
    });
    const fresh = [...byMount.keys()]
      .filter((mount) => mount !== null)
      .filter(({ mountPoint, id }) => mountPoint !== '/' && identifiedMounts.get(mountPoint) !== id);
    await Promise.all(fresh.slice(0, maxAtOnce).map((mount) => identify(mount).catch(warn)));
    await mapAtMost(maxAtOnce, [...byMount], async ([mount, own]) => mount && noteContent(mount, own));
    const found = await examine(byMount.get(null) ?? [], mounts);
    const dead = [...known.values()].filter(({ mountPoint }) => isDead(lost.get(mountPoint)));
    if (dead.length > 0) await rememberDead(dead, edges).catch(warn);
    await save(bricks).catch(warn);
    return bricks.map((brick) => {
      const lostDisk = found.get(brick);
      const marked = lostDisk === undefined ? brick : { ...brick, lostDisk };
      const lastKnown = isRead(marked)
        ? undefined
        : known.get(lostDisk?.mountPoint ?? brick.mountPoint ?? '')?.bricks?.[brick.path];
      return lastKnown === undefined ? marked : { ...marked, lastKnown };
    });
  }

  return async (bricks) => (await mark(bricks).catch(warn)) ?? bricks;
}

/** Under a writer the numbers change with each look, so the file is written only when one of them has doubled, halved or left zero. */
function outlineOf(disks: readonly KnownDisk[] | undefined): string {
  return JSON.stringify(disks, (_, value) => (typeof value === 'number' ? Math.clz32(value) : value));
}

/** Null unless the brick was just read from there. */
function workingMountOf(
  { hasVolumeId, pendingHeals, isUp, mountPoint }: Brick,
  mounts: MountTable,
): Mount | null {
  // `volume start force` also marks an empty directory below an unmounted disk.
  const isWorking = hasVolumeId === true && (isUp === true || pendingHeals !== null);
  const mount = isWorking && mountPoint !== null ? mounts.mountAt(mountPoint) : null;
  return mount === null || isForcedReadOnly(mount, mounts) ? null : mount;
}

/** The mount that has the path of the brick, or the disk that is expected further down. */
function placeOf(
  { path, mountPoint }: Brick,
  mounts: MountTable,
  expected: readonly KnownDisk[],
): Mount | KnownDisk {
  const around = expected.filter((disk) => isWithin(path, disk.mountPoint));
  return [mounts.mountOf(mountPoint ?? path), ...around].reduce((inner, each) =>
    each.mountPoint.length > inner.mountPoint.length ? each : inner,
  );
}

function describe({ mountPoint, device, serial }: KnownDisk, state: LostDisk['state']): LostDisk {
  return { state, mountPoint: mountPoint as AbsolutePath, device, serial };
}
