// Finds subvolumes whose root directory lacks the ACL or the quota limit that others have. `gluster volume add-brick` copies neither.

import type { Brick } from '../../../shared/model/report/brick.ts';
import { hasQuota } from '../../../shared/model/volume/volume.ts';
import type { ClusterBrick, ClusterVolume, Subvolume } from './cluster.ts';
import { listed } from './wording.ts';

export interface MissingAttribute {
  readonly sentence: string;
  /** The indices of the subvolumes without it. */
  readonly lacking: readonly number[];
  /** A brick that has it. */
  readonly source: ClusterBrick;
}

export const missingAcl = findMissing('the ACL of the root directory', ({ rootAclCount }) => rootAclCount);

const missingLimit = findMissing('the quota', ({ quota }) => quota && Number(quota.limitBytes !== null));

export function missingQuota(whole: ClusterVolume): MissingAttribute | null {
  return hasQuota(whole.volume) ? missingLimit(whole) : null;
}

/** `countOf` tells how many of the attributes a brick has, if that is known. One brick of a subvolume is enough: it heals the others. */
function findMissing(
  what: string,
  countOf: (brick: Brick) => number | null | undefined,
): (whole: ClusterVolume) => MissingAttribute | null {
  const countOn = ({ seen, server, isUp }: ClusterBrick): number =>
    (isUp && server?.isFresh && seen?.hasVolumeId ? countOf(seen) : null) ?? unknown;
  const countIn = ({ bricks }: Subvolume): number => {
    const counts = bricks.map(countOn);
    return counts.includes(unknown) ? unknown : Math.max(...counts);
  };
  return (whole) => {
    if (whole.subvolumes.length < 2) return null;
    const counts = whole.subvolumes.map(countIn);
    const most = Math.max(...counts);
    const lacking = counts.flatMap((count, at) => (count !== unknown && count < most ? at : []));
    if (lacking.length === 0) return null;
    const source = whole.subvolumes[counts.indexOf(most)]?.bricks.find((brick) => countOn(brick) === most);
    const where = `${lacking.length === 1 ? 'subvolume' : 'subvolumes'} ${listed(lacking.map((at) => `${at + 1}`))}`;
    return source
      ? { sentence: `${what} of ${whole.volume.name} is missing on ${where}`, lacking, source }
      : null;
  };
}

const unknown = -1;
