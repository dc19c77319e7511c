// The workers of a brick, one for each geo-replication session of its volume, with what they have not copied yet.

import type { PeerUuid } from '../../../shared/model/names.ts';
import { type BrickReplica, targetSpec } from '../../../shared/model/replication.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';
import type { StoredVolume } from '../read-store.ts';
import type { Comparer } from './comparer.ts';
import { findFirstChange, readWorker, type WorkerEdges } from './read-worker.ts';

export interface ReplicaEdges extends WorkerEdges {
  clock: Clock;
  /** Compares files with their geo-replicated copies. */
  comparer: Omit<Comparer, 'stop'>;
}

export function readReplicas(
  { name: volume, sessions }: StoredVolume,
  path: string,
  edges: ReplicaEdges,
): Promise<BrickReplica[]> {
  return Promise.all(
    sessions.map(async (session): Promise<BrickReplica> => {
      const { state, syncedAt } = await readWorker(volume, path, session, edges);
      const isCopying = state !== 'passive' && syncedAt !== null;
      if (isCopying && state !== 'active')
        edges.comparer.noteInterruption({ volume, path, syncedAt }, session);
      return {
        ...{ target: targetSpec(session), creator: session.creator as PeerUuid, state, syncedAt },
        behindSince: isCopying
          ? await findFirstChange(path, syncedAt, edges.clock.now(), edges.filesystem)
          : null,
        check:
          state === 'active' && syncedAt !== null
            ? edges.comparer.checkOf({ volume, path, syncedAt }, session)
            : null,
      };
    }),
  );
}
