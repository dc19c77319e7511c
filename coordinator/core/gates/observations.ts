// The observations that gates need from servers. Each one is checked for all relevant servers. If it is missing, a sentence says what is
// missing and what an operator can do. For an offline server only the first observation reports that; the others skip it.
import { normalizeAddress } from '../../../shared/lib/ip-address.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { type NewBrick, placeOf } from '../../../shared/model/plan/brick-name.ts';
import { isSilent } from '../../../shared/model/report/filesystem.ts';
import { glusterdStore, type Peer } from '../../../shared/model/report/gluster.ts';
import type { NameResolution } from '../../../shared/model/report/network.ts';
import { mostNames, type Report, type SectionName } from '../../../shared/model/report/report.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { type Cluster, type ClusterBrick, type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { listed, listNames } from '../cluster/wording.ts';
import { whyReachUnknown } from '../pool/mesh/unreachable-pairs.ts';
import type { PoolMember } from '../pool/pool.ts';
import { storeOf } from './glusterd-store.ts';

/** The servers and bricks that observations are needed for. */
export interface Asked {
  readonly cluster: Cluster;
  /** The remaining members of the pool. */
  readonly members: readonly PoolMember[];
  /** The names that must resolve to the same machine on all servers. */
  readonly names: readonly string[];
  /** Whether the members do not form a pool yet. Then no glusterd uses these names. */
  readonly isForming?: boolean;
  /** The remaining bricks of the volume. */
  readonly bricks?: readonly ClusterBrick[];
  /** The bricks to be added, if known. */
  readonly adding?: readonly NewBrick[];
}

/** Why an observation is missing, in one sentence; null if it exists. */
type Observation = (asked: Asked) => string | null;

export const observations = {
  gluster: ({ cluster, members, isForming = false }) => {
    // The first step of a new pool starts glusterd on servers where it has never run.
    if (members.length === 0) return isForming ? null : 'no member of the pool is known';
    const silent = members.filter(({ server }) => server?.isFresh !== true);
    // Members are identified by their glusterd. If it is down, the server can only be found by its name.
    const agentOf = ({ name }: PoolMember) => serverNamed(cluster, name as ServerName);
    const unanswering = silent.filter((member) => agentOf(member)?.isFresh === true);
    const gone = silent.filter((member) => !unanswering.includes(member));
    if (gone.length === 0)
      return unanswering.length === 0 ? null : `glusterd on ${listNames(unanswering)} does not respond`;
    const strangers = gone.filter((member) => member.server === null && agentOf(member) === undefined);
    const remedy =
      strangers.length === 0
        ? ''
        : `: no agent reports from ${listNames(strangers)}; install mortar-agent there, or detach it from the pool`;
    return `no recent data from ${listNames(gone)}${remedy}`;
  },

  filesystems: ({ members }) => unseen('filesystems', 'the filesystems of', serversOf(members)),

  store: ({ members }) => {
    const silent = serversOf(members).filter((server) => {
      const store = storeOf(server);
      return store !== null && isSilent(store);
    });
    return silent.length === 0
      ? null
      : `the disk of ${glusterdStore} does not respond on ${listNames(silent)}: glusterd may be unable to save changes there`;
  },

  bricks: ({ bricks = [] }) => unseen('bricks', 'the bricks on', holdersOf(bricks)),

  ports: ({ bricks = [] }) => unseen('ports', 'the open ports of', holdersOf(bricks)),

  poolPorts: ({ members }) => unseen('ports', 'the open ports of', serversOf(members)),

  addresses: ({ members }) => unseen('addresses', 'the addresses of', serversOf(members)),

  targetPorts: (asked) => unseen('ports', 'the open ports of', targetsOf(asked)),

  slots: (asked) => unseen('slots', 'the slots of', targetsOf(asked)),

  names: ({ members, names, isForming = false }) => {
    const servers = serversOf(members);
    const failed = unseen('names', 'the name resolution of', servers);
    if (failed !== null) return failed;
    const asked = new Set(names);
    for (const { name, state } of servers) {
      const { unresolved, resolved } = namesOn(state.report);
      const unknown = isForming
        ? names.filter((each) => !resolved.has(each))
        : unresolved.filter((each) => asked.has(each));
      if (unknown.length > 0)
        return `${name} has not resolved ${listed(unknown)}: check /etc/hosts and DNS there`;
    }
    return null;
  },

  reach: ({ cluster, members }) => whyReachUnknown(cluster, serversOf(members)),
} as const satisfies Record<string, Observation>;

export type ObservationName = keyof typeof observations;

/** The servers that get new bricks. */
function targetsOf({ cluster, adding = [] }: Asked): ClusterServer[] {
  const hosts = new Set(adding.map((brick) => placeOf(brick).host));
  return [...hosts].flatMap((host) => serverNamed(cluster, host) ?? []);
}

function unseen(section: SectionName, what: string, servers: readonly ClusterServer[]): string | null {
  const failed = servers.filter(
    ({ isFresh, state }) => isFresh && state.report.sections[section].kind === 'failed',
  );
  const [first] = failed;
  return first === undefined
    ? null
    : `no data about ${what} ${listNames(failed)} (to see why: mortar servers ${first.name})`;
}

/** The names that a server could resolve, and the names that its glusterd uses but that it has not resolved. */
const namesOn = memoize(({ server, sections }: Report) => {
  const answers = seen(sections.names) ?? [];
  const resolved = resolvedIn(answers);
  const { peers = [], volumes = [] } = seen(sections.gluster) ?? {};
  const unresolved = [
    ...missingIn([server], resolved),
    ...missingPeers(peers, resolved),
    ...missingHosts(volumes, resolved),
  ];
  // If the report is full, the missing names will never appear; a finding reports that.
  const isWhole = answers.length < mostNames;
  return { resolved, unresolved: isWhole ? [...new Set(unresolved)] : [] };
});

const resolvedIn = memoize(
  (answers: readonly NameResolution[]): ReadonlySet<string> =>
    new Set(answers.flatMap(({ name, error }) => (error === null ? [name] : []))),
);

/** Addresses need no resolver. */
function missingIn(hosts: Iterable<string>, resolved: ReadonlySet<string>): string[] {
  return [...hosts].filter((host) => !resolved.has(host) && normalizeAddress(host) === null);
}

const missingPeers = memoize((peers: readonly Peer[], resolved: ReadonlySet<string>) =>
  missingIn(
    peers.flatMap(({ hostNames }) => hostNames),
    resolved,
  ),
);

const missingHosts = memoize((volumes: readonly Volume[], resolved: ReadonlySet<string>) =>
  missingIn(hostsOf(volumes), resolved),
);

/** The host names of all bricks; the servers of a pool share one volumes object. */
const hostsOf = memoize(
  (volumes: readonly Volume[]): ReadonlySet<string> =>
    new Set(volumes.flatMap(({ bricks }) => bricks.map(({ host }) => host))),
);

function serversOf(members: readonly PoolMember[]): ClusterServer[] {
  return members.flatMap(({ server }) => (server?.isFresh === true ? [server] : []));
}

function holdersOf(bricks: readonly ClusterBrick[]): ClusterServer[] {
  return [...new Set(bricks.flatMap(({ server }) => server ?? []))];
}
