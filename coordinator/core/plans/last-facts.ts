// What a loss is judged by if a brick no longer answers.
import { type LastKnown, lastKnownOf } from '../../../shared/model/report/brick.ts';
import type { ClusterBrick, ClusterVolume } from '../cluster/cluster.ts';

/** The newest facts about the content of a brick, also while its server cannot read any brick; undefined if it was never read. */
export function lastFactsOf(
  { id }: ClusterVolume['volume'],
  { seen, server, brick }: ClusterBrick,
): LastKnown | undefined {
  if (seen !== null) return lastKnownOf(seen);
  return server?.state.report.lastBricks?.find(({ volumeId, path }) => volumeId === id && path === brick.path)
    ?.lastKnown;
}
