// A risk is harm that a plan can do even if all its steps succeed. Programs use the code, which is stable. The sentence can change.
import { type Static, Type } from 'typebox';
import { OneOf } from '../schema.ts';

export const riskCodes = [
  'busy-files-moved',
  'older-files-hidden',
  'clients-unheld',
  'deleted-open-files',
  'mixed-filesystems',
  'snapshots-ended',
  'reserve-raised',
  'mixed-versions',
  'locks-lost',
  'unhealed-data-lost',
  'heal-incomplete',
  'heal-fills-disk',
  'outdated-copies',
  'copies-not-compared',
  'copies-discarded',
  'shards-mixed',
  'fragments-mixed',
  'clients-stranded',
  'clients-cut-off',
  'clients-unknown',
  'volume-closed',
  'volume-opened',
  'ports-unproved',
  'mounts-ended',
  'disk-formatted',
  'disk-deleted',
  'space-allocated',
  'disk-released',
  'only-copy-lost',
  'files-deleted',
  'snapshot-deleted',
  'snapshots-expired',
  'saved-copy-deleted',
  'file-replaced',
  'create-fails',
  'snapshots-fill-pool',
  'restore-reverts-bricks',
  'moves-unattended',
  'no-copies',
  'two-copies',
  'option-risky',
  'volume-stopped',
] as const;
export type RiskCode = (typeof riskCodes)[number];

export const Risk = Type.Object({
  /** Stored plans keep the codes of their time. */
  code: Type.Unsafe<RiskCode>(
    OneOf([
      ...riskCodes,
      'directories-missing',
      'mounts-unwatched',
      'heal-overwrites',
      'shard-writes-fail',
      'thin-arbiter-unknown',
      'appends-repeated',
      'files-lost-in-crash',
      'files-duplicated-in-crash',
      'wsync-missing',
      'move-unverified',
      'acls-inherited',
      'hard-links-lost',
      'writes-lost-after-chmod',
    ]),
  ),
  /** The harm, and how to avoid it. */
  sentence: Type.String(),
});
export type Risk = Static<typeof Risk>;

/** Returns a list with one risk, or an empty list if `sentence` is null. */
export function riskOf(code: RiskCode, sentence: string | null): Risk[] {
  return sentence === null ? [] : [{ code, sentence }];
}
