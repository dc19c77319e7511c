// The roster lists the servers to watch and their ports, which the coordinator collects from all reports. Agents choose the servers to
// probe from it. Its generation is the hash of its content.
import { type Static, Type } from 'typebox';
import { HostName, ServerName } from '../names.ts';
import { Epoch } from '../plan/order.ts';

/** The port of glusterd. */
export const glusterdPort = 24_007;

export const Port = Type.Integer({ minimum: 1, maximum: 65_535 });

/** Up to this number of servers, each agent watches all others. In larger clusters it watches a part of them. */
export const mostInFullMesh = 30;

/** Twice the size of the largest supported pool. Each server adds about 100 bytes to a message for all agents. */
export const mostRosterServers = 2_000;
/** Brick ports per server. More than a server has disks. */
export const mostRosterPorts = 64;
/** Names and addresses per server. More than it has networks. */
export const mostRosterHosts = 4;
/** Replica sets and volumes per server. */
export const mostRosterShares = 128;

const Shares = Type.Array(Type.Integer({ minimum: 0 }), { maxItems: mostRosterShares });

export const RosterServer = Type.Object({
  name: ServerName,
  /** The names or addresses by which GlusterFS reaches it, the main one first. Missing if that is only `name`. */
  hosts: Type.Optional(Type.Array(HostName, { minItems: 1, maxItems: mostRosterHosts })),
  /** How many of the first `hosts` have bricks. Missing unless there are several. */
  brickHostCount: Type.Optional(Type.Integer({ minimum: 2 })),
  /** The current ports of its bricks. */
  ports: Type.Array(Port, { maxItems: mostRosterPorts }),
  /** The subvolumes of its bricks, as numbers that are valid only within this roster. Servers with a common one heal each other. */
  sets: Shares,
  /** The volumes of its bricks, in the same form. */
  volumes: Shares,
});
export type RosterServer = Static<typeof RosterServer>;

export const Generation = Type.String({ pattern: '^[0-9a-f]{16}$' });

export const Roster = Type.Object({
  epoch: Epoch,
  generation: Generation,
  servers: Type.Array(RosterServer, { maxItems: mostRosterServers }),
});
export type Roster = Static<typeof Roster>;
