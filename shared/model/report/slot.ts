// A location for bricks on a server. Unusable slots are also reported, with the reason.

import { type Static, Type } from 'typebox';
import { isWithin } from '../../lib/mount-table.ts';
import { AbsolutePath } from '../names.ts';
import { Nullable, OneOf, otherwise, unknownProblem } from '../schema.ts';
import { SlotDisk } from './disk.ts';

export const slotProblems = [
  'missing',
  'not-a-directory',
  'unmounted',
  'on-root-filesystem',
  'read-only',
  'unsupported-filesystem',
  'unreadable',
  'disk-refused',
] as const;
export type SlotProblem = (typeof slotProblems)[number];

/**
 * A word by which policies select slots and servers: `ssd`, `rack-7`. Commas are excluded, because they separate tags on the command line.
 */
export const Tag = Type.String({ minLength: 1, maxLength: 64, pattern: '^[^,\\s]+$', 'x-kind': 'tag' });
export const mostTags = 32;

/** The share of a root filesystem that bricks leave to the system. */
export const KeepFreePercent = Type.Integer({ minimum: 1, maximum: 90, 'x-kind': 'percent' });

export const Slot = Type.Object({
  /** The directory for brick directories. */
  path: AbsolutePath,
  /** The required mount point. Default: `path`. */
  mountPoint: AbsolutePath,
  tags: Type.Array(Type.String({ maxLength: 64 }), { maxItems: mostTags }),
  problem: Nullable(
    Type.Object({
      code: OneOf(slotProblems, otherwise('unreadable')),
      sentence: Type.String({ maxLength: 1024 }),
    }),
    otherwise({ code: 'unreadable', sentence: unknownProblem }),
  ),
  /** Existing entries in `path`, at most 1,000, so no brick is placed over them. Null if the directory is unreadable. */
  entries: Nullable(Type.Array(Type.String({ maxLength: 255 }), { maxItems: 1000 })),
  /** The declared disk of the slot. Null or missing if there is none, or if the privileged process did not respond. */
  disk: Type.Optional(Nullable(SlotDisk)),
  /** Set after Mortar has released its dead disk, until it has a new one. Its problem is then expected. */
  isVacant: Type.Optional(Type.Boolean()),
  /** Only for a slot that is offered on the root filesystem. */
  keepFreePercent: Type.Optional(KeepFreePercent),
});
export type Slot = Static<typeof Slot>;

/** Whether an operator has offered the slot on the root filesystem. Any other slot there has lost its disk. */
export function isRootSlot({ keepFreePercent }: Pick<Slot, 'keepFreePercent'>): boolean {
  return keepFreePercent !== undefined;
}

/** For a `path` on the root filesystem: the mount point above it where `slots` or `fstab` expect a disk; null if there is none. */
export function missingDiskOf(
  path: string,
  slots: readonly Pick<Slot, 'mountPoint'>[],
  fstab: readonly { readonly where: string }[] = [],
): AbsolutePath | null {
  const places = [...slots.map(({ mountPoint }) => mountPoint), ...fstab.map(({ where }) => where)];
  return (places.find((place) => place !== '/' && isWithin(path, place)) ?? null) as AbsolutePath | null;
}

/** Whether the slot is a disk that must be formatted before it can hold a brick. */
export function isBlankDisk({ disk, problem }: Slot): boolean {
  return disk?.state === 'blank' && problem === null;
}
