// Asks for the locks of the subvolumes whose bricks a maintenance or a plan is about to restart or replace.
import type { ServerName } from '../../../shared/model/names.ts';
import type { HealInquiry } from '../../../shared/model/report/heal-entries.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { departuresOfStep } from '../gates/departures.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { relistMs, unlistedBricks } from '../redundancy/endangered-locks.ts';
import { departuresOf } from './foresee-outage.ts';

export function writeLockInquiries(state: State, cluster: Cluster): Map<ServerName, HealInquiry> {
  const { maintenance } = state.intent;
  const isAwaited = maintenance?.leftAt === null && maintenance.doneAt === null && !maintenance.allowLockLoss;
  const server = isAwaited ? serverNamed(cluster, maintenance.server) : undefined;
  const planned = runningPlans(state).flatMap(({ plan, steps }) => {
    if (plan.risks.some(({ code }) => code === 'locks-lost')) return [];
    const step = plan.steps[steps.findIndex(({ status }) => status !== 'done')];
    return step ? departuresOfStep(step, cluster) : [];
  });
  const asked = [
    ...planned,
    ...(server && maintenance ? departuresOf(cluster, server, maintenance.startedAt) : []),
  ]
    .flatMap((departure) => unlistedBricks(departure, cluster.now, relistMs))
    .flatMap(({ server, brick }) => (server ? { name: server.name, path: brick.path } : []));
  return new Map(
    Array.from(
      Map.groupBy(asked, ({ name }) => name),
      ([name, own]) => [
        name,
        { bricks: [], locks: { askedAt: cluster.now, paths: own.map(({ path }) => path) } },
      ],
    ),
  );
}
