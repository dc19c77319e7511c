// Adds blank disks and mounted filesystems to the declaration, as an operator would in cluster.toml. The result passes the checks of any
// declaration, and the server checks each disk again before it formats it.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { isWithin } from '../../../shared/lib/mount-table.ts';
import { declarationProblems } from '../../../shared/model/declared/declaration-problems.ts';
import {
  type DeclaredCluster,
  type DeclaredServer,
  emptyCluster,
  machinesOf,
  namesOf,
} from '../../../shared/model/declared/declared-cluster.ts';
import { type DeclaredDisk, slotsOf } from '../../../shared/model/declared/declared-disks.ts';
import type { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { leastDiskBytes, type SeenDisk } from '../../../shared/model/report/disk.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import { mostSlots } from '../../../shared/model/report/offered-slot.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { type Cluster, type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { slotsOfServer } from '../cluster/cluster-index.ts';
import { disksOf, findDisk, freeDisks, slotsOn } from '../cluster/disks/server-disks.ts';
import type { State } from '../cluster/state.ts';
import { noSuchServer } from '../cluster/unknown-names.ts';
import { listed } from '../cluster/wording.ts';
import { isInPool, largestPool } from '../goals/plan-pool.ts';
import type { DeclarationChange } from './declaration-change.ts';
import { exportMachine } from './export-machine.ts';
import { fitting } from './refuse-disks.ts';

export interface WantedDisk {
  readonly server: ServerName;
  /** A path, a name such as `sdb`, a serial number, or the mount point of a filesystem. */
  readonly device: string;
  readonly mount?: AbsolutePath;
}

export interface DeclaredDisks {
  readonly cluster: DeclaredCluster;
  /** The subjects of the work that follows. A server that is declared for the first time also joins the pool. */
  readonly only: readonly string[];
  readonly slots: { server: ServerName; path: AbsolutePath }[];
  /** What else follows for the servers that are declared for the first time. */
  readonly sideEffects: readonly DeclarationChange[];
}

interface NewSlot {
  readonly machine: DeclaredServer;
  readonly path: AbsolutePath;
}

interface Refusal {
  readonly why: string;
  readonly code?: 'not-found';
}

/** The second is for servers on which the first is a slot itself. */
const mountParents = ['/bricks', '/srv/bricks'] as const;

/** The declaration with all `wanted` disks, or why one of them is refused. */
export function declareDisks(
  state: State,
  cluster: Cluster,
  wanted: readonly WantedDisk[],
): DeclaredDisks | Refusal {
  let declared = state.declaration?.cluster ?? emptyCluster;
  const slots: DeclaredDisks['slots'] = [];
  const taken = new Set<string>();
  for (const { server: name, device, mount } of wanted) {
    const server = serverNamed(cluster, name);
    if (server === undefined) return { code: 'not-found', why: noSuchServer({ state, cluster }, name) };
    const found = findNamed(server, device, cluster);
    if ('why' in found) return found;
    const isMounted = 'mountPoint' in found;
    const subject = `${name}:${isMounted ? found.mountPoint : found.device}`;
    if (taken.has(subject)) return { why: `${subject} is listed twice` };
    taken.add(subject);
    const known = declared.servers.find((each) => each.name === name);
    const machine = known ?? declareServer(server, declared, cluster);
    if ('why' in machine) return machine;
    const added = isMounted
      ? withFilesystem(machine, found, mount, server, cluster)
      : withDisk(machine, found, mount, server, cluster);
    if ('why' in added) return { why: `cannot add ${subject}: ${added.why}` };
    const { servers } = declared;
    declared = {
      ...declared,
      servers: known ? servers.with(servers.indexOf(known), added.machine) : [...servers, added.machine],
    };
    slots.push({ server: name, path: added.path });
  }
  const isJoining = cluster.servers.some(
    (each) => !isInPool(each) && slots.some(({ server }) => server === each.name),
  );
  if (isJoining) declared = withServers(declared, largestPool(state, cluster), cluster);
  const [problem] = declarationProblems(declared);
  if (problem !== undefined) return { why: problem.sentence };
  const newServers = declared.servers.slice(state.declaration?.cluster.servers.length ?? 0);
  const only = slots
    .map(({ server, path }) => `${server}:${path}`)
    .concat(newServers.length > 0 ? 'pool' : []);
  const sideEffects = newServers.map(
    ({ name }): DeclarationChange => ({
      kind: 'add',
      subject: name,
      sentence: `from now on, Mortar keeps the names of all declared hosts in /etc/hosts of ${name}`,
    }),
  );
  return { cluster: declared, only, slots, sideEffects };
}

/** A new server and the pool that it joins must resolve each other's names. Servers without a certain address are left out. */
export function withServers(
  before: DeclaredCluster,
  servers: readonly ClusterServer[],
  cluster: Cluster,
): DeclaredCluster {
  let declared = before;
  for (const server of servers) {
    if (machinesOf(declared).some((each) => namesOf(each).includes(server.name))) continue;
    const machine = declareServer(server, declared, cluster);
    if (!('why' in machine)) declared = { ...declared, servers: [...declared.servers, machine] };
  }
  return declared;
}

function findNamed(server: ClusterServer, word: string, cluster: Cluster): SeenDisk | Filesystem | Refusal {
  const { name, isFresh, role, state } = server;
  if (role !== 'server') return { why: `${name} is a client: declare it as a server in cluster.toml first` };
  if (!isFresh) return { why: `${name} is offline, so its disks cannot be checked` };
  const { inventory, slots } = state.report.sections;
  if (seen(inventory) === null || seen(slots) === null)
    return { why: `the disks of ${name} are unknown; see: mortar servers ${name}` };
  const path = word.replace(/(?<=.)\/+$/, '');
  const filesystem = server.filesystems.find(({ mountPoint }) => mountPoint === path);
  if (filesystem !== undefined) return filesystem;
  const named = disksOf(server).filter(
    ({ device, links, serials }) =>
      device === `/dev/${word}` || [device, ...links, ...serials].includes(word),
  );
  if (named.length > 1)
    return { why: `${listDevices(named)} of ${name} have the serial number ${word}: use the path` };
  const blank = listDevices(freeDisks(server, cluster)) || 'none';
  const what = /^\/(?!dev\/)/.test(word) ? 'filesystem for bricks mounted on' : 'disk';
  return named[0] ?? { code: 'not-found', why: `${name} has no ${what} ${word}; blank there: ${blank}` };
}

function withDisk(
  machine: DeclaredServer,
  disk: SeenDisk,
  mount: AbsolutePath | undefined,
  server: ClusterServer,
  cluster: Cluster,
): NewSlot | Refusal {
  const why = whyNotAdded(disk, machine, server, cluster);
  const path = why === null ? chooseMount(mount, machine, server, cluster) : { why };
  if (typeof path !== 'string') return path;
  const disks = [...(machine.disks ?? []), { ...marksOf(disk, server), mount: path }];
  return { machine: { ...machine, disks }, path };
}

/** Offers a mounted filesystem as it is. */
function withFilesystem(
  machine: DeclaredServer,
  { mountPoint: path, isRoot, isReadOnly }: Filesystem,
  mount: AbsolutePath | undefined,
  server: ClusterServer,
  cluster: Cluster,
): NewSlot | Refusal {
  if (mount !== undefined) return { why: 'it is mounted already, so it takes no other mount point' };
  if (isRoot) return { why: 'it is the root filesystem, which needs a root_slot' };
  const offered = [...slotsOf(machine), ...slotsOfServer(cluster, server.name).map(({ slot }) => slot)];
  const slot = offered.find(({ mountPoint }) => mountPoint === path);
  if (slot !== undefined) return { why: `it already belongs to the slot ${slot.path}` };
  if (isReadOnly) return { why: 'it is mounted read-only' };
  return { machine: { ...machine, slots: [...(machine.slots ?? []), path] }, path };
}

function listDevices(disks: readonly SeenDisk[]): string {
  return listed(disks.map(({ device }) => device));
}

/** With the names and addresses that it has now. Its other slots stay in its agent.toml. */
function declareServer(
  server: ClusterServer,
  declared: DeclaredCluster,
  cluster: Cluster,
): DeclaredServer | Refusal {
  const machine = exportMachine(server, cluster, new Set(machinesOf(declared).flatMap(namesOf)));
  return 'why' in machine ? { why: `declare ${server.name} in cluster.toml first: ${machine.why}` } : machine;
}

function whyNotAdded(
  disk: SeenDisk,
  { disks = [] }: DeclaredServer,
  server: ClusterServer,
  cluster: Cluster,
): string | null {
  const slot =
    slotsOn(server, disk, cluster)[0]?.slot.path ??
    disks.find((each) => fitting(each, [disk]).length > 0)?.mount;
  if (slot !== undefined) return `it already belongs to the slot ${slot}`;
  if (disk.isBlank !== true) return `Mortar formats only blank disks, and ${disk.sentence}`;
  if (disk.smart?.health === 'failing') return 'it fails its SMART check';
  if (disk.sizeBytes < leastDiskBytes) return `XFS requires ${formatBytes(leastDiskBytes)}`;
  return disks.length < mostSlots ? null : `a server can have at most ${mostSlots} declared disks`;
}

/** `wanted`, or else the first free one of /bricks/disk1, /bricks/disk2 and so on. */
function chooseMount(
  wanted: AbsolutePath | undefined,
  machine: DeclaredServer,
  server: ClusterServer,
  cluster: Cluster,
): AbsolutePath | Refusal {
  const { bricks, filesystems } = server.state.report.sections;
  const places = [
    ...slotsOf(machine),
    ...slotsOfServer(cluster, server.name).map(({ slot }) => slot),
    ...(seen(bricks) ?? []),
  ];
  const obstacleTo = (mount: string): string | undefined =>
    places.find(({ path }) => isWithin(path, mount) || isWithin(mount, path))?.path ??
    seen(filesystems)?.find(({ mountPoint }) => isWithin(mountPoint, mount))?.mountPoint;
  if (wanted !== undefined) {
    const obstacle = obstacleTo(wanted);
    return obstacle === undefined ? wanted : { why: `${obstacle} is in use; choose another mount point` };
  }
  const usual = mountParents.flatMap((parent) =>
    Array.from({ length: mostSlots }, (_, at) => `${parent}/disk${at + 1}` as AbsolutePath),
  );
  return (
    usual.find((mount) => obstacleTo(mount) === undefined) ?? {
      why: `${listed(mountParents)} are in use; choose a mount point`,
    }
  );
}

/** `declared` with the disk that `step` has formatted instead of the one at its mount point; the same object if none is declared there. */
export function withSwappedDisk(
  declared: DeclaredCluster,
  step: StepOf<'format-disk'>,
  cluster: Cluster,
): DeclaredCluster {
  const machine = declared.servers.find(({ name }) => name === step.server);
  const old = machine?.disks?.find(({ mount }) => mount === step.mountPoint);
  if (machine === undefined || old === undefined) return declared;
  const server = serverNamed(cluster, step.server);
  const seen = server && findDisk(server, step);
  const { device, serial, sizeBytes: size } = step;
  const marks = seen ? marksOf(seen, server) : serial === null ? { device, size } : { serial };
  const disk = { ...marks, mount: old.mount, ...(old.wsync !== undefined && { wsync: old.wsync }) };
  const changed = { ...machine, disks: (machine.disks ?? []).map((each) => (each === old ? disk : each)) };
  return { ...declared, servers: declared.servers.map((each) => (each === machine ? changed : each)) };
}

/** The most lasting way to identify `disk`: a kernel name can change at a reboot, and NVMe namespaces share a serial number. */
function marksOf(disk: SeenDisk, server: ClusterServer): Omit<DeclaredDisk, 'mount'> {
  const others = disksOf(server).flatMap((each) => (each === disk ? [] : each.serials));
  const serial = disk.serials.find((each) => !others.includes(each));
  if (serial !== undefined) return { serial };
  const link = disk.links.find((path) => /^[\w/.:+@-]{1,200}$/.test(path));
  return link === undefined ? { device: disk.device, size: disk.sizeBytes } : { device: link };
}
