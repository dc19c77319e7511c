// Chooses the servers that an agent watches closely. PURE. All agents order the servers on the same ring, by the hashes of their names.
// Each agent watches the next ones on the ring, so every server is watched by several agents, whatever volumes exist.
import { createHash } from 'node:crypto';
import { compareText } from '../../shared/lib/compare-text.ts';
import { mostInFullMesh, type RosterServer } from '../../shared/model/mesh/roster.ts';
import type { ServerName } from '../../shared/model/names.ts';

/** In a larger cluster each agent has half as many neighbours and probes half as often, so a round takes the same time. */
export const mostNeighbours = 14;
/** Minimum number of agents that watch a server without shared volumes, so not all of them are isolated or slow at once. */
const leastWatchers = 6;

export interface Neighbourhood {
  /** Watched continuously. At most 29, and `mostNeighbours` in a large cluster, to bound the load of each agent. */
  readonly neighbours: readonly ServerName[];
  /** All other servers, in ring order after this server. They are probed one after the other. */
  readonly others: readonly ServerName[];
}

/**
 * Returns the neighbours of `self` among `servers`. Up to the limit, these are the next servers on the ring, then servers with copies of
 * the same files, then servers of the same volumes, then more of the ring.
 */
export function chooseNeighbours(servers: readonly RosterServer[], self: ServerName): Neighbourhood {
  const own = servers.find(({ name }) => name === self);
  const ring = ringFrom(self, servers);
  const sharing = (kind: 'sets' | 'volumes') => {
    const mine = new Set(own?.[kind]);
    return ring.filter((server) => server[kind].some((each) => mine.has(each)));
  };
  const wanted = [...ring.slice(0, leastWatchers), ...sharing('sets'), ...sharing('volumes'), ...ring];
  const neighbours = [...new Set(wanted.map(({ name }) => name))].slice(
    0,
    servers.length <= mostInFullMesh ? mostInFullMesh : mostNeighbours,
  );
  const near = new Set(neighbours);
  return { neighbours, others: ring.map(({ name }) => name).filter((name) => !near.has(name)) };
}

/** All other servers in ring order, starting after `self`. */
function ringFrom(self: ServerName, servers: readonly RosterServer[]): RosterServer[] {
  const start = placeOf(self);
  const placed = servers
    .filter(({ name }) => name !== self)
    .map((server) => ({ server, place: placeOf(server.name) }))
    .sort((a, b) => compareText(a.place, b.place));
  const after = placed.findIndex(({ place }) => place > start);
  const turned = after < 0 ? placed : [...placed.slice(after), ...placed.slice(0, after)];
  return turned.map(({ server }) => server);
}

/** SHA-1 is fast and distributes names evenly; no security is needed here. */
function placeOf(name: string): string {
  return `${createHash('sha1').update(name).digest('hex')} ${name}`;
}
