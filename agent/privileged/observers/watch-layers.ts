// Adds to each brick the layers below its filesystem that could be larger. The search runs programs that read disks, so it is repeated
// only after a device has changed its size or LVM its groups, and no look waits long for it.
import type { Mount } from '../../../shared/lib/parse-mountinfo.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { type Layer, mostLayers } from '../../../shared/model/report/layer.ts';
import { warnOfFailure } from '../../../shared/runtime/failures.ts';
import type { DiskEdges } from '../disks/disk-edges.ts';
import { textAt } from '../disks/find-block-device.ts';
import { findLayers } from '../disks/find-layers.ts';
import { findZfsLayers } from '../disks/find-zfs-layers.ts';
import type { HostEdges } from '../host/host-edges.ts';

/** A partition table can change without the kernel's knowledge. */
const keptMs = 10 * minuteMs;
/** A late answer is used by the next look. */
const limitMs = 2_000;
/** LVM replaces a file here after each change of a volume group. */
const lvmBackups = '/etc/lvm/backup';

export function watchLayers(
  disks: DiskEdges,
  { clock, log, oneAtATime }: Pick<HostEdges, 'clock' | 'log' | 'oneAtATime'>,
): (bricks: Brick[]) => Promise<Brick[]> {
  let searched = { sign: '', at: 0 };
  let found: ReadonlyMap<string, readonly Layer[]> = new Map();

  async function search(mounts: readonly Mount[]): Promise<void> {
    const sources = [...new Set(mounts.map(({ source }) => source))];
    const backups = await disks.filesystem.lstat(lvmBackups).catch(() => null);
    const sign = `${sources} ${backups?.mtimeMs} ${await textAt(`${disks.procDirectory}/partitions`, disks)}`;
    if (sign === searched.sign && clock.elapsed() - searched.at < keptMs) return;
    searched = { sign, at: clock.elapsed() };
    const failure = warnOfFailure(log, 'cannot read the layers below the filesystems of bricks');
    const devices = sources.filter((source) => source.startsWith('/dev/'));
    const datasets = mounts.filter(({ type }) => type === 'zfs');
    found = new Map<string, readonly Layer[]>([
      ...((await findLayers(devices, disks).catch(failure)) ?? []),
      ...((await findZfsLayers(datasets, disks).catch(failure)) ?? []),
    ]);
  }

  return async (bricks) => {
    const table = await disks.readMounts();
    const mountOf = ({ mountPoint }: Brick): Mount | null => table.mountAt(mountPoint ?? '');
    const mounts = bricks.flatMap((brick) => mountOf(brick) ?? []);
    await Promise.allSettled([oneAtATime.run('the layers of the disks', limitMs, () => search(mounts))]);
    return bricks.map((brick) => {
      const layers = found.get(mountOf(brick)?.source ?? '') ?? [];
      if (layers.length === 0 || layers.length > mostLayers) return brick;
      return { ...brick, layers: layers.map(({ kind, device, sizeBytes }) => ({ kind, device, sizeBytes })) };
    });
  };
}
