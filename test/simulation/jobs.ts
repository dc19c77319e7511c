// The work with which a world starts. Unlike the random operators, the one here insists: it repeats a request until Mortar sends an order
// for it. A world with a job that never begins does not come to rest, so no run can pass by doing nothing.
import type { Coordination } from '../../coordinator/loop/coordination.ts';
import type { PlanRequest } from '../../shared/model/plan/goal.ts';
import { isUnderWay, type PlanRecord } from '../../shared/model/plan/plan.ts';
import type { FaultEdges } from './fault.ts';
import type { Happening } from './history.ts';
import { attempt, type Requests } from './requests.ts';

export interface Jobs {
  start(): void;
  watch(happening: Happening): void;
  /** Returns a sentence if a job has not begun yet. */
  unrest(): string[];
}

const turnMs = 2_000;
const lossAfterMs = 10 * turnMs;
/** After this many refusals, the operator enlarges the devices below the bricks. That allows an expansion without free slots. */
const mostRefusals = 8;

/** Works through the jobs of the scenario, each after the plans of the one before have ended. */
export function createJobs(
  { scenario, scheduler, history, cluster, world }: Omit<FaultEdges, 'random'>,
  requests: Requests,
  plans: ReadonlyMap<string, PlanRecord>,
): Jobs {
  const left = [...(scenario.jobs ?? [])];
  let hasBegun = false;
  let waitedMs = 0;
  let refusals = 0;
  let reasons: string[] = [];

  function takeTurn(): void {
    const [job] = left;
    if (job === undefined) return;
    scheduler.after(turnMs, takeTurn);
    const coordination = cluster.api()?.coordination;
    if (coordination === undefined || [...plans.values()].some(({ status }) => isUnderWay(status))) return;
    waitedMs += turnMs;
    if (hasBegun) {
      left.shift();
      [hasBegun, waitedMs, refusals] = [false, 0, 0];
    } else if (job.kind === 'declare') {
      const answer = attempt(() => coordination.declare({ cluster: job.cluster, remove: [] }, 'an operator'));
      reasons = answer?.refusals.map(({ sentence }) => sentence) ?? [];
    } else if (job.loss !== undefined && waitedMs <= lossAfterMs) {
      const { server, disk, isDead } = job.loss;
      if (waitedMs < lossAfterMs) return;
      if (isDead) world.troubles.setDisk(server, disk, 'failed');
      else world.troubles.unmount(server, disk);
    } else if (waitedMs > (job.waitMs ?? 0)) request(coordination, job.choices);
  }

  function request(coordination: Coordination, choices: readonly PlanRequest[]): void {
    // Right after the start, only the least demanding choice would be accepted. So each turn tries one more.
    reasons = [];
    for (const choice of choices.slice(0, Math.max(1, refusals - 1))) {
      const answer = requests.propose(coordination, choice);
      if (answer?.kind === 'accepted' && requests.approve(answer.record.plan) === 'accepted') return;
      if (answer?.kind === 'refused') reasons.push(...answer.reasons);
    }
    refusals += 1;
    if (refusals === mostRefusals) enlargeDevices();
  }

  function enlargeDevices(): void {
    history.tell({ kind: 'note', text: `an operator enlarges the devices, because ${reasons.join('; ')}` });
    for (const { server, disk } of scenario.volumes[0]?.bricks ?? [])
      world.troubles.growDevice(server, disk, 1);
  }

  return {
    start: takeTurn,
    watch(happening) {
      const [job] = left;
      if (happening.kind === 'saved' && happening.change.orders.length > 0) hasBegun = true;
      // A fix-layout could otherwise end before its cancellation.
      if (happening.kind === 'begun' && job?.kind === 'request' && job.cancelledAt !== undefined)
        world.troubles.slowTasks(happening.server, job.cancelledAt === 'fix-layout' ? 60_000 : 0);
      if (happening.kind !== 'settled' || job?.kind !== 'request' || job.cancelledAt === undefined) return;
      const { plan, stepIndex } = happening.outcome;
      if (plans.get(plan)?.plan.steps[stepIndex]?.kind === job.cancelledAt)
        scheduler.after(turnMs, () => requests.cancel(plan));
    },
    unrest: () => (left.length > (hasBegun ? 1 : 0) ? [`a job has not begun: ${reasons.join('; ')}`] : []),
  };
}
