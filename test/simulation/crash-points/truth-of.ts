// Describes the actual state of a pool: the disks with all file names, and the volumes, tasks and peers of each glusterd. Differences
// between runs that have no meaning are left out: times and IDs of tasks, IDs of created volumes, and Mortar's own files. The number of
// changes of a volume is left out too, because accepted changes are compared separately.
import type { DirectoryNode, DiskNode } from '../gluster/disk.ts';
import type { Machine } from '../gluster/machine.ts';
import type { SimulatedPool } from '../gluster/pool.ts';

/** Returns a description of `pool`, which is equal for two pools in the same state. */
export function truthOf(pool: SimulatedPool): unknown {
  const configs = pool.servers.flatMap(({ daemon }) => [...daemon.volumes.values()]);
  const ids = new Map(configs.map(({ id, name }) => [id, `that of ${name}`]));
  return pool.servers.map(({ name, daemon }) => ({
    name,
    disks: daemon.machine.disks.map(({ device, type, sizeBytes, isHalfMade, root }) => ({
      device,
      type,
      sizeBytes,
      isHalfMade,
      names: namesIn(root, '').map((each) => withoutUuids(withoutIds(each, ids), daemon.machine)),
    })),
    mounts: daemon.machine.mounts.map(({ mountPoint, disk }) => `${disk.device} on ${mountPoint}`).sort(),
    glusterd: { isEnabled: daemon.isEnabled, isRunning: daemon.isRunning },
    volumes: [...daemon.volumes.values()].map((config) => ({
      ...config,
      id: ids.get(config.id),
      version: null,
    })),
    tasks: [...daemon.tasks].map(([volume, { kind, status }]) => ({ volume, kind, status })),
    peers: daemon.peers,
    files: pool.clients.judge('vol1'),
  }));
}

/** A brick contains the ID of its volume. */
function withoutIds(each: Entry, ids: ReadonlyMap<string, string>): Entry {
  const { xattrs } = each;
  if (xattrs === undefined) return each;
  return { ...each, xattrs: xattrs.map(([key, value]) => [key, ids.get(value) ?? value]) };
}

/** A formatted disk has a different UUID in each run; the unit that mounts it must have the same UUID. */
function withoutUuids(each: Entry, { disks }: Machine): Entry {
  const { text } = each;
  if (text === undefined) return each;
  const named = disks.reduce(
    (words, { uuid, device }) => (uuid === null ? words : words.replaceAll(uuid, `that of ${device}`)),
    // The name of a device unit has the UUID with escaped dashes.
    text.replaceAll('\\x2d', '-'),
  );
  return { ...each, text: named };
}

interface Entry {
  path: string;
  kind: DiskNode['kind'];
  mode: number;
  text?: string;
  xattrs?: [string, string][];
}

function namesIn(directory: DirectoryNode, path: string): Entry[] {
  return [...directory.entries]
    .map(([name, node]) => [`${path}/${name}`, node] as const)
    .filter(([each]) => !others.test(each))
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .flatMap(([each, node]) => describe(each, node));
}

function describe(path: string, node: DiskNode): Entry[] {
  const own = { path, kind: node.kind, mode: node.mode };
  return node.kind === 'file'
    ? [{ ...own, text: node.text }]
    : [{ ...own, xattrs: [...node.xattrs] }, ...namesIn(node, path)];
}

/**
 * Task files contain IDs. Mortar's own files are its memory, which is tested through its responses. An interrupted write leaves a hidden
 * file that no program reads.
 */
const others = /^\/var\/lib\/(mortar|glusterd)(\/|$)|\/\.[^/]+\.tmp$/;
