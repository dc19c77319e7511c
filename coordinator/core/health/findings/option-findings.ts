// Findings about volume options that make clients fail or read wrong data while all bricks are healthy.
import { counted } from '../../../../shared/lib/counted.ts';
import type { Finding, FindingCode } from '../../../../shared/model/findings/finding.ts';
import { isOptionOn } from '../../../../shared/model/volume/volume.ts';
import type { ClusterVolume } from '../../cluster/cluster.ts';
import { hasNoReserve } from '../../cluster/space/brick-space.ts';
import { harmfulOptionsOf } from '../../hazards/harmful-options.ts';
import { makeFinding } from '../make-finding.ts';

export function optionFindings(volume: ClusterVolume): Finding[] {
  return [...findHarmful(volume), ...findNoReserve(volume), ...findUnweighted(volume)];
}

/** The hazard mode-forced reports its own option. */
function findHarmful(whole: ClusterVolume): Finding[] {
  const { name } = whole.volume;
  const byCode = Map.groupBy(harmfulOptionsOf(whole), ({ code }): FindingCode => code ?? 'options-harmful');
  return [...byCode].flatMap(([code, found]) => {
    const clauses = found.map(({ option, when, harm }) => `${option} of ${name} ${when}: ${harm}`);
    const more = clauses.length > 1 ? `; ${counted(clauses.length - 1, 'more option')} can do harm` : '';
    return code === 'mode-forced' ? [] : makeFinding(code, name, `${clauses[0]}${more}`);
  });
}

function findNoReserve({ volume }: ClusterVolume): Finding[] {
  if (!hasNoReserve(volume)) return [];
  const sentence = `storage.reserve of ${volume.name} is 0: a brick that was full when this was set keeps refusing writes`;
  return [makeFinding('reserve-off', volume.name, sentence)];
}

/** A smaller difference leaves less than a fifth of the largest subvolume unused. */
const unequalRatio = 1.25;

function findUnweighted({ volume, subvolumes }: ClusterVolume): Finding[] {
  if (isOptionOn(volume, 'cluster.weighted-rebalance', true)) return [];
  const sizes = subvolumes.flatMap(({ sizeBytes }) => sizeBytes ?? []);
  if (Math.max(...sizes) <= unequalRatio * Math.min(...sizes)) return [];
  const sentence = `cluster.weighted-rebalance of ${volume.name} is off: its smaller subvolumes fill first, even after a rebalance`;
  return [makeFinding('layout-unweighted', volume.name, sentence)];
}
