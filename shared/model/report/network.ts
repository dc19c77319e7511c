// The network of a server as seen from inside: listening processes, and the addresses of all names in the pool.
import { type Static, Type } from 'typebox';
import { BrickRange } from '../mesh/port-check.ts';
import { Nullable, otherwise, unknownProblem } from '../schema.ts';

/** Per port. A volume can have more clients, but these are a sufficient sample. */
export const mostConnected = 100;

export const ListeningPort = Type.Object({
  protocol: Type.Union([Type.Literal('tcp'), Type.Literal('tcp6')]),
  address: Type.String({ maxLength: 64 }),
  port: Type.Integer({ minimum: 1, maximum: 65535 }),
  /** The process that owns the socket. Null if unknown. */
  pid: Nullable(Type.Integer({ minimum: 1 })),
  process: Nullable(Type.String({ maxLength: 64 })),
  /** The addresses of connected hosts, sorted. Only for the ports of Gluster and NFS-Ganesha. */
  connected: Type.Optional(Type.Array(Type.String({ maxLength: 64 }), { maxItems: mostConnected })),
  /** Whether a process of Gluster leaves new connections waiting, because it hangs. Missing if not. */
  isStalled: Type.Optional(Type.Boolean()),
  /** Only for glusterd: how many ports it can still give to bricks. Missing if ample, with brick multiplexing. */
  freeBrickPorts: Type.Optional(Type.Integer({ minimum: 0 })),
  /** Only for glusterd: the ports that it gives to bricks until it restarts. */
  brickRange: Type.Optional(BrickRange),
  /** Only for glusterd: when its process started, by the clock of the server. */
  startedAt: Type.Optional(Type.Integer({ minimum: 0 })),
});
export type ListeningPort = Static<typeof ListeningPort>;

export const NameResolution = Type.Object({
  name: Type.String({ maxLength: 253 }),
  /** The result of getaddrinfo, sorted. Empty if the name does not exist. */
  addresses: Type.Array(Type.String({ maxLength: 64 }), { maxItems: 64 }),
  /** Why the name could not be resolved. Null if it was. */
  error: Nullable(Type.String({ maxLength: 256 }), otherwise(unknownProblem)),
  /** Whether one of the addresses belongs to this server. Includes 127.*, which glusterd also treats as local. */
  isLocal: Type.Boolean(),
  isLoopback: Type.Boolean(),
});
export type NameResolution = Static<typeof NameResolution>;
