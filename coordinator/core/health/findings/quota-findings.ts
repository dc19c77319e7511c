// Findings about quotas and shares that are nearly used up.

import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { formatAmount } from '../../../../shared/lib/format-amount.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import { bricksOf, type Cluster, type ClusterVolume, volumeByName } from '../../cluster/cluster.ts';
import { directoryQuotasOf, quotaSubject } from '../../cluster/space/directory-quotas.ts';
import { shareUseOf } from '../../cluster/space/share-use.ts';
import { knownPartOf } from '../../cluster/space/volume-space.ts';
import type { State } from '../../cluster/state.ts';
import { inPercent } from '../../cluster/wording.ts';
import { fullPercent } from '../../growth/level.ts';
import { describeLowQuota } from '../../growth/weigh-quota.ts';
import { policyOf } from '../../plans/policy-of.ts';
import { makeFinding } from '../make-finding.ts';

export function quotaFindings(state: State, cluster: Cluster): Finding[] {
  return [
    ...cluster.volumes.flatMap((volume) => findLowQuota(state, volume)),
    ...cluster.volumes.flatMap((volume) => findFullDirectories(state, volume)),
    ...cluster.volumes.flatMap(findUnreadQuotas),
    ...state.shares.flatMap((share) => findFullShare(share, cluster)),
  ];
}

/** If the quota is used up, free space on the bricks does not help clients. */
function findLowQuota(state: State, whole: ClusterVolume): Finding[] {
  const volume = knownPartOf(whole);
  const { name } = volume.volume;
  const full = describeLowQuota(volume, fullPercent);
  if (full !== null) return [makeFinding('quota-full', name, `${name} has ${full}`)];
  const { freePercent } = policyOf(state, name).level;
  const low = describeLowQuota(volume, freePercent);
  return low === null ? [] : [makeFinding('quota-low', name, `${name} has ${low}, below ${freePercent}%`)];
}

/** The clients of a full share cannot write, however much space the volume has. */
function findFullShare({ name, volume, size }: Share, cluster: Cluster): Finding[] {
  const real = volumeByName(cluster, volume);
  const used = real === undefined ? null : (shareUseOf(real, name)?.usedBytes ?? null);
  if (used === null) return [];
  const freePercent = (100 * Math.max(0, size - used)) / size;
  if (freePercent >= fullPercent) return [];
  const sentence = `the share ${name} of ${volume} has ${inPercent(freePercent)} free of ${formatBytes(size)}`;
  return [makeFinding('share-full', name, sentence, { VOLUME: volume, NAME: name })];
}

const codeOfUnit = { bytes: 'directory-quota-full', files: 'file-quota-full' } as const;

/** Like a full share, for limits that were set by hand. */
function findFullDirectories({ shares }: State, whole: ClusterVolume): Finding[] {
  const { name } = whole.volume;
  return directoryQuotasOf(whole, shares).flatMap(({ path, unit, limit, used }) => {
    const freePercent = (100 * Math.max(0, limit - (used ?? 0))) / limit;
    if (freePercent >= fullPercent) return [];
    const sentence = `the directory ${path} of ${name} has ${inPercent(freePercent)} free of its quota of ${formatAmount(limit, unit)}`;
    return makeFinding(codeOfUnit[unit], quotaSubject(name, { path }), sentence, { VOLUME: name });
  });
}

function findUnreadQuotas(whole: ClusterVolume): Finding[] {
  const { name } = whole.volume;
  if (!bricksOf(whole).some(({ seen }) => seen?.hasUnreadQuotas === true)) return [];
  const sentence = `some quotas of ${name} are not listed or watched: there are too many, or their directories are too deep`;
  return [makeFinding('quotas-unwatched', name, sentence)];
}
