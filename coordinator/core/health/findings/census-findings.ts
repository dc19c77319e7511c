// Findings about what the census of a move has found. Nothing shows whether the files were restored, so they end a week after their plan.
import { memoize } from '../../../../shared/lib/memoize.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { describeDifferences } from '../../../../shared/model/plan/verification.ts';
import { type Cluster, volumeById } from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import { makeFinding } from '../make-finding.ts';

const lifeMs = 7 * dayMs;

const differencesOf = [
  ['files-lost', ['lost', 'doubtful']],
  ['files-doubled', ['doubled']],
  ['files-changed', ['changed']],
] as const;

/** Of each code and volume, the newest. */
export function censusFindings({ plans }: State, cluster: Cluster): Finding[] {
  const findings = resultsIn(plans).flatMap(({ record: { plan, endedAt, status }, step, result }) => {
    const isOver = cluster.now - (endedAt ?? cluster.now) > lifeMs;
    if (isOver || volumeById(cluster, step.volumeId) === undefined) return [];
    const { volume } = step;
    const move = `the move of ${volume} by ${plan.id}${status === 'paused' ? ', which is paused' : ''}`;
    const details = { VOLUME: volume, PLAN: plan.id };
    if (result.kind === 'failed')
      return makeFinding('move-unverified', volume, `cannot verify ${move}: ${result.problem}`, details);
    const place = { ...details, SERVER: result.server, SOURCE: result.report };
    return differencesOf.flatMap(([code, kinds]) => {
      const found = describeDifferences(result, kinds).join('; ');
      return found === '' ? [] : makeFinding(code, volume, `${found} after ${move}`, place);
    });
  });
  return [...new Map(findings.map((finding) => [`${finding.code} ${finding.subject}`, finding])).values()];
}

const resultsIn = memoize((plans: State['plans']) =>
  [...plans.values()]
    .filter(({ steps }) => steps.some(({ verification }) => verification !== undefined))
    .sort((a, b) => (a.startedAt ?? 0) - (b.startedAt ?? 0))
    .flatMap((record) =>
      record.plan.steps.flatMap((step, at) => {
        const result = record.steps[at]?.verification;
        return step.kind === 'verify-files' && result !== undefined ? [{ record, step, result }] : [];
      }),
    ),
);
