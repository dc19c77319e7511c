// Decides when the hosts check the ports of future bricks: at once for a plan and repeatedly while it waits, and otherwise rarely.
import { minuteMs } from '../../shared/lib/time.ts';
import type { PlanRecord } from '../../shared/model/plan/plan.ts';
import { encodeMessage } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import type { Bus } from '../../shared/runtime/bus.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import { onlineServers } from '../core/cluster/cluster.ts';
import type { State } from '../core/cluster/state.ts';
import { runningPlans } from '../core/plans/stored-plans.ts';
import { hasMissedGlusterd, rangeBlocksOn } from '../core/reach/closed-ranges.ts';
import {
  inquiriesForPlans,
  nextChangeOf,
  type PortInquiries,
  routineInquiries,
} from '../core/reach/write-port-inquiries.ts';
import { viewCluster } from '../core/view/view-cluster.ts';

/** The least time between two rounds, and what each asked host adds to it: all of them answer with a report. */
const forPlans = { restMs: 3_000, perHostMs: 10 };
/** A plan can wait for days. */
const forWaitingPlans = { ...forPlans, restMs: 12_000 };
const routine = { restMs: 15_000, perHostMs: 200 };
/** Only a firewall between the hosts needs a repeated probe. Their own rules are judged with each report. */
const routineEveryMs = 5 * minuteMs;

/** Returns the function to call after each activation of the leader. */
export function createPortAsker(bus: Bus, clock: Clock): (state: State) => void {
  let plans = { key: '', since: 0, dueAt: 0 };
  let round = { key: '', sentAt: Number.NEGATIVE_INFINITY, dueAt: 0 };

  /** Returns the earliest time of the next round. */
  function send(inquiries: PortInquiries, { restMs, perHostMs }: typeof routine): number {
    for (const [server, inquiry] of inquiries)
      bus.publish(subjects.portInquiry(server), encodeMessage('portInquiry', inquiry));
    return clock.elapsed() + restMs + inquiries.size * perHostMs;
  }

  function askForPlans(state: State): void {
    const records = runningPlans(state).filter(({ status }) => status === 'running');
    const key = records.map(stageOf).join();
    if (records.length === 0 || (key === plans.key && clock.elapsed() < plans.dueAt)) return;
    const since = key === plans.key ? plans.since : clock.elapsed();
    const pace = clock.elapsed() - since < minuteMs ? forPlans : forWaitingPlans;
    plans = { key, since, dueAt: send(inquiriesForPlans(records, viewCluster(state, clock.now())), pace) };
  }

  function askAsRoutine(state: State): void {
    if (clock.elapsed() < round.dueAt) return;
    const cluster = viewCluster(state, clock.now());
    const inquiries = routineInquiries(cluster);
    const key = JSON.stringify(
      [...inquiries].map(([name, { targets, clients }]) => [
        name,
        clients,
        targets.map(({ host, range }) => [host, range]),
      ]),
    );
    const isDue =
      key !== round.key ||
      clock.elapsed() - round.sentAt >= routineEveryMs ||
      onlineServers(cluster).some(hasMissedGlusterd) ||
      // The last probe may be older than the rule that it outranks.
      onlineServers(cluster).some((server) => rangeBlocksOn(server).some(({ isCertain }) => isCertain)) ||
      state.findings?.some(({ code }) => code === 'brick-range-closed');
    round = isDue
      ? { key, sentAt: clock.elapsed(), dueAt: send(inquiries, routine) }
      : { ...round, dueAt: clock.elapsed() + routine.restMs };
  }

  return (state) => {
    askForPlans(state);
    askAsRoutine(state);
  };
}

/** Changes when a plan may need another check. */
function stageOf(record: PlanRecord): string {
  const at = nextChangeOf(record);
  return `${record.plan.id} ${at} ${record.steps[at]?.status}`;
}
