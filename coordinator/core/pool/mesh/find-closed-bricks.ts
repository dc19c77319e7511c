// Finds brick ports that some servers cannot reach although they reach glusterd on the same server. Clients there would silently lose a
// copy of each file. A port is only checked while the brick listens on it, because it changes at each start.
import { valuesByKey } from '../../../../shared/lib/compare-text.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { bricksOf, type Cluster, serverNamed } from '../../cluster/cluster.ts';
import { listed } from '../../cluster/wording.ts';
import type { Evidence } from './evidence.ts';
import type { MeshConclusion } from './mesh-conclusion.ts';
import type { Witness } from './witness.ts';

export interface ClosedPort {
  readonly host: ServerName;
  readonly port: number;
  /** Those of the bricks that listen on it. */
  readonly volumes: readonly string[];
  readonly closedTo: readonly ServerName[];
  readonly openTo: readonly ServerName[];
}

/** The brick ports that are closed to some servers: one conclusion for each server and group of affected servers. */
export function findClosedBricks(cluster: Cluster, evidence: Evidence): MeshConclusion[] {
  const groups = Map.groupBy(
    closedPorts(cluster, evidence).flatMap((port) => withoutIdleClients(port, cluster)),
    ({ host, closedTo }) => `${host} ${closedTo.join(' ')}`,
  );
  return [...groups.values()].map(conclude);
}

/** A client probes the bricks of all volumes, but needs only those of the volumes that it mounts. */
function withoutIdleClients(port: ClosedPort, cluster: Cluster): ClosedPort[] {
  const closedTo = port.closedTo.filter((name) => {
    const host = serverNamed(cluster, name);
    return host?.role !== 'client' || mayMount(host.state.report, port.volumes);
  });
  return closedTo.length === 0 ? [] : [{ ...port, closedTo }];
}

/** A mount that is declared or in fstab counts too: the closed port may be what prevents it. */
function mayMount({ sections }: Report, volumes: readonly string[]): boolean {
  const mounted = seen(sections.mounts);
  if (mounted === null) return true;
  const declared = seen(sections.configuration)?.parts.mounts?.mounts ?? [];
  return [...mounted, ...declared, ...(seen(sections.unmounted) ?? [])].some(
    ({ volume }) => volume === null || volumes.includes(volume),
  );
}

type Listening = Pick<ClosedPort, 'host' | 'port' | 'volumes'>;

/** Every port that a brick listens on and that some server cannot reach, by server and port. */
export function closedPorts(cluster: Cluster, evidence: Evidence): ClosedPort[] {
  // Few servers have any, and the bricks of all others need no check.
  const hosts = new Set(withClosedPorts(evidence.about));
  for (const [host, reading] of evidence.own) if (reading.closed.length > 0) hosts.add(host);
  if (hosts.size === 0) return [];
  // Bricks may share a process and its port.
  const listening = new Map<string, Listening>();
  for (const { server, seen: brick } of cluster.volumes.flatMap(bricksOf)) {
    if (server === null || !hosts.has(server.name) || brick?.isUp !== true || brick.port === null) continue;
    const key = `${server.name}:${brick.port}`;
    const volumes = [...(listening.get(key)?.volumes ?? []), brick.volume];
    listening.set(key, { host: server.name, port: brick.port, volumes });
  }
  return valuesByKey(listening).flatMap((brick) => closedPort(brick, evidence));
}

function withClosedPorts(about: Evidence['about']): readonly ServerName[] {
  return [...about]
    .filter(([, witnesses]) => witnesses.some(({ reading }) => reading.closed.length > 0))
    .map(([host]) => host);
}

function closedPort({ host, port, volumes }: Listening, evidence: Evidence): ClosedPort[] {
  const own = evidence.own.get(host);
  const witnesses: Witness[] = [
    ...(evidence.about.get(host) ?? []),
    ...(own === undefined ? [] : [{ observer: host, reading: own }]),
  ].filter(({ reading }) => reading.reach === 'answers');
  const refusals = witnesses.flatMap(({ observer, reading }) =>
    reading.closed.filter((each) => each.port === port).map(({ result }) => ({ observer, result })),
  );
  const openTo = witnesses
    .filter(({ reading }) => reading.open.includes(port))
    .map(({ observer }) => observer);
  // Refused for all servers: the brick has just stopped or moved, and its own server will report that.
  const isSilent = refusals.some(({ result }) => result !== 'refused');
  if (refusals.length === 0 || (openTo.length === 0 && !isSilent)) return [];
  return [{ host, port, volumes, closedTo: refusals.map(({ observer }) => observer), openTo }];
}

function conclude(ports: readonly ClosedPort[]): MeshConclusion {
  const { host, closedTo, openTo } = ports[0] as ClosedPort;
  const who = listed(closedTo.map((name) => (name === host ? `${host} itself` : name)));
  const numbers = ports.map(({ port }) => String(port));
  const what = `the brick port${numbers.length === 1 ? '' : 's'} ${listed(numbers)} of ${host}`;
  // That a server reaches itself says nothing about a firewall between servers.
  const witnesses = openTo.filter((name) => name !== host);
  const others =
    witnesses.length === 0
      ? 'and no other server can'
      : `but ${witnesses.length > 4 ? counted(witnesses.length, 'other server') : listed(witnesses)} can`;
  const why =
    witnesses.length === 0
      ? `a firewall on ${host} drops incoming traffic to its bricks`
      : `a firewall on ${host}, or between the servers, blocks it for some of them`;
  const sentence = `${who} cannot reach ${what}, ${others}: ${why}`;
  const servers = [...new Set([host, ...closedTo])];
  return { code: 'brick-port-blocked', subject: host, servers, sentence };
}
