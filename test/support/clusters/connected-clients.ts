// Adds clients of the volume `films` to a state. web1 (10.0.5.21) has an agent; the others are only addresses.
import type { State } from '../../../coordinator/core/cluster/state.ts';
import type { Report, Sections } from '../../../shared/model/report/report.ts';
import { withClient } from '../reports/client-machine.ts';
import { withClients } from '../reports/pool-clients.ts';
import { sampleMount } from '../reports/sample-mount.ts';
import { seenAt } from '../reports/seen-at.ts';
import { morning } from './cluster-builder.ts';
import { declare } from './declare.ts';

export const seen = seenAt(morning);
export const hosts = declare({
  gluster1: '10.0.0.1',
  gluster2: '10.0.0.2',
  gluster3: '10.0.0.3',
  'client:web1': '10.0.5.21',
});

export function withReports(state: State, change: (report: Report) => Report): State {
  const servers = [...state.servers].map(
    ([name, server]) => [name, { ...server, report: change(server.report) }] as const,
  );
  return { ...state, servers: new Map(servers) };
}

export function withWeb(state: State, sections: Partial<Sections>): State {
  return withClient(state, 'web1', { sections: { addresses: seen(['10.0.5.21']), ...sections } });
}

/** `addresses` and the servers are connected to the bricks. With `source`, web1 has mounted that on /mnt/films. */
export function withConnected(state: State, addresses: readonly string[], source?: string): State {
  const all = ['10.0.0.1', '10.0.0.2', ...addresses];
  const connected = withReports(state, withClients(all, all));
  return source === undefined ? connected : withWeb(connected, { mounts: seen([sampleMount({ source })]) });
}
