// Whether a subvolume can do without a brick that may lack changes.
import { existsSync } from 'node:fs';
import { readStore, readStoredOption } from '../../gluster/read-store.ts';
import { hasQuorum } from './judge-return.ts';
import type { PeerEdges, Placed, Witness } from './visit-peers.ts';

/** True if the witnesses that are proved have a quorum, and Mortar could repair the brick from them. */
export async function canBeSpared(
  { volume: name, path }: { readonly volume: string; readonly path: string },
  { graph, own }: Placed,
  witnesses: readonly Witness[],
  edges: PeerEdges,
): Promise<boolean> {
  const volume = (await readStore(edges, edges.storeDirectory)).volumes.find((each) => each.name === name);
  if (volume === undefined || volume.unsupported.length > 0 || !existsSync(`${path}/.glusterfs`))
    return false;
  const { isDispersed, shape } = volume;
  const count = await readStoredOption(name, `${isDispersed ? 'disperse' : 'cluster'}.quorum-count`, edges);
  const type = await readStoredOption(name, 'cluster.quorum-type', edges);
  return hasQuorum(
    graph.bricks.filter(({ subvolume }) => subvolume === own.subvolume),
    witnesses.flatMap(({ brick, stamp }) =>
      stamp !== null && stamp.unprovedSince === undefined ? brick : [],
    ),
    { dataBricks: isDispersed ? shape.dataBricks : 0, type, count: Number(count ?? 0) },
  );
}
