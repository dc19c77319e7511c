// Converts what Mortar 0.3.0 and earlier stored: the rows of intents.db up to format 11, and the entries in etcd up to format 2. It uses no
// clock, because every coordinator of a group must get the same result.

import { plainBytesIn } from '../../shared/lib/bytes.ts';
import { sortedByText } from '../../shared/lib/compare-text.ts';
import type { Declaration } from '../../shared/model/declared/declared-cluster.ts';
import type { Mute } from '../../shared/model/findings/mute.ts';
import type { PlanRecord } from '../../shared/model/plan/plan.ts';
import type { Risk } from '../../shared/model/plan/risk.ts';
import { withFreeId } from '../../shared/model/share/export-ids.ts';
import type { Share } from '../../shared/model/share/share.ts';
import type { ShareIntents } from '../../shared/model/share/share-intents.ts';
import { whyNeverSet } from '../../shared/model/volume/unsettable-options.ts';
import { upgradeMoves } from './older-moves.ts';
import type { StoreChange } from './store.ts';

export function upgradeChange(change: StoreChange): StoreChange {
  const { plans, declaration, sharing, mutes } = change;
  return {
    ...change,
    ...(plans && { plans: plans.map(upgradePlan) }),
    ...(declaration && { declaration: upgradeDeclaration(declaration) }),
    ...(sharing && { sharing: upgradeSharing(sharing) }),
    ...(mutes && { mutes: mutes.map(upgradeMute) }),
  };
}

const risksOfMoves = [
  {
    code: 'writes-lost-after-chmod',
    sentence:
      'if a program runs chmod on a file that is being moved, GlusterFS can lose later writes to it without an error: pause programs that change permissions',
  },
  {
    code: 'appends-repeated',
    sentence:
      'if a program appends to a file that is being moved, GlusterFS can store that write twice: pause such programs, for example loggers',
  },
  {
    code: 'files-lost-in-crash',
    sentence:
      'if a server crashes or loses power, GlusterFS can lose the last files that it moved, even with replicas: have a backup',
  },
  {
    code: 'files-duplicated-in-crash',
    sentence:
      'after a crash, the old copies of moved files can also return: check for names that are listed twice',
  },
] as { code: string; sentence: string }[] as Risk[];

/**
 * The first plans had no risks. Repairs did not name the copy that must remain, so they end: the hash allows no change of a step. The first
 * stops had no time.
 */
export function upgradePlan(stored: PlanRecord): PlanRecord {
  const { plan, status, steps, startedAt, endedAt, stop } = stored;
  const moves = plan.steps.some(({ kind }) => kind === 'rebalance' || kind === 'remove-brick-start');
  const record = {
    ...stored,
    plan: { ...plan, risks: plan.risks ?? (moves ? risksOfMoves : []) },
    ...(stop && { stop: { ...stop, beganAt: stop.beganAt ?? stop.quietAt ?? startedAt ?? plan.writtenAt } }),
  };
  const isUnproved = plan.steps.some(
    (step, at) =>
      step.kind === 'discard-copies' && step.position === undefined && steps[at]?.status !== 'done',
  );
  if (endedAt !== null || !isUnproved) return upgradeMoves(record);
  return {
    ...record,
    status: status === 'proposed' ? 'cancelled' : 'failed',
    endedAt: startedAt ?? plan.writtenAt,
    message:
      'an earlier version of Mortar planned this repair without a check of the copy that remains: run mortar repair again',
  };
}

/** Any number without a unit was a size in bytes. Options that no single volume can have were accepted, and had no effect. */
export function upgradeDeclaration(stored: Declaration): Declaration {
  const volumes = (stored.cluster.volumes ?? []).map((volume) => {
    const size = volume.size?.trim() ?? '';
    const lacksUnit = /^[\d.]+$/.test(size) && plainBytesIn(size) === null;
    const options = Object.entries(volume.options).filter(
      (each) => whyNeverSet(volume.name, ...each) === null,
    );
    return { ...volume, ...(lacksUnit && { size: `${size}B` }), options: Object.fromEntries(options) };
  });
  return { ...stored, cluster: { ...stored.cluster, volumes } };
}

/** The IDs of exports were not stored: in the order of their names, each exported share had the next free one. Root was not squashed. */
export function upgradeSharing(stored: ShareIntents): ShareIntents {
  const known = new Map<Share, Share>();
  const byName = sortedByText(stored.shares, ({ name }) => name);
  for (const share of [...byName.filter(({ nfs }) => nfs), ...byName.filter(({ nfs }) => !nfs)])
    known.set(share, withFreeId({ ...share, rootSquash: share.rootSquash ?? false }, [...known.values()]));
  return { ...stored, shares: stored.shares.map((share) => known.get(share) ?? share) };
}

/** Each name had a finding of its own, and now one stands for all. */
export function upgradeMute(mute: Mute): Mute {
  return mute.code === 'name-on-loopback' && mute.subject !== 'servers' ? { ...mute, subject: null } : mute;
}
