// The possible causes of a server that is offline, or that its peers miss. Many entries of suspects.ts lead to them.

import { compareText, valuesByKey } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { FindingCode, FindingName } from '../../../shared/model/findings/finding.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { BrickOfVolume } from '../cluster/brick-by-spec.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';
import { probedHost } from '../cluster/seen-view.ts';
import { concludeMesh } from '../pool/mesh/conclude-mesh.ts';
import { relevantEvidence } from '../pool/mesh/relevant-evidence.ts';
import { lostQuorumFor } from '../pool/server-quorum.ts';
import { type DoubtedPeer, findDoubtedPeers } from './findings/peer-findings.ts';

/** The first existing finding of each list is a cause. If several causes must occur together, each has its own list. */
export type Suspects = readonly (readonly FindingName[])[];

type IsFound = (finding: FindingName) => boolean;
type HasCode = (code: FindingCode) => boolean;
export type FindSuspects = (
  subject: string,
  cluster: Cluster,
  isFound: IsFound,
  hasCode: HasCode,
) => Suspects;

/** The number of peers on which causes are searched for one finding. In a split network, each server can miss hundreds. */
const mostPeers = 8;

const ofMesh: readonly FindingCode[] = ['server-dead', 'network-split', 'address-changed'];
const ofGlusterd: readonly FindingCode[] = [
  'peer-identity-changed',
  'peer-outside',
  'glusterd-down',
  'glusterd-without-ipv6',
];
/** Must list every code of `troublesOfPeer`, and the next one those of `troublesOfNetwork`. */
const ofPeer: readonly FindingCode[] = [...ofMesh, 'server-silent', ...ofGlusterd];
const ofNetwork: readonly FindingCode[] = ['path-blocked', 'name-disagrees', 'name-unresolved'];

/** One isolated server misses hundreds of peers, so codes without any finding are not searched. */
export const suspectsOfDisconnect: FindSuspects = (subject, cluster, isFound, hasCode) => {
  const peers = findDoubtedPeers(cluster);
  const peer = peers.get(subject);
  if (peer === undefined) return [];
  const mayBePeer = ofPeer.some(hasCode);
  const mayBeNetwork = peer.kind === 'disconnected' && ofNetwork.some(hasCode);
  const causeOn = (name: string) => (mayBePeer ? troublesOfPeer(name, cluster).find(isFound) : undefined);
  const causeOfLink = (observer: ServerName) => {
    const opposite = peers.get(observer);
    return [
      ...(mayBeNetwork ? troublesOfNetwork(observer, peer, cluster, isFound) : []),
      ...(peer.kind === 'rejected' ? reasonsToReject(cluster) : []),
      ...(opposite && isMissedMore(opposite, peer) ? named('peer-disconnected', observer) : []),
    ].find(isFound);
  };
  const own = causeOn(subject);
  if (own !== undefined) return [[own]];
  // A server with a problem of its own sees all others as disconnected.
  const causes = peer.observers
    .slice(0, mostPeers)
    .map((observer) => causeOn(observer) ?? causeOfLink(observer));
  // If one of these connections has no known cause, the finding stays a problem of its own.
  return causes.every((cause) => cause !== undefined) ? causes.map((cause) => [cause]) : [];
};

function troublesOfNetwork(
  observer: ServerName,
  { name, hostNames }: DoubtedPeer,
  cluster: Cluster,
  isFound: IsFound,
): FindingName[] {
  return [
    ...named('path-blocked', name),
    ...named('path-blocked', observer),
    ...[name, ...hostNames]
      .flatMap((host) => [...named('name-disagrees', host), ...named('name-unresolved', host)])
      .filter((suspect) => isFound(suspect) && !isResolvedOn(observer, name, suspect.subject, cluster)),
  ];
}

/** If two servers do not see each other, the cause is the one that more servers miss, else the one on the side with the first name. */
function isMissedMore({ observers }: DoubtedPeer, other: DoubtedPeer): boolean {
  const lead =
    observers.length - other.observers.length || compareText(observers[0] ?? '', other.observers[0] ?? '');
  return lead > 0 && setOf(observers).has(other.name);
}

const setOf = memoize((names: readonly string[]) => new Set(names));

/** Whether the probes of `observer` show that `host` leads to the server `name`. */
function isResolvedOn(observer: ServerName, name: string, host: string, cluster: Cluster): boolean {
  const reading = serverNamed(cluster, observer)?.view?.readings.get(name as ServerName);
  const misled = relevantEvidence(cluster)?.misled ?? [];
  return (
    reading?.reach === 'answers' &&
    probedHost(reading) === host &&
    !misled.some((each) => each.observer === observer && each.name === name)
  );
}

const reasonsToReject = memoize(({ volumes }: Cluster): readonly FindingName[] => [
  ...volumes
    .filter(({ isConsistent }) => isConsistent === false)
    .flatMap(({ volume: { name } }) => [
      ...named('volume-diverged', name),
      ...named('allow-lists-differ', name),
    ]),
  ...named('gluster-versions-differ', 'servers'),
]);

export function missingForQuorum(
  { volume, member: { server } }: BrickOfVolume,
  cluster: Cluster,
): readonly string[] {
  if (server === null || lostQuorumFor(volume.volume, server) === null) return [];
  return missedByObserver(findDoubtedPeers(cluster)).get(server.name) ?? [];
}

const missedByObserver = memoize((peers: ReadonlyMap<string, DoubtedPeer>) => {
  const missed = new Map<ServerName, readonly string[]>();
  for (const { name, observers } of valuesByKey(peers)) {
    for (const observer of observers) {
      const names = missed.get(observer) ?? [];
      if (names.length < mostPeers) missed.set(observer, [...names, name]);
    }
  }
  return missed;
});

function troublesOfPeer(name: string, cluster: Cluster): FindingName[] {
  return [...troublesOfMachine(name, cluster), ...troublesOfGlusterd(name)];
}

export function named(code: FindingCode, subject: string): FindingName[] {
  return [{ code, subject }];
}

/** The machine is dead, or no other server can reach it. */
export function troublesOfMachine(name: string, cluster: Cluster): FindingName[] {
  const gone = concludeMesh(cluster).filter(
    ({ code, servers }) => ofMesh.includes(code) && servers.includes(name as ServerName),
  );
  return [...gone, ...named('server-silent', name)];
}

export function troublesOfGlusterd(name: string): FindingName[] {
  return ofGlusterd.map((code) => ({ code, subject: name }));
}
