// The findings about files that a rebalance may have damaged, which their agents report for a week, and about those that it has left halfway.
import { counted } from '../../../../shared/lib/counted.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { describeDoubt } from '../../../../shared/model/report/moves.ts';
import { type Cluster, volumeById } from '../../cluster/cluster.ts';
import { makeFinding } from '../make-finding.ts';

export function doubtfulFindings(cluster: Cluster): Finding[] {
  const all = cluster.servers.flatMap(({ gluster }) => gluster?.doubtfulFiles ?? []);
  return [...Map.groupBy(all, ({ volumeId }) => volumeId)].flatMap(([volumeId, files]) => {
    const name = volumeById(cluster, volumeId)?.volume.name;
    if (name === undefined) return [];
    const sentence = `a rebalance of ${name} may have damaged ${counted(files.length, 'file')}: ${files.map(describeDoubt).join('; ')}`;
    return makeFinding('files-doubtful', name, sentence, { VOLUME: name });
  });
}

export function interruptedFindings(cluster: Cluster): Finding[] {
  const all = cluster.servers.flatMap(({ isFresh, gluster }) => (isFresh && gluster?.unsettledMoves) || []);
  return [...new Map(all.map(({ volumeId, message }) => [volumeId, message]))].flatMap(([id, message]) => {
    const name = volumeById(cluster, id)?.volume.name;
    if (name === undefined) return [];
    const sentence = `an interrupted move in ${name} cannot be finished or undone yet: ${message}`;
    return makeFinding('move-interrupted', name, sentence, { VOLUME: name });
  });
}
