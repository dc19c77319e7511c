// The rules of the steps that start and stop the moves off one subvolume. Its agent stops them at a fault, a restart or a pause, and a
// repeated order continues them.

import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import type { Step, StepOf } from '../../../../shared/model/plan/step.ts';
import { type BrickMove, describeDoubt } from '../../../../shared/model/report/moves.ts';
import { type Cluster, serverNamed, volumeById } from '../../cluster/cluster.ts';
import { closedRebalanceGates } from '../../gates/rebalance-gates.ts';
import { closedLayoutGates } from '../../gates/volume-gates.ts';
import { failed, ownServer, running, type StepObservation, type StepRule, unknown } from '../step-rule.ts';

type Rebalance = StepOf<'rebalance'>;

/** The report of an order follows within this time. */
const continueAfterMs = 5_000;
const absent = { kind: 'absent' } as const;

export function moveIdOf({ id, steps }: Plan, step: Rebalance): string {
  return `${id}.${steps.indexOf(step)}`;
}

export function withMoveId(step: Step, plan: Plan): Step {
  return step.kind === 'rebalance' ? { ...step, move: moveIdOf(plan, step) } : step;
}

/** What the server of a step reports about it. The step is as it is ordered. */
export function moveOf(
  { server, move }: Pick<Rebalance, 'server' | 'move'>,
  cluster: Cluster,
): BrickMove | undefined {
  return serverNamed(cluster, server)?.gluster?.moves?.find(({ id }) => id === move);
}

export const rebalanceRule: StepRule<'rebalance'> = {
  outcomeDone: 'starts',
  isWholeAtAnyTime: true,
  startsInWindow: true,
  witnesses: ownServer,
  observe,
  whyNotYet,
  repeatAfterMs: (step, cluster) =>
    moveOf(step, cluster)?.status === 'stopped' ? continueAfterMs : Infinity,

  stop(step, { taskIdBefore = null }, done, plan) {
    const { server, volume, volumeId, path } = step;
    if (done.includes(step)) return null;
    return path === undefined
      ? { kind: 'rebalance-stop', server, volume, volumeId, sparedTaskId: taskIdBefore }
      : { kind: 'stop-moves', server, volume, volumeId, path, move: moveIdOf(plan, step) };
  },

  workDone(step, cluster) {
    const { files = 0, bytes = 0 } = moveOf(step, cluster) ?? {};
    return { files, bytes, pending: null, share: null };
  },
};

export const stopMovesRule: StepRule<'stop-moves'> = {
  outcomeDone: 'finishes',
  isWholeAtAnyTime: true,
  witnesses: ownServer,
  // A server that is offline gets the chore when it returns.
  observe: (step, cluster) =>
    serverNamed(cluster, step.server)?.isFresh && moveOf(step, cluster)?.status === 'running'
      ? absent
      : { kind: 'shown', note: null },
  whyNotYet: () => null,
};

function whyNotYet(step: Rebalance, cluster: Cluster): string | null {
  const volume = volumeById(cluster, step.volumeId);
  if (volume === undefined) return `no server knows ${step.volume}`;
  return closedRebalanceGates({ cluster, volume })[0] ?? closedLayoutGates({ cluster, volume })[0] ?? null;
}

function observe(step: Rebalance, cluster: Cluster): StepObservation {
  if (step.path === undefined)
    return failed('an earlier version of Mortar planned this move without guards: request it again');
  const server = serverNamed(cluster, step.server);
  if (server?.isFresh !== true || server.gluster === null)
    return unknown(`no recent data from ${step.server}`);
  const move = moveOf(step, cluster);
  if (move === undefined) return absent;
  // The server of a destination notes those of an interrupted move.
  const doubts = cluster.servers
    .flatMap(({ gluster }) => gluster?.doubtfulFiles ?? [])
    .filter((file) => file.move === move.id);
  const moved = [
    `moved ${counted(move.files, 'file')} (${formatBytes(move.bytes)})`,
    ...doubts.map((file) => `check ${describeDoubt(file)}`),
  ].join('; ');
  switch (move.status) {
    case 'running':
      return running(`${moved} so far`);
    case 'done':
      return {
        kind: 'shown',
        note: move.message === '' ? moved : `${moved}; the goal is not met: ${move.message}`,
      };
    case 'failed':
      return failed(
        `files of ${step.volume} cannot be moved off ${step.server}:${step.path}: ${move.message}; ${moved}`,
      );
    case 'stopped': {
      const why = whyNotYet(step, cluster);
      return why === null
        ? running(`${moved}, and stopped${move.message && `: ${move.message}`}`)
        : unknown(`waiting: ${why}`);
    }
  }
}
