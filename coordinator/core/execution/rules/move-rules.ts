// The rules of the steps that start and stop the moves off one subvolume. Its agent stops them at a fault, a restart or a pause, and a
// repeated order continues them.

import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import type { Plan, StepProgress } from '../../../../shared/model/plan/plan.ts';
import type { Step, StepOf } from '../../../../shared/model/plan/step.ts';
import { balanceWindowOf } from '../../../../shared/model/policy/policy.ts';
import { type BrickMove, describeDoubt } from '../../../../shared/model/report/moves.ts';
import { marksOneOf } from '../../../../shared/model/volume/leaving-mark.ts';
import type { VolumeBrick } from '../../../../shared/model/volume/volume.ts';
import { type Cluster, type Subvolume, serverNamed, volumeById } from '../../cluster/cluster.ts';
import { closedRebalanceGates } from '../../gates/rebalance-gates.ts';
import { closedShrinkGates } from '../../gates/shrink-gates.ts';
import { closedLayoutGates } from '../../gates/volume-gates.ts';
import { findDead } from '../../pool/mesh/find-gone.ts';
import { failed, ownServer, running, type StepObservation, type StepRule, unknown } from '../step-rule.ts';
import { observeUnmarked } from './remove-brick-rules.ts';

type Rebalance = StepOf<'rebalance'>;

/** The report of an order follows within this time. */
const continueAfterMs = 5_000;
export const goalMissed = 'the goal is not met';
const absent = { kind: 'absent' } as const;

/** Each round of a step has its own ID, because an agent does not repeat a move that is done. */
export function moveIdOf(
  { id, steps }: Plan,
  step: Rebalance,
  { rounds = 0 }: Pick<StepProgress, 'rounds'> = {},
): string {
  return `${id}.${steps.indexOf(step)}${rounds === 0 ? '' : `+${rounds}`}`;
}

export function withMoveId(step: Step, plan: Plan, progress: StepProgress): Step {
  return step.kind === 'rebalance' ? { ...step, move: moveIdOf(plan, step, progress) } : step;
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
  // A subvolume was marked in the window.
  window: ({ isEmptying }, policy) => (isEmptying ? null : balanceWindowOf(policy)),
  resumesWork: true,
  witnesses: ownServer,
  observe,
  whyNotYet,
  repeatAfterMs: (step, cluster) =>
    moveOf(step, cluster)?.status === 'stopped' ? continueAfterMs : Infinity,

  stop(step, progress, done, plan) {
    const { server, volume, volumeId, path } = step;
    const move = moveIdOf(plan, step, progress);
    return done.includes(step) ? null : { kind: 'stop-moves', server, volume, volumeId, path, move };
  },

  workDone(step, cluster) {
    const { files = 0, bytes = 0, message = '' } = moveOf(step, cluster) ?? {};
    const left = emptiedBy(step, cluster)?.heldBytes ?? null;
    const share = left === null || bytes + left === 0 ? null : bytes / (bytes + left);
    // A move has a message while it waits for files in use, or has stopped.
    return { files, bytes, pending: null, share, isWaiting: message !== '' };
  },
};

export const stopMovesRule: StepRule<'stop-moves'> = {
  outcomeDone: 'finishes',
  isWholeAtAnyTime: true,
  witnesses: ownServer,
  observe(step, cluster) {
    if (serverNamed(cluster, step.server)?.isFresh !== false)
      return moveOf(step, cluster)?.status === 'running' ? absent : { kind: 'shown', note: null };
    // The replacement of a dead server must not wait for this plan. It gets the chore when it returns.
    return findDead(cluster.servers, cluster.now).has(step.server)
      ? { kind: 'shown', note: `${step.server} is down` }
      : unknown(`${step.server} is offline, and may still be moving files`);
  },
  whyNotYet: () => null,
};

function emptiedBy(
  { isEmptying, volumeId, server, path }: Rebalance,
  cluster: Cluster,
): Subvolume | undefined {
  const subvolumes = isEmptying ? volumeById(cluster, volumeId)?.subvolumes : undefined;
  return subvolumes?.find(({ bricks }) =>
    bricks.some((each) => each.server?.name === server && each.brick.path === path),
  );
}

function emptiedBricks(step: Rebalance, cluster: Cluster): VolumeBrick[] {
  return emptiedBy(step, cluster)?.bricks.map(({ brick }) => brick) ?? [];
}

function whyNotYet(step: Rebalance, cluster: Cluster): string | null {
  const volume = volumeById(cluster, step.volumeId);
  if (volume === undefined) return `no server knows ${step.volume}`;
  const emptied = emptiedBricks(step, cluster);
  if (step.isEmptying) return closedShrinkGates({ cluster, volume, emptied }, emptied)[0] ?? null;
  return closedRebalanceGates({ cluster, volume })[0] ?? closedLayoutGates({ cluster, volume })[0] ?? null;
}

function observe(step: Rebalance, cluster: Cluster): StepObservation {
  const server = serverNamed(cluster, step.server);
  if (server?.isFresh !== true || server.gluster === null)
    return unknown(`no recent data from ${step.server}`);
  const volume = volumeById(cluster, step.volumeId)?.volume;
  if (step.isEmptying && volume && !marksOneOf(volume, emptiedBricks(step, cluster)))
    return observeUnmarked(step);
  const move = moveOf(step, cluster);
  if (move === undefined) return absent;
  // The server of a destination notes those of an interrupted move.
  const doubts = cluster.servers
    .flatMap(({ gluster }) => gluster?.doubtfulFiles ?? [])
    .filter((file) => file.move.split('+')[0] === move.id.split('+')[0]);
  const moved = [
    `moved ${counted(move.files, 'file')} (${formatBytes(move.bytes)})`,
    ...doubts.map((file) => `check ${describeDoubt(file)}`),
  ].join('; ');
  switch (move.status) {
    case 'running':
      return running(`${moved} so far${move.message && `; ${move.message}`}`);
    case 'done':
      return {
        kind: 'shown',
        note: move.message === '' ? moved : `${moved}; ${goalMissed}: ${move.message}`,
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
