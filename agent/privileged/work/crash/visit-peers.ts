// Reaches the stamps of the other bricks of a subvolume. That needs neither the coordinator, nor an agent there, nor glusterd here.
import { MortarError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { settlesWithin } from '../../../../shared/runtime/delay.ts';
import { type GraphBrick, partnersOf } from '../../gluster/parse-client-graph.ts';
import { readStore } from '../../gluster/read-store.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { asGluster, withMount } from '../../mount/mount.ts';
import { readGraph, type WholeGraph } from '../../mount/volume-graph.ts';
import { readStamp, type Stamp, setField, stampGfid } from './stamp.ts';

export type PeerEdges = Pick<HostEdges, 'filesystem' | 'clock' | 'runCommand' | 'storeDirectory'>;

export interface Placed {
  readonly graph: WholeGraph;
  readonly own: GraphBrick;
  readonly partners: readonly GraphBrick[];
}

export interface Witness {
  readonly brick: GraphBrick;
  /** Null on a server without an agent, or if it cannot be read. */
  readonly stamp: Stamp | null;
}

/** Finds a brick of this server in the graph of its volume. */
export async function findPlace(
  { volume, path }: { readonly volume: string; readonly path: string },
  edges: PeerEdges,
): Promise<Placed> {
  const { uuid, volumes } = await readStore(edges, edges.storeDirectory);
  const { host } =
    volumes
      .find(({ name }) => name === volume)
      ?.bricks.find((each) => each.peer === uuid && each.path === path) ?? {};
  const graph = await readGraph(volume, edges);
  const own = graph.bricks.find(({ spec }) => spec === `${host}:${path}`);
  if (own === undefined) throw new MortarError('not-found', `${path} is no brick of ${volume}`);
  return { graph, own, partners: partnersOf(graph, own) };
}

/** Returns the partners that serve and have answered within `limitMs`. Each is then told `generation`, if one is given. */
export async function visitPeers(
  { graph, own, partners }: Placed,
  { limitMs, generation }: { readonly limitMs: number; readonly generation?: number },
  { runCommand }: PeerEdges,
): Promise<Witness[]> {
  const options = [asGluster, '--aux-gfid-mount'];
  const visit = (brick: GraphBrick): Promise<Witness> =>
    withMount(
      // The mount of a single brick fails unless that brick serves.
      { source: { volfile: graph.path, part: brick.client }, options, bricks: 'ignored', lifeMs: minuteMs },
      runCommand,
      async ({ root }) => {
        const file = `${root}/.gfid/${stampGfid}`;
        const stamp = await readStamp(file, runCommand);
        if (stamp !== null && generation !== undefined)
          await setField([file], `peer.${own.client}`, generation, runCommand);
        return { brick, stamp };
      },
    );
  const answers = await Promise.all(partners.map((brick) => settlesWithin(visit(brick), limitMs)));
  return answers.filter((answer) => answer !== undefined);
}

export function rememberedBy(witnesses: readonly Witness[], { own }: Placed): number[] {
  return witnesses.flatMap(({ stamp }) => stamp?.peers[own.client] ?? []);
}
