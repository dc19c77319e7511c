// The message with which an agent reports what it sees of the other servers.
import type { State } from '../../../coordinator/core/cluster/state.ts';
import type { View } from '../../../shared/model/mesh/view.ts';
import type { Report } from '../../../shared/model/report/report.ts';

/** Returns the view of the agent that wrote `report`, by the readings in `views`. */
export function viewOf({ server, run, sentAt }: Report, views: State['views'], sequence: number): View {
  const readings = [...(views.get(server)?.readings.values() ?? [])].map(
    ({ probedAt: _probed, answeredAt: _answered, ...reading }) => ({
      ...reading,
      probedAgoMs: 0,
      answeredAgoMs: 0,
    }),
  );
  return { server, run, sequence, sentAt, isFull: true, roster: null, slowness: 0, readings };
}
