// Findings about entries that waiting does not heal.
import { counted } from '../../../../shared/lib/counted.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { describeEntry } from '../../../../shared/model/report/heal-entries.ts';
import type { ClusterVolume } from '../../cluster/cluster.ts';
import { listed } from '../../cluster/wording.ts';
import { isFullyInspected } from '../../redundancy/heals/compared-entries.ts';
import { type FaultyEntry, splitEntries, stuckEntries } from '../../redundancy/heals/faulty-entries.ts';
import { makeFinding } from '../make-finding.ts';

/** `mortar heals` has the whole paths. */
const longestPath = 120;

export function healFindings(volume: ClusterVolume): Finding[] {
  return [
    ...findEntries('split-brain', 'in split-brain', volume, splitEntries(volume)),
    ...findEntries('heals-stuck', 'that cannot heal', volume, stuckEntries(volume)),
  ];
}

function findEntries(
  code: Finding['code'],
  state: string,
  whole: ClusterVolume,
  entries: readonly FaultyEntry[],
): Finding[] {
  if (entries.length === 0) return [];
  const { name } = whole.volume;
  const count = `${isFullyInspected(whole) ? '' : 'at least '}${counted(entries.length, 'entry', 'entries')}`;
  const paths = entries.map(describeEntry).sort().map(shorten);
  return [makeFinding(code, name, `${name} has ${count} ${state}: ${listed(paths)}`)];
}

function shorten(path: string): string {
  return path.length > longestPath ? `…${path.slice(-longestPath).toWellFormed()}` : path;
}
