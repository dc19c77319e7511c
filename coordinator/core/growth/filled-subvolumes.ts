// Finds the subvolumes that are nearly full but need nothing, as is usual after an expansion: new files have room elsewhere, and their own
// files have room to grow.
import { defaultPolicy } from '../../../shared/model/policy/policy.ts';
import { isSharded } from '../../../shared/model/volume/volume.ts';
import type { Subvolume } from '../cluster/cluster.ts';
import { knownPartOf } from '../cluster/space/volume-space.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import { isDiverted } from './expansions.ts';
import { type Headroom, judgeHeadroom } from './judge-headroom.ts';
import { describeFullest } from './level.ts';
import { freePercentOf } from './size-growth.ts';

/** Those subvolumes at `now` (ms since 1970), in Gluster's order. */
export function filledSubvolumes({ state, policy, volume: whole }: VolumeFacts, now: number): Headroom[] {
  // Writes to shards that GlusterFS diverts can fail, in any subvolume.
  if (isSharded(whole.volume)) return [];
  const volume = knownPartOf(whole);
  const { space, fullest, subvolumes } = volume;
  // Below the default threshold, a subvolume looks low under any policy.
  const lowPercent = Math.max(policy.level.freePercent, defaultPolicy.level.freePercent);
  const isLow = ({ freePercent }: Subvolume): boolean => (freePercent ?? 100) < lowPercent;
  if (space === null || fullest === null || !isLow(fullest)) return [];
  const hasSpace = freePercentOf(space) >= lowPercent;
  const canDivert = subvolumes.some((each) => !isDiverted(volume.volume, each));
  const level = { kind: 'below', fullest, by: 'percent', words: describeFullest(fullest) } as const;
  return judgeHeadroom({ state, policy, volume }, level, now)
    .filter(({ subvolume, isShort }) => !isShort && isLow(subvolume))
    .filter(({ subvolume }) => hasSpace || (canDivert && isDiverted(volume.volume, subvolume)))
    .sort((a, b) => a.subvolume.index - b.subvolume.index);
}
