// The chores that a running coordinator has behind it. Without them, each expansion would first wait for preallocated space.
import { type Chore, type Chores, noPlan, subjectOf } from '../../../coordinator/core/cluster/chore.ts';
import type { ServerState } from '../../../coordinator/core/cluster/cluster.ts';
import { seen } from '../../../shared/model/report/section.ts';

/** The space of all bricks of `servers` was reclaimed at `at`. */
export function reclaimedAt(servers: readonly ServerState[], at: number): Chores {
  const chores = new Map<string, Chore>();
  for (const { name: server, report } of servers) {
    for (const { volume, volumeId, mountPoint } of seen(report.sections.bricks) ?? []) {
      if (mountPoint === null) continue;
      const step = { kind: 'reclaim-space', server, volume, volumeId, mountPoint } as const;
      const of = { plan: noPlan, stepIndex: 0, server };
      const order = { ...of, id: `1.${noPlan}.${chores.size}`, epoch: 1, issuedAt: at, deadline: at, step };
      const outcome = {
        ...of,
        orderId: order.id,
        kind: 'done',
        message: '',
        beganAt: at,
        endedAt: at,
      } as const;
      chores.set(subjectOf(step), { order, outcome, streak: 0 });
    }
  }
  return chores;
}
