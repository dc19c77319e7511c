// What the orders of scrubs and censuses share. Each starts a job on a brick, whose reports show it until a `close` deletes its lists.
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { BrickCensus } from '../../../shared/model/report/census.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { BrickScrub } from '../../../shared/model/report/scrub.ts';
import { type ChoreStep, type Chores, isPending, subjectOf } from '../cluster/chore.ts';
import { type Cluster, type ClusterVolume, volumeById } from '../cluster/cluster.ts';
import { membersAmong } from '../cluster/members.ts';
import { unaskedTable } from './unasked-table.ts';

type Task = StepOf<'scrub-brick' | 'take-census'>;

/** Whether the brick has this order already, and its report may not show that yet. */
export function isSent(task: Task, chores: Chores, now: number): boolean {
  const last = chores.get(subjectOf(task));
  if (last === undefined || jobOf(last.order.step) !== jobOf(task)) return false;
  const rests: { unfinished: number; failed?: number } = unaskedTable[task.kind].rests;
  // A brick may refuse a `close` for ever, and nothing else ends the attempts.
  const isInVain = task.task === 'close' && last.outcome !== null && last.outcome.kind !== 'busy';
  const restMs = isInVain ? (rests.failed ?? rests.unfinished) : rests.unfinished;
  return isPending(last, now) || now - last.order.issuedAt < restMs;
}

function jobOf(step: ChoreStep): string | null {
  if (step.kind === 'take-census') return `${step.census} ${step.task}`;
  return step.kind === 'scrub-brick' ? `${step.scrub} ${step.task} ${step.scope?.round}` : null;
}

/** The fields of a `close` for each part that a brick reports and that is not needed. Its volume may be gone. */
export function unneeded<Part extends BrickScrub | BrickCensus>(
  cluster: Cluster,
  partsOf: (gluster: Gluster) => readonly Part[] | undefined,
  isNeeded: (part: Part, volume: ClusterVolume | undefined) => boolean,
) {
  return membersAmong(cluster.servers).flatMap(({ name: server, gluster }) =>
    (partsOf(gluster) ?? [])
      .filter((part) => part.running !== 'close' && !isNeeded(part, volumeById(cluster, part.volumeId)))
      .map(({ id, volume, volumeId, path }) => ({
        id,
        server,
        volume,
        volumeId,
        path,
        task: 'close' as const,
      })),
  );
}
