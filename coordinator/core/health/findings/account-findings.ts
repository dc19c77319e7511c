// Finds users that have different numbers on machines that mount the same files. Files store only the number of their owner.

import { compareText } from '../../../../shared/lib/compare-text.ts';
import { memoize } from '../../../../shared/lib/memoize.ts';
import { mountPointForS3 } from '../../../../shared/model/configuration/s3-content.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Account } from '../../../../shared/model/report/account.ts';
import type { GlusterMount } from '../../../../shared/model/report/gluster-mount.ts';
import type { NfsMount } from '../../../../shared/model/report/nfs-mount.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { directoriesBehind, type ExportedShares, exportedShares } from '../../clients/exported-shares.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { onlineServers } from '../../cluster/cluster.ts';
import { stableList } from '../../cluster/stable-list.ts';
import type { State } from '../../cluster/state.ts';
import { listed } from '../../cluster/wording.ts';
import { makeFinding } from '../make-finding.ts';

interface Machine {
  readonly name: ServerName;
  readonly accounts: readonly Account[];
  /** The directories that its users can reach, each with its volume as the first name: `films` or `films/shares/photos`. */
  readonly mounted: readonly string[];
}

interface Holder {
  readonly machine: Machine;
  readonly uid: number;
}

const mostShown = 3;

export function accountFindings(
  state: Pick<State, 'declaration' | 'shares'>,
  cluster: Cluster,
): readonly Finding[] {
  const exported = exportedShares(state, cluster);
  const machines = onlineServers(cluster).flatMap(({ name, state: { report } }) => {
    const { accounts, mounts, nfsMounts } = report.sections;
    const known = seen(accounts);
    return known === null ? [] : machineOf(known, name, seen(mounts), seen(nfsMounts), exported);
  });
  return findAmong(stableList(machines));
}

/** The same object until the accounts, the mounts or the exported shares change. */
const machineOf = memoize(
  (
    accounts: readonly Account[],
    name: ServerName,
    mounts: readonly GlusterMount[] | null,
    nfsMounts: readonly NfsMount[] | null,
    exported: ExportedShares,
  ): Machine => ({
    name,
    accounts,
    mounted: [...new Set([...mountedBy(mounts ?? []), ...directoriesBehind(nfsMounts ?? [], exported)])],
  }),
);

/** Cached, because a thousand machines can have half a million accounts. */
const findAmong = memoize((machines: readonly Machine[]): readonly Finding[] => {
  const accounts = machines
    .values()
    .flatMap((machine) => machine.accounts.map(({ name, uid }) => ({ name, machine, uid })));
  const users = Map.groupBy(accounts, ({ name }) => name);
  return [...users].flatMap(([user, holders]) => {
    const conflict = countUids(holders) < 2 ? null : findConflict(holders);
    return conflict === null ? [] : [describeConflict(user, conflict)];
  });
});

function countUids(holders: readonly Holder[]): number {
  return new Set(holders.map(({ uid }) => uid)).size;
}

interface Conflict {
  /** What they all mount: `films` or `films/shares/photos`. */
  readonly path: string;
  readonly holders: readonly Holder[];
}

/** The first directory that machines with different numbers mount, each alone or as a part of a larger one. */
function findConflict(holders: readonly Holder[]): Conflict | null {
  const mounts = holders.flatMap((holder) => holder.machine.mounted.map((path) => ({ path, holder })));
  const byPath = Map.groupBy(mounts, ({ path }) => path);
  for (const path of [...byPath.keys()].sort()) {
    const names = path.split('/');
    const above = names.flatMap((_, at) => byPath.get(names.slice(0, at + 1).join('/')) ?? []);
    const sharing = [...new Set(above.map(({ holder }) => holder))];
    if (countUids(sharing) > 1) return { path, holders: sharing };
  }
  return null;
}

/** The directories mounted with GlusterFS, without those of the S3 gateway, which only it uses. */
function mountedBy(mounts: readonly GlusterMount[]): string[] {
  const ofUsers = mounts.filter(
    ({ volume, mountPoint }) => volume === null || mountPoint !== mountPointForS3(volume),
  );
  const paths = ofUsers.map(({ source }) => /:\/?([\w-]+(?:\/.*)?)$/.exec(source)?.[1]?.replace(/\/+$/, ''));
  return paths.filter((path) => path !== undefined);
}

function describeConflict(user: string, { path, holders }: Conflict): Finding {
  const byUid = [...Map.groupBy(holders, ({ uid }) => uid)].sort(([a], [b]) => a - b);
  const where = byUid.map(([uid, same]) => `${uid} on ${listed(namesOf(same), 3)}`);
  const more = where.length > mostShown ? ` and ${where.length - mostShown} more` : '';
  const sentence = `the user ${user} has different IDs on machines that mount ${path}: ${where.slice(0, mostShown).join(', ')}${more}`;
  const uid = commonUid(user, holders);
  const [first] = namesOf(holders.filter((holder) => holder.uid !== uid));
  return makeFinding('user-ids-differ', user, sentence, { NAME: user, NUMBER: `${uid}`, SERVER: first });
}

function namesOf(holders: readonly Holder[]): ServerName[] {
  return holders.map(({ machine }) => machine.name).sort(compareText);
}

/** The most frequent number that no other user has on these machines; a new one if there is none. */
function commonUid(user: string, holders: readonly Holder[]): number {
  const others = holders.flatMap(({ machine }) => machine.accounts.filter(({ name }) => name !== user));
  const taken = new Set(others.map(({ uid }) => uid));
  const free = [...Map.groupBy(holders, ({ uid }) => uid)].filter(([uid]) => !taken.has(uid));
  const [best] = free.sort(([a, some], [b, more]) => more.length - some.length || a - b);
  return best?.[0] ?? Math.max(...taken, ...holders.map(({ uid }) => uid)) + 1;
}
