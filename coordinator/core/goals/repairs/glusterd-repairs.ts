// The repairs of a glusterd that does not run, and of one that has miscounted its bricks.
import type { HostName, PeerUuid } from '../../../../shared/model/names.ts';
import { isHost } from '../../../../shared/model/plan/brick-name.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import {
  brickSpec,
  bricksOf,
  type Cluster,
  type ClusterServer,
  type ClusterVolume,
  serverNamed,
} from '../../cluster/cluster.ts';
import { listed } from '../../cluster/wording.ts';
import { describeFullStores, isStoreFull } from '../../gates/glusterd-store.ts';
import { closedRestartGates, interruptedSets } from '../../gates/restart-gates.ts';
import { brickHostsOf } from '../../pool/gluster-hosts.ts';
import { type PoolMember, poolWith } from '../../pool/pool.ts';
import { uuidOf } from '../../pool/unclaimed-peers.ts';
import { bricksWithoutDaemon, describeDaemonsDown, needsHealDaemon } from '../../redundancy/heal-daemons.ts';
import type { Repair } from './repair.ts';
import { draftForVolume, proofInVolume } from './volume-parts.ts';

export const startGlusterd: Repair = {
  summary: 'Start glusterd',
  steps: ['restore-peers', 'start-glusterd'],
  passesPlans: true,

  draft({ cluster, finding }) {
    const server = serverNamed(cluster, finding.subject);
    if (server === undefined) return { refusal: `no agent reports from ${finding.subject}` };
    const { gluster, bricks } = server.state.report.sections;
    // Without its UUID, glusterd would create a new one.
    if (bricks.kind === 'failed' && bricks.code === 'bad-output') return { refusal: bricks.message };
    const start = { kind: 'start-glusterd', server: server.name } as const;
    const notes = {
      reasons: [
        `glusterd starts all bricks of ${server.name}, and GlusterFS resumes a rebalance that was interrupted`,
      ],
      obstacles: isStoreFull(server) ? [describeFullStores([server.name])] : [],
    };
    if (gluster.kind !== 'failed' || gluster.code !== 'bad-peer-files') return { ...notes, steps: [start] };
    const uuid = uuidOf(cluster.servers, server);
    return uuid === undefined
      ? { refusal: `no running glusterd has ${server.name} as a peer: first start that of another server` }
      : { ...notes, steps: [restoreStep(cluster, server, uuid), start] };
  },

  whyNotEnded: ({ goal }, cluster) =>
    serverNamed(cluster, goal.subject)?.gluster ? null : `glusterd on ${goal.subject} does not respond`,
};

function restoreStep(cluster: Cluster, { name }: ClusterServer, uuid: PeerUuid): StepOf<'restore-peers'> {
  const others = poolWith(cluster, uuid).filter((member) => member.uuid !== uuid);
  const peers = others.map((member) => ({
    uuid: member.uuid,
    hostNames: hostNamesOf(cluster, member, others),
  }));
  return { kind: 'restore-peers', server: name, uuid, peers };
}

/** The names that another peer has for it, and those of its bricks. In a pool of two servers, only the lost file had the former. */
function hostNamesOf(
  { servers }: Cluster,
  { uuid, name }: PoolMember,
  pool: readonly PoolMember[],
): HostName[] {
  const [known] = pool.flatMap(
    ({ server }) => server?.gluster?.peers.find((peer) => peer.uuid === uuid) ?? [],
  );
  const names = new Set([...(known?.hostNames ?? []), ...brickHostsOf(servers, uuid)]);
  return (names.size > 0 ? [...names] : [name]).filter(isHost);
}

export const recountBricks: Repair = {
  summary: 'Count the bricks again',
  steps: ['restart-glusterd'],

  draft: draftForVolume(({ cluster, volume, on }) => {
    const server = serverNamed(cluster, on.server);
    if (!server?.gluster) return { refusal: `glusterd on ${on.server} does not respond` };
    const step = { ...plainRestart(server, server.gluster.uuid), recounted: [on.volume] };
    return {
      steps: [step],
      volumes: [volume],
      reasons: [noteOnBricks(step, cluster, server)],
      obstacles: closedRestartGates(step, cluster),
    };
  }),

  whyNotEnded: proofInVolume((volume, { goal, steps }) =>
    bricksOf(volume).some(({ brick, isUp }) => isUp && brickSpec(brick) === goal.subject)
      ? whyNotHealing([volume], steps[0]?.server)
      : `${goal.subject} is not up`,
  ),
};

/** A restart of glusterd on `server` also replaces its self-heal daemon. */
export function whyNotHealing(volumes: readonly ClusterVolume[], server: string | undefined): string | null {
  for (const whole of volumes.filter(({ volume }) => needsHealDaemon(volume))) {
    const without = bricksWithoutDaemon(whole).filter((member) => member.server?.name === server);
    if (without.length > 0) return describeDaemonsDown(whole.volume, without);
  }
  return null;
}

export function plainRestart({ name }: ClusterServer, uuid: PeerUuid): StepOf<'restart-glusterd'> {
  return { kind: 'restart-glusterd', server: name, uuid, copied: [], recounted: [] };
}

export function noteOnBricks(
  step: StepOf<'restart-glusterd'>,
  cluster: Cluster,
  server: ClusterServer,
): string {
  const names = new Set(interruptedSets(step, cluster, server).map(({ volume }) => volume.volume.name));
  const except = names.size === 0 ? '' : `, but those of ${listed([...names])} can stop for some seconds`;
  return `the bricks of ${server.name} keep running${except}; glusterd also starts those that are down`;
}
