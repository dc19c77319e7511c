// Writes the inquiries about the ports of future bricks: for plans that are about to add bricks, and as a routine for the warning.
import {
  type BrickRange,
  mostJudgedClients,
  mostPortTargets,
  mostSampledPorts,
  type PortInquiry,
  type PortTarget,
} from '../../../shared/model/mesh/port-check.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { isAdding, isPlacing } from '../../../shared/model/plan/step.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { bricksOf, type Cluster, type ClusterServer, onlineServers } from '../cluster/cluster.ts';
import { freePortsIn } from '../pool/free-ports.ts';
import { glusterHosts } from '../pool/gluster-hosts.ts';
import { poolOf } from '../pool/pool.ts';
import { missedNewBricks } from './missed-new-bricks.ts';
import {
  arePortsChecked,
  type Client,
  checksPorts,
  clientsUsing,
  needsOfStep,
  onlineAmong,
  type PortNeed,
  probersOf,
  rangeOf,
} from './port-needs.ts';

export type PortInquiries = Map<ServerName, PortInquiry>;

/** In a larger pool, the hosts share the servers among them, because a firewall usually treats them alike. A plan checks all pairs. */
const mostRoutineTargets = 8;
/** The ports that a routine check leaves for bricks that start meanwhile. */
const routineReserve = 8;

/** The index of the first other step that is not done. */
export function nextChangeOf({ plan, steps }: PlanRecord): number {
  return plan.steps.findIndex((step, at) => steps[at]?.status !== 'done' && !isPlacing(step));
}

/** For the running plans `records`. If clients seem to miss the bricks that one has added, the servers look at their connections again. */
export function inquiriesForPlans(records: readonly PlanRecord[], cluster: Cluster): PortInquiries {
  const needs = records.flatMap((record) => {
    const at = nextChangeOf(record);
    const step = record.steps[at]?.status === 'waiting' ? record.plan.steps[at] : undefined;
    return step !== undefined && isAdding(step) ? needsOfStep(step, cluster) : [];
  });
  const inquiries = writeInquiries(needs, { askedAt: cluster.now, isRoutine: false }, mostPortTargets);
  const holders = records.flatMap((record) => {
    const volume = missedNewBricks(record, cluster)?.volume;
    return volume === undefined ? [] : bricksOf(volume).flatMap(({ server }) => server ?? []);
  });
  for (const { name } of holders.filter(checksPorts)) {
    const nothing = { askedAt: cluster.now, isRoutine: false, targets: [], clients: [] };
    inquiries.set(name, { ...(inquiries.get(name) ?? nothing), wantsConnections: true });
  }
  return inquiries;
}

/** Each server of a pool with volumes must be reached by the others, and by the clients of its bricks. Unneeded hosts forget their last check. */
export function routineInquiries(cluster: Cluster): PortInquiries {
  const volumes = cluster.volumes.filter(arePortsChecked);
  const hostOf = ({ name }: ClusterServer) => glusterHosts(cluster.servers).get(name)?.[0] ?? name;
  const clientsAt = new Map<ClusterServer | null, Map<string, Client>>();
  for (const volume of volumes) {
    const clients = clientsUsing(volume, cluster);
    for (const { server, brick } of clients.length === 0 ? [] : bricksOf(volume)) {
      const known = clientsAt.get(server) ?? new Map<string, Client>();
      // Only the main host of a server is probed, and the client may not be in its network.
      const isMain = server !== null && hostOf(server) === brick.host;
      for (const client of clients)
        known.set(client.name, isMain ? client : (known.get(client.name) ?? { ...client, prober: null }));
      clientsAt.set(server, known);
    }
  }
  const needs = [...new Set(volumes.map((volume) => poolOf(cluster, volume)))].flatMap((pool) => {
    const servers = onlineAmong(pool);
    return servers.map((target): PortNeed => {
      const clients = [...(clientsAt.get(target)?.values() ?? [])];
      return { target, host: hostOf(target), adding: routineReserve, servers, clients };
    });
  });
  const asked = { askedAt: cluster.now, isRoutine: true };
  const inquiries = writeInquiries(needs, asked, mostRoutineTargets);
  for (const { name, state } of onlineServers(cluster)) {
    const hasResults = state.report.portChecks?.some(({ targets }) => targets.length > 0);
    if (hasResults && !inquiries.has(name)) inquiries.set(name, { ...asked, targets: [], clients: [] });
  }
  return inquiries;
}

function writeInquiries(
  needs: readonly PortNeed[],
  asked: Pick<PortInquiry, 'askedAt' | 'isRoutine'>,
  mostTargets: number,
): PortInquiries {
  const byTarget = Map.groupBy(needs, ({ target }) => target);
  const wanted = new Map<ClusterServer, Map<string, PortTarget>>();
  for (const [server, own] of byTarget) {
    const range = rangeOf(server);
    if (range === undefined || !checksPorts(server)) continue;
    const adding = own.reduce((sum, need) => sum + need.adding, 0);
    const sample = sampleOf(server, range, adding);
    for (const need of own) {
      const target = { server: server.name, host: need.host, range, ...sample };
      for (const prober of probersOf(need))
        wanted.set(prober, (wanted.get(prober) ?? new Map()).set(need.host, target));
    }
  }
  return new Map(
    [...wanted].map(([prober, all], turn) => {
      const targets = shareOf([...all.values()], prober.name, turn, mostTargets);
      const clients = judgedAddresses((byTarget.get(prober) ?? []).flatMap((need) => need.clients));
      return [prober.name, { ...asked, targets, clients }];
    }),
  );
}

/** At most `most` of `targets`, which differ with the `turn` of the prober. A server is always its own target, because that makes it listen. */
function shareOf(
  targets: readonly PortTarget[],
  prober: ServerName,
  turn: number,
  most: number,
): PortTarget[] {
  const others = targets.filter(({ server }) => server !== prober);
  const start = turn % Math.max(1, others.length);
  const own = targets.filter(({ server }) => server === prober);
  return [...own, ...others.slice(start), ...others.slice(0, start)].slice(0, most);
}

/** Those without a probe come first. */
export function judgedAddresses(clients: readonly Client[]): string[] {
  const sorted = clients.toSorted((a, b) => Number(a.prober !== null) - Number(b.prober !== null));
  return [...new Set(sorted.flatMap(({ addresses }) => addresses))].slice(0, mostJudgedClients);
}

/**
 * Both ends of the range and evenly spaced ports between them, without those of bricks, which a narrow firewall allows. It is always the
 * same, or a plan would try until it misses the closed part. glusterd skips a port that is held, so half of the spare ones stay free.
 */
export function sampleOf(
  { state: { report } }: ClusterServer,
  { first, last }: BrickRange,
  adding: number,
): Pick<PortTarget, 'ports' | 'held'> {
  const used = new Set((seen(report.sections.ports) ?? []).map(({ port }) => port));
  const nextFree = (port: number, step: number): number => {
    let free = port;
    while (used.has(free)) free += step;
    return free;
  };
  const gaps = mostSampledPorts - 1;
  const spaced = Array.from({ length: gaps }, (_, at) => first + Math.floor((at * (last - first)) / gaps));
  const all = [nextFree(last, -1), ...spaced.map((port) => nextFree(port, 1))];
  const isInRange = (port: number): boolean => first <= port && port <= last;
  const ports = [...new Set(all.filter(isInRange))];
  const free = Math.min(freePortsIn(report), last - first + 1 - [...used].filter(isInRange).length);
  return { ports, held: ports.slice(0, Math.max(0, Math.floor((free - adding) / 2))) };
}
