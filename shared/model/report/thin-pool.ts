// A thin pool of LVM. Its volumes take blocks from it when they are first written, so their filesystems can show more free space than
// exists. Writes to a full pool succeed at first, and are lost later.
import { type Static, Type } from 'typebox';
import { Nullable, OneOf, otherwise } from '../schema.ts';

/** The maximum in a report. heketi creates a pool for each brick. */
export const mostThinPools = 1000;
export const mostThinDevices = 4096;
/** LVM spreads a RAID over at most this many disks. */
export const mostImages = 64;

const Bytes = Type.Integer({ minimum: 0 });
const lvmName = '[A-Za-z0-9_+.][A-Za-z0-9_+.-]{0,126}';

export const ThinPoolName = Type.String({
  pattern: `^${lvmName}/${lvmName}$`,
  'x-kind': 'thin-pool',
});

const Room = Type.Object({ sizeBytes: Bytes, freeBytes: Bytes });
export type Room = Static<typeof Room>;

/** out-of-space: writes to new blocks wait or fail. read-only: the metadata is full. damaged: it needs an offline repair. */
const thinPoolModes = ['writable', 'out-of-space', 'read-only', 'damaged', 'unknown'] as const;

export const ThinPoolStatus = Type.Object({
  mode: OneOf(thinPoolModes, otherwise('unknown')),
  /** Null if unknown, as for a pool that has failed. */
  fill: Nullable(Type.Object({ data: Room, metadata: Room })),
});
export type ThinPoolStatus = Static<typeof ThinPoolStatus>;

/** The unallocated space of a volume group, and the unit in which it is given out. */
export const GroupRoom = Type.Object({
  freeBytes: Bytes,
  extentBytes: Type.Integer({ minimum: 1 }),
  /** The unallocated space of its emptiest disks, the most first. */
  freeByDisk: Type.Optional(Type.Array(Bytes, { maxItems: mostImages })),
});
export type GroupRoom = Static<typeof GroupRoom>;

/** A RAID of LVM has equal images on different disks, and the size of `stripes` of them. */
const Raid = Type.Object({ images: Type.Integer({ minimum: 1 }), stripes: Type.Integer({ minimum: 1 }) });
export type Raid = Static<typeof Raid>;

const ThinDevice = Type.Object({
  /** As "major:minor". */
  number: Type.String({ maxLength: 32 }),
  /** Its name in /dev/mapper. */
  name: Type.String({ maxLength: 128 }),
  /** False for a device on top of a thin volume, such as an encrypted one. */
  isVolume: Type.Boolean(),
});
export type ThinDevice = Static<typeof ThinDevice>;

export const ThinPool = Type.Object({
  name: ThinPoolName,
  devices: Type.Array(ThinDevice, { maxItems: mostThinDevices }),
  ...ThinPoolStatus.properties,
  /** Why the status is unknown. */
  problem: Nullable(Type.String({ maxLength: 1024 })),
  /** Null if unknown. */
  group: Nullable(GroupRoom),
  /** Each is missing if that part is not a RAID of LVM. */
  dataRaid: Type.Optional(Raid),
  metadataRaid: Type.Optional(Raid),
});
export type ThinPool = Static<typeof ThinPool>;

/** In percent of free space. LVM itself warns at 20%, and creates no more volumes in a small pool with less than 25% of its metadata. */
export const thinThresholds = { data: 20, metadata: 25, critical: 10 };

export function percentFree({ sizeBytes, freeBytes }: Room): number {
  return sizeBytes === 0 ? 0 : (100 * freeBytes) / sizeBytes;
}

/** Whether the pool is known to take writes, and is above both thresholds. */
export function hasRoom({ mode, fill }: ThinPoolStatus): boolean {
  return (
    mode === 'writable' &&
    fill !== null &&
    percentFree(fill.data) >= thinThresholds.data &&
    percentFree(fill.metadata) >= thinThresholds.metadata
  );
}

/** Whether writes are lost, or will be soon. */
export function isNearlyFull({ mode, fill }: ThinPoolStatus): boolean {
  return (
    mode !== 'writable' ||
    fill === null ||
    [fill.data, fill.metadata].some((room) => percentFree(room) < thinThresholds.critical)
  );
}

export function isExtended(
  fill: ThinPoolStatus['fill'],
  to: { dataBytes: number; metadataBytes: number },
): boolean {
  return fill !== null && fill.data.sizeBytes >= to.dataBytes && fill.metadata.sizeBytes >= to.metadataBytes;
}

export function groupOf(pool: string): string {
  return pool.slice(0, pool.indexOf('/'));
}

/** What a thin pool allows a filesystem. The sizes are null if its fill is unknown, and the name if the pools of the server are. */
export const ThinLimit = Type.Object({
  name: Nullable(Type.String()),
  sizeBytes: Nullable(Type.Integer({ minimum: 0 })),
  freeBytes: Nullable(Type.Integer({ minimum: 0 })),
});
export type ThinLimit = Static<typeof ThinLimit>;
