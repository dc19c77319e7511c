// Lists all disks of the server and their contents, as a basis for declaring them. An unused disk is read once, and again only after the
// kernel has counted a write, so sleeping disks are not woken up.

import { describeError, MortarError } from '../../../shared/lib/errors.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { mostHolders, type SeenDisk } from '../../../shared/model/report/disk.ts';
import { readTextFile } from '../../../shared/runtime/files.ts';
import { mapAtMost } from '../../../shared/runtime/map-at-most.ts';
import type { OneAtATime } from '../../../shared/runtime/one-at-a-time.ts';
import { whyDeadDisk } from '../disks/dead-disks.ts';
import type { DeadDisk, DiskEdges } from '../disks/disk-edges.ts';
import { type BlockDevice, wholeDisks } from '../disks/find-block-device.ts';
import { describeSignatures, readSignatures, whyNotUnsigned } from '../disks/read-signatures.ts';
import { readUses, type Uses, whySeenInUse } from '../disks/why-in-use.ts';

/** wipefs has a limit of 10 s. */
const diskLimitMs = 12_000;
/** Each look uses at most one thread and one program. */
const maxAtOnce = 4;
/** The limit of the section. */
const mostDisks = 512;
const mostNames = 16;

type Content = Pick<SeenDisk, 'isBlank' | 'sentence'>;

/** Returns the look; it remembers what was read from each disk. */
export function createInventory(edges: DiskEdges, oneAtATime: OneAtATime): () => Promise<SeenDisk[]> {
  const known = new Map<string, { sign: string; content: Content }>();

  async function contentOf(
    device: BlockDevice,
    uses: Uses,
    hasLink: boolean,
    dead: readonly DeadDisk[] | undefined,
  ): Promise<Content> {
    const { number, path } = device;
    const why = whySeenInUse(device, null, uses);
    if (why !== null) return { isBlank: false, sentence: why };
    // udev gives no links to the internal devices of LVM. While one is open, LVM fails to create or activate its thin pool.
    if (device.name.startsWith('dm-') && !hasLink)
      return { isBlank: null, sentence: `${path} is not read: it has no name in ${edges.byIdDirectory}` };
    const writes = await writesOf(device, edges);
    const sign = JSON.stringify([device, writes, dead]);
    const before = known.get(number);
    if (writes !== null && before?.sign === sign) return before.content;
    try {
      const why = await oneAtATime.run(`the inventory of ${path}`, diskLimitMs, async () => {
        const found = describeSignatures(await readSignatures(path, edges.runCommand));
        if (found !== '') return `it has ${found}`;
        return (await whyNotUnsigned(device, edges.devices)) ?? whyDeadDisk(device, dead, edges.devices);
      });
      const content = judge(device, why);
      known.set(number, { sign, content });
      return content;
    } catch (error) {
      if (!(error instanceof MortarError)) throw error;
      return { isBlank: null, sentence: `cannot check the content of ${path}: ${describeError(error)}` };
    }
  }

  return async () => {
    const disks = chooseDisks(await wholeDisks(edges));
    const numbers = new Set(disks.map(({ number }) => number));
    for (const number of known.keys()) if (!numbers.has(number)) known.delete(number);
    const links = await linksByNumber(edges);
    const dead = await edges.dead?.();
    const uses = withoutDeadLines(await readUses(edges), dead);
    return mapAtMost(maxAtOnce, disks, async (device): Promise<SeenDisk> => {
      const own = new Set([device.number, ...device.partitions.map(({ number }) => number)]);
      const { isBlank, sentence } = await contentOf(device, uses, links.has(device.number), dead);
      const holders = [...new Set([device, ...device.partitions].flatMap((each) => each.holders))]
        .slice(0, mostHolders)
        .map((name) => `/dev/${name}` as AbsolutePath);
      return {
        device: device.path as AbsolutePath,
        links: (links.get(device.number) ?? []).slice(0, mostNames),
        sizeBytes: device.sizeBytes,
        ...(device.sectorBytes && { sectorBytes: device.sectorBytes }),
        serials: device.serials.slice(0, mostNames),
        isBlank,
        sentence: sentence.slice(0, 1024),
        mountPoints: uses.mounts
          .filter(({ deviceNumber }) => own.has(deviceNumber))
          .map(({ mountPoint }) => mountPoint as AbsolutePath)
          .slice(0, mostNames),
        ...(holders.length > 0 && { holders }),
      };
    });
  };
}

/** A new disk often gets the name by which fstab mounts the dead one. whyDeadDisk tells the two apart, and a release removes the line. */
function withoutDeadLines(uses: Uses, dead: readonly DeadDisk[] = []): Uses {
  const isDead = (where: string) => dead.some((disk) => disk.mountPoint === where && disk.devices.length > 0);
  return { ...uses, fstab: uses.fstab.filter(({ where }) => !isDead(where)) };
}

/** LVM or ZFS can have hundreds of devices, which must not displace the disks. */
export function chooseDisks<D extends Pick<BlockDevice, 'path'>>(disks: readonly D[]): D[] {
  const rankOf = ({ path }: D): number => (/^\/dev\/(dm-|loop|zd)/.test(path) ? 1 : 0);
  const kept = new Set(disks.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, mostDisks));
  return disks.filter((disk) => kept.has(disk));
}

function judge({ path, partitions, isReadOnly }: BlockDevice, why: string | null): Content {
  if (why !== null) return { isBlank: false, sentence: `${path} is not blank: ${why}` };
  if (partitions.length > 0)
    return { isBlank: false, sentence: `the kernel still knows partitions of ${path}` };
  return isReadOnly
    ? { isBlank: false, sentence: `${path} is read-only` }
    : { isBlank: true, sentence: `${path} is blank` };
}

/** Returns the number of writes to the disk and its partitions; null if the kernel does not count them. */
async function writesOf(
  { number }: BlockDevice,
  { filesystem, sysDirectory }: DiskEdges,
): Promise<string | null> {
  const read = (name: string) =>
    readTextFile(filesystem, `${sysDirectory}/dev/block/${number}/${name}`, { maxBytes: 4096 }).catch(
      () => '',
    );
  // Documentation/block/stat.rst: the fifth field is write I/Os.
  const [, , , , writes = null] = (await read('stat')).trim().split(/\s+/);
  return (await read('queue/iostats')).trim() === '1' ? writes : null;
}

async function linksByNumber({
  filesystem,
  devices,
  byIdDirectory,
}: DiskEdges): Promise<Map<string, AbsolutePath[]>> {
  const links = new Map<string, AbsolutePath[]>();
  const names = await filesystem.readdir(byIdDirectory).catch(() => []);
  for (const name of names.sort()) {
    const path = `${byIdDirectory}/${name}` as AbsolutePath;
    const number = await devices.numberAt(path);
    links.set(number, [...(links.get(number) ?? []), path]);
  }
  return links;
}
