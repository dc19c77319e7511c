// Opens the copies of one entry for the repair of a fenced brick: its own on the disk, and the others through mounts of single bricks.

import { createHash } from 'node:crypto';
import { closeSync, constants, fsyncSync, lstatSync, openSync, readSync } from 'node:fs';
import { describeError, isGoneInMount, MortarError } from '../../../../../shared/lib/errors.ts';
import { anyOf, attribute, blameAttributes } from '../../../brick/attributes.ts';
import { withExisting } from '../../../brick/entries/open-entry.ts';
import { type SaveEdges, saveAttributes, saveCopy } from '../../../brick/entries/save-copy.ts';
import { textOf } from '../../../brick/entry.ts';
import { asUuid, rootGfid } from '../../../brick/handles.ts';
import { createFragmentDigester, type Digester } from '../../../brick/parity.ts';
import { readAttributes } from '../../../brick/read-entry.ts';
import { pathOnly, pinnedPath, statusAt, withDescriptor } from '../../../brick/system-calls.ts';
import type { GraphBrick } from '../../../gluster/parse-client-graph.ts';
import { type Held, sharedAttributes } from './judge-copy.ts';

export interface Peer {
  readonly brick: GraphBrick;
  readonly root: string;
}

export interface Mending extends SaveEdges {
  readonly volume: string;
  readonly root: string;
  readonly own: GraphBrick;
  /** All bricks of the subvolume, in their order. */
  readonly set: readonly GraphBrick[];
  /** Mounts of the others that cache nothing, and whose listings look nothing up. */
  readonly peers: readonly Peer[];
  /** A mount of a data brick that keeps the status of each entry that it has listed. */
  readonly fast: Peer;
  /** 0 unless the volume is dispersed. */
  readonly dataBricks: number;
  readonly since: number;
  /** Whether it is an old copy of the brick, rather than the brick after a crash. */
  readonly isCopy: boolean;
  readonly counts: { compared: number; changed: number; left: number };
}

export interface Open extends Held {
  /** With O_PATH. */
  readonly descriptor: number;
}

/** A mount lists some others that it refuses to read. */
const readable = anyOf(
  ...[
    /^(user\.|system\.posix_acl_|security\.(?!selinux$))/,
    /^trusted\.(?!glusterfs\.|gfid|pgfid|SGI_|bit-rot)/,
  ],
  ...[blameAttributes, sharedAttributes],
);
export const blockBytes = 1024 ** 2;
const block = Buffer.allocUnsafeSlow(blockBytes);

export function handleIn({ root }: Pick<Peer, 'root'>, gfid: string): string {
  return gfid === rootGfid ? root : `${root}/.gfid/${asUuid(gfid)}`;
}

/** Null if a client has deleted what `call` needs. After the end of a mount, everything would seem to be deleted. */
function unlessDeleted<T>(peer: Peer, call: () => T): T | null {
  try {
    return call();
  } catch (error) {
    if (!isGoneInMount(error)) throw error;
    if (lstatSync(`${peer.root}/.meta`, { throwIfNoEntry: false }) !== undefined) return null;
    throw new MortarError('command-failed', `${peer.brick.spec} does not respond`);
  }
}

/** The copies on those peers that have the gfid. */
export function openOthers(gfid: string, { peers }: Mending, closing: DisposableStack): Open[] {
  return peers.flatMap(
    (peer) =>
      unlessDeleted(peer, () => {
        const descriptor = closing.adopt(
          openSync(handleIn(peer, gfid), pathOnly | constants.O_NOFOLLOW),
          closeSync,
        );
        const attributes = {
          ...readAttributes(descriptor, { attributes: readable, isWhole: true }),
          ...readAttributes(descriptor, { attributes: [attribute.times] }),
        };
        return { brick: peer.brick, descriptor, attributes, status: statusAt(descriptor, '') };
      }) ?? [],
  );
}

export function withContentOf<T>({ descriptor }: Open, use: (file: number) => T): T {
  return withDescriptor(pinnedPath(descriptor), constants.O_RDONLY | constants.O_NOATIME, use);
}

/** Fills `buffer`, unless the file ends before. */
export function readAt(file: number, buffer: Buffer, position: number): Buffer {
  let filled = 0;
  for (let more = 1; more > 0 && filled < buffer.length; filled += more)
    more = readSync(file, buffer, filled, buffer.length - filled, position + filled);
  return buffer.subarray(0, filled);
}

export function digestOf(copy: Open, { dataBricks }: Mending): string {
  const digester: Digester = dataBricks > 0 ? createFragmentDigester() : createHash('sha256');
  withContentOf(copy, (file) => {
    for (let at = 0; at < copy.status.size; at += blockBytes) digester.update(readAt(file, block, at));
  });
  return digester.digest('hex');
}

/** A copy that is given up must not depend on one that a second power failure can take. */
export function syncAll(copies: readonly Open[]): void {
  for (const copy of copies) withContentOf(copy, fsyncSync);
}

/** Saves the entry at `path` of the brick, or only its owner, mode and attributes. `volumePath` is its name in the volume. */
export function save(path: string, isWhole: boolean, work: Mending, volumePath = path): Promise<unknown> {
  const origin = { volumePath: textOf(volumePath), isArbiter: work.own.isArbiter };
  return withExisting(work.root, textOf(path), async (entry) => {
    const named = Object.entries(readAttributes(entry.descriptor, { attributes: /./, isWhole: true }));
    const attributes = Object.fromEntries(named.map(([name, hex]) => [textOf(name), hex]));
    return (isWhole ? saveCopy : saveAttributes)({ ...entry, attributes }, work.volume, { ...work, origin });
  });
}

/** Two other copies outvote one that is too large to be saved. */
export function unlessOutvoted(votes: number): (error: unknown) => void {
  return (error) => {
    if (votes < 2 || !/: it has more than /.test(describeError(error))) throw error;
  };
}
