// Finds the glusterd that tells each mount about changes of its volume. The source of a mount names only the first one: its client process
// moves on to the next server whenever it loses the connection.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Mount } from '../../../../shared/lib/parse-mountinfo.ts';
import { glusterdPort } from '../../../../shared/model/mesh/roster.ts';
import { type MountConnections, mostEarlierClients } from '../../../../shared/model/report/gluster-mount.ts';
import { readSocketTables } from '../../host/look-at-ports.ts';
import { listFileLinks, listProcessesNamed, socketAt } from '../../host/open-files.ts';
import { parseRemoteEnds } from '../../host/parse-sockets.ts';

/** Returns the connections of `mounts` by mount point. Mounts are omitted if their process is unknown or reaches no brick. */
export type FindConnections = (
  mounts: readonly Pick<Mount, 'id' | 'mountPoint'>[],
) => Promise<ReadonlyMap<string, MountConnections>>;

interface Socket {
  readonly link: string;
  readonly inode: number;
}

interface Client {
  readonly pid: number;
  readonly mountPoint: string;
  readonly volume: string | undefined;
  readonly sockets: readonly Socket[];
}

interface Survey {
  readonly connections: ReadonlyMap<string, MountConnections>;
  /** The sockets of these connections. */
  readonly sockets: readonly Socket[];
  /** Whether every client process is connected to a glusterd and a brick. */
  readonly isComplete: boolean;
}

/** A survey reads all processes and sockets, so an incomplete one is repeated only at every third look. */
const looksPerSurvey = 3;

/** With these arguments, the connection to glusterd cannot be recognised by its port. */
const otherPort = /^--volfile-server(-port=|-transport=unix|=[^:]*:\d+$)/;

/** While all connections last, a look reads only two links for each mount. */
export function createConnectionFinder(procDirectory: string): FindConnections {
  let known: { readonly key: string; readonly survey: Survey; looks: number } | undefined;
  return async (mounts) => {
    if (mounts.length === 0) return new Map();
    const key = mounts.map(({ id, mountPoint }) => `${id} ${mountPoint}`).join('\0');
    if (known?.key !== key || isOutdated(known.survey, ++known.looks)) {
      const survey = await surveyClients(procDirectory, new Set(mounts.map(({ mountPoint }) => mountPoint)));
      known = { key, survey, looks: 0 };
    }
    return known.survey.connections;
  };
}

function isOutdated({ sockets, isComplete }: Survey, looks: number): boolean {
  return (
    (!isComplete && looks >= looksPerSurvey) || sockets.some(({ link, inode }) => socketAt(link) !== inode)
  );
}

async function surveyClients(procDirectory: string, mountPoints: ReadonlySet<string>): Promise<Survey> {
  const clients = await findClients(procDirectory, mountPoints);
  const inodes = new Set(clients.flatMap(({ sockets }) => sockets).map(({ inode }) => inode));
  const ends = parseRemoteEnds(await readSocketTables(procDirectory), inodes);
  const connections = new Map<string, MountConnections>();
  const sockets: Socket[] = [];
  for (const { pid, mountPoint, sockets: own } of clients.toReversed()) {
    const connected = own.flatMap((socket) => {
      const end = ends.get(socket.inode);
      return end === undefined ? [] : { ...socket, ...end };
    });
    const glusterd = connected.find(({ port }) => port === glusterdPort);
    const brick = connected.find(({ port }) => port !== glusterdPort);
    if (brick === undefined) continue;
    const found = { glusterd: glusterd?.address ?? null, brick: brick.address };
    const newest = connections.get(mountPoint);
    const earlier = [found, ...(newest?.earlier ?? [])].slice(0, mostEarlierClients);
    connections.set(mountPoint, newest === undefined ? { ...found, pid } : { ...newest, earlier });
    sockets.push(brick, ...(glusterd === undefined ? [] : [glusterd]));
  }
  return { connections, sockets, isComplete: sockets.length === 2 * clients.length };
}

/** The client processes of these mount points, usually oldest first. Those of a volume that another one has replaced are left out. */
async function findClients(procDirectory: string, mountPoints: ReadonlySet<string>): Promise<Client[]> {
  const clients: Client[] = [];
  for (const pid of listProcessesNamed(procDirectory, 'glusterfs')) {
    const commandLine = await readFile(join(procDirectory, `${pid}`, 'cmdline'), 'utf8').catch(() => '');
    const words = commandLine.split('\0');
    const mountPoint = words.findLast((word) => mountPoints.has(word));
    if (mountPoint === undefined || words.some((word) => otherPort.test(word))) continue;
    const sockets = [...listFileLinks(procDirectory, pid)].flatMap((link) => {
      const inode = socketAt(link);
      return inode === null ? [] : { link, inode };
    });
    const volume = /--volfile-id[=\0]\/?([\w-]+)/.exec(commandLine)?.[1];
    clients.push({ pid, mountPoint, volume, sockets });
  }
  const volumes = new Map(clients.map(({ mountPoint, volume }) => [mountPoint, volume]));
  return clients.filter(({ mountPoint, volume }) => volume === volumes.get(mountPoint));
}
