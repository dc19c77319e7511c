// The clients of shares in auth.allow. It is one value for the whole volume, so everything else in it is kept.
import { memoize } from '../../../shared/lib/memoize.ts';
import {
  filesOfShare,
  pathOfShare,
  type RequestedShare,
  type Share,
} from '../../../shared/model/share/share.ts';
import { patternsOf } from '../../../shared/model/share/share-clients.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { allowOption, joinAllowLists, readAllowList, withPeerNames, writeAllowList } from './allow-list.ts';

/**
 * The value of auth.allow with exactly the clients of `shares` for their directories, and none for those of `deleted`. Who may mount the
 * whole volume is taken from `base`. Null if that is the current value.
 */
export function accessToSet(
  cluster: Cluster,
  volume: ClusterVolume,
  shares: readonly Share[],
  deleted: readonly Pick<Share, 'name'>[],
  base = presentIn(volume),
): string | null {
  const directories = readAllowList(base);
  const wanted = new Map(
    shares
      .filter(({ allow }) => allow.length > 0)
      .map((share) => [filesOfShare(share), patternsFor(share)] as const),
  );
  for (const { name } of [...shares, ...deleted]) {
    for (const directory of [pathOfShare({ name }), filesOfShare({ name, keys: [] })])
      if (!wanted.has(directory)) directories.delete(directory);
  }
  // Existing directories keep their place, so another order of the shares is no difference.
  for (const [directory, clients] of wanted) directories.set(directory, clients);
  const after = write(cluster, volume, directories);
  return after === presentIn(volume) ? null : after;
}

/** `planned` for the shares, and everything else as it is now, because it may have changed since the plan was written. */
export function withPresentAccess(
  cluster: Cluster,
  volume: ClusterVolume,
  planned: string,
  present: string = presentIn(volume),
): string {
  const others = [...readAllowList(present)].filter(([directory]) => !isOfShare(directory));
  const shares = [...readAllowList(planned)].filter(([directory]) => isOfShare(directory));
  return write(cluster, volume, new Map([...others, ...shares]));
}

const patternsFor = memoize(({ allow }: RequestedShare) => new Set(allow.flatMap(patternsOf)));

function presentIn({ volume }: ClusterVolume): string {
  return volume.options[allowOption] ?? '*';
}

function isOfShare(directory: string): boolean {
  return directory.startsWith('/shares/');
}

function write(
  cluster: Cluster,
  volume: ClusterVolume,
  directories: ReadonlyMap<string, ReadonlySet<string>>,
): string {
  // Without a value, all hosts may mount the volume.
  if (directories.size === 0) return withPeerNames(cluster, volume, '127.0.0.1');
  const value = writeAllowList(directories);
  return value === '*' ? value : withPeerNames(cluster, volume, value);
}

/** The part of `value` about shares; empty if there is none. */
export function shareAccessIn(value: string): string {
  return writeAllowList(new Map([...readAllowList(value)].filter(([directory]) => isOfShare(directory))));
}

/** `value` with the directories of the shares in `current`. A declared list of clients says nothing about them. */
export function withShareAccess(value: string, current: string | undefined): string {
  const shares = [...readAllowList(current ?? '')].filter(([directory]) => isOfShare(directory));
  const others = withoutShareAccess(value);
  return shares.length === 0 ? others : joinAllowLists([others, writeAllowList(new Map(shares))]);
}

export function withoutShareAccess(value: string): string {
  const all = [...readAllowList(value)];
  const others = all.filter(([directory]) => !isOfShare(directory));
  return others.length === all.length ? value : writeAllowList(new Map(others));
}

/** Whether auth.allow of the volume has exactly the clients of `share` for its directory. */
export function admits({ volume }: ClusterVolume, share: RequestedShare): boolean {
  const wanted = patternsFor(share);
  const present = readAllowList(volume.options[allowOption] ?? '').get(filesOfShare(share)) ?? new Set();
  return wanted.size === present.size && wanted.isSubsetOf(present);
}
