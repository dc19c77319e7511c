// Findings about the ports that bricks may get, and about clients that have not followed an expansion.
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { glusterdPort } from '../../../../shared/model/mesh/roster.ts';
import type { RangeBlock } from '../../../../shared/model/report/firewall.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { lastingMissed } from '../../clients/cut-off-clients.ts';
import { type Cluster, type ClusterServer, onlineServers } from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import { plansOfKind } from '../../growth/past-growths.ts';
import { glusterHosts } from '../../pool/gluster-hosts.ts';
import {
  between,
  checksOf,
  describeProbes,
  describeRangeBlock,
  failedProbe,
  hasReached,
  rangeBlocksOn,
} from '../../reach/closed-ranges.ts';
import { missedNewBricks } from '../../reach/missed-new-bricks.ts';
import { addressesOf } from '../../reach/port-needs.ts';
import { makeFinding } from '../make-finding.ts';

/** The maximum number of rules in a sentence. */
const mostNamed = 2;

export function portFindings(state: State, cluster: Cluster): Finding[] {
  return [...findClosedRanges(cluster), ...findMissedBricks(state, cluster)];
}

/** Rules that drop the traffic of running bricks have their own finding, and explain the failed probes of their host. */
function findClosedRanges(cluster: Cluster): Finding[] {
  const online = onlineServers(cluster);
  const certainOn = (server: ClusterServer) =>
    rangeBlocksOn(server).filter((block) => block.isCertain && !isRefuted(block, server, cluster));
  const nameOf = (peer: string): string =>
    online.find((each) => addressesOf(each).includes(peer))?.name ?? peer;
  const byRules = online.flatMap((server) => {
    const blocks = certainOn(server).slice(0, mostNamed);
    if (blocks.length === 0 || dropsTraffic(server)) return [];
    const words = blocks.map((block) => describeRangeBlock(server.name, block, block.peers.map(nameOf)));
    return closedRange(server, words.join('; '));
  });
  const isUnexplained = (server: ClusterServer) => certainOn(server).length === 0 && !dropsTraffic(server);
  const probers = online.filter((server) => hasFailedProbes(server) && isUnexplained(server));
  const byProbes = (probers.length === 0 ? [] : online.filter(isUnexplained)).flatMap((target) => {
    const host = glusterHosts(cluster.servers).get(target.name)?.[0] ?? target.name;
    // The mesh reports a server that is not reached at all.
    const failed = probers
      .flatMap((prober) => failedProbe(prober, target, host))
      .filter(({ ports }) => !ports.includes(glusterdPort));
    if (failed.length === 0) return [];
    const [suspect] = rangeBlocksOn(target);
    const why = suspect
      ? describeRangeBlock(target.name, { ...suspect, isCertain: false }, suspect.peers.map(nameOf))
      : between;
    return closedRange(target, `${describeProbes(failed, host)}; ${why}`);
  });
  return [...byRules, ...byProbes];
}

/** Whether probes have passed `block`, a rule of `server`, on all its paths. */
function isRefuted({ way, peers, ports }: RangeBlock, server: ClusterServer, cluster: Cluster): boolean {
  const hostsOf = ({ name }: ClusterServer): readonly string[] =>
    glusterHosts(cluster.servers).get(name) ?? [name];
  const reaches = (prober: ClusterServer) =>
    hostsOf(server).every((host) => hasReached(prober, server, host, ports));
  if (way === 'loopback') return reaches(server);
  return peers.every((peer) =>
    onlineServers(cluster).some((other) =>
      way === 'in'
        ? addressesOf(other).includes(peer) && reaches(other)
        : hostsOf(other).includes(peer) && hasReached(server, other, peer, ports),
    ),
  );
}

function closedRange({ name }: ClusterServer, why: string): Finding {
  return makeFinding('brick-range-closed', name, `new or restarted bricks may be unreachable: ${why}`);
}

function dropsTraffic({ state }: ClusterServer): boolean {
  return seen(state.report.sections.firewall)?.blocks.some(({ isCertain }) => isCertain) === true;
}

function hasFailedProbes(server: ClusterServer): boolean {
  return checksOf(server).some(({ targets }) => targets.some(({ failed }) => failed.length > 0));
}

/**
 * Until the newest expansion is done. A client that is cut off later has another finding. Only a running plan has the servers look at once,
 * so afterwards a client that is just mounting would seem to miss bricks.
 */
function findMissedBricks(state: State, cluster: Cluster): Finding[] {
  return cluster.volumes.flatMap((volume) => {
    const [newest] = plansOfKind(state, volume.volume, 'grow')
      .filter(({ startedAt }) => startedAt !== null)
      .sort((a, b) => (b.startedAt ?? 0) - (a.startedAt ?? 0));
    if (newest === undefined || newest.status === 'done') return [];
    const lasting =
      newest.status === 'running' ? undefined : lastingMissed(state.cutOffSince ?? {}, cluster, volume);
    const missed = missedNewBricks(newest, cluster, lasting);
    const { name } = volume.volume;
    return missed === null
      ? []
      : makeFinding('new-bricks-unreached', name, missed.sentence, { VOLUME: name });
  });
}
