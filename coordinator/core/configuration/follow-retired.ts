// Keeps the list of retired servers that may still run. A server enters it together with the step that detaches it, while its last report
// is still known. An address leaves it for good once another host has it.

import { normalizeAddress, whyUnreachable } from '../../../shared/lib/ip-address.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import {
  mostRetired,
  mostRetiredAddresses,
  type RetiredServer,
} from '../../../shared/model/configuration/retired-server.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { ClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { type Cluster, type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { freshReportMs, type State } from '../cluster/state.ts';
import { namesInGluster } from '../pool/known-names.ts';
import { hasPeer } from '../pool/pool.ts';
import { addressesOfHost, resolvedNames } from '../pool/resolved-names.ts';
import { wantedContent } from './compile-bundles.ts';
import { mountableVolumes } from './compile-mounts.ts';

/** The intent of `state` after its plans have become the `changed` ones. The same object if the list stays as it is. */
export function followRetired(state: State, cluster: Cluster, changed: readonly PlanRecord[]): ClusterIntent {
  const before = state.intent.retired ?? [];
  const retired = [...before, ...changed.flatMap((record) => justDetached(record, state, cluster))]
    .filter((each) => !isInPoolAgain(each, cluster))
    .map((each) => withoutTakenAddresses(each, state, cluster));
  const isSame = retired.length === before.length && retired.every((each, at) => each === before[at]);
  return isSame ? state.intent : { ...state.intent, retired: retired.slice(-mostRetired) };
}

function justDetached(record: PlanRecord, { plans }: State, cluster: Cluster): RetiredServer[] {
  const { goal, id, steps } = record.plan;
  const index = steps.findIndex(({ kind }) => kind === 'detach-peer');
  const isDetached = (each: PlanRecord | undefined) => each?.steps[index]?.status === 'done';
  if (goal.kind !== 'retire' || !isDetached(record) || isDetached(plans.get(id))) return [];
  const server = serverNamed(cluster, goal.server);
  // Another name that leads to it may be one of several servers.
  const names = [goal.server, ...namesInGluster(cluster, goal.peer)];
  const known = [
    ...names.flatMap((name) => addressesOfHost(resolvedNames(cluster), name)),
    ...(server === undefined ? [] : addressesIn(server.state.report)),
  ];
  const addresses = normalized(known.filter((name) => whyUnreachable(name) === null));
  const at = Math.round(cluster.now);
  return [{ server: goal.server, peer: goal.peer, at, addresses: addresses.slice(0, mostRetiredAddresses) }];
}

/** A restored backup can list a server that has been probed again since. Reports from the time of the detach prove nothing. */
function isInPoolAgain({ peer, at }: RetiredServer, { servers }: Cluster): boolean {
  const listing = servers.filter(
    (server) => server.isFresh && server.state.reportAt > at + freshReportMs && hasPeer(server, peer),
  );
  // A server that was put back to a snapshot lists it, but its peers do not.
  const denies = (other: ClusterServer, witness: ClusterServer): boolean =>
    other.gluster !== null &&
    other.gluster.uuid !== peer &&
    hasPeer(witness, other.gluster.uuid) &&
    !hasPeer(other, peer);
  return listing.some((witness) => !servers.some((other) => denies(other, witness)));
}

function withoutTakenAddresses(retired: RetiredServer, state: State, cluster: Cluster): RetiredServer {
  const isTaken = (address: string) =>
    coordinatorAddresses(state, cluster).includes(address) ||
    cluster.servers.some(
      (host) => addressesIn(host.state.report).includes(address) && isAnother(host, retired, state, cluster),
    );
  const addresses = retired.addresses.filter((address) => !isTaken(address));
  return addresses.length === retired.addresses.length ? retired : { ...retired, addresses };
}

/** A host that has applied a bundle with `retired` in it is another one, or has stopped. */
function isAnother(host: ClusterServer, retired: RetiredServer, state: State, cluster: Cluster): boolean {
  const mayBeSame = host.gluster === null ? host.name === retired.server : host.gluster.uuid === retired.peer;
  if (!mayBeSame) return true;
  const { content, hash } = wantedContent(state, host.name, mountableVolumes(cluster));
  const taken = seen(host.state.report.sections.configuration);
  const isListed = content.retired?.some(({ peer }) => peer === retired.peer) === true;
  return isListed && taken?.hash === hash && taken.parts.retired?.state === 'applied';
}

function coordinatorAddresses({ own }: State, cluster: Cluster): string[] {
  const hosts = [own.host ?? [], own.groupHosts ?? []].flat();
  return normalized(hosts.flatMap((host) => addressesOfHost(resolvedNames(cluster), host)));
}

const addressesIn = memoize(({ sections }: Report) => normalized(seen(sections.addresses) ?? []));

function normalized(addresses: readonly string[]): string[] {
  return [...new Set(addresses.flatMap((address) => normalizeAddress(address) ?? []))];
}
