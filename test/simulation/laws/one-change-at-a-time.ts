// Law 2: at most one change of the pool at a time. Plans run beside each other only if they change different volumes. A retirement also
// runs beside expansions and rebalances of its own volumes, and its server leaves the pool only when no other plan is in progress. No server
// starts a changing command while any server still runs one for another step. An order is repeated only after the previous one has
// ended or timed out, or in a new epoch, in which servers refuse the orders of the old one.
import { longestRunMs } from '../../../coordinator/core/execution/latest-possible-end.ts';
import { concerns, type GoalKind, volumesOf } from '../../../shared/model/plan/goal.ts';
import type { Order } from '../../../shared/model/plan/order.ts';
import { isUnderWay, type PlanRecord, stepsOf } from '../../../shared/model/plan/plan.ts';
import type { LawMaker } from './law.ts';

export const oneChangeAtATime: LawMaker = ({ plans, now }) => {
  /** The running commands, each with its server and step. */
  const running = new Map<string, { readonly step: string; readonly args: string }>();
  const ended = new Set<string>();
  /** The newest order of each step, and when it was issued. */
  const newest = new Map<string, { readonly order: Order; readonly at: number }>();
  return {
    number: '2',
    name: 'at most one change of the pool is in flight',
    judge(happening) {
      // After the loss of the database, no coordinator knows the orders and the running commands.
      if (happening.kind === 'restored') {
        newest.clear();
        running.clear();
      }
      // Without power, the commands of a server end too; when only a program dies, they go on.
      if (happening.kind === 'killed' && happening.why.includes('power cut')) {
        const [, server] = happening.process.split(/[ #]/);
        for (const key of running.keys()) if (key.startsWith(`${server} `)) running.delete(key);
      }
      if (happening.kind === 'settled') ended.add(happening.outcome.orderId);
      if (happening.kind === 'saved') return judgePlans() ?? judgeOrders(happening.change.orders);
      if (happening.kind !== 'command' && happening.kind !== 'command-ended') return null;
      const { server, args, order } = happening;
      if (order === null) return null;
      const key = `${server} ${order.id} ${args}`;
      if (happening.kind === 'command-ended') {
        running.delete(key);
        return null;
      }
      const beside = openPlans().find(({ plan }) => plan.id !== order.plan);
      if (order.step.kind === 'detach-peer' && beside !== undefined)
        return `${server} runs "${args}" for ${order.id} while ${beside.plan.id} is in progress`;
      const step = stepOf(order);
      const other = [...running].find(([, each]) => each.step !== step);
      running.set(key, { step, args });
      return other === undefined ? null : `${server} runs "${args}" for ${order.id} while ${other[0]} runs`;
    },
  };

  function openPlans(): PlanRecord[] {
    return [...plans.values()].filter(({ status }) => isUnderWay(status));
  }

  function judgePlans(): string | null {
    const open = openPlans();
    for (const [index, record] of open.entries()) {
      const other = open.slice(index + 1).find((each) => !areApart(each, record));
      if (other !== undefined)
        return `${record.plan.id} and ${other.plan.id} are carried out at the same time`;
    }
    return null;
  }

  function judgeOrders(orders: readonly Order[]): string | null {
    for (const order of orders) {
      const before = newest.get(stepOf(order));
      newest.set(stepOf(order), { order, at: now() });
      if (before === undefined || before.order.epoch !== order.epoch || ended.has(before.order.id)) continue;
      const afterMs = now() - before.at;
      if (afterMs < longestRunMs)
        return `${order.id} was given ${afterMs} ms after ${before.order.id}, which has no end`;
    }
    return null;
  }
};

/** Whether the plans change different volumes, and neither the members of the pool. */
function areApart(a: PlanRecord, b: PlanRecord): boolean {
  const goals = [a.plan.goal, b.plan.goal] as const;
  if (goals.some(({ kind }) => kind === 'form-pool')) return false;
  const retirement = [a, b].find(({ plan }) => plan.goal.kind === 'retire');
  if (retirement === undefined)
    return volumesOf(goals[0]).every(({ volumeId }) => !concerns(goals[1], volumeId));
  const other = retirement === a ? goals[1] : goals[0];
  const changed = volumesOf(other);
  if (other.kind === 'retire' || changed.length === 0) return false;
  return forSpace.has(other.kind) || changed.every(({ volumeId }) => !hasWorkOn(retirement, volumeId));
}

const forSpace: ReadonlySet<GoalKind> = new Set(['grow', 'rebalance', 'add-disks']);

function hasWorkOn(record: PlanRecord, volumeId: string): boolean {
  return stepsOf(record).some(
    (step, index) =>
      'volumeId' in step && step.volumeId === volumeId && record.steps[index]?.status !== 'done',
  );
}

/** All attempts at a step are the same change, which its server carries out one after the other. */
function stepOf({ plan, stepIndex }: Order): string {
  return `${plan} ${stepIndex}`;
}
