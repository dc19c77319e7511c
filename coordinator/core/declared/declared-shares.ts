// The shares that a declaration sets. Like policies, they are stored in one place only: applying a declaration creates and changes them, and
// does not keep them in the declaration. Shares that are not in the file are left alone.

import { formatExactBytes, formatSizes } from '../../../shared/lib/bytes.ts';
import type { Parts } from '../../../shared/lib/in-parts.ts';
import type { PlacedProblem } from '../../../shared/lib/json-pointer.ts';
import { isSameJson } from '../../../shared/lib/same-json.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { type DeclaredShare, shareOf } from '../../../shared/model/declared/declared-shares.ts';
import { changedSettings } from '../../../shared/model/policy/policy-settings.ts';
import { exportIdOf } from '../../../shared/model/share/export-ids.ts';
import type { RequestedShare, Share } from '../../../shared/model/share/share.ts';
import type { ShareIntents } from '../../../shared/model/share/share-intents.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { changeShares } from './change-shares.ts';
import { closeForShares } from './close-for-shares.ts';
import type { DeclarationChange } from './declaration-change.ts';

export interface DeclaredSharing {
  /** Missing if nothing changes. */
  readonly sharing?: ShareIntents;
  /** One readable change for each share. */
  readonly changes: readonly DeclarationChange[];
  /** Why such a declaration is refused. */
  readonly problems: readonly PlacedProblem[];
}

/** What `shares` would change in `state`, which has the new declaration. They were already checked one by one. */
export function* declaredShares(
  state: State,
  cluster: Cluster,
  shares: readonly DeclaredShare[] = [],
): Parts<DeclaredSharing> {
  let after: ShareIntents | undefined;
  const changes: DeclarationChange[] = [];
  const problems: PlacedProblem[] = [];
  for (const [index, share] of shares.map(shareOf).entries()) {
    yield;
    const { name, volume, keys, exportId, owner, ...settings } = share;
    const now = after === undefined ? state : { ...state, shares: after.shares, shareChanges: after.changes };
    const known = now.shares.find((each) => each.name === name);
    const pointer = `/shares/${index}`;
    if (known !== undefined && (known.keys === undefined) !== (keys === undefined)) {
      const has = keys === undefined ? 'has objects, which cannot be removed' : 'cannot get objects later';
      const sentence = `the share ${name} ${has}: create another share`;
      problems.push({ pointer: `${pointer}/s3`, sentence });
      continue;
    }
    const takenId = exportId === undefined ? null : whyNotThisId(share, now.shares);
    if (takenId !== null) {
      problems.push({ pointer: `${pointer}/export_id`, sentence: takenId });
      continue;
    }
    if (known !== undefined && owner !== undefined && owner !== known.owner) {
      const sentence = `the share ${name} exists, and only a new one takes an owner: remove owner, and run chown on a GlusterFS mount`;
      problems.push({ pointer: `${pointer}/owner`, sentence });
      continue;
    }
    if (known !== undefined && isSameJson(comparable(known), comparable({ ...known, ...share }))) continue;
    if (known !== undefined && known.volume !== volume) {
      const sentence = `the share ${name} is in ${known.volume}, and cannot move to ${volume}`;
      problems.push({ pointer: `${pointer}/volume`, sentence });
      continue;
    }
    const changed = changeShares(
      now,
      cluster,
      known === undefined
        ? { kind: 'create', share, mayHaveFiles: false, isRestored: true }
        : { kind: 'change', name, ...settings },
    );
    if (!changed.ok) {
      problems.push({ pointer, sentence: changed.sentence });
      continue;
    }
    after = changed.sharing;
    const what =
      known === undefined
        ? `the share ${name} of ${volume} is added, for ${share.allow.join(', ') || 'no clients'}${squashNote(share)}`
        : `the share ${name}: ${changedSettings(...shown(known, { ...known, ...share })).join(', ')}`;
    changes.push({ kind: known === undefined ? 'add' : 'change', subject: name, sentence: what });
  }
  const sharing = after && closeForShares(state, cluster, after, true);
  if (typeof sharing === 'string')
    return { changes, problems: [...problems, { pointer: '/shares', sentence: sharing }] };
  return { ...(sharing && { sharing }), changes, problems };
}

/** Why the share cannot have the ID that is declared for its export; null if it can. */
function whyNotThisId(share: RequestedShare, shares: readonly Share[]): string | null {
  const id = exportIdOf(share);
  const known = shares.find(({ name }) => name === share.name);
  if (known !== undefined) {
    return exportIdOf(known) === id
      ? null
      : `the export of ${share.name} has the ID ${exportIdOf(known)}, which clients use: remove export_id`;
  }
  const other = shares.find((each) => exportIdOf(each) === id);
  return other === undefined ? null : `${id} is the ID of the export of ${other.name}: remove export_id`;
}

/** Names the default, because a file can restore a share whose clients rely on root. */
function squashNote({ nfs, rootSquash }: RequestedShare): string {
  return nfs && rootSquash === undefined
    ? '; root on NFS clients is squashed, unless root_squash = false'
    : '';
}

function comparable({ exportId: _, ...share }: Share): Omit<Share, 'exportId'> {
  return { ...share, keys: [] };
}

/** The settings of both shares, with sizes that can be told apart. */
function shown(known: Share, share: Share) {
  const [before, after] = formatSizes(known.size, share.size);
  return [
    { size: before, allow: known.allow, nfs: known.nfs, root_squash: known.rootSquash },
    { size: after, allow: share.allow, nfs: share.nfs, root_squash: share.rootSquash },
  ] as const;
}

/** `cluster` without shares, as it is stored. */
export function withoutShares({ shares: _, ...cluster }: DeclaredCluster): DeclaredCluster {
  return cluster;
}

/** `cluster` with `shares` in the format of a declaration. */
export function withShares(cluster: DeclaredCluster, shares: readonly Share[]): DeclaredCluster {
  if (shares.length === 0) return cluster;
  return {
    ...cluster,
    shares: shares.map(({ keys, size, exportId, rootSquash, owner, ...share }) => ({
      ...share,
      size: formatExactBytes(size),
      ...((share.nfs || !rootSquash) && { root_squash: rootSquash }),
      ...(owner !== undefined && { owner }),
      s3: keys !== undefined,
      ...(exportId !== undefined && { export_id: exportId }),
    })),
  };
}
