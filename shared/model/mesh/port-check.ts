// The check of the ports that a new brick may get. The coordinator asks all hosts at once: a server listens on a sample of its range, and the
// others connect. Only a connection proves an open path, because a firewall that rejects looks like a port without a process.
import { type Static, Type } from 'typebox';
import { HostName, ServerName } from '../names.ts';
import { OneOf } from '../schema.ts';
import { probeResults } from './probe-results.ts';
import { Port } from './roster.ts';

/** Of each range. More would look like a port scan. */
export const mostSampledPorts = 8;
/** Twice the servers of the largest pool. */
export const mostPortTargets = 256;
/** The clients for which a server judges its rules. Each costs a pass through all rules. */
export const mostJudgedClients = 128;

/** From base-port to max-port, both included. */
export const BrickRange = Type.Object({ first: Port, last: Port });
export type BrickRange = Static<typeof BrickRange>;

const Sample = Type.Array(Port, { maxItems: mostSampledPorts });

const PortTarget = Type.Object({
  server: ServerName,
  /** The name or address by which GlusterFS reaches it. */
  host: HostName,
  range: BrickRange,
  ports: Sample,
  /** Those of `ports` on which it is asked to listen. */
  held: Sample,
});
export type PortTarget = Static<typeof PortTarget>;

const asked = {
  /** By the clock of the coordinator. */
  askedAt: Type.Integer({ minimum: 0 }),
  /** False if a plan waits for the answer. An agent keeps the newest check of each kind. */
  isRoutine: Type.Boolean(),
};

export const PortInquiry = Type.Object({
  ...asked,
  targets: Type.Array(PortTarget, { maxItems: mostPortTargets }),
  /** The addresses of the clients that must reach this server. */
  clients: Type.Array(Type.String({ maxLength: 64 }), { maxItems: mostJudgedClients }),
  /** Asks for a new look at the hosts that are connected to its bricks. */
  wantsConnections: Type.Optional(Type.Boolean()),
});
export type PortInquiry = Static<typeof PortInquiry>;

export const PortCheck = Type.Object({
  ...asked,
  /** The ports on which this server has listened. */
  held: Sample,
  targets: Type.Array(
    Type.Object({
      host: HostName,
      /** The ports without a connection, of the sample and of glusterd. */
      failed: Type.Array(Type.Object({ port: Port, result: OneOf(probeResults) }), {
        maxItems: mostSampledPorts + 1,
      }),
    }),
    { maxItems: mostPortTargets },
  ),
});
export type PortCheck = Static<typeof PortCheck>;
