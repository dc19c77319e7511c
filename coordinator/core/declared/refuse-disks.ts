// Refuses newly declared disks that cannot be right: no disk matches, several disks match, the disk contains foreign data, or two
// declarations match one disk. This is checked before a declaration is accepted, by the disks that the servers report. If a server is
// offline or reports no disks, the check is skipped. The server itself checks again before it formats anything.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import { canonicalJson } from '../../../shared/lib/canonical-json.ts';
import type { PlacedProblem } from '../../../shared/lib/json-pointer.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { type DeclaredDisk, describeDisk, slotsOf } from '../../../shared/model/declared/declared-disks.ts';
import { hasMarksOf, type SeenDisk } from '../../../shared/model/report/disk.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { type Cluster, type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';
import { listed } from '../cluster/wording.ts';

/**
 * Why `after` cannot replace `before`, with the position of each disk in the declaration. Disks that were already declared the same way are
 * not checked again.
 */
export function refusedDisks(
  before: DeclaredCluster | null,
  after: DeclaredCluster,
  cluster: Cluster,
): PlacedProblem[] {
  const known = new Set((before?.servers ?? []).flatMap(({ name, disks = [] }) => disks.map(keyOf(name))));
  return after.servers.flatMap(({ name, disks = [] }, index) => {
    const server = serverNamed(cluster, name);
    const inventory = seen(server?.state.report.sections.inventory);
    if (server?.isFresh !== true || inventory === null) return [];
    const meant = disks.map((disk) => fitting(disk, inventory));
    return disks.flatMap((disk, at): PlacedProblem[] => {
      if (known.has(keyOf(name)(disk))) return [];
      const pointer = `/servers/${index}/disks/${at}`;
      const twin = meant.findIndex(
        (others, other) => other !== at && others.some((one) => meant[at]?.includes(one)),
      );
      const why = whyNotMeant(disk, meant[at] ?? [], inventory, server, cluster);
      if (why !== null) return [{ pointer, sentence: why }];
      const [device] = meant[at] ?? [];
      return twin < 0 || device === undefined
        ? []
        : [{ pointer, sentence: `${device.device} of ${name} is meant by disks[${twin}] as well` }];
    });
  });
}

const keyOf = (server: string) => (disk: DeclaredDisk) => `${server} ${canonicalJson(disk)}`;

/** The disks of `inventory` that `disk` can mean. */
export function fitting(disk: DeclaredDisk, inventory: readonly SeenDisk[]): SeenDisk[] {
  const [slot] = slotsOf({ disks: [disk] });
  const marks = slot?.disk;
  if (marks === undefined) return [];
  return inventory.filter(
    (each) =>
      hasMarksOf(marks, each, each.device) &&
      (marks.device === null || marks.device === each.device || each.links.includes(marks.device)),
  );
}

function whyNotMeant(
  disk: DeclaredDisk,
  [device, ...others]: readonly SeenDisk[],
  inventory: readonly SeenDisk[],
  server: ClusterServer,
  cluster: Cluster,
): string | null {
  const { name } = server;
  if (device === undefined) {
    // The path may belong to a partition, which is not a disk itself; the server checks that.
    const isPath = disk.device !== undefined && inventory.every((each) => !isNamed(each, disk));
    if (isPath) return null;
    const all = inventory.filter(({ isBlank }) => isBlank !== false).map(describeSeen);
    return `no disk of ${name} fits ${describeMarks(disk)}; blank there: ${all.length === 0 ? 'none' : listed(all, 10)}`;
  }
  if (others.length > 0) {
    const paths = listed([device, ...others].map((each) => each.device));
    return `${paths} of ${name} fit ${describeMarks(disk)}: declare the disk by its serial number, or its path too`;
  }
  if (device.isBlank === true || device.mountPoints.includes(disk.mount)) return null;
  // A disk that Mortar itself has formatted or begun to format there, for an agent.toml or an earlier declaration.
  const own = slotAt(cluster, name, disk.mount)?.slot.disk;
  const isOwn = own?.state === 'begun' || own?.state === 'unmounted' || own?.state === 'mounted';
  if (isOwn && (own.device === device.device || device.links.some((link) => link === own.device)))
    return null;
  return `${describeDisk(disk)} on ${name} must not be formatted: ${device.sentence}`;
}

function isNamed({ device, links }: SeenDisk, disk: DeclaredDisk): boolean {
  return disk.device !== undefined && (disk.device === device || links.includes(disk.device));
}

function describeMarks({ serial, size, device }: DeclaredDisk): string {
  return listed([
    ...(serial === undefined ? [] : [`the serial number ${serial}`]),
    ...(size === undefined ? [] : [`the size ${formatBytes(size)} (${size} bytes)`]),
    ...(device === undefined ? [] : [`the path ${device}`]),
  ]);
}

function describeSeen({ device, sizeBytes, serials }: SeenDisk): string {
  const serial = serials.length === 0 ? '' : `, ${serials[0]}`;
  return `${device} (${sizeBytes} bytes${serial})`;
}
