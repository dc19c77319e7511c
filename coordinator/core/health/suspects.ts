// The possible causes of each finding code, the most direct first. A new kind of consequence is a new entry here. trace-causes.ts checks
// whether a possible cause was really found.

import { compareText, valuesByKey } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { FindingCode, FindingName } from '../../../shared/model/finding.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { isWithoutRoot, seen } from '../../../shared/model/section.ts';
import { brickBySpec, type PlacedBrick } from '../cluster/brick-by-spec.ts';
import { isDownOrHanging } from '../cluster/brick-port.ts';
import {
  brickSpec,
  bricksOf,
  type Cluster,
  type ClusterBrick,
  serverNamed,
  volumeByName,
} from '../cluster/cluster.ts';
import { missedBricks } from '../membership/cut-off-clients.ts';
import { concludeMesh, type MeshConclusion } from '../membership/mesh/conclude-mesh.ts';
import { relevantEvidence } from '../membership/mesh/relevant-evidence.ts';
import { lostQuorumFor } from '../membership/server-quorum.ts';
import { type DoubtedPeer, findDoubtedPeers } from './peer-findings.ts';
import { serversWithout } from './volume-findings.ts';

/** The first existing finding of each list is a cause. If several causes must occur together, each has its own list. */
type Suspects = readonly (readonly FindingName[])[];

type IsFound = (finding: FindingName) => boolean;
type HasCode = (code: FindingCode) => boolean;
type FindSuspects = (subject: string, cluster: Cluster, isFound: IsFound, hasCode: HasCode) => Suspects;

/** The number of peers on which causes are searched for one finding. In a split network, each server can miss hundreds. */
const mostPeers = 8;

/** By the code of the possible consequence. The entries must not form a cycle. */
export const suspectsOf: Partial<Record<FindingCode, FindSuspects>> = {
  'subvolume-down': (subject, { volumes }) =>
    volumes
      .filter(({ volume }) => subject.startsWith(`${volume.name}/`))
      .flatMap(({ volume, subvolumes }) =>
        subvolumes.filter(({ index }) => subject === `${volume.name}/${index + 1}`),
      )
      .flatMap(({ bricks }) => bricks.filter(isDownOrHanging))
      .map(troublesOfBrick),

  'brick-down': (subject, cluster) => {
    const found = brickBySpec(cluster, subject);
    const server = found?.member.server?.name;
    if (found === undefined || server === undefined) return [];
    const isRejected = findDoubtedPeers(cluster).get(server)?.kind === 'rejected';
    return [
      [
        ...troublesOfMachine(server, cluster),
        ...named('disk-replaced', subject),
        ...troublesOfDisk(subject, cluster),
        ...named('brick-unmounted', subject),
        ...troublesOfGlusterd(server),
        ...(isRejected ? named('peer-disconnected', server) : []),
        ...(found.member.isMissing ? named('volume-diverged', found.volume.volume.name) : []),
      ],
      ...missingForQuorum(found, cluster).map((name) => named('peer-disconnected', name)),
    ];
  },

  'heals-waiting': (subject) => [named('heal-daemon-down', subject)],
  'brick-not-healed': (subject, cluster) => [troublesOfDisk(subject, cluster)],
  'brick-unknown': (subject, cluster) => [troublesOfDisk(subject, cluster)],
  'brick-unmounted': (subject, cluster) => [
    [...named('disk-replaced', subject), ...troublesOfDisk(subject, cluster)],
  ],
  'slot-unmounted': (subject) => [onTheWayTo(subject, ['disk-not-answering'])],
  'slot-refused': (subject) => [onTheWayTo(subject, ['disk-not-answering', 'disk-read-only'])],

  'peer-disconnected': (subject, cluster, isFound) => {
    const peer = findDoubtedPeers(cluster).get(subject);
    if (peer === undefined) return [];
    const own = troublesOfPeer(subject, cluster);
    if (own.some(isFound)) return [own];
    const links = peer.observers.slice(0, mostPeers).map((observer) => {
      // A server with a problem of its own sees all others as disconnected.
      const ofObserver = troublesOfPeer(observer, cluster);
      return ofObserver.some(isFound) ? ofObserver : troublesOfLink(observer, peer, cluster, isFound);
    });
    // If one of these connections has no known cause, the finding stays a problem of its own.
    return links.every((suspects) => suspects.some(isFound)) ? links : [];
  },

  'volume-diverged': (subject, cluster, _isFound, hasCode) => {
    const volume = volumeByName(cluster, subject);
    if (volume === undefined) return [];
    const codes = (['peer-identity-changed', 'store-full'] as const).filter(hasCode);
    const holders = codes.length === 0 ? [] : bricksOf(volume).flatMap(({ server }) => server?.name ?? []);
    // If one server has lost several volumes, the cause is the finding about the first volume by name.
    const without = serversWithout(cluster, volume);
    const first =
      without.length === 1
        ? cluster.volumes.find(
            (each) => each.isConsistent === false && serversWithout(cluster, each).join() === without.join(),
          )
        : undefined;
    return [
      [
        ...holders.flatMap((name) => codes.flatMap((code) => named(code, name))),
        // Its remedy must come first: the one for a diverged volume restarts glusterd, which the peers would then reject.
        ...named('allow-lists-differ', subject),
        ...(first === undefined || first === volume ? [] : named('volume-diverged', first.volume.name)),
      ],
    ];
  },

  // While it is being probed.
  'peer-unreadable': (subject, cluster) => [
    [
      ...troublesOfMachine(subject, cluster),
      ...named('firewall-drops', subject),
      ...named('path-blocked', subject),
    ],
  ],

  'glusterd-down': (subject) => [named('store-full', subject)],
  'get-state-fails': (subject) => [named('store-full', subject)],
  'section-failed': (subject, cluster) => {
    const [name = '', section = ''] = subject.split('/');
    const report = serverNamed(cluster, name)?.state.report;
    // Without the root process several sections are missing. The cause is the finding about the first one by name.
    const missing = Object.entries(report?.sections ?? [])
      .flatMap(([each, seen]) => (isWithoutRoot(seen) ? each : []))
      .sort();
    return [
      section === 'gluster' ? named('store-full', name) : [],
      missing
        .slice(0, Math.max(0, missing.indexOf(section)))
        .flatMap((each) => named('section-failed', `${name}/${each}`)),
    ];
  },

  'path-blocked': dropsOf,
  'own-address-blocked': dropsOf,
  'brick-port-blocked': dropsOf,

  // The probes explain it only if they fail on every one of these clients.
  'client-cut-off': (subject, cluster) => {
    const volume = volumeByName(cluster, subject);
    const lists = [...(volume ? missedBricks(cluster, volume).keys() : [])].map((client) =>
      concludeMesh(cluster).filter(
        ({ code, servers }) => code.endsWith('-blocked') && servers.includes(client as ServerName),
      ),
    );
    return lists.every((list) => list.length > 0) ? lists : [];
  },

  'mount-not-answering': bricksBehindMount,
  'mount-missing': bricksBehindMount,
};

/** Why `observer` may miss `peer` although neither has a problem of its own. */
function troublesOfLink(
  observer: ServerName,
  peer: DoubtedPeer,
  cluster: Cluster,
  isFound: IsFound,
): FindingName[] {
  const { name, hostNames, kind } = peer;
  const opposite = findDoubtedPeers(cluster).get(observer);
  const ofNetwork = [
    ...named('path-blocked', name),
    ...named('path-blocked', observer),
    ...[name, ...hostNames]
      .map((subject): FindingName => ({ code: 'name-disagrees', subject }))
      .filter((suspect) => isFound(suspect) && !isResolvedOn(observer, suspect.subject, cluster)),
  ];
  return [
    ...(kind === 'disconnected' ? ofNetwork : []),
    ...(kind === 'rejected' ? reasonsToReject(cluster) : []),
    ...(opposite && isMissedMore(opposite, peer) ? named('peer-disconnected', observer) : []),
  ];
}

/** If two servers do not see each other, the cause is the one that more servers miss, else the one on the side with the first name. */
function isMissedMore({ observers }: DoubtedPeer, other: DoubtedPeer): boolean {
  const lead =
    observers.length - other.observers.length || compareText(observers[0] ?? '', other.observers[0] ?? '');
  return lead > 0 && setOf(observers).has(other.name);
}

const setOf = memoize((names: readonly string[]) => new Set(names));

/** Whether the probes of `observer` show that `name` leads to the right server. */
function isResolvedOn(observer: ServerName, name: string, cluster: Cluster): boolean {
  const reading = serverNamed(cluster, observer)?.view?.readings.get(name as ServerName);
  const misled = relevantEvidence(cluster)?.misled ?? [];
  return (
    reading?.reach === 'answers' && !misled.some((each) => each.observer === observer && each.name === name)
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

function missingForQuorum({ volume, member: { server } }: PlacedBrick, cluster: Cluster): readonly string[] {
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

function troublesOfBrick({ brick, isUp }: ClusterBrick): FindingName[] {
  return isUp ? [] : named(isUp === null ? 'brick-unknown' : 'brick-down', brickSpec(brick));
}

function troublesOfDisk(spec: string, cluster: Cluster): FindingName[] {
  const { member } = brickBySpec(cluster, spec) ?? {};
  const place = `${member?.server?.name}:${member?.brick.path}`;
  return onTheWayTo(place, ['disk-not-answering', 'slot-unmounted', 'disk-read-only']);
}

function named(code: FindingCode, subject: string): FindingName[] {
  return [{ code, subject }];
}

/** The machine is dead, or no other server can reach it. */
function troublesOfMachine(name: string, cluster: Cluster): FindingName[] {
  const gone = concludeMesh(cluster).filter(
    ({ code, servers }) =>
      (code === 'server-dead' || code === 'network-split') && servers.includes(name as ServerName),
  );
  return [...gone, ...named('server-silent', name)];
}

function troublesOfGlusterd(name: string): FindingName[] {
  return (['peer-identity-changed', 'peer-outside', 'glusterd-down'] as const).map((code) => ({
    code,
    subject: name,
  }));
}

/** Findings of these codes about `place`, such as `gluster1:/bricks/b1/films`, or about one of its parent directories. */
function onTheWayTo(place: string, codes: readonly FindingCode[]): FindingName[] {
  const [server = '', path = ''] = place.split(/:(.*)/s);
  const parts = path.split('/').slice(1);
  const around = parts.map((_, index) => `/${parts.slice(0, parts.length - index).join('/')}`);
  return [...around, '/'].flatMap((each) => codes.flatMap((code) => named(code, `${server}:${each}`)));
}

/** Firewall rules on the servers between which the mesh has found a blocked connection. */
function dropsOf(subject: string, cluster: Cluster): Suspects {
  const about = concludeMesh(cluster).filter((conclusion) => conclusion.subject === subject);
  return [about.flatMap(({ servers }) => servers.flatMap((name) => named('firewall-drops', name)))];
}

/** A mount waits for bricks that are down, even if the volume can do without them after Gluster's timeout. */
function bricksBehindMount(subject: string, cluster: Cluster): Suspects {
  const [machine = '', path] = subject.split(/:(.*)/s);
  const sections = serverNamed(cluster, machine)?.state.report.sections;
  const mounted = seen(sections?.mounts)?.find(({ mountPoint }) => mountPoint === path)?.volume;
  const declared = seen(sections?.configuration)?.parts.mounts?.mounts.find(({ at }) => at === path)?.volume;
  const volume = volumeByName(cluster, mounted ?? declared ?? '');
  if (volume === undefined) return [];
  const isBeyond = ({ code, servers: part }: MeshConclusion) =>
    code === 'network-split' &&
    bricksOf(volume).some(
      ({ server }) => server && part.includes(server.name) !== part.includes(machine as ServerName),
    );
  const isBlocked = ({ code, subject: host, servers }: MeshConclusion) =>
    (code === 'path-blocked' || code === 'brick-port-blocked') &&
    servers.includes(machine as ServerName) &&
    (servers.length === 1 ||
      (host !== machine && bricksOf(volume).some(({ server }) => server?.name === host)));
  return [
    [
      ...concludeMesh(cluster).filter(isBeyond),
      ...volume.subvolumes.flatMap(({ index }) =>
        named('subvolume-down', `${volume.volume.name}/${index + 1}`),
      ),
      ...bricksOf(volume).flatMap(troublesOfBrick),
    ],
    concludeMesh(cluster).filter(isBlocked),
  ];
}
