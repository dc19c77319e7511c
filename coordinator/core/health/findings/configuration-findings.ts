// Findings about pushed configurations: not applied, changed manually, not writable, or names that do not resolve as declared. If a line of
// /etc/hosts is the cause, it is included.

import { sortedByText } from '../../../../shared/lib/compare-text.ts';
import { isLoopbackAddress, normalizeAddress } from '../../../../shared/lib/ip-address.ts';
import { memoize } from '../../../../shared/lib/memoize.ts';
import { atTime } from '../../../../shared/lib/time.ts';
import type {
  ConfigurationState,
  FirewallState,
  HostsConflict,
  HostsState,
  PartState,
} from '../../../../shared/model/configuration/configuration-state.ts';
import { type PartKind, partKinds } from '../../../../shared/model/configuration/part-kinds.ts';
import {
  type DeclaredCluster,
  type Machine,
  machinesOf,
} from '../../../../shared/model/declared/declared-cluster.ts';
import { hostsEntriesOf } from '../../../../shared/model/declared/storage-network.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { NameResolution } from '../../../../shared/model/report/network.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import { knownNames } from '../../clients/volume-access.ts';
import {
  type Cluster,
  type ClusterServer,
  hasOwnRelease,
  onlineServers,
  serverNamed,
} from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import { listed } from '../../cluster/wording.ts';
import { contentFor, nothingDeclared, refusedServers } from '../../configuration/compile-bundles.ts';
import { mountableVolumes } from '../../configuration/compile-mounts.ts';
import { unservedVolumes } from '../../configuration/compile-s3.ts';
import { undeclaredAddresses } from '../../configuration/undeclared-addresses.ts';
import { makeFinding } from '../make-finding.ts';
import { findShutOutMounts, findUnspecifiedClients } from './access-findings.ts';
import { floatingAddressFindings } from './gateway-findings.ts';

/** A bundle is applied within seconds, and sent again after 2, 4, 8 and 16 s. */
const behindLimitMs = 30_000;
/** The maximum number of difference lines in a sentence; the API has all of them. */
const mostLines = 6;

export function configurationFindings(state: State, cluster: Cluster): Finding[] {
  if (state.declaration === null && state.intent.retired === undefined) return [];
  const declared = state.declaration?.cluster ?? nothingDeclared;
  const strange = undeclaredAddresses(declared, cluster).map(({ machine, sentence }) =>
    makeFinding('address-not-own', machine, sentence),
  );
  const configured = (names: Iterable<ServerName>): ClusterServer[] =>
    [...names]
      .flatMap((name) => serverNamed(cluster, name) ?? [])
      .filter(({ name, isFresh }) => isFresh && state.configurations.has(name));
  const gateways = new Set([declared.nfs?.gateways ?? [], declared.s3?.gateway ?? []].flat());
  const reported = onlineServers(cluster)
    .filter(({ name }) => state.configurations.has(name))
    .flatMap((server) => findInReport(server.state.report, declared) ?? []);
  const known = reported.some(({ missing }) => missing.length > 0)
    ? knownNames(declared, cluster)
    : new Map();
  return [
    ...strange,
    ...refusedServers(state).map(({ server, addresses }) => {
      const sentence = `${server} is retired and has not stopped GlusterFS, so all hosts with an agent refuse ${listed(addresses)}`;
      return makeFinding('retired-blocked', server, sentence, { SERVER: server });
    }),
    ...floatingAddressFindings(declared.nfs, state.shares, cluster),
    ...findUnspecifiedClients(state.shares),
    ...configured(state.behindSince.keys()).flatMap((server) => findBehind(state, server, cluster.now)),
    ...reported.flatMap((host) => {
      const shutOut = findShutOutMounts(host, declared, cluster, known);
      // The agent takes a mount that the bricks have ended for a manual change.
      const ofMounts = shutOut.length > 0 ? shutOut : host.ofMounts;
      return [...host.ofParts, ...ofMounts, ...(state.behindSince.has(host.name) ? [] : host.ofNames)];
    }),
    ...configured(gateways).flatMap(({ name }) =>
      describeLeftOutShares(declared, state.shares, cluster, name).map((sentence) =>
        makeFinding('configuration-refused', name, sentence),
      ),
    ),
  ];
}

/** The findings that follow from one report; null if there are none. */
const findInReport = memoize((report: Report, declared: DeclaredCluster) => {
  const { server: name } = report;
  const said = seen(report.sections.configuration);
  if (said === null) return null;
  const { hosts, firewall, nfs, mounts } = said.parts;
  const owners = ownersIn(declared);
  const kinds = partsToCheck(declared, name, said);
  const ofMounts = kinds.includes('mounts') ? findDrift(report, said, 'mounts') : [];
  const missing = (mounts?.mounts ?? []).filter(({ state }) =>
    ['starting', 'failing', 'stopped'].includes(state),
  );
  const ofParts = [
    ...kinds.filter((kind) => kind !== 'mounts').flatMap((kind) => findDrift(report, said, kind)),
    ...findReverted(name, firewall),
    ...findUnstableGateway(name, nfs?.version),
    ...(hosts === undefined ? [] : findConflicts(report, hosts, owners)),
  ];
  const ofNames = hosts?.state === 'applied' ? findMisled(report, hosts, owners) : [];
  const isFine = [ofParts, ofMounts, ofNames, missing].every(({ length }) => length === 0);
  return isFine ? null : { name, ofParts, ofMounts, ofNames, missing };
});

function partsToCheck(
  declared: DeclaredCluster,
  name: ServerName,
  { generation, parts }: ConfigurationState,
): PartKind[] {
  if (generation === 0) return [];
  const { content } = contentFor(declared, name);
  return partKinds.filter((kind) => content[kind] !== undefined || parts[kind]?.state === 'refused');
}

/** The machine of each declared name, with the address of that name. */
type Owners = ReadonlyMap<string, Pick<Machine, 'name' | 'address'>>;

const ownersIn = memoize(
  (declared: DeclaredCluster): Owners =>
    new Map(
      machinesOf(declared).flatMap((machine) =>
        hostsEntriesOf(machine).flatMap(({ address, names }) =>
          names.map((name) => [name, { name: machine.name, address }] as const),
        ),
      ),
    ),
);

function findBehind(state: State, server: ClusterServer, now: number): Finding[] {
  const { name } = server;
  const since = state.behindSince.get(name);
  const wanted = state.configurations.get(name);
  if (since === undefined || wanted === undefined || now - since <= behindLimitMs) return [];
  const behind = `${name} has not applied generation ${wanted.generation} of its configuration`;
  const finding = (why: string) => [makeFinding('configuration-behind', name, `${behind}: ${why}`)];
  const { configuration } = server.state.report.sections;
  if (!hasOwnRelease(server))
    return finding('its mortar-agent must first have the release of the coordinator');
  if (state.intent.isFrozen) return finding('the cluster is frozen. To resume changes: mortar thaw');
  if (configuration.kind === 'failed') return finding(configuration.message);
  const { generation } = configuration.value;
  return finding(`it has ${generation === 0 ? 'none' : `generation ${generation}`}`);
}

const partWords: { readonly [K in PartKind]: string } = {
  hosts: 'Mortar’s block in /etc/hosts',
  firewall: 'Mortar’s table of nftables',
  mounts: 'Mortar’s mount configuration',
  nfs: 'Mortar’s NFS configuration',
  s3: 'Mortar’s S3 configuration',
  retired: 'Mortar’s refusal of retired servers',
};

function findDrift({ server: name }: Report, said: ConfigurationState, kind: PartKind): Finding[] {
  const where = `${partWords[kind]} on ${name}`;
  const part: PartState | undefined = said.parts[kind];
  const refused = (why: string) => [
    makeFinding('configuration-refused', name, `${where} cannot be written: ${why}`),
  ];
  if (part === undefined) return [];
  // Rules that were reverted have their own finding.
  if (part.state === 'refused' && kind === 'firewall' && said.parts.firewall?.reverted) return [];
  if (part.state === 'refused') return refused(part.problem ?? 'unknown reason');
  const changed = (difference: readonly string[]) =>
    `${where} was changed by hand (${listed(difference.map(describeLine), mostLines)})`;
  if (part.state === 'drifted') return [makeFinding('configuration-drift', name, changed(part.difference))];
  const { repaired } = part;
  if (repaired === null) return [];
  const sentence = `${changed(repaired.difference)}, and restored at ${atTime(repaired.at)}`;
  return [makeFinding('configuration-drift', name, sentence, { as: 'put-back' })];
}

function findReverted(name: string, firewall: FirewallState | undefined): Finding[] {
  if (firewall?.reverted == null) return [];
  const { generation, at, sentence: why } = firewall.reverted;
  const sentence = `${name} reverted its new firewall rules (generation ${generation}) at ${atTime(at)}: ${why}`;
  return [makeFinding('firewall-reverted', name, sentence)];
}

/** These versions release a handle of GlusterFS before they close it: https://github.com/nfs-ganesha/nfs-ganesha/issues/1328 */
const crashingGanesha = /^[56]\./;

function findUnstableGateway(name: string, version = ''): Finding[] {
  if (!crashingGanesha.test(version)) return [];
  const sentence = `NFS-Ganesha ${version} on ${name} can crash when a client lists a directory`;
  return [makeFinding('nfs-gateway-unstable', name, sentence)];
}

function describeLeftOutShares(
  declared: DeclaredCluster,
  shares: readonly Share[],
  cluster: Cluster,
  name: ServerName,
): string[] {
  const volumes = mountableVolumes(cluster);
  const { content } = contentFor(declared, name, volumes, shares);
  const unserved = declared.s3?.gateway === name ? [...unservedVolumes(declared, shares, volumes)] : [];
  const tooLong = (what: string, all: readonly Share[], sent = all.length) =>
    sent === all.length
      ? []
      : `${name} exports only ${sent} of ${all.length} shares with ${what}, because the list of their clients is too long: allow networks instead of single addresses`;
  const withNfs = shares.filter((share) => share.nfs);
  const isServed = (volume: string) => !unserved.some(([name]) => name === volume);
  const withObjects = shares.filter(({ keys, volume }) => keys !== undefined && isServed(volume));
  return [
    tooLong('NFS', withNfs, content.nfs?.exports.length),
    tooLong('S3', withObjects, content.s3?.shares.length),
    unserved.map(([volume, reason]) => `${name} does not serve the objects of ${volume}: ${reason}`),
  ].flat();
}

/** Returns `removed: 10.0.0.2 gluster2` for `- 10.0.0.2 gluster2`. */
function describeLine(line: string): string {
  return line.replace(/^- */, 'removed: ').replace(/^\+ */, 'added: ');
}

function findConflicts({ server, sections }: Report, hosts: HostsState, owners: Owners): Finding[] {
  // Debian's line with the own name of the server is judged in loopback-findings.ts.
  const others = hosts.conflicts.filter(
    ({ name, address }) => !isLoopbackAddress(address) || owners.get(name)?.name !== server,
  );
  const byName = Map.groupBy(others, ({ name }) => name);
  return sortedByText(byName, ([name]) => name).map(([name, conflicts]) => {
    const lines = conflicts.map(
      (conflict) => `line ${conflict.line} of /etc/hosts gives it ${describeAddress(conflict, owners)}`,
    );
    const declared = owners.get(name);
    const whose = declared === undefined || declared.name === name ? '' : `, an alias of ${declared.name},`;
    const really = seen(sections.names)?.find((each) => each.name === name);
    const answer = really === undefined ? '' : `; it resolves to ${listed(really.addresses) || 'nothing'}`;
    const sentence = `on ${server}, the name ${name}${whose} is declared as ${conflicts[0]?.declared}, but ${listed(lines)}${answer}`;
    return makeFinding('hosts-conflict', `${server}/${name}`, sentence);
  });
}

function describeAddress({ address }: HostsConflict, owners: Owners): string {
  const owner = [...owners.values()].find(
    (machine) => normalizeAddress(machine.address) === normalizeAddress(address),
  );
  return owner === undefined ? address : `${address}, the address of ${owner.name}`;
}

/** The block is in place, but a resolver still returns something else, and no line of the file explains it. */
function findMisled({ server, sections }: Report, hosts: HostsState, owners: Owners): Finding[] {
  const explained = new Set(hosts.conflicts.map(({ name }) => name));
  const wrong = wrongAnswers(seen(sections.names) ?? [], owners).filter(({ name }) => !explained.has(name));
  return wrong.map(({ name, addresses, error, owner }) => {
    const answer = addresses.length > 0 ? listed(addresses) : (error ?? 'nothing');
    const sentence = `on ${server}, the name ${name} is declared as ${owner.address}, but resolves to ${answer}, although /etc/hosts is right`;
    return makeFinding('name-not-as-declared', `${server}/${name}`, sentence, { NAME: name });
  });
}

/** Cached, because each server resolves the names of all others. */
const wrongAnswers = memoize((answers: readonly NameResolution[], owners: Owners) =>
  answers.flatMap((answer) => {
    const { name, addresses } = answer;
    const owner = owners.get(name);
    if (owner === undefined) return [];
    const wanted = normalizeAddress(owner.address);
    const isRight =
      addresses.length > 0 && addresses.every((address) => normalizeAddress(address) === wanted);
    return isRight ? [] : { ...answer, owner };
  }),
);
