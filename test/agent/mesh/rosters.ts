// Rosters for tests of the mesh.

import type { Roster, RosterServer } from '../../../shared/model/mesh/roster.ts';
import type { ServerName } from '../../../shared/model/names.ts';

/** The name of the server with that number. */
export function named(index: number): ServerName {
  return `g${index}` as ServerName;
}

/** A server that shares nothing unless `rest` says so. */
export function rosterServer(index: number, rest: Partial<RosterServer> = {}): RosterServer {
  return { name: named(index), ports: [], sets: [], volumes: [], ...rest };
}

/** A roster of `servers`, or of that many that share nothing. */
export function rosterOf(servers: number | RosterServer[], generation = '1'): Roster {
  const list =
    typeof servers === 'number'
      ? Array.from({ length: servers }, (_, index) => rosterServer(index))
      : servers;
  return { epoch: 1, generation: generation.padStart(16, '0'), servers: list };
}
