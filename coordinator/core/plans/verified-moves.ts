// Which moves are verified by a census, and how its two steps surround the move in a plan.
import type { ServerName, VolumeId } from '../../../shared/model/names.ts';
import type { Plan, PlanRecord } from '../../../shared/model/plan/plan.ts';
import { type Risk, riskOf } from '../../../shared/model/plan/risk.ts';
import { isOfCensus, type Step, type StepOf, type StepWith } from '../../../shared/model/plan/step.ts';
import { type Cluster, type ClusterVolume, volumeById } from '../cluster/cluster.ts';

/** The steps before and after a move; both lists are empty if it cannot be verified. */
export function censusSteps(volume: ClusterVolume, server: ServerName): { record: Step[]; verify: Step[] } {
  if (whyUnverifiable(volume) !== null) return { record: [], verify: [] };
  const of = { server, volume: volume.volume.name, volumeId: volume.volume.id };
  return { record: [{ kind: 'record-files', ...of }], verify: [{ kind: 'verify-files', ...of }] };
}

function whyUnverifiable({ volume: { options } }: ClusterVolume): string | null {
  if (options['changelog.encoding'] === 'binary') return 'reset changelog.encoding';
  return options['changelog.changelog-dir'] === undefined ? null : 'reset changelog.changelog-dir';
}

export function unverifiedRisks(
  moves: readonly StepWith<'movesFiles'>[],
  cluster: Cluster,
  _: unknown,
  steps: readonly Step[],
): Risk[] {
  return moves.flatMap(({ volume: name, volumeId }) => {
    if (steps.some((step) => isOfCensus(step) && step.volumeId === volumeId)) return [];
    const volume = volumeById(cluster, volumeId);
    const remedy = volume && whyUnverifiable(volume);
    const advice = `${remedy ? `${remedy}, then ` : ''}request a new plan`;
    return riskOf('move-unverified', `nothing is verified, so lost files of ${name} go unnoticed: ${advice}`);
  });
}

/** The ID of the census to which `step`, one of those of `plan`, belongs. A retirement can have several. */
export function censusIdOf({ id, steps }: Plan, step: StepWith<'isOfCensus'>): string {
  const begun = steps.slice(0, steps.indexOf(step) + 1).filter(({ kind }) => kind === 'record-files');
  return begun.length > 1 ? `${id}.${begun.length}` : id;
}

/** The first step of the plan's census that has begun and not ended: that of the volume `volumeId`, or of any. */
export function openCensusOf(
  { plan, steps }: PlanRecord,
  volumeId?: VolumeId,
): StepOf<'record-files'> | null {
  const last = plan.steps.findLast(
    ({ kind }, at) =>
      (kind === 'record-files' && (steps[at]?.attempts ?? 0) > 0) ||
      (kind === 'verify-files' && steps[at]?.status === 'done'),
  );
  return last?.kind === 'record-files' && last.volumeId === (volumeId ?? last.volumeId) ? last : null;
}
