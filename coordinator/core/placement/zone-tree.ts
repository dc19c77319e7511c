// The cluster as a tree (zone path, server, filesystem) with the expected bytes on each part, including those of unfinished plans.

import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { isRootSlot } from '../../../shared/model/report/slot.ts';
import { sumInPool } from '../../../shared/model/report/thin-space.ts';
import { diskOf } from '../../../shared/model/report/zfs-pool.ts';
import type { Cluster, ClusterServer, ClusterSlot } from '../cluster/cluster.ts';
import { slotsByServer } from '../cluster/cluster-index.ts';
import { copysetsOf, scatterWidthOf } from './copysets.ts';
import type { PlacementGround, Reservation } from './placement-request.ts';
import { volumesOnDisk } from './volumes-on-disk.ts';

/** A zone or a server; the root is a zone of level 0. All servers have the same level, one below the innermost zones. */
export interface TreeNode {
  readonly name: string;
  readonly level: number;
  readonly parent: TreeNode | null;
  /** Sorted by name; empty for a server. */
  readonly children: TreeNode[];
  readonly server: ClusterServer | null;
  sizeBytes: number;
  /** Expected bytes, including reservations. */
  usedBytes: number;
}

/** A filesystem that may hold bricks, or all datasets of a ZFS pool. */
export interface TreeLeaf {
  readonly server: TreeNode;
  readonly isRoot: boolean;
  /** Whether a volume has a brick on it. */
  readonly hasBricks: boolean;
  readonly sizeBytes: number;
  usedBytes: number;
  /** The expected bytes that are not written yet but certain: a brick must fit in addition to them. */
  reservedBytes: number;
}

/** A slot with its filesystem; null if that is unknown or must not hold bricks. */
export interface TreeSlot {
  readonly slot: ClusterSlot;
  readonly leaf: TreeLeaf | null;
}

export interface ZoneTree {
  readonly root: TreeNode;
  /** The level of all servers: one more than that of the innermost zones. */
  readonly serverLevel: number;
  readonly servers: ReadonlyMap<string, TreeNode>;
  /** Every slot of the cluster by its server, in the cluster's order. */
  readonly slots: ReadonlyMap<string, readonly TreeSlot[]>;
  readonly leaves: readonly TreeLeaf[];
  readonly copysets: Map<string, readonly TreeNode[]>;
  /** Of the current cluster, whose copysets the tree starts with. */
  readonly copysetsBefore: number;
  readonly scatterWidthBefore: number;
  /** Functions that revert each change since the tree was created, oldest first. */
  readonly undo: (() => void)[];
}

/** The tree of all servers of `cluster`, without reservations. Filesystems of unknown size and roots that are not offered are left out. */
export function buildTree(cluster: Cluster): ZoneTree {
  const root: TreeNode = makeNode('', 0, null, null);
  const holders = cluster.servers.filter(({ role }) => role === 'server');
  const levels = holders.reduce((most, { zone }) => Math.max(most, zone?.split('/').length ?? 0), 0);
  const nodes = new Map<string, TreeNode>();
  const servers = new Map<string, TreeNode>();
  for (const server of sortedByText(holders, ({ zone, name }) => `${zone ?? ''} ${name}`)) {
    let parent = root;
    for (let level = 1; level <= levels; level += 1) {
      const zone = zoneAt(server, level);
      parent = nodes.getOrInsertComputed(`${level} ${zone}`, () => makeNode(zone, level, parent, null));
    }
    if (!servers.has(server.name))
      servers.set(server.name, makeNode(server.name, levels + 1, parent, server));
  }
  const copysets = new Map<string, readonly TreeNode[]>();
  for (const [key, members] of copysetsOf(cluster)) copysets.set(key, nodesOf(servers, members));
  return {
    root,
    serverLevel: levels + 1,
    servers,
    ...attachLeaves(cluster, servers),
    copysets,
    copysetsBefore: copysets.size,
    scatterWidthBefore: scatterWidthOf(copysets),
    undo: [],
  };
}

const treeOf = memoize(buildTree);

/** Returns the result of `use` with the cached tree of `cluster`, which holds `reserved` meanwhile. All its changes are reverted. */
export function withTree<T>({ cluster, reserved }: PlacementGround, use: (tree: ZoneTree) => T): T {
  const tree = treeOf(cluster);
  try {
    reserveAll(tree, reserved);
    return use(tree);
  } finally {
    rollBack(tree, 0);
  }
}

/** Reserves the bytes of unfinished plans. Slots that no longer exist are skipped. */
export function reserveAll(tree: ZoneTree, reservations: readonly Reservation[]): void {
  for (const { server, mountPoint, bytes, isProposal } of reservations) {
    const slots = tree.slots.get(server) ?? [];
    const leaf = slots.find(({ slot }) => slot.slot.mountPoint === mountPoint)?.leaf ?? null;
    if (leaf !== null) reserve(tree, leaf, bytes, isProposal);
  }
}

/** Adds `bytes` to the expected bytes of `leaf` and of its server and zones. */
export function reserve(tree: ZoneTree, leaf: TreeLeaf, bytes: number, isProposal = false): void {
  const { usedBytes, reservedBytes } = leaf;
  leaf.usedBytes += bytes;
  if (!isProposal) leaf.reservedBytes += bytes;
  const before: [TreeNode, number][] = [];
  for (let node: TreeNode | null = leaf.server; node !== null; node = node.parent) {
    before.push([node, node.usedBytes]);
    node.usedBytes += bytes;
  }
  // Restores the old values instead of subtracting, because sums of bytes exceed the exact range of a double.
  tree.undo.push(() => {
    leaf.usedBytes = usedBytes;
    leaf.reservedBytes = reservedBytes;
    for (const [node, used] of before) node.usedBytes = used;
  });
}

/** Reverts the newest changes until only the first `kept` remain. */
export function rollBack(tree: ZoneTree, kept: number): void {
  while (tree.undo.length > kept) tree.undo.pop()?.();
}

/** Whether no volume has a brick on `leaf`, or is certain to get one. A root holds the system. */
export function isEmpty({ isRoot, hasBricks, reservedBytes }: TreeLeaf): boolean {
  return !isRoot && !hasBricks && reservedBytes === 0;
}

/** The fill of a zone, server or filesystem with `bytes` more on it, from 0 to 1 (or above). */
export function fillWith({ sizeBytes, usedBytes }: TreeNode | TreeLeaf, bytes: number): number {
  return sizeBytes === 0 ? Number.POSITIVE_INFINITY : (usedBytes + bytes) / sizeBytes;
}

/** The node of `level` that contains `server`; the server itself at its own level. */
export function placeOf(server: TreeNode, level: number): TreeNode {
  let node = server;
  while (node.level > level && node.parent !== null) node = node.parent;
  return node;
}

/** The nodes of those `servers` that are in the tree. */
export function nodesOf(nodes: ZoneTree['servers'], servers: readonly { name: string }[]): TreeNode[] {
  return servers.flatMap(({ name }) => nodes.get(name) ?? []);
}

function makeNode(
  name: string,
  level: number,
  parent: TreeNode | null,
  server: ClusterServer | null,
): TreeNode {
  const node: TreeNode = { name, level, parent, children: [], server, sizeBytes: 0, usedBytes: 0 };
  parent?.children.push(node);
  return node;
}

/** A filesystem with the summed-up fill of the volumes that have data bricks on it. */
interface FilledLeaf extends TreeLeaf {
  fractions: number;
  bricks: number;
}

/** By server, then by `diskOf`, which is unique only on its server. */
type Filesystems = ReadonlyMap<string, ReadonlyMap<string, FilledLeaf>>;

function attachLeaves(
  cluster: Cluster,
  servers: ReadonlyMap<string, TreeNode>,
): Pick<ZoneTree, 'slots' | 'leaves'> {
  const slots = new Map<string, TreeSlot[]>();
  const filesystems = new Map<string, Map<string, FilledLeaf>>();
  for (const [name, own] of slotsByServer(cluster)) {
    const server = servers.get(name);
    const byDevice = new Map<string, FilledLeaf>();
    slots.set(
      name,
      own.map((slot) => ({
        slot,
        leaf: server === undefined ? null : leafUnder(cluster, slot, own, server, byDevice),
      })),
    );
    filesystems.set(name, byDevice);
  }
  expectVolumes(cluster, filesystems);
  const leaves: TreeLeaf[] = [];
  for (const byDevice of filesystems.values()) {
    for (const leaf of byDevice.values()) {
      leaves.push(leaf);
      for (let node: TreeNode | null = leaf.server; node !== null; node = node.parent) {
        node.sizeBytes += leaf.sizeBytes;
        node.usedBytes += leaf.usedBytes;
      }
    }
  }
  return { slots, leaves };
}

function leafUnder(
  cluster: Cluster,
  place: ClusterSlot,
  slots: readonly ClusterSlot[],
  server: TreeNode,
  byDevice: Map<string, FilledLeaf>,
): TreeLeaf | null {
  const { slot, filesystem } = place;
  if (filesystem === null || (filesystem.isRoot && !isRootSlot(slot)) || filesystem.sizeBytes === 0)
    return null;
  const { isRoot, zfsPool } = filesystem;
  const disk = diskOf(filesystem);
  const known = byDevice.get(disk);
  if (known !== undefined) return known;
  const onDisk = zfsPool
    ? slots.flatMap((each) => each.filesystem ?? []).filter((each) => diskOf(each) === disk)
    : [filesystem];
  const parts = [...new Map(onDisk.map((each) => [each.deviceNumber, each])).values()];
  const sizeBytes = sumInPool(parts, 'sizeBytes');
  const usedBytes = sizeBytes - sumInPool(parts, 'freeBytes');
  const hasBricks = volumesOnDisk(cluster, place).length > 0;
  const leaf = { server, isRoot, hasBricks, sizeBytes, usedBytes, reservedBytes: 0, fractions: 0, bricks: 0 };
  byDevice.set(disk, leaf);
  return leaf;
}

/**
 * Raises the expected bytes of each filesystem to the average fill of the volumes with data bricks on it, because DHT spreads files evenly
 * over the subvolumes in time: a new brick does not stay empty. If a filesystem already uses more than that, its used bytes count.
 */
function expectVolumes(cluster: Cluster, filesystems: Filesystems): void {
  for (const { space, subvolumes } of cluster.volumes) {
    if (space === null || space.sizeBytes === 0) continue;
    const fraction = subvolumes.reduce((sum, { heldBytes }) => sum + (heldBytes ?? 0), 0) / space.sizeBytes;
    for (const { bricks } of subvolumes) {
      for (const { brick, server, filesystem } of bricks) {
        if (server === null || filesystem === null || brick.isArbiter) continue;
        const leaf = filesystems.get(server.name)?.get(diskOf(filesystem));
        if (leaf === undefined) continue;
        leaf.fractions += fraction;
        leaf.bricks += 1;
      }
    }
  }
  for (const byDevice of filesystems.values()) {
    for (const leaf of byDevice.values()) {
      const { sizeBytes, usedBytes, fractions, bricks } = leaf;
      if (bricks > 0) leaf.usedBytes = Math.max(usedBytes, Math.round((sizeBytes * fractions) / bricks));
    }
  }
}

/**
 * The zone of a server at `level` (1 is the outermost), as the path down to it. Servers without a name at a level count as being in one
 * zone there, because they may not be separate.
 */
function zoneAt({ zone }: ClusterServer, level: number): string {
  const names = zone?.split('/') ?? [];
  return Array.from({ length: level }, (_, index) => names[index] ?? '').join('/');
}
