// The possible causes of each finding code, the most direct first. A new kind of consequence is a new entry here. trace-causes.ts checks
// whether a possible cause was really found.

import type { FindingCode, FindingName } from '../../../shared/model/findings/finding.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { isWithoutRoot, seen } from '../../../shared/model/report/section.ts';
import { unsafeQuotasOn } from '../../../shared/model/volume/quota-daemon.ts';
import { hasQuota } from '../../../shared/model/volume/volume.ts';
import { missedBricks } from '../clients/cut-off-clients.ts';
import { brickBySpec } from '../cluster/brick-by-spec.ts';
import { isHanging, isUnavailable } from '../cluster/brick-port.ts';
import {
  brickSpec,
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterServer,
  type ClusterVolume,
  serverNamed,
  volumeByName,
  volumesNamed,
} from '../cluster/cluster.ts';
import { subvolumeSubject } from '../cluster/wording.ts';
import { glusterHosts } from '../pool/gluster-hosts.ts';
import { needsHostName } from '../pool/ipv6.ts';
import { concludeMesh } from '../pool/mesh/conclude-mesh.ts';
import type { MeshConclusion } from '../pool/mesh/mesh-conclusion.ts';
import { bricksWithoutDaemon, volumesWithoutDaemon } from '../redundancy/heal-daemons.ts';
import { findDoubtedPeers } from './findings/peer-findings.ts';
import { serversWithout } from './findings/volume-findings.ts';
import {
  type FindSuspects,
  missingForQuorum,
  named,
  type Suspects,
  suspectsOfDisconnect,
  troublesOfGlusterd,
  troublesOfMachine,
} from './server-suspects.ts';
import { limitingPools, troublesOfPool } from './thin-pool-suspects.ts';

/** By the code of the possible consequence. The entries must not form a cycle. */
export const suspectsOf: Partial<Record<FindingCode, FindSuspects>> = {
  'subvolume-down': (subject, cluster) =>
    volumesNamed(cluster, subject.slice(0, subject.lastIndexOf('/')))
      .flatMap(({ volume, subvolumes }) =>
        subvolumes.filter(({ index }) => subject === subvolumeSubject(volume, index)),
      )
      .flatMap(({ bricks }) => bricks.filter(isUnavailable))
      .map((member) => (member.isCutOff ? blocksAround(member, cluster) : troublesOfBrick(member))),

  'brick-down': (subject, cluster) => {
    const found = brickBySpec(cluster, subject);
    const server = found?.member.server?.name;
    if (found === undefined || server === undefined) return [];
    const isRejected = findDoubtedPeers(cluster).get(server)?.kind === 'rejected';
    return [
      [
        ...troublesOfMachine(server, cluster),
        ...named('disk-replaced', subject),
        ...named('brick-metadata-missing', subject),
        ...troublesOfDisk(subject, cluster),
        ...named('brick-unmounted', subject),
        ...troublesOfGlusterd(server),
        ...(isRejected ? named('peer-disconnected', server) : []),
        ...(found.member.isMissing ? named('volume-diverged', found.volume.volume.name) : []),
        ...named('no-free-port', server),
        ...(needsHostName(found.member.brick.host, found.member.server)
          ? named('bricks-need-names', found.volume.volume.name)
          : []),
        ...named('bricks-half-added', found.volume.volume.name),
      ],
      ...missingForQuorum(found, cluster).map((name) => named('peer-disconnected', name)),
    ];
  },

  // If the daemon of several volumes is down, the cause is the finding about the first by name, whose command repairs them all.
  'heal-daemon-down': (subject, cluster) => {
    const firstBeside = (name: string): string =>
      volumesWithoutDaemon(volumesNamed(cluster, name).flatMap(bricksWithoutDaemon))[0] ?? name;
    const first = firstBeside(subject);
    return firstBeside(first) === first ? [named('heal-daemon-down', first)] : [];
  },
  'heals-waiting': (subject) => [
    (['heal-daemon-down', 'split-brain', 'heals-stuck'] as const).flatMap((code) => named(code, subject)),
  ],
  'plan-stuck': (subject) => [
    (
      ['bricks-half-added', 'heal-daemon-down', 'split-brain', 'heals-stuck', 'heals-waiting'] as const
    ).flatMap((code) => named(code, subject)),
  ],
  'rebalance-idle': (subject, cluster) =>
    volumesNamed(cluster, subject).flatMap(bricksOf).filter(isHanging).map(troublesOfBrick),
  'brick-not-healed': (subject, cluster) => [troublesOfDisk(subject, cluster)],
  'brick-not-searched': (subject, cluster) => [
    [
      ...troublesOfDisk(subject, cluster),
      ...named('brick-unmounted', subject),
      ...onTheWayTo(subject, ['slot-refused']),
    ],
  ],
  'heals-unknown': (subject, cluster) => [troublesOfDisk(subject, cluster)],
  'brick-unknown': (subject, cluster) => [troublesOfDisk(subject, cluster)],
  'brick-unmounted': (subject, cluster) => [
    [...named('disk-replaced', subject), ...troublesOfDisk(subject, cluster)],
  ],
  'slot-unmounted': (subject) => [onTheWayTo(subject, ['disk-failed', 'disk-not-answering'])],
  'slot-refused': (subject) => [onTheWayTo(subject, ['disk-failed', 'disk-not-answering', 'disk-read-only'])],
  'disk-read-only': ofDeadDisk,
  'disk-not-answering': ofDeadDisk,
  'not-as-declared': ofDeadDisk,

  'peer-disconnected': suspectsOfDisconnect,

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
        ...named('bricks-half-added', subject),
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

  'quota-daemon-down': (subject, cluster) => [unsafeQuotasOf(serverNamed(cluster, subject))],
  'volume-low-on-space': limitingPools,
  'volume-full': limitingPools,
  'no-room-to-grow': limitingPools,
  'root-low-on-space': (subject) => [named('store-full', subject)],
  'glusterd-down': (subject) => [named('store-full', subject)],
  'address-not-own': (subject) => [named('address-changed', subject)],
  'name-disagrees': (subject, { servers }) =>
    [...glusterHosts(servers)]
      .filter(([, hosts]) => hosts.some((host) => host === subject))
      .map(([name]) => named('address-changed', name)),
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
    const lists = [...(volume ? missedBricks(cluster, volume) : [])].map(([client, bricks]) =>
      concludeMesh(cluster).filter(({ code, subject: server, servers }) =>
        code === 'address-changed'
          ? bricks.every(({ peer }) => peer === serverNamed(cluster, server)?.gluster?.uuid)
          : (code.endsWith('-blocked') || code === 'name-unresolved') &&
            servers.includes(client as ServerName),
      ),
    );
    return lists.every((list) => list.length > 0) ? lists : [];
  },

  'nfs-address-duplicate': (_, { servers }) => [
    servers.flatMap(({ name }) => named('gateway-blocked', `${name}/vrrp`)),
  ],
  'nfs-address-missing': (_, { servers }) => [
    servers
      .filter(({ state }) => seen(state.report.sections.configuration)?.parts.nfs?.state === 'refused')
      .flatMap(({ name }) => named('configuration-refused', name)),
  ],

  'mount-not-answering': bricksBehindMount,
  'mount-missing': bricksBehindMount,
  'mount-slow': bricksBehindMount,

  'standby-missing': (subject, cluster) => [troublesOfMachine(subject, cluster)],
};

function troublesOfBrick({ brick, isUp }: ClusterBrick): FindingName[] {
  return isUp ? [] : named(isUp === null ? 'brick-unknown' : 'brick-down', brickSpec(brick));
}

function blocksAround({ server }: ClusterBrick, cluster: Cluster): FindingName[] {
  return concludeMesh(cluster).filter(({ servers }) => server !== null && servers.includes(server.name));
}

function ofDeadDisk(subject: string): Suspects {
  return [named('disk-failed', subject)];
}

function troublesOfDisk(spec: string, cluster: Cluster): FindingName[] {
  const { member } = brickBySpec(cluster, spec) ?? {};
  const place = `${member?.server?.name}:${member?.brick.path}`;
  return [
    ...troublesOfPool(member),
    ...onTheWayTo(place, ['disk-failed', 'disk-not-answering', 'slot-unmounted', 'disk-read-only']),
  ];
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
    (code === 'network-split' || code === 'address-changed') &&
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
        named('subvolume-down', subvolumeSubject(volume.volume, index)),
      ),
      ...bricksOf(volume).flatMap(troublesOfBrick),
      ...quotaDaemonsOf(volume),
    ],
    concludeMesh(cluster).filter(isBlocked),
  ];
}

/** With a quota, `df` on a mount waits for them. */
function quotaDaemonsOf(whole: ClusterVolume): FindingName[] {
  if (!hasQuota(whole.volume)) return [];
  return bricksOf(whole).flatMap(({ server }) =>
    server === null ? [] : [...unsafeQuotasOf(server), ...named('quota-daemon-down', server.name)],
  );
}

function unsafeQuotasOf(server: ClusterServer | undefined): FindingName[] {
  return server?.gluster && unsafeQuotasOn(server.gluster).length > 0
    ? named('quotas-unsafe', 'servers')
    : [];
}
