// The servers of a volume report its start seconds apart. Meanwhile the bricks of the slower ones seem to be down.
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { brickBySpec } from '../cluster/brick-by-spec.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { serverIn } from './trouble-by-server.ts';

export const reportedWithinMs = 15_000;

/** Leaves out the stopped bricks and subvolumes of the volumes that a plan has just started. */
export function holdStarts(findings: Finding[], { plans }: State, cluster: Cluster): Finding[] {
  const isStopped = ({ code }: Finding): boolean => code === 'brick-down' || code === 'subvolume-down';
  if (!findings.some(isStopped)) return findings;
  const isRecent = (at?: number | null): boolean =>
    at != null && Math.abs(cluster.now - at) < reportedWithinMs;
  const starting = [...plans.values()].flatMap(({ plan, steps }) =>
    plan.steps.flatMap((step, at) =>
      step.kind === 'start-volume' && isRecent(steps[at]?.orderedAt) ? step.volume : [],
    ),
  );
  const volumeOf = ({ subject }: Finding): string =>
    brickBySpec(cluster, subject)?.volume.volume.name ?? serverIn(subject);
  return findings.filter(
    (finding) => !isStopped(finding) || !starting.some((name) => name === volumeOf(finding)),
  );
}
