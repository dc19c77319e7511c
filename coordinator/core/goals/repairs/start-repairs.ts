// Repairs that start a process of GlusterFS again: a brick, the self-heal daemon or the quota daemon. One command starts all of them.
import type { ServerName } from '../../../../shared/model/names.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { servedQuotasOn, unsafeQuotasOn } from '../../../../shared/model/volume/quota-daemon.ts';
import { brickBySpec } from '../../cluster/brick-by-spec.ts';
import {
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterVolume,
  serverNamed,
  volumesNamed,
} from '../../cluster/cluster.ts';
import { judgeRestart, type Restart } from '../../gates/crash-restarts.ts';
import { stoppedBricks, whyNoForcedStart, whyNotStartable } from '../../gates/forced-start.ts';
import {
  bricksWithoutDaemon,
  describeDaemonsDown,
  volumesWithoutDaemon,
} from '../../redundancy/heal-daemons.ts';
import {
  bricksAtBrim,
  healthCheckOption,
  needsSuspension,
  nextFailureMs,
  suspendedInterval,
} from '../../redundancy/health-check.ts';
import { draftOption } from './option-repairs.ts';
import type { Draft, NoDraft, Repair } from './repair.ts';
import { draftForVolume, proofInVolume, type VolumeRepairContext, whyBricksUnseen } from './volume-parts.ts';

const starting = { steps: ['force-start'], passesPlans: true } as const;

export const startBrick: Repair = {
  ...starting,
  steps: ['set-option', 'force-start'],
  summary: 'Start the brick',
  draft: draftForVolume((context) => {
    const { state, cluster, volume, member, isUnasked } = context;
    const restart = isUnasked ? judgeRestart(state, cluster, volume, member ? [member] : []) : null;
    if (restart !== null && restart.kind !== 'due') return withoutRestart(restart);
    const refusal = member && whyNotStartable(volume, member);
    if (refusal) return { refusal };
    return needsSuspension(volume) ? startOnFullDisks(context) : startAndWatch(context);
  }),
  unattended({ state, cluster, finding }) {
    const found = brickBySpec(cluster, finding.subject);
    return found && judgeRestart(state, cluster, found.volume, [found.member]).kind === 'due'
      ? 'start'
      : null;
  },
  whyNotEnded: ({ goal: { subject } }, cluster) =>
    brickBySpec(cluster, subject)?.member.isUp === true ? null : `${subject} is not known to be up`,
};

function startAndWatch({ volume, on }: VolumeRepairContext): Draft {
  const watchMs = bricksOf(volume).some(({ seen }) => seen?.failedCheck) ? nextFailureMs(volume.volume) : 0;
  return { steps: [{ ...startStep(volume, on.server), ...(watchMs > 0 && { watchMs }) }] };
}

/** The other bricks on full disks are named too, because they may be about to stop. */
function startOnFullDisks(context: VolumeRepairContext): Draft | NoDraft {
  const { volume, on } = context;
  const start = startStep(volume, on.server, bricksAtBrim(volume));
  const interval = suspendedInterval(volume.volume);
  if (interval === null) return { steps: [start] };
  const first = draftOption(context, healthCheckOption, interval, [
    'the health check of GlusterFS would stop the bricks again, so it is suspended until their disks have room',
  ]);
  return 'refusal' in first ? first : { ...first, steps: [...first.steps, start] };
}

/** One process heals all volumes of a server, but must be started for each. */
export const startHealDaemon: Repair = {
  ...starting,
  summary: 'Start the self-heal daemon',
  draft: draftForVolume(({ state, cluster, volume, on, isUnasked }) => {
    const restartOf = (each: ClusterVolume) => judgeRestart(state, cluster, each, bricksWithoutDaemon(each));
    const isAllowed = (each: ClusterVolume) => !isUnasked || restartOf(each).kind === 'due';
    if (!isAllowed(volume)) return withoutRestart(restartOf(volume));
    const bricks = bricksWithoutDaemon(volume);
    const server = bricks[0]?.server?.name ?? on.server;
    const others = volumesOn(cluster, server, volumesWithoutDaemon(bricks)).filter(
      (each) => each !== volume && startsOnlyDaemons(cluster, each) && isAllowed(each),
    );
    return { steps: [volume, ...others].map((each) => startStep(each, server)) };
  }),
  unattended({ state, cluster, finding }) {
    const [volume] = volumesNamed(cluster, finding.subject);
    return volume && judgeRestart(state, cluster, volume, bricksWithoutDaemon(volume)).kind === 'due'
      ? 'start'
      : null;
  },
  whyNotEnded: proofInVolume((volume, { steps }) => {
    const without = bricksWithoutDaemon(volume);
    if (without.length > 0) return describeDaemonsDown(volume.volume, without);
    return whyBricksUnseen(bricksOf(volume).filter(({ server }) => server?.name === steps[0]?.server));
  }),
};

/** Any volume with a quota starts it for all. */
export const startQuotaDaemon: Repair = {
  ...starting,
  summary: 'Start the quota daemon',
  draft({ cluster, finding: { subject } }) {
    const server = serverNamed(cluster, subject);
    if (server?.gluster == null) return { refusal: `no recent data from ${subject}` };
    if (unsafeQuotasOn(server.gluster).length > 0)
      return { refusal: 'it would crash again: first follow the finding quotas-unsafe' };
    const volumes = volumesOn(cluster, server.name, servedQuotasOn(server.gluster));
    const volume = volumes.find((each) => startsOnlyDaemons(cluster, each)) ?? volumes[0];
    return volume ? { steps: [startStep(volume, server.name)] } : { refusal: 'no volume has a quota' };
  },
  whyNotEnded: ({ goal: { subject } }, cluster) =>
    serverNamed(cluster, subject)?.gluster?.isQuotaServed === true
      ? null
      : `the state of the quota daemon on ${subject} is unknown`,
};

/** Names all bricks that will start. `returning` are those that are no stopped bricks yet, but may be one then. */
export function startStep(
  whole: ClusterVolume,
  server: ServerName,
  returning: readonly ClusterBrick[] = [],
): StepOf<'force-start'> {
  const { name, id } = whole.volume;
  const members = new Set([...returning, ...stoppedBricks(whole)]);
  const bricks = [...members].map(({ brick: { host, path } }) => ({ host, path }));
  return { kind: 'force-start', server, volume: name, volumeId: id, bricks };
}

/** An operator may have stopped a brick since the plan was written. A new plan follows when the restart is due again. */
function withoutRestart(restart: Restart): NoDraft {
  return { refusal: restart.kind === 'held' ? restart.why : 'no automatic restart is due', isFinal: true };
}

function startsOnlyDaemons(cluster: Cluster, volume: ClusterVolume): boolean {
  return stoppedBricks(volume).length === 0 && whyNoForcedStart(cluster, volume) === null;
}

function volumesOn(cluster: Cluster, server: ServerName, names: readonly string[]): ClusterVolume[] {
  return names
    .flatMap((name) => volumesNamed(cluster, name))
    .filter(({ knownBy }) => knownBy.includes(server));
}
