// What the agents of a described cluster report about the files that they move.
import { present } from '../../../shared/lib/assert.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { BrickMove } from '../../../shared/model/report/moves.ts';
import type { ClusterSpec } from '../clusters/cluster-spec.ts';

/** As an agent, keeps the newest move of each brick, and continues the counts of one with the same ID. */
export function obeyMove(cluster: ClusterSpec, step: StepOf<'rebalance' | 'stop-moves'>): void {
  const { server, volume, volumeId, path } = step;
  const id = present(step.move, 'the ID of a move');
  const own = cluster.moves?.[server];
  const last = own?.moves?.find((move) => move.id === id);
  if (step.kind === 'stop-moves' ? last?.status !== 'running' : last && last.status !== 'stopped') return;
  const status = step.kind === 'rebalance' ? 'running' : 'stopped';
  const move = {
    id,
    volume,
    volumeId,
    path,
    files: 0,
    bytes: 0,
    failures: 0,
    ...last,
    status,
    message: '',
  } as const;
  const others = own?.moves?.filter((each) => each.path !== path) ?? [];
  cluster.moves = { ...cluster.moves, [server]: { ...own, moves: [...others, move] } };
}

/** Changes all moves that are running. */
export function changeMoves(cluster: ClusterSpec, change: Partial<BrickMove>): void {
  for (const own of Object.values(cluster.moves ?? {})) {
    if (own.moves === undefined) continue;
    own.moves = own.moves.map((move) => (move.status === 'running' ? { ...move, ...change } : move));
  }
}

export function movesIn(cluster: ClusterSpec): BrickMove[] {
  return Object.values(cluster.moves ?? {}).flatMap(({ moves = [] }) => moves);
}
