// Findings about the root filesystems of servers: those that are filling, and bricks that could fill them.

import { formatBytes } from '../../../../shared/lib/bytes.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { type Filesystem, lacksInodes } from '../../../../shared/model/report/filesystem.ts';
import { isSharedStorage } from '../../../../shared/model/volume/shared-storage.ts';
import {
  brickSpec,
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterServer,
  type ClusterVolume,
  type Subvolume,
} from '../../cluster/cluster.ts';
import {
  fullWithReserve,
  keepsFree,
  keptPercentOn,
  reserveOption,
  unusedPercent,
} from '../../cluster/space/root-reserve.ts';
import { inPercent } from '../../cluster/wording.ts';
import { toleratedLosses } from '../../redundancy/brick-in-set.ts';
import { makeFinding } from '../make-finding.ts';

/** The warning comes this much before the kept space. GlusterFS diverts new files 10% before it, so an expanded volume causes none. */
const marginPercent = 5;
/** storage.reserve keeps no inodes free. */
const leastInodesPercent = 10;
/** Enough for a system without bricks, however large its disk is. */
const ampleBytes = 10 * 1024 ** 3;

export function systemDiskFindings({ servers, volumes }: Cluster): Finding[] {
  return [
    ...servers.filter(({ isFresh, role }) => isFresh && role === 'server').flatMap(findFilling),
    ...volumes.flatMap((volume) => volume.subvolumes.flatMap((set) => findUnreserved(volume, set))),
  ];
}

function findFilling(server: ClusterServer): Finding[] {
  const root = server.filesystems.find(({ isRoot, sizeBytes }) => isRoot && sizeBytes > 0);
  // Both have the same code and subject.
  return root === undefined
    ? []
    : [...findFewBytes(server, root), ...findFewInodes(server, root)].slice(0, 1);
}

function findFewInodes({ name }: ClusterServer, root: Filesystem): Finding[] {
  if (!lacksInodes(root, (root.inodes * leastInodesPercent) / 100)) return [];
  const sentence = `the root filesystem of ${name} has only ${inPercent((100 * root.inodesFree) / root.inodes)} of its inodes free`;
  return [makeFinding('root-low-on-space', name, sentence, { as: 'inodes', SERVER: name })];
}

function findFewBytes(server: ClusterServer, root: Filesystem): Finding[] {
  const { name, bricks } = server;
  if (unusedPercent(root) >= keptPercentOn(server) + marginPercent) return [];
  const volume = bricks.find(
    (brick) => brick.mountPoint === root.mountPoint && !isSharedStorage(brick.volume),
  )?.volume;
  if (volume === undefined && root.freeBytes >= ampleBytes) return [];
  const { words, as } = describeUsage(root);
  const sentence = `the root filesystem of ${name} is ${inPercent(100 - unusedPercent(root))} full${words}`;
  return [makeFinding('root-low-on-space', name, sentence, { as, SERVER: name, VOLUME: volume })];
}

/** Logs are the cheapest to remove, so they are the cause as soon as they take as much as the margin. */
function describeUsage({ usage, sizeBytes }: Filesystem): { words: string; as?: 'logs' | 'bricks' } {
  if (usage?.logBytes == null) return { words: '' };
  const { logBytes, bricks } = usage;
  const otherBytes = Math.max(0, (bricks?.otherBytes ?? 0) - logBytes);
  const rest =
    bricks === null
      ? ''
      : `, bricks ${formatBytes(bricks.bytes)}, and other files ${formatBytes(otherBytes)}`;
  const words = `: logs take ${formatBytes(logBytes)}${rest}`;
  if (100 * logBytes >= marginPercent * sizeBytes) return { words, as: 'logs' };
  return (bricks?.bytes ?? 0) > otherBytes ? { words, as: 'bricks' } : { words };
}

function findUnreserved(whole: ClusterVolume, set: Subvolume): Finding[] {
  const { volume } = whole;
  if (isSharedStorage(volume.name)) return [];
  return set.bricks.flatMap((member) => {
    const { brick, server, filesystem } = member;
    if (filesystem?.isRoot !== true || brick.isArbiter || server?.isFresh !== true) return [];
    const percent = keptPercentOn(server);
    if (keepsFree(volume, filesystem, percent)) return [];
    const spec = brickSpec(brick);
    const sentence = `the brick ${spec} is on the root filesystem of its server, and ${reserveOption} of ${volume.name} keeps less than ${percent}% free`;
    const details = {
      as: caseOf(whole, set, member, percent),
      VOLUME: volume.name,
      BRICK: spec,
      NUMBER: `${percent}`,
    };
    return makeFinding('brick-on-root', spec, sentence, details);
  });
}

function caseOf(
  whole: ClusterVolume,
  { bricks }: Subvolume,
  member: ClusterBrick,
  percent: number,
): string | undefined {
  // A brick that is up is only replaced if its set could lose another one meanwhile.
  const isReplaceable =
    toleratedLosses(
      whole.volume,
      bricks.filter((other) => other !== member),
    ) > 0;
  if (fullWithReserve(bricksOf(whole), percent) !== undefined)
    return isReplaceable ? 'full' : 'full-and-needed';
  return isReplaceable && bricks.filter(({ filesystem }) => filesystem?.isRoot).length === 1
    ? 'beside-disks'
    : undefined;
}
