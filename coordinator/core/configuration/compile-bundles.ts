// Compiles the declaration into the configuration of each machine. The same declaration and volumes always give the same bytes. Each
// declared machine gets the names of all machines, its own slots and its own mounts. A machine that is no longer declared gets an empty
// block, which removes Mortar's settings.

import { canonicalJson } from '../../../shared/lib/canonical-json.ts';
import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { type BundleContent, hashOfContent } from '../../../shared/model/configuration/bundle.ts';
import type { ConfigurationState } from '../../../shared/model/configuration/configuration-state.ts';
import type { RetiredServer } from '../../../shared/model/configuration/retired-server.ts';
import type { ServerConfiguration } from '../../../shared/model/configuration/server-configuration.ts';
import { type DeclaredCluster, machinesOf } from '../../../shared/model/declared/declared-cluster.ts';
import { slotsOf } from '../../../shared/model/declared/declared-disks.ts';
import { mostMountsOnOne } from '../../../shared/model/declared/declared-mounts.ts';
import { hostsEntriesOf } from '../../../shared/model/declared/storage-network.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { type ProvidedDisk, slotOfDisk } from '../../../shared/model/plan/provided-disk.ts';
import { withDeclared } from '../../../shared/model/report/offered-slot.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { Share } from '../../../shared/model/share/share.ts';
import { type Cluster, type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { offeredDisks } from '../cluster/disks/disk-supply.ts';
import { stableList } from '../cluster/stable-list.ts';
import type { State } from '../cluster/state.ts';
import {
  charsOfMount,
  compileMounts,
  type MountableVolumes,
  mountableVolumes,
  unknownVolumes,
} from './compile-mounts.ts';
import { compileNfs, mostNfsChars } from './compile-nfs.ts';
import { compileS3, mostS3Chars, withS3Mounts } from './compile-s3.ts';
import { allowingCoordinators, compileFirewall } from './firewall-allow-list.ts';

/** Each declaration increases the generation by one, so a server that claims to be this far ahead is not credible. */
const mostGenerationsAhead = 1_000_000;

/** Slightly less than the limit of a signed text, which leaves room for the rest of the bundle. */
const mostChars = 260_000;

interface Content {
  readonly content: BundleContent;
  readonly hash: string;
}

export function contentFor(
  cluster: DeclaredCluster,
  server: string,
  volumes: MountableVolumes = unknownVolumes,
  shares: readonly Share[] = [],
): Content {
  const { declared, removed } = compile(cluster);
  const content = declared.get(server) ?? removed;
  const mounts = compileMounts(withS3Mounts(cluster, server, shares), server, volumes);
  const nfs = compileNfs(cluster, server, shares, volumes, content.content.firewall);
  const parts = {
    ...(mounts === undefined ? {} : { mounts }),
    ...nfs,
    ...compileS3(cluster, server, shares, volumes, nfs.firewall ?? content.content.firewall),
  };
  return Object.keys(parts).length === 0 ? content : withParts(content, parts);
}

export const nothingDeclared: DeclaredCluster = {
  servers: [],
  clients: [],
  volumes: [],
  configuration: { drift: 'report' },
};

/**
 * Whether servers receive a configuration: a cluster is declared, or Mortar has created disks or retired a server. An unreadable declaration
 * must not count as an empty one, which would remove the settings of all servers, and unreadable shares not as none, which would disconnect
 * their clients.
 */
export function isConfigured({ declaration, providedDisks, own, intent }: State): boolean {
  const isUnreadable = (what: 'declaration' | 'shares') => own.leftOut.some(({ kind }) => kind === what);
  if (declaration !== null) {
    const { nfs, s3 } = declaration.cluster;
    return (nfs === undefined && s3 === undefined) || !isUnreadable('shares');
  }
  return ((providedDisks?.size ?? 0) > 0 || intent.retired !== undefined) && !isUnreadable('declaration');
}

function configuredCluster({ declaration, own }: State): DeclaredCluster {
  return allowingCoordinators(declaration?.cluster ?? nothingDeclared, ...(own.groupHosts ?? []));
}

/** The configuration of `server`: what is declared for it, the disks that Mortar has created for it, and the servers to refuse. */
export function wantedContent(state: State, server: ServerName, volumes: MountableVolumes): Content {
  const cluster = configuredCluster(state);
  const content = contentWithDisks(cluster, server, volumes, state.shares, offeredDisks(state));
  return withRetired(content, refusedServers(state));
}

export function refusedServers({ intent }: State): RetiredServer[] {
  return stableList(intent.retired?.filter(({ addresses }) => addresses.length > 0) ?? []);
}

function withRetired(content: Content, retired: RetiredServer[]): Content {
  return retired.length === 0 ? content : withParts(content, { retired });
}

function contentWithDisks(
  cluster: DeclaredCluster,
  server: ServerName,
  volumes: MountableVolumes,
  shares: readonly Share[],
  offered: readonly ProvidedDisk[],
): Content {
  const content = contentFor(cluster, server, volumes, shares);
  const disks = offered.filter((disk) => disk.server === server);
  if (disks.length === 0) return content;
  return withParts(content, { slots: withDeclared(content.content.slots ?? [], disks.map(slotOfDisk)) });
}

/** The contents of all declared machines, and of the others with an agent that had one or must refuse a server, sorted by name; cached. */
export function wantedContents(view: Cluster, state: State): ReadonlyMap<ServerName, Content> {
  if (!isConfigured(state)) return new Map();
  const cluster = configuredCluster(state);
  const { declared } = compile(cluster);
  // Clients without an agent come and go by the thousand, and nothing can be pushed to them, so they are left out.
  const former = [...state.configurations.keys()].filter(
    (name) => !declared.has(name) && state.servers.has(name),
  );
  const retired = refusedServers(state);
  // A configuration that is unknown here comes from a lost declaration. An empty one would remove its mounts.
  const hasNone = ({ name, state: { report } }: ClusterServer) =>
    !state.configurations.has(name) && seen(report.sections.configuration)?.generation === 0;
  const further = retired.length === 0 ? [] : view.servers.filter(hasNone).map(({ name }) => name);
  return contentsOf(
    cluster,
    mountableVolumes(view),
    state.shares,
    stableList(offeredDisks(state)),
    retired,
    ...former,
    ...further,
  );
}

const contentsOf = memoize(
  (
    cluster: DeclaredCluster,
    volumes: MountableVolumes,
    shares: readonly Share[],
    disks: readonly ProvidedDisk[],
    retired: RetiredServer[],
    ...former: readonly ServerName[]
  ): ReadonlyMap<ServerName, Content> => {
    const names = new Set([
      ...machinesOf(cluster).map(({ name }) => name),
      ...disks.map(({ server }) => server),
      ...former,
    ]);
    const contentOf = (name: ServerName) =>
      withRetired(contentWithDisks(cluster, name, volumes, shares, disks), retired);
    return new Map([...names].sort(compareText).map((name) => [name, contentOf(name)]));
  },
);

/** A few for each machine: for the current and the previous state of its volumes and disks. */
const mostWithParts = 4_000;
const variantsOf = memoize((_: Content) => new Map<string, Content>());

/** Machines with the same `parts` share one result. Hashing the names of all machines for each of them takes 3 s at the design size. */
function withParts(content: Content, parts: Partial<BundleContent>): Content {
  const variants = variantsOf(content);
  const key = JSON.stringify(parts);
  const known = variants.get(key);
  if (known !== undefined) return known;
  if (variants.size >= mostWithParts) variants.clear();
  const made = withHash({ ...content.content, ...parts });
  variants.set(key, made);
  return made;
}

/**
 * The current configurations. Unchanged ones are the same objects as in `state`. The generation increases with each change. It continues from
 * the one that the server has applied if that is newer, as after the coordinator's database was restored from a backup.
 */
export function compileBundles(state: State, view: Cluster): readonly ServerConfiguration[] {
  return [...wantedContents(view, state)].map(([server, { hash }]) => {
    const known = state.configurations.get(server);
    const applied = seen(serverNamed(view, server)?.state.report.sections.configuration);
    const generation = generationOf(hash, known, applied);
    return known?.hash === hash && known.generation === generation ? known : { server, generation, hash };
  });
}

function generationOf(
  hash: string,
  known: ServerConfiguration | undefined,
  taken: ConfigurationState | null,
): number {
  const own = known === undefined ? 1 : known.hash === hash ? known.generation : known.generation + 1;
  if (taken === null || taken.generation < own || taken.generation > own + mostGenerationsAhead) return own;
  return taken.hash === hash ? taken.generation : taken.generation + 1;
}

/** Why the configuration of `cluster` is too large for the agents, in one sentence; null if it fits. */
export function whyTooLarge(cluster: DeclaredCluster): string | null {
  const contents = new Set(compile(cluster).declared.values());
  const most = Math.max(...[...contents].map(({ content }) => JSON.stringify(content).length));
  const mounts = cluster.mounts === undefined ? 0 : mostMountsOnOne * charsOfMount;
  const shares =
    (cluster.nfs === undefined ? 0 : mostNfsChars) + (cluster.s3 === undefined ? 0 : mostS3Chars);
  const chars = most + mounts + shares;
  if (chars <= mostChars) return null;
  return `the configuration of a host, with the names and addresses of all others, has ${chars} characters, and the maximum is ${mostChars}: leave aliases out`;
}

/** The content of each declared machine. Content that several machines share is built and hashed once. */
const compile = memoize((cluster: DeclaredCluster): { declared: Map<string, Content>; removed: Content } => {
  const { drift } = cluster.configuration;
  const machines = sortedByText(machinesOf(cluster), ({ name }) => name);
  const hosts = machines.flatMap(hostsEntriesOf);
  const firewallOf = compileFirewall(cluster);
  const variants = new Map<string, Content>();
  const servers = new Map(cluster.servers.map((server) => [server.name, server]));
  const contentOf = (machine: ServerName): Content => {
    const firewall = firewallOf(machine);
    const slots = slotsOf(servers.get(machine) ?? {});
    const own = {
      ...(firewall === undefined ? {} : { firewall }),
      ...(slots.length === 0 ? {} : { slots }),
    };
    const variant = canonicalJson(own);
    return variants.getOrInsertComputed(variant, () => withHash({ drift, hosts, ...own }));
  };
  return {
    declared: new Map(machines.map(({ name }) => [name as string, contentOf(name)])),
    removed: withHash({ drift, hosts: [] }),
  };
});

const hashOf = memoize(hashOfContent);

/** A preview needs no hashes, which take seconds for a large cluster. */
function withHash(content: BundleContent): Content {
  return {
    content,
    get hash() {
      return hashOf(content);
    },
  };
}
