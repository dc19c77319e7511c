// Lists the bricks of this server with what a scan or a count must know of their volumes.

import { readStore } from '../../gluster/read-store.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { rowsPerBrick, type TallyRules } from './tally-usage.ts';

/** A new brick at the path of an old one usually belongs to another volume. If not, it is soon scanned again anyway. */
export interface BrickKey {
  readonly volumeId: string;
  readonly path: string;
}

export interface OwnBrick extends BrickKey {
  readonly hasTimes: boolean;
  readonly rules: TallyRules;
}

export function keyOfBrick({ volumeId, path }: BrickKey): string {
  return `${volumeId} ${path}`;
}

export async function readOwnBricks(
  edges: Pick<HostEdges, 'clock' | 'filesystem' | 'storeDirectory'>,
): Promise<OwnBrick[]> {
  const { uuid, volumes } = await readStore(edges, edges.storeDirectory);
  const own = volumes.flatMap((volume) =>
    volume.bricks.filter(({ peer }) => peer === uuid).map(({ path }) => ({ volume, path })),
  );
  const rows = rowsPerBrick(own.length);
  return own.map(({ volume: { id, hasTimes, shape }, path }) => ({
    volumeId: id,
    path,
    hasTimes,
    rules: { ...shape, rows },
  }));
}
