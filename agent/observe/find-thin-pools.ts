// Finds the thin pools of LVM and the devices in them in sysfs, which needs neither root nor a program. A pool is found by its data device,
// because LVM names the pool's own device differently until it has a volume.
import { sortedByText } from '../../shared/lib/compare-text.ts';
import {
  mostThinDevices,
  mostThinPools,
  type Raid,
  type ThinDevice,
  type ThinPool,
} from '../../shared/model/report/thin-pool.ts';
import { unlessMissing } from '../../shared/runtime/files.ts';
import type { Files } from './files.ts';

export interface FoundPool {
  /** GROUP/POOL. */
  readonly name: string;
  /** The name under which the device mapper reports its status. */
  readonly mappedName: string;
  /** The kernel's name of its metadata device, such as dm-0. */
  readonly metadataDevice: string;
  readonly devices: ThinDevice[];
  readonly raids: Pick<ThinPool, 'dataRaid' | 'metadataRaid'>;
}

type MappedDevices = ReadonlyMap<string, Omit<ThinDevice, 'isVolume'>>;

/** The device mapper joins both names with a hyphen, and doubles the hyphens in them. */
const dataDevice = /^((?:[^-]|--)+)-((?:[^-]|--)+)_tdata$/;

/** Returns the pools sorted by name. `partitions` is the text of /proc/partitions. */
export async function findThinPools(partitions: string, files: Files): Promise<FoundPool[]> {
  const sizes = new Map<string, number>();
  const mapped: MappedDevices = new Map(
    partitions.matchAll(/^ *(\d+) +(\d+) +(\d+) (dm-\d+)$/gm).map(([, major, minor, size, device = '']) => {
      const name = files.readKernelText(`/sys/block/${device}/dm/name`)?.trim() ?? '';
      sizes.set(name, Number(size));
      return [device, { number: `${major}:${minor}`, name }];
    }),
  );
  const byName = new Map(mapped.entries().map(([device, { name }]) => [name, device]));
  const pools: FoundPool[] = [];
  for (const [name, device] of byName) {
    const [, group, pool] = dataDevice.exec(name) ?? [];
    const metadataDevice = byName.get(`${group}-${pool}_tmeta`);
    if (metadataDevice === undefined) continue;
    const [own = ''] = await holdersOf(device, files);
    const mappedName = mapped.get(own)?.name;
    if (mappedName === undefined) continue;
    // One holder only stands for the pool itself.
    const devices = (await devicesAbove(own, mapped, files)).filter(
      (each) => each.name !== `${group}-${pool}`,
    );
    const [dataRaid, metadataRaid] = [name, `${group}-${pool}_tmeta`].map((part) => raidOf(part, sizes));
    const raids = { ...(dataRaid && { dataRaid }), ...(metadataRaid && { metadataRaid }) };
    pools.push({
      name: `${group}/${pool}`.replaceAll('--', '-'),
      mappedName,
      metadataDevice,
      devices,
      raids,
    });
  }
  return sortedByText(pools, ({ name }) => name).slice(0, mostThinPools);
}

/** What LVM appends to the name of a volume for its images: in a RAID, in a mirror of the old kind, and in a RAID behind a cache. */
const imageSuffixes = ['_rimage_', '_mimage_', '_corig_rimage_'];

/** The RAID of the device `name`, by the `sizes` of all devices; null if it is none. */
function raidOf(name: string, sizes: ReadonlyMap<string, number>): Raid | null {
  const prefix = imageSuffixes.map((suffix) => name + suffix).find((each) => sizes.get(`${each}0`));
  if (prefix === undefined) return null;
  let images = 1;
  while (sizes.has(`${prefix}${images}`)) images += 1;
  const stripes = Math.round((sizes.get(name) ?? 0) / (sizes.get(`${prefix}0`) ?? 1));
  return { images, stripes: Math.max(1, stripes) };
}

async function devicesAbove(pool: string, mapped: MappedDevices, files: Files): Promise<ThinDevice[]> {
  const volumes = new Set(await holdersOf(pool, files));
  const above = new Set(volumes);
  // The loop also visits what it adds.
  for (const device of above) for (const holder of await holdersOf(device, files)) above.add(holder);
  return [...above].slice(0, mostThinDevices).flatMap((device) => {
    const known = mapped.get(device);
    return known === undefined ? [] : { ...known, isVolume: volumes.has(device) };
  });
}

async function holdersOf(device: string, files: Files): Promise<string[]> {
  return (await unlessMissing(files.list(`/sys/block/${device}/holders`, mostThinDevices))) ?? [];
}
