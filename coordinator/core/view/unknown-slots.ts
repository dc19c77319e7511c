// Finds the servers that may have more slots than they report. An agent that has just started offers only those of agent.toml, until it has
// read the configuration that was pushed to it.
import { slotsOf } from '../../../shared/model/declared/declared-disks.ts';
import { hasFailed, seen } from '../../../shared/model/report/section.ts';
import { type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { offeredDisks } from '../cluster/disks/disk-supply.ts';
import type { State } from '../cluster/state.ts';

/** The names of those `servers` whose slots could not be read, or lack a declared slot or a disk of the provider. */
export function findUnknownSlots(state: State, servers: readonly ClusterServer[]): ReadonlySet<string> {
  const declared = (state.declaration?.cluster.servers ?? []).flatMap((machine) =>
    slotsOf(machine).map(({ mountPoint }) => ({ server: machine.name, mountPoint })),
  );
  const unoffered = [...declared, ...offeredDisks(state)].filter(({ server, mountPoint }) => {
    const slots = seen(serverNamed({ servers }, server)?.state.report.sections.slots) ?? [];
    // A slot of agent.toml takes the place of a pushed one on the same mount.
    return !slots.some((slot) => slot.mountPoint === mountPoint || slot.path === mountPoint);
  });
  const unread = servers.filter((server) => hasFailed(server.state.report.sections.slots));
  return new Set([...unoffered.map(({ server }) => server), ...unread.map(({ name }) => name)]);
}
