// The declared disks and directories of a server, and the resulting slots, PURE. Declaring a disk is the permission to format it once, and
// only while it is blank.

import { type Static, Type } from 'typebox';
import { formatBytes } from '../../lib/bytes.ts';
import type { PlacedProblem } from '../../lib/json-pointer.ts';
import { isWithin } from '../../lib/mount-table.ts';
import { AbsolutePath } from '../names.ts';
import { mostSlots, type OfferedSlot, whyNoRootSlot, whyNotOffered } from '../report/offered-slot.ts';
import { Described, Strict } from '../schema.ts';
import { whyNoBrickPath, whyNoPlaceForBricks } from './mount-rules.ts';
import { RootSlot, rootSlotsOf } from './root-slot.ts';

const PlainPath = (description: string) =>
  Type.Unsafe<AbsolutePath>(
    Type.String({
      // The same characters as in disk.ts, because mount units are created from these paths without escaping.
      pattern: '^(/(?!\\.{1,2}(/|$))[A-Za-z0-9._:+@-]+)+$',
      maxLength: 200,
      'x-kind': 'plain-path',
      description,
    }),
  );

export const DeclaredDisk = Strict({
  serial: Type.Optional(
    Type.String({
      minLength: 1,
      maxLength: 256,
      description: 'the serial number of the disk, as lsblk -o NAME,SIZE,SERIAL shows it',
    }),
  ),
  size: Type.Optional(
    Type.Integer({
      minimum: 1,
      'x-kind': 'disk-size',
      description: 'its size, to the byte (blockdev --getsize64), where only one disk of the server has it',
    }),
  ),
  device: Type.Optional(
    PlainPath('its path, best below /dev/disk/by-id; a kernel name like "/dev/sdb" needs serial or size too'),
  ),
  partition: Type.Optional(
    Type.Boolean({
      description:
        'true for a GPT with one partition first; otherwise (the default) the filesystem takes the whole disk',
    }),
  ),
  wsync: Type.Optional(
    Type.Boolean({
      description:
        'true to mount it with the XFS option wsync from its next mount on, which protects moved files in a crash and slows writes',
    }),
  ),
  mount: PlainPath(
    'where it is mounted, such as "/bricks/b1", of letters, digits and . _ + @ -; offered for bricks',
  ),
});
export type DeclaredDisk = Static<typeof DeclaredDisk>;

/** Keys of a server. */
export const declaredSlots = {
  slots: Type.Optional(
    Type.Array(Described(AbsolutePath, 'an absolute path without . or .. in it'), {
      maxItems: mostSlots,
      description:
        'mount points of filesystems that are there already and are offered for bricks, such as ["/bricks/b1"]',
    }),
  ),
  root_slot: Type.Optional(RootSlot),
  disks: Type.Optional(
    Type.Array(DeclaredDisk, {
      maxItems: mostSlots,
      description:
        'one [[servers.disks]] for each disk that is to be formatted with XFS, once and while nothing is on it, mounted, and offered for bricks',
    }),
  ),
};

export interface WithSlots {
  readonly slots?: readonly AbsolutePath[];
  readonly root_slot?: RootSlot;
  readonly disks?: readonly DeclaredDisk[];
}

/** Returns the declared slots of a server: its directories, and its disks by their mount points. */
export function slotsOf({ slots = [], disks = [], root_slot: root }: WithSlots): OfferedSlot[] {
  const whole = disks.map(({ mount, device, serial, size, partition, wsync }) => {
    const marks = { device: device ?? null, serial: serial ?? null, sizeBytes: size ?? null };
    const disk = { ...marks, hasPartition: partition ?? false, ...(wsync !== undefined && { wsync }) };
    return { path: mount, mountPoint: mount, disk };
  });
  return [...slots.map((path) => ({ path, mountPoint: path })), ...whole, ...rootSlotsOf(root)];
}

/** Returns the problems of the disks and slots of the server at `pointer` that a schema cannot detect. */
export function slotProblems(
  { slots = [], disks = [], root_slot: root }: WithSlots,
  pointer: string,
): PlacedProblem[] {
  const problems: PlacedProblem[] = [];
  const add = (where: string, sentence: string): void =>
    void problems.push({ pointer: `${pointer}/${where}`, sentence });
  const mounts = new Map<string, number>();
  for (const [index, disk] of disks.entries()) {
    const where = `disks/${index}`;
    const known = mounts.get(disk.mount);
    const around = disks.find(({ mount }) => mount !== disk.mount && isWithin(disk.mount, mount));
    if (known !== undefined) add(`${where}/mount`, `${disk.mount} is the mount of disks[${known}] already`);
    else mounts.set(disk.mount, index);
    if (around !== undefined) add(`${where}/mount`, `${disk.mount} lies below ${around.mount}, another disk`);
    const noPlace = whyNoPlaceForBricks(disk.mount) ?? whyNoBrickPath(disk.mount);
    if (noPlace !== null) add(`${where}/mount`, `no disk can be mounted on ${disk.mount}: ${noPlace}`);
    const slot = slots.find((path) => path !== disk.mount && isWithin(disk.mount, path));
    if (slot !== undefined) add(`${where}/mount`, `${disk.mount} lies below ${slot}, a slot`);
    const twin = disks.slice(0, index).findIndex((other) => mayBeSame(other, disk));
    if (twin >= 0) add(where, `${describeDisk(disk)} may be the same disk as disks[${twin}]`);
    const why = whyNotOffered(slotsOf({ disks: [disk] }));
    if (why !== null) add(where, `${why}: give serial, size or device`);
  }
  for (const [index, path] of slots.entries()) {
    const where = `slots/${index}`;
    const disk = disks.find(({ mount }) => isWithin(path, mount));
    const around = slots.find((other) => other !== path && isWithin(path, other));
    const noPlace = whyNoPlaceForBricks(path) ?? whyNoBrickPath(path);
    if (slots.indexOf(path) < index) add(where, `${path} is listed twice`);
    else if (noPlace !== null) add(where, `no bricks can be on ${path}: ${noPlace}`);
    else if (around !== undefined) add(where, `${path} lies below ${around}, another slot`);
    else if (disk !== undefined) add(where, `${path} is offered already, by the disk that is mounted there`);
  }
  const noRoot = root === undefined ? null : whyNoRootSlot(root.path, slotsOf({ slots, disks }));
  if (noRoot !== null) add('root_slot/path', noRoot);
  return problems;
}

/** Returns `the disk WD-1`, with the first known identifier. */
export function describeDisk({ serial, size, device }: DeclaredDisk): string {
  if (serial !== undefined) return `the disk ${serial}`;
  return device === undefined ? `the disk of ${formatBytes(size ?? 0)}` : `the disk ${device}`;
}

/** Whether both could be the same disk. They are not if a property that both declare differs. */
function mayBeSame(a: DeclaredDisk, b: DeclaredDisk): boolean {
  const keys = ['serial', 'size', 'device'] as const;
  const shared = keys.filter((key) => a[key] !== undefined && b[key] !== undefined);
  return shared.length > 0 && shared.every((key) => a[key] === b[key]);
}
