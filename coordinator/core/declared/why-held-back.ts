// Why a piece of the declaration is not worked on now: its last plan failed or has just ended, or the difference is a manual change that is
// only to be reported.
import { type PlanRequest, volumeOf } from '../../../shared/model/plan/goal.ts';
import type { Plan, PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { plansNaming } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { endedSince } from '../goals/ended-since.ts';
import { poolToForm } from '../goals/plan-pool.ts';
import { type Held, whySharesWait } from './why-shares-wait.ts';

/** The wait after a successful plan. It gives all servers time to report the result before the next plan for the same subject. */
const restMs = 30_000;
/** The wait between repairs of the same option, in case a script changes it repeatedly; meanwhile a finding reports it. */
const repairRestMs = 300_000;

const gone = 'it was created and has been deleted; to create it again, apply the declaration again';

/** Why `request`, a piece of the declaration of `state`, is not worked on; null if it may be. `cluster` is the view of `state`. */
export function whyHeldBack(
  state: State,
  cluster: Cluster,
  request: PlanRequest,
  subject: string,
): Held | null {
  if (request.kind === 'set-shares') return whySharesWait(state, cluster, request.volume);
  const { declaration } = state;
  const { now } = cluster;
  if (declaration === null) return null;
  const named = plansNaming(state, 'volume' in request ? request.volume : null);
  const own = named.filter(({ plan }) => isAbout(plan, request));
  const timeOf = ({ endedAt }: PlanRecord) => endedAt ?? 0;
  const last = endedSince(state, own, { since: declaration.changedAt, now, timeOf }).at(-1);
  if (last !== undefined && last.status !== 'done') {
    const how = last.status === 'failed' ? 'failed' : 'was cancelled';
    const sentence = `${last.plan.id} ${how}: ${last.message ?? 'unknown reason'}. To try again, apply the declaration again`;
    return { kind: 'wait', sentence };
  }
  const isRepair =
    request.kind === 'set-options' || (request.kind === 'form-pool' && wasFormed(state, cluster));
  if (isRepair && declaration.cluster.configuration.drift === 'report') {
    const isConsented = declaration.consents?.some((each) => each.subject === subject) === true;
    const sentence =
      'it is not changed, because configuration.drift is "report"; to change it, apply the declaration again';
    if (!isConsented || last !== undefined) return { kind: 'wait', sentence };
  }
  const endedAt = last?.endedAt ?? null;
  if (endedAt === null) return null;
  const until = endedAt + (isRepair ? repairRestMs : restMs);
  if (endedAt <= now && now < until) return { kind: 'rest', until };
  if (request.kind === 'add-disks') {
    const sentence = `${last?.plan.id} has created its disks, but it still fits on no slot; to create more, apply the declaration again`;
    return { kind: 'wait', sentence };
  }
  return request.kind === 'create-volume' ? { kind: 'wait', sentence: gone } : null;
}

/** Whether a plan has already formed one pool of all online servers. Missing members were then removed manually. */
function wasFormed(state: State, cluster: Cluster): boolean {
  const { servers } = poolToForm(state, cluster);
  return plansNaming(state, null).some(
    ({ plan: { goal }, status }) =>
      goal.kind === 'form-pool' &&
      status === 'done' &&
      servers.every(({ name }) => goal.servers.includes(name)),
  );
}

/** Whether `plan` is about the same piece as `request`. Creating a volume and setting its options belong to one piece. */
function isAbout({ goal }: Plan, request: PlanRequest): boolean {
  if (request.kind === 'form-pool') return goal.kind === 'form-pool';
  if (request.kind === 'prepare-disk') {
    return (
      goal.kind === 'prepare-disk' && goal.server === request.server && goal.mountPoint === request.mountPoint
    );
  }
  if (request.kind === 'add-disks') {
    return goal.kind === 'add-disks' && goal.volumeId === null && goal.volume === request.volume;
  }
  // A deletion can fail after the volume is gone.
  if (goal.kind === 'delete-volume') return request.kind === 'create-volume';
  const isOfDeclaration = goal.kind === 'create-volume' || goal.kind === 'set-options';
  return isOfDeclaration && 'volume' in request && volumeOf(goal) === request.volume;
}
