// Finds the clients that have not connected to the bricks which an expansion has added.
import { includesBrick } from '../../../shared/model/plan/goal.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { mostConnected } from '../../../shared/model/report/network.ts';
import { clientAtIn, clientsAmong, connectionsIn } from '../clients/client-connections.ts';
import { type MissedBricks, missedBricks } from '../clients/cut-off-clients.ts';
import { brickSpec, type Cluster, type ClusterVolume, serverNamed, volumeById } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';

/** The clients that miss a brick after the first `brickCountBefore`, in one sentence; null if none is known. */
export function whyNewBricksMissed(
  cluster: Cluster,
  volume: ClusterVolume,
  brickCountBefore: number,
  known: MissedBricks = new Map([...missedByAgents(cluster, volume), ...missedBricks(cluster, volume)]),
): string | null {
  const added = volume.volume.bricks.slice(brickCountBefore);
  const missed = [...known].flatMap(([client, bricks]) =>
    bricks
      .filter((brick) => includesBrick(added, brick))
      .map((brick) => ({ client, spec: brickSpec(brick) })),
  );
  if (missed.length === 0) return null;
  const clients = [...new Set(missed.map(({ client }) => client))].sort();
  const specs = [...new Set(missed.map(({ spec }) => spec))];
  return `${listed(clients)} ${clients.length === 1 ? 'has' : 'have'} not connected to the new brick${specs.length === 1 ? '' : 's'} ${listed(specs)} of ${volume.volume.name}`;
}

/** The same for the expansion `record`, once its bricks are added. */
export function missedNewBricks(
  { plan, steps }: PlanRecord,
  cluster: Cluster,
  known?: MissedBricks,
): { readonly volume: ClusterVolume; readonly sentence: string } | null {
  const at = plan.goal.kind === 'grow' ? plan.steps.findIndex(({ kind }) => kind === 'add-brick') : -1;
  const step = plan.steps[at];
  if (step?.kind !== 'add-brick' || steps[at]?.status === 'waiting') return null;
  const volume = volumeById(cluster, step.volumeId);
  const sentence = volume && whyNewBricksMissed(cluster, volume, step.brickCountBefore, known);
  return volume && sentence ? { volume, sentence } : null;
}

/** `missedBricks` needs two servers as witnesses, which a volume on one server has never had. A host with an agent is no container. */
function missedByAgents(cluster: Cluster, volume: ClusterVolume): MissedBricks {
  const clientAt = clientAtIn(cluster);
  const all = connectionsIn(volume);
  const clients = all.flatMap(({ addresses, isShared }) =>
    isShared ? [] : [...clientsAmong(addresses, clientAt)],
  );
  const most = Math.max(0, ...all.map(({ addresses }) => clientsAmong(addresses, clientAt).size));
  // Behind NAT, a client is on another brick under an unknown address.
  const short = all.filter(
    ({ addresses }) => addresses.length < mostConnected && clientsAmong(addresses, clientAt).size < most,
  );
  const bricksMissedBy = (client: string) =>
    short.filter(({ addresses }) => !clientsAmong(addresses, clientAt).has(client)).map(({ brick }) => brick);
  const agents = [...new Set(clients)].filter((client) => serverNamed(cluster, client)?.isFresh);
  return new Map(agents.map((client) => [client, bricksMissedBy(client)]));
}
