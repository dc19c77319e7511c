// Prometheus metrics of a group of coordinators, PURE.
import type { CoordinatorGroup } from '../../core/cluster/coordinator-group.ts';
import { exposeGauges } from './expose-gauges.ts';

/** Part of the metrics of the cluster. */
export function exposeGroup({ leader, members }: CoordinatorGroup): string {
  return exposeGauges(members, ({ name }) => ({ coordinator: name }), {
    mortar_coordinator_leader: ['Whether the coordinator is the leader', ({ name }) => name === leader],
    mortar_coordinator_online: ['Whether the coordinator is online', ({ isOnline }) => isOnline],
    mortar_coordinator_lag_changes: ['Changes that its database lacks', ({ lag }) => lag],
  });
}

/** Part of the metrics of the process. */
export function exposeRole({ self, leader }: CoordinatorGroup): string {
  return exposeGauges([self], () => ({}), {
    mortar_leading: ['Whether this process leads its group of coordinators', (name) => name === leader],
  });
}
