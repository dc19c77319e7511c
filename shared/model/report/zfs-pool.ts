// The datasets of a ZFS pool are filesystems with their own device numbers, but lie on the same disks and take the same free space. Each
// shows its own use, and as its size that use plus the space that it can still take. PURE.
import { type Static, Type } from 'typebox';

export const ZfsPool = Type.Object({ name: Type.String(), freeBytes: Type.Integer({ minimum: 0 }) });
export type ZfsPool = Static<typeof ZfsPool>;

interface Mounted {
  readonly type: string;
  /** For ZFS, the name of the dataset: `tank/bricks/one`. */
  readonly device: string;
  readonly freeBytes: number;
}

/** The `filesystems` of a server, with the pool of each dataset. A quota leaves a dataset less than its pool has, so the most counts. */
export function withZfsPools<F extends Mounted>(filesystems: readonly F[]): (F & { zfsPool?: ZfsPool })[] {
  const pools = new Map<string, ZfsPool>();
  for (const { device, freeBytes } of filesystems.filter(({ type }) => type === 'zfs')) {
    const name = poolOf(device);
    pools.set(name, { name, freeBytes: Math.max(freeBytes, pools.get(name)?.freeBytes ?? 0) });
  }
  return filesystems.map((filesystem) => {
    const zfsPool = filesystem.type === 'zfs' ? pools.get(poolOf(filesystem.device)) : undefined;
    return zfsPool === undefined ? filesystem : { ...filesystem, zfsPool };
  });
}

function poolOf(dataset: string): string {
  return dataset.replace(/[/@].*/s, '');
}

/** A key that is the same for the filesystems of a server that count as one disk. */
export function diskOf(filesystem: { readonly deviceNumber: string; readonly zfsPool?: ZfsPool }): string {
  return filesystem.zfsPool === undefined ? filesystem.deviceNumber : `zfs:${filesystem.zfsPool.name}`;
}

/** False if one of the filesystems, which are on one server, is unknown. */
export function isSameDisk(
  one: Parameters<typeof diskOf>[0] | null | undefined,
  other: Parameters<typeof diskOf>[0] | null | undefined,
): boolean {
  return one != null && other != null && diskOf(one) === diskOf(other);
}
