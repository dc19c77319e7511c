// The disks that a declaration formats although no plan of its preview shows them: a server offers a new disk only after it has the
// declaration, and a volume that has to wait chooses its slots later.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { isSameJson } from '../../../shared/lib/same-json.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { describeDisk } from '../../../shared/model/declared/declared-disks.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { isBlankDisk } from '../../../shared/model/report/slot.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';
import { slotsOfServer } from '../cluster/cluster-index.ts';
import { listed } from '../cluster/wording.ts';
import { fitting } from './refuse-disks.ts';

/** One sentence for each disk that is declared in a new way and may be blank. `planned` has the devices that plans show: `alpha:/dev/sdb`. */
export function describeNewDisks(
  before: DeclaredCluster | undefined,
  after: DeclaredCluster,
  cluster: Cluster,
  planned: ReadonlySet<string>,
): string[] {
  const known = new Map(before?.servers.map(({ name, disks }) => [name, disks]));
  return after.servers.flatMap(({ name, disks = [] }) => {
    const server = serverNamed(cluster, name);
    const inventory = (server?.isFresh && seen(server.state.report.sections.inventory)) || [];
    return disks.flatMap((disk) => {
      if (known.get(name)?.some((old) => isSameJson(old, disk))) return [];
      const [found] = fitting(disk, inventory);
      if (found === undefined)
        return `${describeDisk(disk)} on ${name} will be formatted for ${disk.mount} if it is blank`;
      const { device, links, sizeBytes, serials, isBlank } = found;
      if (isBlank === false || [device, ...links].some((path) => planned.has(`${name}:${path}`))) return [];
      const facts = [formatBytes(sizeBytes), ...serials.slice(0, 1).map((serial) => `serial ${serial}`)];
      return `${device} on ${name} (${facts.join(', ')}) will be formatted for ${disk.mount}: any data on it is lost`;
    });
  });
}

/** One sentence for each blank disk of an agent.toml that the new `volumes` without a plan can take. */
export function describeSpareDisks(
  { servers }: DeclaredCluster,
  cluster: Cluster,
  volumes: readonly string[],
): string[] {
  if (volumes.length === 0) return [];
  const condition = `will be formatted if chosen for ${listed(volumes)}`;
  const unknown = servers
    .map(({ name }) => name)
    .filter((name) => seen(serverNamed(cluster, name)?.state.report.sections.slots) === null);
  return [
    ...servers.flatMap(({ name, disks = [] }) =>
      slotsOfServer(cluster, name)
        .filter(({ slot }) => isBlankDisk(slot) && !disks.some(({ mount }) => mount === slot.path))
        .map(({ slot }) => `${slot.disk?.device} on ${name}, the blank disk of ${slot.path}, ${condition}`),
    ),
    ...(unknown.length === 0 ? [] : [`any blank disk in the agent.toml of ${listed(unknown)} ${condition}`]),
  ];
}
