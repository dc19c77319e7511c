// Which thin pool is under a filesystem, and whether it is short of space. A pool that cannot be read is unknown, not empty.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { memoize } from '../../../../shared/lib/memoize.ts';
import type { Filesystem } from '../../../../shared/model/report/filesystem.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import type { ThinLimit } from '../../../../shared/model/report/thin-pool.ts';
import { hasRoom, percentFree, type Room, type ThinPool } from '../../../../shared/model/report/thin-pool.ts';
import type { ClusterBrick, ClusterServer } from '../cluster.ts';
import { inPercent } from '../wording.ts';

interface OnThinPool {
  readonly kind: 'thin';
  readonly pool: ThinPool;
  /** Whether the filesystem is directly on a thin volume. */
  readonly isVolume: boolean;
}

type Provisioning =
  OnThinPool | { readonly kind: 'thick' } | { readonly kind: 'unknown'; readonly why: string };

/** Empty if they are unknown. */
export function thinPoolsOn(server: ClusterServer | undefined): readonly ThinPool[] {
  return seen(server?.state.report.sections.thinPools) ?? [];
}

export function thinPoolNamed(server: ClusterServer | undefined, name: string): ThinPool | undefined {
  return thinPoolsOn(server).find((pool) => pool.name === name);
}

export function thinPoolUnder({
  server,
  filesystem,
}: Pick<ClusterBrick, 'server' | 'filesystem'>): Provisioning {
  if (server?.isFresh !== true) return { kind: 'unknown', why: `${server?.name ?? 'its server'} is offline` };
  if (filesystem === null) return { kind: 'unknown', why: 'its filesystem is unknown' };
  const section = server.state.report.sections.thinPools;
  if (section.kind === 'seen') return findInPools(section.value, filesystem) ?? { kind: 'thick' };
  if (!isMapped(filesystem)) return { kind: 'thick' };
  return { kind: 'unknown', why: `${server.name} cannot read its thin pools: ${section.message}` };
}

/** Whether all bricks with a known filesystem are in thin pools. */
export function areThin(bricks: readonly ClusterBrick[]): boolean {
  const known = bricks.filter(({ filesystem }) => filesystem !== null);
  return known.length > 0 && known.every(({ filesystem }) => filesystem?.thinPool !== undefined);
}

/** Why the pool is short of space or may be, in one sentence; null if it has room. */
export function whyPoolShort(server: string, pool: ThinPool): string | null {
  if (hasRoom(pool)) return null;
  const { name, mode, fill, problem } = pool;
  const subject = `the thin pool ${name} on ${server}`;
  if (mode === 'damaged') return `${subject} is damaged`;
  if (mode === 'unknown' || fill === null) return `${subject} cannot be read: ${problem ?? 'unknown status'}`;
  const state = {
    writable: 'has',
    'out-of-space': 'is out of space, with',
    'read-only': 'is read-only, with',
  };
  return `${subject} ${state[mode]} ${describeRoom(fill.data)} free for data, and ${describeRoom(fill.metadata)} for metadata`;
}

function describeRoom(room: Room): string {
  return `${inPercent(percentFree(room))} of ${formatBytes(room.sizeBytes)}`;
}

/** `filesystem` with the limit of its pool, if it has one. */
export function withThinPool(filesystem: Filesystem, { sections: { thinPools } }: Report): Filesystem {
  if (thinPools?.kind === 'failed' && isMapped(filesystem))
    return { ...filesystem, thinPool: { name: null, sizeBytes: null, freeBytes: null } };
  const found = thinPools?.kind === 'seen' ? findInPools(thinPools.value, filesystem) : undefined;
  return found === undefined ? filesystem : { ...filesystem, thinPool: limitOf(found.pool) };
}

export function limitOf({ name, mode, fill }: ThinPool): ThinLimit {
  if (mode === 'unknown' || fill === null) return { name, sizeBytes: null, freeBytes: null };
  return { name, sizeBytes: fill.data.sizeBytes, freeBytes: mode === 'writable' ? fill.data.freeBytes : 0 };
}

/** Btrfs has a device number of its own and a silent filesystem has none, so only their path shows the volume. */
export function findInPools(
  pools: readonly ThinPool[],
  { deviceNumber = '', device }: { readonly deviceNumber?: string; readonly device: string },
): OnThinPool | undefined {
  if (pools.length === 0) return undefined;
  const devices = byDevice(pools);
  return devices.get(deviceNumber) ?? devices.get(device);
}

const byDevice = memoize((pools: readonly ThinPool[]): ReadonlyMap<string, OnThinPool> => {
  const devices = new Map<string, OnThinPool>();
  for (const pool of pools) {
    for (const { number, name, isVolume } of pool.devices) {
      for (const key of [number, `/dev/mapper/${name}`]) devices.set(key, { kind: 'thin', pool, isVolume });
    }
  }
  return devices;
});

function isMapped({ device }: Filesystem): boolean {
  return /^\/dev\/(mapper\/|dm-|disk\/by-id\/dm-)/.test(device);
}
