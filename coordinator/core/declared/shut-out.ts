// Finds machines that use Gluster now and that a new firewall declaration would block. Existing connections persist until the next
// reconnect, so the effect would not show on the day of the change. Blocking a member of the pool is refused; blocking a client is
// reported.

import { isLoopbackAddress } from '../../../shared/lib/ip-address.ts';
import { isWithinNetwork, parseNetwork } from '../../../shared/lib/ip-network.ts';
import type { PlacedProblem } from '../../../shared/lib/json-pointer.ts';
import {
  type DeclaredCluster,
  machinesOf,
  namesOf,
} from '../../../shared/model/declared/declared-cluster.ts';
import { hasFailed, seen } from '../../../shared/model/report/section.ts';
import { type Cluster, type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { listed, listNames } from '../cluster/wording.ts';
import { compileFirewall } from '../configuration/firewall-allow-list.ts';
import { glusterHosts } from '../pool/gluster-hosts.ts';
import { addressesOfHost, answersByName, resolvedNames } from '../pool/resolved-names.ts';
import type { DeclarationChange } from './declaration-change.ts';

export interface ShutOut {
  readonly problems: readonly PlacedProblem[];
  readonly changes: readonly DeclarationChange[];
}

/** The members of the pool and connected clients that `before` lets in and `after` does not. */
export function findShutOut(
  before: DeclaredCluster | null,
  after: DeclaredCluster,
  cluster: Cluster,
): ShutOut {
  const [allowedBefore, allowed] = [allowedBy(before), allowedBy(after)];
  if (allowed === undefined) return { problems: [], changes: [] };
  const [old, now] = [lettingIn(allowedBefore), lettingIn(allowed)];
  const known = new Set(before?.servers.map(({ name }) => name));
  // These are let in by their declared addresses, which may replace those that they use now.
  const declared = new Set<string>(machinesOf(after).flatMap(namesOf));
  /** The servers that each client address is connected to. */
  const clients = new Map<string, string[]>();
  const members = new Map<string, readonly string[]>();
  const ofMembers = new Set<string>();
  for (const { name } of after.servers) {
    const server = serverNamed(cluster, name);
    if (server?.isFresh !== true) continue;
    const own = seen(server.state.report.sections.addresses) ?? [];
    const isShutOut = (address: string): boolean =>
      !own.includes(address) && !now(address) && (!known.has(name) || old(address));
    for (const { hostNames, addresses } of membersSeenBy(server)) {
      for (const address of addresses) ofMembers.add(address);
      const isNamed = hostNames.some((host) => declared.has(host));
      if (!isNamed && addresses.length > 0 && addresses.every(isShutOut))
        members.set(listed(hostNames), addresses);
    }
    for (const address of connectedTo(server))
      if (isShutOut(address)) clients.set(address, [...(clients.get(address) ?? []), name]);
  }
  for (const address of ofMembers) clients.delete(address);
  const blocked = [...clients].map(
    ([address, servers]) =>
      `${address} is connected to Gluster on ${listed(servers)}, and will be blocked the next time it connects`,
  );
  const storage = undeclaredStorage(after, cluster).filter(({ address }) => old(address) && !now(address));
  const isStricter = allowedBefore === undefined || !new Set(allowedBefore).isSubsetOf(new Set(allowed));
  const restricted = after.servers.filter(({ name }) => isStricter || !known.has(name));
  return {
    problems: [
      ...storage.map(({ problem }) => problem),
      ...[...members]
        .filter(([, addresses]) => !storage.some(({ address }) => addresses.includes(address)))
        .map(([peer, addresses]) => ({
          pointer: '/firewall',
          sentence: `${peer} (${listed(addresses)}) is in the pool and would be blocked: declare it, or add its address to firewall.allow`,
        })),
    ],
    changes: [...blocked, ...describeUnchecked(restricted, cluster)].map((sentence) => ({
      kind: 'remove',
      subject: 'firewall',
      sentence,
    })),
  };
}

/** The addresses of declared servers that GlusterFS uses under a host whose address the declaration does not set. */
function undeclaredStorage(
  declared: DeclaredCluster,
  cluster: Cluster,
): { address: string; problem: PlacedProblem }[] {
  return declared.servers.flatMap((machine, index) => {
    const own = seen(serverNamed(cluster, machine.name)?.state.report.sections.addresses) ?? [];
    const used = (glusterHosts(cluster.servers).get(machine.name) ?? [])
      .filter((host) => !namesOf(machine).some((name) => name === host))
      .flatMap((host) => addressesOfHost(resolvedNames(cluster), host));
    return own
      .filter((address) => used.includes(address))
      .map((address) => {
        const sentence = `GlusterFS uses the address ${address} of ${machine.name}, which the firewall would block: declare it as storage_address, or add it to firewall.allow`;
        return { address, problem: { pointer: `/servers/${index}`, sentence } };
      });
  });
}

/** Warns of the servers whose peers or clients are unknown, if their rules become stricter. A refusal could prevent the repair of a firewall. */
function describeUnchecked(restricted: DeclaredCluster['servers'], cluster: Cluster): string[] {
  const unknown = restricted.filter(({ name }) => {
    const server = serverNamed(cluster, name);
    if (server === undefined) return false;
    const { names, ports, gluster } = server.state.report.sections;
    return (
      !server.isFresh ||
      hasFailed(names) ||
      hasFailed(ports) ||
      (hasFailed(gluster) && server.bricks.length > 0)
    );
  });
  return unknown.length === 0
    ? []
    : [
        `no data about the peers or clients of ${listNames(unknown)}: those that are neither declared nor in firewall.allow will be blocked`,
      ];
}

/** The networks that the servers of `declared` let in; undefined if Mortar does not manage the firewall. */
function allowedBy(declared: DeclaredCluster | null): readonly string[] | undefined {
  const [server] = declared?.servers ?? [];
  return declared === null || server === undefined
    ? undefined
    : compileFirewall(declared)(server.name)?.allow;
}

/** Whether an address is in the `allowed` networks. Without a firewall, all addresses are. */
function lettingIn(allowed: readonly string[] | undefined): (address: string) => boolean {
  if (allowed === undefined) return () => true;
  const networks = allowed.flatMap((text) => parseNetwork(text) ?? []);
  const answers = new Map<string, boolean>();
  return (address) => {
    const known = answers.get(address);
    if (known !== undefined) return known;
    const one = parseNetwork(address);
    const isIn = one === null || networks.some((network) => isWithinNetwork(one, network));
    answers.set(address, isIn);
    return isIn;
  };
}

/** The other members of its pool, each with the addresses of its names on `server`. */
function membersSeenBy({ gluster, state }: ClusterServer): { hostNames: string[]; addresses: string[] }[] {
  const answers = answersByName(seen(state.report.sections.names) ?? []);
  return (gluster?.peers ?? []).map(({ hostNames }) => {
    const addresses = hostNames.flatMap((host) => answers.get(host)?.addresses ?? []);
    return { hostNames, addresses: addresses.filter((address) => !isLoopbackAddress(address)) };
  });
}

function connectedTo({ state }: ClusterServer): Set<string> {
  const ports = (seen(state.report.sections.ports) ?? []).filter((port) => port.process !== 'ganesha.nfsd');
  return new Set(ports.flatMap(({ connected = [] }) => connected));
}
