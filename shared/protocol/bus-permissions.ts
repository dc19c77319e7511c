// Permissions on the bus, PURE. The bus enforces this table: an agent sends only for its own server, and does not receive the orders or
// reports of others.
import type { ServerName } from '../model/names.ts';
import { everyRumour, fromEverybody, subjects, toEverybody } from './subjects.ts';

export interface BusPermissions {
  /** Subjects with NATS wildcards. */
  readonly publish: readonly string[];
  readonly subscribe: readonly string[];
}

export function permissionsOfAgent(server: ServerName): BusPermissions {
  return {
    publish: [
      subjects.beat(server),
      subjects.report(server),
      subjects.outcome(server),
      subjects.view(server),
      subjects.hail(server),
      toEverybody.probe(server),
      toEverybody.probed(server),
      toEverybody.rumour(server),
    ],
    subscribe: [
      subjects.order(server),
      subjects.bundle(server),
      subjects.ask(),
      subjects.roster(),
      subjects.rosterOf(server),
      subjects.hailed(server),
      fromEverybody.probe(server),
      fromEverybody.probed(server),
      // Watchers of a server receive rumours about it. The servers that an agent watches change with the roster, so it may receive all
      // rumours.
      everyRumour,
    ],
  };
}
