// Compares two declarations for a review before the new one is applied: one sorted entry for each added, changed or removed object.

import { present } from '../../../shared/lib/assert.ts';
import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import { isSameJson } from '../../../shared/lib/same-json.ts';
import {
  type DeclaredCluster,
  type Machine,
  machinesOf,
} from '../../../shared/model/declared/declared-cluster.ts';
import {
  type DeclaredDisk,
  describeDisk,
  slotsOf,
  type WithSlots,
} from '../../../shared/model/declared/declared-disks.ts';
import type { DeclaredFirewall } from '../../../shared/model/declared/declared-firewall.ts';
import { type DeclaredVolume, sizeOf } from '../../../shared/model/declared/declared-volumes.ts';
import { rootSlotsOf } from '../../../shared/model/declared/root-slot.ts';
import { isSameValue } from '../../../shared/model/volume/volume-options.ts';
import { parseVolumeType } from '../../../shared/model/volume/volume-type.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { compareNfs } from './compare-nfs.ts';
import { compareS3 } from './compare-s3.ts';
import type { DeclarationChange } from './declaration-change.ts';

/** The changes from `before` (null: nothing was declared) to `after`; empty if they are equal. `existing` are the volumes of the cluster. */
export function compareDeclarations(
  before: DeclaredCluster | null,
  after: DeclaredCluster,
  existing: readonly ClusterVolume[] = [],
): DeclarationChange[] {
  const [oldDrift, drift] = [before?.configuration.drift ?? 'repair', after.configuration.drift];
  const driftParts = oldDrift === drift ? [] : [`"${oldDrift}" becomes "${drift}"`];
  return [
    ...compareMachines(before, after),
    ...changed('configuration', 'configuration.drift', driftParts),
    ...compareVolumes(before?.volumes ?? [], after.volumes, existing),
    ...compareFirewalls(before?.firewall, after.firewall),
    ...[compareNfs(before, after), compareS3(before, after)].filter((change) => change !== null),
    ...compareMounts(before, after),
  ].sort((a, b) => compareText(a.kind, b.kind) || compareText(a.subject, b.subject));
}

/** What to say about an object that is only in the new declaration, in both, or only in the old one. */
interface Cases<T, R> {
  added(now: T): R;
  kept(old: T, now: T): R[];
  removed(old: T): R;
}

function compareByKey<T, R>(before: Map<string, T>, after: Map<string, T>, cases: Cases<T, R>): R[] {
  const results = [...after].flatMap(([key, now]) => {
    const old = before.get(key);
    return old === undefined ? [cases.added(now)] : cases.kept(old, now);
  });
  for (const [key, old] of before) if (!after.has(key)) results.push(cases.removed(old));
  return results;
}

/** The items that only `after` has, and those that only `before` has. */
function compareLists(before: readonly string[] = [], after: readonly string[] = []) {
  return {
    come: after.filter((item) => !before.includes(item)),
    gone: before.filter((item) => !after.includes(item)),
  };
}

function added(subject: string, sentence: string): DeclarationChange {
  return { kind: 'add', subject, sentence };
}

function removed(subject: string, sentence: string): DeclarationChange {
  return { kind: 'remove', subject, sentence };
}

function changed(subject: string, what: string, parts: readonly string[]): DeclarationChange[] {
  return parts.length === 0 ? [] : [{ kind: 'change', subject, sentence: `${what}: ${parts.join(', ')}` }];
}

function compareMachines(before: DeclaredCluster | null, after: DeclaredCluster): DeclarationChange[] {
  return compareByKey(byName(before), byName(after), {
    added: (now) =>
      added(now.name, [`the ${describe(now)} is declared`, ...differencesOfSlots({}, now)].join(', ')),
    kept: (old, now) => changed(now.name, `the ${now.role} ${now.name}`, differencesOf(old, now)),
    removed: (old) => removed(old.name, `the ${describe(old)} is removed`),
  });
}

/** A volume that is left out stays as it is, but is no longer managed. */
function compareVolumes(
  before: readonly DeclaredVolume[],
  after: readonly DeclaredVolume[],
  existing: readonly ClusterVolume[],
): DeclarationChange[] {
  const real = new Map<string, ClusterVolume>(existing.map((each) => [each.volume.name, each]));
  const keyed = (volumes: readonly DeclaredVolume[]) => new Map(volumes.map((each) => [each.name, each]));
  return compareByKey(keyed(before), keyed(after), {
    added(now) {
      const { name, type } = now;
      const found = real.get(name);
      const notes = found ? notesOnBricks({ name, type, tags: now.tags, options: {} }, now, found) : [];
      return added(
        name,
        [`the ${found ? 'existing volume' : 'volume'} ${name} (${type}) is declared`, ...notes].join(', '),
      );
    },
    kept: (old, now) => changed(now.name, `the volume ${now.name}`, partsOf(old, now, real.get(now.name))),
    removed: ({ name }) =>
      removed(name, `the volume ${name} is no longer declared; the volume itself is not changed`),
  });
}

/** It is no change to declare what the `real` volume has anyway: subvolumes that it has gained, or the value of a further option. */
function partsOf(before: DeclaredVolume, after: DeclaredVolume, real?: ClusterVolume): string[] {
  const count = real?.subvolumes.length;
  const hasGained = count !== undefined && after.subvolumes === count && (before.subvolumes ?? 0) < count;
  const fields = ['type', 'size', 'subvolumes', 'tags', 'stopped'] as const;
  const words = (value: DeclaredVolume[(typeof fields)[number]]): string =>
    value === undefined || value === false || `${value}` === '' ? 'none' : `${value}`;
  const settings = fields
    .filter((field) => field !== 'subvolumes' || !hasGained)
    .filter(
      (field) => words(before[field]) !== words(after[field]) && !isSameInOtherWords(field, before, after),
    )
    .map((field) => `${field} ${words(before[field])} becomes ${words(after[field])}`);
  const options = new Set([...Object.keys(before.options), ...Object.keys(after.options)]);
  const set = sortedByText(options, (option) => option).flatMap((option) => {
    const [old, now] = [before.options[option], after.options[option]];
    const known = old ?? real?.volume.options[option];
    if (known !== undefined && now !== undefined && isSameValue(option, known, now)) return [];
    return now === undefined
      ? `${option} is no longer declared and keeps its value`
      : `${option} ${old ?? 'undeclared'} becomes ${now}`;
  });
  const notes = real === undefined ? [] : notesOnBricks(before, after, real);
  return [...settings, ...compareAllow(before.allow, after.allow), ...set, ...notes];
}

/** A file may be older than an expansion, so it is not refused for asking for less. */
function notesOnBricks(
  before: DeclaredVolume,
  after: DeclaredVolume,
  { subvolumes }: ClusterVolume,
): string[] {
  const asksForLess =
    (after.subvolumes ?? Number.NaN) < Math.min(before.subvolumes ?? Infinity, subvolumes.length) ||
    (sizeOf(after) ?? Number.NaN) < (sizeOf(before) ?? 0);
  if (asksForLess) return [`but it keeps its bricks (to remove some: mortar volume shrink ${after.name})`];
  return before.tags.join() === after.tags.join() ? [] : ['but its bricks stay where they are'];
}

/** An empty list shuts out all clients, and a missing one changes nothing. */
function compareAllow(old?: readonly string[], now?: readonly string[]): string[] {
  if (old?.join() === now?.join()) return [];
  if (now === undefined) return ['allow is no longer declared, and the volume keeps its clients'];
  const words = (allow: readonly string[]): string => allow.join() || 'only the servers';
  return [`allow ${old === undefined ? 'undeclared' : words(old)} becomes ${words(now)}`];
}

/** Whether a type or a size is only written in another way: `Replica 3` or `1TiB` for `replica 3` or `1024 GiB`. */
function isSameInOtherWords(field: string, before: DeclaredVolume, after: DeclaredVolume): boolean {
  if (field === 'size') return sizeOf(before) === sizeOf(after);
  return field === 'type' && isSameJson(parseVolumeType(before.type), parseVolumeType(after.type));
}

function compareFirewalls(old?: DeclaredFirewall, now?: DeclaredFirewall): DeclarationChange[] {
  if (!old?.manage && !now?.manage) return [];
  if (!now?.manage) return [removed('firewall', 'the firewall: Mortar’s rules are removed from all servers')];
  const allowed = now.allow.length === 0 ? '' : ` and ${listed(now.allow)}`;
  if (!old?.manage)
    return [added('firewall', `the firewall: Gluster’s ports are open only to the declared hosts${allowed}`)];
  const parts: string[] = [];
  const { come, gone } = compareLists(old.allow, now.allow);
  if (come.length > 0) parts.push(`${listed(come)} may reach Gluster’s ports`);
  if (gone.length > 0) parts.push(`${listed(gone)} may no longer`);
  const nats = ({ nats_on, nats_port }: DeclaredFirewall) =>
    nats_on.length === 0 ? 'nowhere' : `on port ${nats_port} of ${listed(nats_on)}`;
  if (nats(old) !== nats(now)) parts.push(`NATS is protected ${nats(now)} instead of ${nats(old)}`);
  return changed('firewall', 'the firewall', parts);
}

/** The machines of `before` that are missing in `after`, sorted. Removing them needs an explicit confirmation. */
export function leftOut(before: DeclaredCluster | null, after: DeclaredCluster): string[] {
  const now = byName(after);
  return sortedByText(byName(before).keys(), (name) => name).filter((name) => !now.has(name));
}

/** `firewall` if `before` managed it and `after` does not mention it. An explicit `manage = false` needs no confirmation. */
export function leftOutFirewall(before: DeclaredCluster | null, after: DeclaredCluster): string[] {
  return before?.firewall?.manage === true && after.firewall === undefined ? ['firewall'] : [];
}

type Described = Machine & WithSlots & { readonly role: 'server' | 'client'; readonly zone?: string };

function byName(cluster: DeclaredCluster | null): Map<string, Described> {
  const servers = (cluster?.servers ?? []).map((one) => ({ ...one, role: 'server' as const }));
  const clients = (cluster?.clients ?? []).map((one) => ({ ...one, role: 'client' as const }));
  return new Map([...servers, ...clients].map((one) => [one.name, one]));
}

function describe({ role, name, address, aliases, storage_name, storage_address }: Described): string {
  const storage = [storage_name, storage_address].filter((each) => each !== undefined).join(', ');
  return `${role} ${name} (${[address, ...aliases].join(', ')}${storage && `; storage: ${storage}`})`;
}

function differencesOf(before: Described, after: Described): string[] {
  const parts: string[] = [];
  if (before.role !== after.role) parts.push(`becomes a ${after.role}`);
  for (const key of ['address', 'storage_address', 'storage_name', 'zone'] as const)
    if (before[key] !== after[key])
      parts.push(`${key} ${before[key] ?? 'none'} becomes ${after[key] ?? 'none'}`);
  const { come, gone } = compareLists(before.aliases, after.aliases);
  if (come.length > 0) parts.push(`${listed(come)} becomes an alias`);
  if (gone.length > 0) parts.push(`${listed(gone)} is no longer an alias`);
  const isReordered = before.aliases.join() !== after.aliases.join();
  if (come.length + gone.length === 0 && isReordered)
    parts.push(`aliases in the order ${listed(after.aliases)}`);
  return [...parts, ...differencesOfSlots(before, after)];
}

interface Placed {
  readonly machine: string;
  readonly at: string;
  readonly volume: string;
  readonly options: readonly string[];
}

/** The changes to mounts: one sentence for each volume and mount point, with the machines that it applies to. */
function compareMounts(before: DeclaredCluster | null, after: DeclaredCluster): DeclarationChange[] {
  const note = (kind: DeclarationChange['kind'], { machine, volume, at }: Placed, what: string) => ({
    kind,
    machine,
    subject: `${volume} on ${at}`,
    what,
  });
  const found = compareByKey(placedIn(before), placedIn(after), {
    added: (now) =>
      note('add', now, `is added${now.options.length === 0 ? '' : ` (${now.options.join(',')})`}`),
    kept(old, now) {
      if (old.volume !== now.volume) return [note('change', old, `becomes one of ${now.volume}`)];
      if (old.options.join() === now.options.join()) return [];
      const options = listed(now.options) || 'of Gluster alone';
      return [note('change', now, `has the options ${options} when it is mounted next`)];
    },
    removed: (old) => note('remove', old, 'is removed, and unmounted'),
  });
  const groups = Map.groupBy(found, ({ kind, subject, what }) => JSON.stringify([kind, subject, what]));
  return [...groups.values()].map((alike) => {
    const { kind, subject, what } = present(alike[0], 'a change');
    const machines = alike.map(({ machine }) => machine).sort(compareText);
    return { kind, subject, sentence: `the mount of ${subject} of ${listed(machines, 8)} ${what}` };
  });
}

/**
 * The mounts of `before` that are missing in `after`, as `machine:/place`, sorted. Removing them needs an explicit confirmation, unless the
 * whole machine is removed.
 */
export function leftOutMounts(before: DeclaredCluster | null, after: DeclaredCluster): string[] {
  const machines = new Set<string>(machinesOf(after).map(({ name }) => name));
  const now = placedIn(after);
  const gone = [...placedIn(before)].filter(([key, { machine }]) => !now.has(key) && machines.has(machine));
  return gone.map(([key]) => key).sort(compareText);
}

/** By `machine:/place`. */
function placedIn(cluster: DeclaredCluster | null): Map<string, Placed> {
  const all = (cluster?.mounts ?? []).flatMap(({ on, at, volume, options }) =>
    on.map((machine): Placed => ({ machine, at, volume, options })),
  );
  return new Map(all.map((placed) => [`${placed.machine}:${placed.at}`, placed]));
}

/**
 * The changes to a server's disks and slots, as parts of one sentence; empty if there are none. A disk that is left out keeps its data: it
 * stays formatted and mounted, but is no longer offered.
 */
export function differencesOfSlots(before: WithSlots, after: WithSlots): string[] {
  const byMount = ({ disks = [] }: WithSlots) => new Map(disks.map((disk) => [disk.mount, disk]));
  const formatted = (disk: DeclaredDisk): string => {
    const table = disk.partition === true ? 'gets a partition, ' : '';
    return `${describeDisk(disk)} ${table}is formatted and mounted on ${disk.mount}${disk.wsync ? ' with wsync' : ''} if it is blank`;
  };
  const parts = compareByKey(byMount(before), byMount(after), {
    added: formatted,
    kept: ({ wsync: had, ...old }, { wsync, ...now }) => [
      ...(isSameJson(old, now) ? [] : [`${formatted(now)} (declared before: ${describeDisk(old)})`]),
      ...(had === wsync ? [] : [`${now.mount} ${describeWsync(wsync)}`]),
    ],
    removed: (disk) => `${describeDisk(disk)} stays as it is, and ${disk.mount} is no longer offered`,
  });
  const directories = ({ slots = [], root_slot: root }: WithSlots): string[] => [
    ...slots,
    ...rootSlotsOf(root).map((slot) => `${slot.path} (root filesystem, ${slot.keepFreePercent}% kept free)`),
  ];
  const { come, gone } = compareLists(directories(before), directories(after));
  if (come.length > 0) parts.push(`${listed(come)} ${come.length === 1 ? 'is' : 'are'} offered for bricks`);
  if (gone.length > 0) parts.push(`${listed(gone)} ${gone.length === 1 ? 'is' : 'are'} no longer offered`);
  return parts;
}

function describeWsync(wsync: boolean | undefined): string {
  return wsync === undefined
    ? 'keeps its mount options'
    : `${wsync ? 'gets' : 'loses'} wsync at its next mount`;
}

/** The slots of `before` that `after` no longer offers, as `server:/mount`, sorted. Slots of removed servers are not included. */
export function leftOutSlots(before: DeclaredCluster | null, after: DeclaredCluster): string[] {
  const machines = new Set<string>(machinesOf(after).map(({ name }) => name));
  const now = new Set(placesIn(after));
  const gone = placesIn({ servers: (before?.servers ?? []).filter(({ name }) => machines.has(name)) });
  return gone.filter((place) => !now.has(place)).sort(compareText);
}

/** The declared slots, as named in findings: `alpha:/bricks/b1`. */
export function placesIn({ servers }: Pick<DeclaredCluster, 'servers'>): string[] {
  return servers.flatMap((server) => slotsOf(server).map(({ path }) => `${server.name}:${path}`));
}
