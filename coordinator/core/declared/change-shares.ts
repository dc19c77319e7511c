// Changes to shares that operators request, by a command or in cluster.toml. Everything that can be known in advance is checked here, so that
// nothing is left half done.
import { formatBytes, formatExactBytes } from '../../../shared/lib/bytes.ts';
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { didYouMean } from '../../../shared/lib/did-you-mean.ts';
import type { ErrorCode } from '../../../shared/lib/errors.ts';
import type { VolumeId } from '../../../shared/model/names.ts';
import { withFreeId } from '../../../shared/model/share/export-ids.ts';
import {
  filesOfShare,
  mostShareClients,
  mostShareKeys,
  mostShares,
  pathOfShare,
  type RequestedShare,
  type Share,
  type ShareKey,
  type ShareName,
  withShareDefaults,
} from '../../../shared/model/share/share.ts';
import {
  clientProblems,
  coversClient,
  isUnspecified,
  sortedClients,
} from '../../../shared/model/share/share-clients.ts';
import { noShares, type ShareIntents } from '../../../shared/model/share/share-intents.ts';
import { longestOptionValue } from '../../../shared/model/volume/volume-options.ts';
import { allowOption, readAllowList } from '../clients/allow-list.ts';
import { accessToSet, admits } from '../clients/share-access.ts';
import { type Cluster, type ClusterVolume, volumeByName } from '../cluster/cluster.ts';
import { isUseKnown, shareUseOf } from '../cluster/space/share-use.ts';
import type { State } from '../cluster/state.ts';
import { isDeclaredVolume, noSuchVolume } from '../cluster/unknown-names.ts';
import { hadTimeToReport, whyVolumesUnknown } from '../cluster/unknown-volumes.ts';
import { whyTooMuch } from '../growth/promised-space.ts';
import { whyNoDirectoryMount } from '../hazards/shards-hidden.ts';
import { whyNoShare } from './why-no-share.ts';

export type ShareChange =
  /**
   * `mayHaveFiles`: the directory may already exist with files, which then belong to the share. `isRestored`: it may be the same share from
   * before a loss of the coordinator, which a declaration restores.
   */
  | {
      readonly kind: 'create';
      readonly share: RequestedShare;
      readonly mayHaveFiles: boolean;
      readonly isRestored?: boolean;
    }
  /** `addedClients` may mount it in addition to the others. */
  | ({
      readonly kind: 'change';
      readonly name: ShareName;
      readonly addedClients?: readonly string[];
    } & Partial<Pick<Share, 'size' | 'allow' | 'nfs' | 'rootSquash'>>)
  | { readonly kind: 'delete'; readonly name: ShareName; readonly deletesFiles: boolean }
  | KeyChange;

/** The keys of S3 and Swift clients. */
type KeyChange =
  | { readonly kind: 'add-key'; readonly name: ShareName; readonly key: ShareKey }
  | { readonly kind: 'revoke-key'; readonly name: ShareName; readonly key: string };

export type Refusal = { readonly ok: false; readonly code: ErrorCode; readonly sentence: string };

export type ChangedShares = { readonly ok: true; readonly sharing: ShareIntents } | Refusal;

const refuse = (code: ErrorCode, sentence: string): Refusal => ({ ok: false, code, sentence });

export function changeShares(state: State, cluster: Cluster, change: ShareChange): ChangedShares {
  if (state.own.leftOut.some(({ kind }) => kind === 'shares')) {
    return refuse('conflict', 'this version of Mortar cannot read the existing shares: see mortar health');
  }
  if (change.kind === 'create') return create(state, cluster, change);
  const known = state.shares.find(({ name }) => name === change.name);
  if (known === undefined) {
    const names = state.shares.map(({ name }) => name);
    return refuse('not-found', `there is no share ${change.name}${didYouMean(change.name, names)}`);
  }
  const { deleted, adopted } = state.shareChanges ?? noShares.changes;
  const others = state.shares.filter((share) => share !== known);
  if (change.kind === 'delete') {
    const { name, volume } = known;
    if (change.deletesFiles && !adopted.includes(name)) {
      const sentence = `${name} was never ready, so ${pathOfShare(known)} of ${volume} may have files that do not belong to it. Delete the share without --delete-files`;
      return refuse('conflict', sentence);
    }
    if (deleted.length >= mostShares) {
      const sentence = `${mostShares} deleted shares are still in their volumes, which is the maximum: try again when these volumes can be changed`;
      return refuse('conflict', sentence);
    }
    const target = change.deletesFiles ? identifyVolume(state, cluster, known) : null;
    if (target !== null && 'doubt' in target) {
      const sentence = `the files of ${name} cannot be deleted now: ${target.doubt}. Try again later, or delete the share without --delete-files`;
      return refuse('conflict', sentence);
    }
    const end = {
      name,
      volume,
      ...target,
      deletesFiles: change.deletesFiles,
      deletedAt: cluster.now,
    };
    const changes = { ...state.shareChanges, deleted: [...deleted, end], adopted, changedAt: cluster.now };
    return { ok: true, sharing: { shares: others, changes } };
  }
  if (change.kind === 'add-key' || change.kind === 'revoke-key') {
    const keys = keysAfter(known, change);
    if (!Array.isArray(keys)) return keys;
    const shares = sortedByText([...others, { ...known, keys }], ({ name }) => name);
    return {
      ok: true,
      sharing: { shares, changes: { ...state.shareChanges, deleted, adopted, changedAt: cluster.now } },
    };
  }
  const { kind: _, addedClients = [], ...settings } = change;
  const real = volumeByName(cluster, known.volume);
  const usedBytes = (real && shareUseOf(real, known.name)?.usedBytes) ?? 0;
  const { size = known.size } = settings;
  if (size < known.size && adopted.includes(known.name) && !(real && isUseKnown(real, known.name))) {
    const sentence = `the used space of ${known.name} is unknown, so it cannot be made smaller now: see mortar health`;
    return refuse('conflict', sentence);
  }
  if (size < known.size && size < usedBytes) {
    const sentence = `${known.name} already has ${formatBytes(usedBytes)} of files, more than ${formatBytes(size)}: choose a larger size, or delete files`;
    return refuse('conflict', sentence);
  }
  const changed = { ...known, ...settings };
  const added = addedClients.filter(
    (client) => !changed.allow.includes(sortedClients([client])[0] ?? client),
  );
  const share = { ...changed, allow: [...changed.allow, ...added] };
  const newClient = share.allow.find((client) => !coversClient(known.allow, client));
  const unsafe = newClient && whyNoDirectoryMount(state, cluster, known.volume);
  if (unsafe) return refuse('conflict', `cannot allow ${newClient} for ${known.name}, because ${unsafe}`);
  return replace(state, cluster, others, share, { deleted, adopted }, known.size);
}

/** The one volume that has the name in `share`, or why that is not certain. The last bricks of an offline server count too. */
function identifyVolume(
  state: State,
  cluster: Cluster,
  share: Share,
): { volumeId: VolumeId } | { doubt: string } {
  const { servers, volumes, now } = cluster;
  const [unknown] = servers.flatMap((server) => whyVolumesUnknown(cluster, server) ?? []);
  if (unknown !== undefined) return { doubt: unknown };
  const named = volumes.filter(({ volume }) => volume.name === share.volume);
  // A quota for this share identifies its volume. Otherwise, a restart would delay every deletion.
  if (!hadTimeToReport(state, now) && !named.some((volume) => shareUseOf(volume, share.name)?.limitBytes))
    return { doubt: 'the coordinator has just started, and some servers may not have reported yet' };
  const bricks = servers.flatMap(({ gluster, bricks }) => (gluster === null ? bricks : []));
  const [volumeId, ...others] = new Set([
    ...named.map(({ volume }) => volume.id),
    ...bricks.flatMap(({ volume, volumeId }) => (volume === share.volume ? volumeId : [])),
  ]);
  if (volumeId === undefined) return { doubt: `no server reports the volume ${share.volume}` };
  return others.length === 0 ? { volumeId } : { doubt: `several volumes are called ${share.volume}` };
}

/** The keys of the share after `change`, or its refusal. */
function keysAfter({ name, keys }: Share, change: KeyChange): ShareKey[] | Refusal {
  if (keys === undefined) {
    const sentence = `${name} has no objects: create another share with --s3, and a key for that one`;
    return refuse('conflict', sentence);
  }
  const names = keys.map((key) => key.name);
  if (change.kind === 'revoke-key') {
    if (names.includes(change.key)) return keys.filter((key) => key.name !== change.key);
    return refuse('not-found', `${name} has no key ${change.key}${didYouMean(change.key, names)}`);
  }
  if (names.includes(change.key.name)) {
    const sentence = `${name} already has a key ${change.key.name}: choose another name, or revoke it`;
    return refuse('conflict', sentence);
  }
  if (keys.length < mostShareKeys) return [...keys, change.key];
  return refuse('conflict', `${name} has ${mostShareKeys} keys, which is the maximum: revoke one`);
}

function create(
  state: State,
  cluster: Cluster,
  { share, mayHaveFiles, isRestored = false }: ShareChange & { readonly kind: 'create' },
): ChangedShares {
  const { name, volume } = share;
  const known = state.shares.find((each) => each.name === name);
  const others = state.shares.filter((each) => each !== known);
  const { deleted, adopted } = state.shareChanges ?? noShares.changes;
  // Its directory has files, so it could not be set up without this permission.
  const isPermission = mayHaveFiles && !adopted.includes(name) && isSamePlace(known, share);
  if (known !== undefined && !isPermission) {
    const sentence = `the share ${name} already exists. To change it: mortar share resize ${name} SIZE, or mortar share allow ${name} CLIENT…`;
    return refuse('conflict', sentence);
  }
  if (others.length >= mostShares)
    return refuse('conflict', `there are ${mostShares} shares, which is the maximum`);
  const before = deleted.find((each) => each.name === name && each.volume === volume);
  if (before?.deletesFiles === true) {
    const sentence = `the files of an earlier share ${name} are still being deleted; try again later`;
    return refuse('conflict', sentence);
  }
  const found = volumeByName(cluster, volume);
  const limitBytes = (found && shareUseOf(found, name)?.limitBytes) ?? null;
  const wouldInheritFiles = before !== undefined && adopted.includes(name) && !mayHaveFiles;
  if (wouldInheritFiles || (limitBytes !== null && (before !== undefined || wasLimited(state, share)))) {
    const sentence = `an earlier share ${name} is still being deleted: try again in a minute. If its quota remains: gluster volume quota ${volume} remove ${pathOfShare(share)}`;
    return refuse('conflict', sentence);
  }
  if (found === undefined && !isDeclaredVolume(state, volume))
    return refuse('not-found', noSuchVolume(cluster, volume));
  // A share that is already set up must not block the declaration that restores it.
  const isSetUp = isRestored && found !== undefined && limitBytes !== null && admits(found, share);
  const unsafe = isSetUp ? null : whyNoDirectoryMount(state, cluster, volume);
  if (unsafe !== null)
    return refuse(
      'conflict',
      `cannot create the share ${name}, because ${unsafe}. Use a volume without sharding`,
    );
  const why = whyNoShare(state, cluster, found, share);
  if (why !== null) return refuse('conflict', why);
  const mustBeUnused = !mayHaveFiles && before === undefined;
  if (found !== undefined && mustBeUnused && isTaken(found, share, limitBytes, isRestored)) {
    const sentence = `${pathOfShare(share)} of ${volume} has another quota or other clients already; to replace them and keep its files: ${commandFor(share)} --use-files`;
    return refuse('conflict', sentence);
  }
  const kept = adopted.filter((each) => each !== name);
  const changes = {
    adopted: mayHaveFiles ? [...kept, name] : kept,
    deleted: deleted.filter((each) => each !== before),
  };
  const created = known
    ? withSettings(known, share)
    : withFreeId(withShareDefaults(share, mayHaveFiles || limitBytes !== null), others);
  return replace(state, cluster, others, created, changes, 0);
}

/** The share `known` with what was requested. It keeps its clients if none are named, and its export. Its files keep their owner. */
function withSettings(
  { owner: _owner, ...known }: Share,
  { allow, nfs, keys: _, ...rest }: RequestedShare,
): Share {
  return { ...known, ...rest, allow: allow.length === 0 ? known.allow : allow, nfs: nfs || known.nfs };
}

function isSamePlace(known: Share | undefined, { volume, keys }: RequestedShare): boolean {
  return known?.volume === volume && (known.keys === undefined) === (keys === undefined);
}

function commandFor({ name, volume, size, allow, nfs, keys, rootSquash }: RequestedShare): string {
  const clients = allow.length === 0 ? '' : ` --allow ${allow.join(',')}`;
  const protocols = `${nfs ? ' --nfs' : ''}${keys === undefined ? '' : ' --s3'}`;
  return `mortar share create ${name} --volume ${volume} --size ${formatExactBytes(size)}${clients}${protocols}${rootSquash === false ? ' --no-root-squash' : ''}`;
}

/** Whether the directory of the share was limited or shared by hand. A restored share has its own limit. */
function isTaken(
  real: ClusterVolume,
  share: RequestedShare,
  limitBytes: number | null,
  isRestored: boolean,
): boolean {
  const clients = readAllowList(real.volume.options[allowOption] ?? '').get(filesOfShare(share));
  const isOwnLimit = limitBytes === null || (isRestored && limitBytes === share.size);
  return (clients !== undefined && !admits(real, share)) || !isOwnLimit;
}

/** Whether a plan has limited the directory for an earlier share. The reports may still show that limit after its removal. */
function wasLimited({ plans }: State, { name, volume }: RequestedShare): boolean {
  return [...plans.values()].some(({ plan }) =>
    plan.steps.some((step) => step.kind === 'set-share' && step.share === name && step.volume === volume),
  );
}

/** `share` beside `others`. `promised` is what it had before. */
function replace(
  state: State,
  cluster: Cluster,
  others: readonly Share[],
  share: Share,
  changes: Omit<ShareIntents['changes'], 'changedAt'>,
  promised: number,
): ChangedShares {
  if (share.allow.length > mostShareClients) {
    const sentence = `${share.name} would have ${share.allow.length} clients, and the maximum is ${mostShareClients}: allow networks such as 10.0.5.0/24`;
    return refuse('conflict', sentence);
  }
  const [problem] = clientProblems(share.allow);
  if (problem !== undefined) return refuse('bad-input', problem.sentence);
  const allow = sortedClients(share.allow);
  // A stored export may have such an address, and can still be changed.
  const stored = state.shares.find(({ name, nfs }) => name === share.name && nfs)?.allow ?? [];
  const noHost = allow.find((client) => share.nfs && isUnspecified(client) && !stored.includes(client));
  if (noHost !== undefined)
    return refuse('bad-input', `${noHost} is not the address of a client: to allow all hosts, use 0.0.0.0/0`);
  const shares = [...others, { ...share, allow }];
  const tooMuch = share.size > promised ? whyTooMuch(state, cluster, share.volume, shares) : null;
  if (tooMuch !== null) {
    return refuse('conflict', `${share.name} cannot have ${formatBytes(share.size)}: ${tooMuch}`);
  }
  const length = accessLength(cluster, share.volume, shares);
  if (length > longestOptionValue) {
    const sentence = `the shares of ${share.volume} have too many clients: ${allowOption}, which lists them, would have ${length} characters, and the maximum is ${longestOptionValue}. Allow fewer clients, or networks such as 10.0.5.0/24`;
    return refuse('conflict', sentence);
  }
  const inOrder = sortedByText(shares, ({ name }) => name);
  return {
    ok: true,
    sharing: { shares: inOrder, changes: { ...state.shareChanges, ...changes, changedAt: cluster.now } },
  };
}

/** The length of auth.allow with the clients of `shares`; 0 if it does not change, or while the volume is unknown. */
function accessLength(cluster: Cluster, name: Share['volume'], shares: readonly Share[]): number {
  const real = volumeByName(cluster, name);
  const own = shares.filter(({ volume }) => volume === name);
  return real === undefined ? 0 : (accessToSet(cluster, real, own, [])?.length ?? 0);
}
