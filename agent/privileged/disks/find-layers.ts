// Follows a device down to its disks, and tells which layers on the way could be larger. Each is judged by the size that the layers below
// it can have, so one search finds the whole way from an enlarged disk to the filesystem.
import { basename, dirname, join } from 'node:path';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { type Layer, leastGainBytes } from '../../../shared/model/report/layer.ts';
import { unlessMissing } from '../../../shared/runtime/files.ts';
import { textAt } from './find-block-device.ts';
import { growPartition, readPartitionRoom } from './partition-room.ts';
import { outputOf, type StackEdges, sysNumber } from './read-stack.ts';

export interface FoundLayer extends Layer {
  readonly nowBytes: number;
  /** Missing if Mortar does not enlarge it. Throws MortarError. */
  grow?(sizeBytes: number): Promise<unknown>;
}

interface Room {
  /** The size that the device can have. */
  readonly sizeBytes: number;
  /** From the bottom to the device itself; none if it stays as it is. */
  readonly layers: readonly FoundLayer[];
}

interface Device {
  readonly directory: string;
  readonly path: string;
  readonly sizeBytes: number;
}

interface Search extends StackEdges {
  /** The devices, as "major:minor", that share the free space of their volume group evenly. */
  readonly sharers: readonly string[];
  readLvm(program: 'lvs' | 'pvs', fields: string): Promise<string[][]>;
}

const mebibyte = 1024 ** 2;
/** That of LUKS2, which is the largest. */
const headerBytes = 16 * mebibyte;

/** The layers of each of the block devices at `paths` that can grow, from the bottom. A device that cannot is left out. */
export async function findLayers(
  paths: readonly string[],
  edges: StackEdges,
): Promise<Map<string, readonly FoundLayer[]>> {
  const numbers = await Promise.all(paths.map((path) => edges.devices.numberAt(path)));
  const reports = new Map<string, Promise<string>>();
  async function readLvm(program: string, fields: string): Promise<string[][]> {
    const format = ['--nolocking', '--noheadings', '--nosuffix', '--units=b', '--separator=|'];
    const args = [...format, `--options=${fields}`];
    const report = reports.getOrInsertComputed(program, () => outputOf(`/usr/sbin/${program}`, args, edges));
    return (await report).split('\n').map((line) => line.trim().split('|'));
  }
  const search = { ...edges, sharers: numbers, readLvm };
  const found = new Map<string, readonly FoundLayer[]>();
  for (const [at, path] of paths.entries()) {
    const { layers } = await roomOf(`dev/block/${numbers[at]}`, search, path);
    if (layers.length > 0) found.set(path, layers);
  }
  return found;
}

/** `link` leads to the device, from the top of sysfs. */
async function roomOf(link: string, search: Search, knownPath?: string): Promise<Room> {
  const directory = await unlessMissing(search.filesystem.realpath(join(search.sysDirectory, link)));
  if (directory === null) return { sizeBytes: 0, layers: [] };
  const text = (name: string) => textAt(`${directory}/${name}`, search);
  const [mapped, uuid] = [await text('dm/name'), await text('dm/uuid')];
  const path = knownPath ?? (mapped === '' ? `/dev/${basename(directory)}` : `/dev/mapper/${mapped}`);
  const device = { directory, path, sizeBytes: 512 * (await sysNumber(`${directory}/size`, search)) };
  if ((await text('ro')) === '1') return unchanged(device);
  if ((await text('partition')) !== '') return roomOfPartition(device, search);
  if (uuid.startsWith('LVM-')) return roomOfVolume(device, await text('dev'), search);
  const kind = uuid.startsWith('CRYPT-')
    ? 'encrypted-device'
    : uuid.startsWith('mpath-')
      ? 'multipath-device'
      : null;
  const isArray = /^raid(1|4|5|6|10)$/.test(await text('md/level'));
  if (kind === null && !isArray) return unchanged(device);
  const names = await search.filesystem.readdir(`${directory}/slaves`);
  const members = await Promise.all(names.map((name) => roomOf(`class/block/${name}`, search)));
  if (members.length === 0) return unchanged(device);
  const below = members.flatMap(({ layers }) => layers);
  const leastBytes = Math.min(...members.map(({ sizeBytes }) => sizeBytes));
  if (kind !== null) return enlarged(device, below, { kind, sizeBytes: leastBytes - headerBytes });
  const offsets = await Promise.all(
    names.map((name) => sysNumber(`${directory}/md/dev-${name}/offset`, search)),
  );
  const usedBytes = 1024 * (await sysNumber(`${directory}/md/component_size`, search));
  const factor =
    (leastBytes - 512 * Math.max(...offsets) - mebibyte) / (usedBytes || Number.POSITIVE_INFINITY);
  return enlarged(device, below, { kind: 'raid-array', sizeBytes: Math.floor(device.sizeBytes * factor) });
}

function unchanged({ sizeBytes }: Pick<Device, 'sizeBytes'>): Room {
  return { sizeBytes, layers: [] };
}

function enlarged(
  device: Pick<Device, 'path' | 'sizeBytes'>,
  below: readonly FoundLayer[],
  own: Omit<FoundLayer, 'device' | 'nowBytes'>,
): Room {
  if (own.sizeBytes - device.sizeBytes < leastGainBytes) return unchanged(device);
  return {
    sizeBytes: own.sizeBytes,
    layers: [...below, { ...own, device: device.path as AbsolutePath, nowBytes: device.sizeBytes }],
  };
}

async function roomOfPartition(device: Device, search: Search): Promise<Room> {
  const disk = await roomOf(`class/block/${basename(dirname(device.directory))}`, search);
  const room = await readPartitionRoom(device.directory, disk.sizeBytes, search);
  if (room === null) return unchanged(device);
  const grow = (sizeBytes: number) => growPartition(room, sizeBytes, search);
  return enlarged(device, disk.layers, { kind: 'partition', sizeBytes: room.sizeBytes, grow });
}

async function roomOfVolume(device: Device, number: string, search: Search): Promise<Room> {
  const fields =
    'lv_kernel_major,lv_kernel_minor,vg_name,lv_name,lv_layout,stripes,pool_lv,lv_size,vg_extent_size';
  const volumes = (await search.readLvm('lvs', fields)).map(
    ([major, minor, group = '', name, layout = '', stripes, pool, size, extent]) => ({
      ...{ number: `${major}:${minor}`, group, name, layout, pool },
      ...{ stripes: Number(stripes), sizeBytes: Number(size), extentBytes: Number(extent) },
    }),
  );
  // There is a line for each segment. LVM continues the last one.
  const own = volumes.findLast((each) => each.number === number);
  if (own === undefined) return unchanged(device);
  const disks = await roomOfGroup(own.group, search);
  const below = disks.flatMap(({ layers }) => layers);
  const inGroup = volumes.filter(({ group }) => group === own.group);
  const sharers = new Set(inGroup.map((each) => each.number)).intersection(new Set(search.sharers)).size || 1;
  const share = (bytes: number): number => Math.floor(bytes / sharers / own.extentBytes) * own.extentBytes;
  const free = disks.map(({ freeBytes }) => freeBytes).sort((a, b) => b - a);
  const gainBytes = share(free.reduce((sum, bytes) => sum + bytes, 0));
  if (own.layout === 'linear') {
    const grow = (sizeBytes: number) => extendVolume(device.path, sizeBytes, search);
    return enlarged(device, below, { kind: 'logical-volume', sizeBytes: device.sizeBytes + gainBytes, grow });
  }
  if (own.layout.startsWith('thin')) {
    // What the group has free already is offered by the findings about the pool.
    const pool = inGroup.find(({ name }) => name === own.pool);
    if (pool === undefined || below.length === 0) return unchanged(device);
    const { layers } = enlarged({ ...pool, path: `/dev/${pool.group}/${pool.name}` }, below, {
      kind: 'thin-pool',
      sizeBytes: pool.sizeBytes + gainBytes,
    });
    return enlarged(device, layers, { kind: 'thin-volume', sizeBytes: device.sizeBytes + gainBytes });
  }
  if (!/^(striped|raid|mirror)/.test(own.layout)) return unchanged(device);
  // Each stripe or image needs a disk of its own. A RAID gains at least the size of one.
  const leastBytes = (free[own.stripes - 1] ?? 0) * (own.layout === 'striped' ? own.stripes : 1);
  return enlarged(device, below, { kind: 'striped-volume', sizeBytes: device.sizeBytes + share(leastBytes) });
}

/** The free space that each physical volume of `group` can have. */
async function roomOfGroup(group: string, search: Search): Promise<(Room & { freeBytes: number })[]> {
  const fields = 'vg_name,pv_name,pv_major,pv_minor,pv_size,pv_free,pe_start,vg_extent_size,pv_attr';
  const rows = await search.readLvm('pvs', fields);
  const usable = rows.filter((row) => row[0] === group && /^a--/.test(row.at(-1) ?? ''));
  return Promise.all(
    usable.map(async ([, path = '', major, minor, ...figures]) => {
      const [sizeBytes = 0, freeBytes = 0, start = 0, extent = 1] = figures.map(Number);
      const disk = await roomOf(`dev/block/${major}:${minor}`, search, path);
      const room = enlarged({ path, sizeBytes }, disk.layers, {
        kind: 'physical-volume',
        // A second copy of the metadata can be at the end.
        sizeBytes: Math.floor((disk.sizeBytes - 2 * start) / extent) * extent,
        grow: () => outputOf('/usr/sbin/pvresize', [path], search),
      });
      return { ...room, freeBytes: freeBytes + room.sizeBytes - sizeBytes };
    }),
  );
}

function extendVolume(path: string, sizeBytes: number, search: Search): Promise<string> {
  return outputOf('/usr/sbin/lvextend', [`--size=${sizeBytes}b`, path], search);
}
