// A glusterd that finds a brick running gives clients the port in its store. But it does not store the ports of bricks that it has started
// after copying their volume, so a restart without the bricks would make these unreachable.

import { findBrickProcess } from '../../gluster/gluster-processes.ts';
import { hasMultiplexing, type Store, type StoredBrick } from '../../gluster/read-store.ts';
import type { StepEdges } from '../verb.ts';
import { type LineChange, lacksLine } from './change-store.ts';

/** Returns the corrections for the running bricks of this server. */
export async function findWrongPorts(store: Store, edges: StepEdges): Promise<LineChange[]> {
  const isMultiplexed = await hasMultiplexing(edges);
  const changes: LineChange[] = [];
  for (const brick of ownBricks(store)) {
    const port = (await findBrickProcess(brick, isMultiplexed, edges))?.port;
    const change = { path: brick.file, line: `listen-port=${port}` };
    if (port && (await lacksLine(change, edges))) changes.push(change);
  }
  return changes;
}

/** Returns the bricks of this server, each with its file in the store. */
export function ownBricks({ uuid, volumes }: Store): (StoredBrick & { volume: string; file: string })[] {
  return volumes.flatMap(({ name, bricks }) =>
    bricks
      .filter(({ peer }) => peer === uuid)
      .map((brick) => ({
        ...brick,
        volume: name,
        file: `vols/${name}/bricks/${brick.host}:${brick.path.replaceAll('/', '-')}`,
      })),
  );
}
