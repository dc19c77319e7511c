// Finds the finding of a repair. Mutes and grace periods do not apply here: they only change how a finding is shown.
import type { Finding, FindingName } from '../../../../shared/model/findings/finding.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import { hasFailed } from '../../../../shared/model/report/section.ts';
import { type Cluster, serverNamed } from '../../cluster/cluster.ts';
import { changesSeenAt } from '../../cluster/server-clock.ts';
import { freshReportMs, type State } from '../../cluster/state.ts';
import type { PlanFor } from '../../plans/goal-rule.ts';
import { repairOf } from './repair-table.ts';

/** Of several findings with this name, one that can be repaired. */
export function findCause({ findings = [] }: State, { code, subject }: FindingName): Finding | undefined {
  const named = findings.filter((each) => each.code === code && each.subject === subject);
  return named.find(repairOf) ?? named[0];
}

/** Why a plan that has not begun is no longer needed; null if it may be. After a start of the coordinator, servers report one by one. */
export function whyNeedless(state: State, cluster: Cluster, plan: PlanFor<'repair'>): string | null {
  const isKnown =
    cluster.now - state.steadySince >= freshReportMs && unheardSince(0, plan, cluster).length === 0;
  return isKnown && findCause(state, plan.goal) === undefined ? describeAbsence(plan.goal) : null;
}

export function describeAbsence({ code, subject }: FindingName): string {
  return `${code} of ${subject} is no longer reported`;
}

/** The servers of `plan` that have not read GlusterFS and their bricks after `time` (ms since 1970). */
export function unheardSince(time: number, { steps }: Plan, cluster: Cluster): string[] {
  return [...new Set(steps.map(({ server }) => server))].filter((name) => {
    const server = serverNamed(cluster, name);
    if (server?.isFresh !== true) return true;
    const { gluster, bricks } = server.state.report.sections;
    return hasFailed(gluster) || hasFailed(bricks) || changesSeenAt(server.state) <= time;
  });
}
