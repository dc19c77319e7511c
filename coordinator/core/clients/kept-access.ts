// The lists of hosts that Mortar keeps current (law 20). auth.allow has the clients that operators have named, and Mortar's own hosts: the
// pool, and the hosts of declared mounts. A second option records the own hosts, so that they can be told from the clients when they leave.
// Both are stored with the volume: they need no declaration, end with the volume, and keep a client that was added or removed by hand.
import { compareText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { type DeclaredCluster, emptyCluster } from '../../../shared/model/declared/declared-cluster.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import { ownHostsOption } from '../../../shared/model/volume/unsettable-options.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { entriesOfClients, entriesOfServers, mountHostsOf } from '../cluster/declared-access.ts';
import { declaredVolume, type WantedOption } from '../cluster/declared-options.ts';
import type { ReportingMember } from '../cluster/members.ts';
import type { State } from '../cluster/state.ts';
import { poolOf, reportingMembersOf } from '../pool/pool.ts';
import {
  allowOption,
  isSameAllowList,
  peerNamesAmong,
  readAllowList,
  withPeerNames,
  writeAllowList,
} from './allow-list.ts';
import { areClientsKnown, clientsOf } from './lost-clients.ts';
import { withoutShareAccess, withShareAccess } from './share-access.ts';
import { accessOf, admitsAll, knownNames, mayMount } from './volume-access.ts';

export interface AccessSituation {
  readonly state: Pick<State, 'declaration'>;
  readonly cluster: Cluster;
  readonly volume: ClusterVolume;
}

type Options = Readonly<Record<string, string>>;

/** Whether Mortar keeps the list of the volume. It leaves one that was made by hand as it is. */
export function isListKept({ state, volume: { volume } }: AccessSituation): boolean {
  const isRecorded = recordedIn(volume.options).size > 0 || isOpenOnPurpose(volume.options);
  return isRecorded || declaredVolume(state, volume.name)?.allow !== undefined;
}

/** Whether Mortar adds new servers to the list. In an open list that has their names only for glusterd (allow-list.ts), that admits no further host. */
export function isListCurrent(situation: AccessSituation): boolean {
  const root = rootOf(situation.volume.volume.options[allowOption]);
  return isListKept(situation) || (root.has('*') && !root.isDisjointFrom(entriesOfPool(situation)));
}

/** Whether an operator has opened the volume with Mortar, and it is still open. */
export function isOpenOnPurpose(options: Options): boolean {
  return options[ownHostsOption] === '*' && admitsAll(options[allowOption]);
}

type AccessStep = StepOf<'set-option'> & { readonly option: typeof allowOption | typeof ownHostsOption };

export function setsAccess(step: Step): step is AccessStep {
  return step.kind === 'set-option' && (step.option === allowOption || step.option === ownHostsOption);
}

export function optionsSetBy(steps: readonly Step[]): Options {
  return Object.fromEntries(steps.filter(setsAccess).map(({ option, value }) => [option, value]));
}

/** `situation` after `options` are set. */
export function withOptions<S extends AccessSituation>(situation: S, options: Options): S {
  const { volume } = situation.volume;
  const changed = { ...volume, options: { ...volume.options, ...options } };
  return { ...situation, volume: { ...situation.volume, volume: changed } };
}

export function declaredIn({ declaration }: AccessSituation['state']): DeclaredCluster {
  return declaration?.cluster ?? emptyCluster;
}

/** The entries of all members of the pool. A server that is still declared after its retirement has none. */
export function entriesOfPool({ state, cluster, volume }: AccessSituation): ReadonlySet<string> {
  return entriesOfMembers(reportingMembersOf(cluster, volume), declaredIn(state).servers);
}

const entriesOfMembers = memoize(
  (members: readonly ReportingMember[], servers: DeclaredCluster['servers']) => {
    const peers = peerNamesAmong(members);
    const names = new Set([...peers, ...members.map(({ name }) => name)]);
    const inPool = servers.filter(({ name, address }) => names.has(name) || names.has(address));
    return new Set([...entriesOfServers(inPool), ...peers]);
  },
);

function entriesOfMounts({ state, volume }: AccessSituation): string[] {
  const declared = declaredIn(state);
  return entriesOfClients(declared, mountHostsOf(declared, volume.volume.name));
}

function recordedIn(options: Options): Set<string> {
  return new Set(options[ownHostsOption]?.split(',')).difference(new Set('*'));
}

/** The entries for the whole volume in a value of auth.allow. */
export function rootOf(value: string | undefined): Set<string> {
  return new Set(readAllowList(value ?? '*').get('/')).difference(new Set(['']));
}

/** `value` with other `entries` for the whole volume. */
function withRoot(value: string, entries: Iterable<string>): string {
  const others = [...readAllowList(value)].filter(([directory]) => directory !== '/');
  return writeAllowList(new Map([['/', new Set([...entries].sort(compareText))], ...others]));
}

/** What operators have named in `options`, in the form of auth.allow: all but shares and own hosts. It is `*` if the volume is open. */
export function namedIn(situation: AccessSituation, options = situation.volume.volume.options): string {
  const value = withoutShareAccess(options[allowOption] ?? '*');
  if (rootOf(value).has('*')) return withRoot(value, '*');
  return withRoot(value, rootOf(value).difference(entriesOfPool(situation)).difference(recordedIn(options)));
}

/** Whether the volume is as an operator wants it who names `clients`. */
export function isNamedAs(situation: AccessSituation, clients: string): boolean {
  const isOpen = isOpenOnPurpose(situation.volume.volume.options);
  const wanted = namedIn(situation, { [allowOption]: clients });
  return isOpen === admitsAll(wanted) && isSameAllowList(namedIn(situation), wanted);
}

/**
 * The options with which the volume admits exactly `named` and the own hosts, in the order in which to set them. `held` are former own
 * hosts that stay for now. An open volume without a list needs none.
 */
export function accessOptions(
  situation: AccessSituation,
  named: string,
  { pool = entriesOfPool(situation), held = entriesInDoubt(situation) } = {},
): WantedOption[] {
  const { cluster, volume } = situation;
  const current = volume.volume.options[allowOption];
  const listOption = (list: string): WantedOption => {
    const value = withShareAccess(list, current);
    return { option: allowOption, value: current && isSameAllowList(value, current) ? current : value };
  };
  if (admitsAll(named)) {
    const list = rootOf(named).has('*') ? withRoot(named, '*') : named;
    const needsList = current !== undefined || list !== '*';
    const lists = needsList ? [listOption(withPeerNames(cluster, volume, list))] : [];
    // In this order, the volume is never open without the record that this is wanted.
    return [{ option: ownHostsOption, value: '*' }, ...lists];
  }
  const clients = rootOf(named).difference(pool);
  // The list is short, so hosts within an allowed network take no room.
  const access = accessOf({ [allowOption]: withRoot('', [...clients, ...pool]) });
  const mounting = entriesOfMounts(situation).filter((address) => !mayMount(access, '/', address, new Map()));
  const own = new Set([...pool, ...rootOf(current).intersection(new Set(held)), ...mounting]).difference(
    clients,
  );
  const list = listOption(withRoot(named, own.union(clients)));
  const record = (hosts: Set<string>) => ({
    option: ownHostsOption,
    value: [...hosts].sort(compareText).join(','),
  });
  const recorded = recordedIn(volume.volume.options);
  // If the plan ends between the two, the record still has every own host of the list, so none of them passes for a named client.
  // Servers that differ in the list agree on no other option.
  return own.isSubsetOf(recorded) || volume.isConsistent === false
    ? [list, record(own)]
    : [record(own.union(recorded).difference(clients)), list];
}

/** The same for exactly these `entries` as the clients of the whole volume. Those of its directories stay. */
export function optionsForClients(situation: AccessSituation, entries: Iterable<string>): WantedOption[] {
  return accessOptions(situation, withRoot(namedIn(situation), entries));
}

/** While a member does not report, the names by which it knows the others are unknown, so no recorded host leaves the list. */
function entriesInDoubt({ cluster, volume }: AccessSituation): Iterable<string> {
  const isWhole = poolOf(cluster, volume).every(({ server }) => server?.isFresh && server.gluster !== null);
  return isWhole ? [] : recordedIn(volume.volume.options);
}

/** The options to set because own hosts have come or gone; none if the list is current. The named clients stay as they are. */
export function accessUpdates(situation: AccessSituation): WantedOption[] {
  const { state, cluster, volume } = situation;
  const { options, status, name } = volume.volume;
  const current = options[allowOption];
  if (current === undefined || status === 'created' || !isListCurrent(situation)) return [];
  const pool = entriesOfPool(situation);
  if (isCurrent(options, pool, declaredIn(state), name)) return [];
  const wanted = admitsAll(current)
    ? [{ option: allowOption, value: withPeerNames(cluster, volume, current) }]
    : accessOptions(situation, namedIn(situation), {
        held: [...entriesInDoubt(situation), ...entriesInUse(situation)],
      });
  return wanted.filter(({ option, value }) => options[option] !== value);
}

/** The entries that `accessUpdates` adds to a closed list. It takes a fraction of the time. */
export function missingOwnHosts(situation: AccessSituation): Set<string> {
  const { options, status } = situation.volume.volume;
  const root = rootOf(options[allowOption]);
  if (root.has('*') || status === 'created' || !isListKept(situation)) return new Set();
  const refused = entriesOfMounts(situation).filter(
    (each) => !mayMount(accessOf(options), '/', each, new Map()),
  );
  return entriesOfPool(situation).difference(root).union(new Set(refused));
}

/** Each activation asks this for every volume. */
const isCurrent = memoize(
  (options: Options, pool: ReadonlySet<string>, declared: DeclaredCluster, name: string): boolean => {
    const own = pool.union(new Set(entriesOfClients(declared, mountHostsOf(declared, name))));
    const recorded = recordedIn(options);
    return (
      own.isSubsetOf(rootOf(options[allowOption])) && pool.isSubsetOf(recorded) && recorded.isSubsetOf(own)
    );
  },
);

/** The recorded hosts that may still use the whole volume, and not only a share. They leave the list after their last unmount (law 15). */
function entriesInUse({ state, cluster, volume }: AccessSituation): Iterable<string> {
  const recorded = recordedIn(volume.volume.options);
  if (!areClientsKnown(volume)) return recorded;
  const listed = readAllowList(volume.volume.options[allowOption] ?? '');
  const users = clientsOf(cluster, volume).filter(
    ({ mounts }) =>
      mounts.length === 0 || mounts.some(({ directory }) => directory === '/' || !listed.has(directory)),
  );
  const connected = new Set(users.flatMap(({ addresses }) => addresses));
  const known = knownNames(state.declaration?.cluster, cluster);
  return [...recorded].filter((entry) => (known.get(entry) ?? [entry]).some((each) => connected.has(each)));
}
