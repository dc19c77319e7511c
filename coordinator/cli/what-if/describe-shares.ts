// Converts the [[shares]] of the file for the core, by volume.
import { didYouMean } from '../../../shared/lib/did-you-mean.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { DescribedShare } from '../../core/what-if/described-cluster.ts';
import type { ClusterFile } from './cluster-file.ts';
import { type Refuse, readBytes, readGrowth, readUse } from './read-units.ts';

/** Returns the shares of each volume in `file`. Reports duplicates, unknown volumes, and shares with more data than their size. */
export function describeShares(
  file: ClusterFile,
  refuse: Refuse,
): ReadonlyMap<VolumeName, readonly DescribedShare[]> {
  const names = new Set<string>();
  const volumes = file.volumes.map(({ name }) => name);
  const shares = file.shares.map((share, index) => {
    const { name, volume } = share;
    const pointer = `/shares/${index}`;
    if (names.has(name)) refuse(`${pointer}/name`, `duplicate share ${name}`);
    names.add(name);
    if (!volumes.includes(volume)) {
      refuse(`${pointer}/volume`, `there is no volume ${volume}${didYouMean(volume, volumes)}`);
    }
    const sizeBytes = readBytes(share.size, `${pointer}/size`, refuse);
    if (sizeBytes === 0) refuse(`${pointer}/size`, 'a share must have a size above 0');
    const used = readUse(share.used, 'share', `${pointer}/used`, refuse);
    const usedBytes = 'bytes' in used ? used.bytes : (sizeBytes * used.percent) / 100;
    if (usedBytes > sizeBytes) {
      refuse(`${pointer}/used`, `${share.used} is more than the size of the share`);
    }
    const growth = readGrowth(share.growth_per_day, `${pointer}/growth_per_day`, refuse);
    return { volume, described: { name, sizeBytes, usedBytes, growth } };
  });
  const byVolume = Map.groupBy(shares, ({ volume }) => volume);
  return new Map([...byVolume].map(([volume, own]) => [volume, own.map(({ described }) => described)]));
}
