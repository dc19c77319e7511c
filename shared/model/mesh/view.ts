// The probe results of one agent about other servers. A full view every 30 s replaces all earlier data of the agent; the views in between
// contain only changes. All times are ages, so clocks need not agree.
import { type Static, Type } from 'typebox';
import { HostName, ServerName } from '../names.ts';
import { Origin } from '../report/report.ts';
import { Nullable, OneOf } from '../schema.ts';
import { probeResults } from './probe-results.ts';
import { Generation, mostRosterPorts, Port } from './roster.ts';

/**
 * The result of a TCP connection. `refused`: the host is online, but no process listens, or a firewall rejects the connection. `timeout`:
 * no response. `no-route`: this host or a router reported that there is no route. `no-name`: the name does not resolve. `failed`: any other
 * error, for example too many open files on this host.
 */
export type ProbeResult = (typeof probeResults)[number];

/** Whether the other host responded. */
export function hasAnswered(result: ProbeResult): boolean {
  return result === 'open' || result === 'refused';
}

export const reaches = ['answers', 'suspect', 'unreachable'] as const;
/** `suspect` while the probe is repeated and other servers are asked to probe too. */
export type Reach = (typeof reaches)[number];

/** Enough for all servers that an agent probes between two full views, and all that it has problems with. */
export const mostReadings = 200;

const Age = Type.Integer({ minimum: 0 });

export const Reading = Type.Object({
  server: ServerName,
  /** The one of its hosts in the roster that gave this result. Missing if that is its name. */
  host: Type.Optional(HostName),
  /** The address of that name on this host at the last probe. */
  address: Nullable(Type.String({ maxLength: 64 })),
  reach: OneOf(reaches),
  /** The result of the last connection to its glusterd. */
  result: OneOf(probeResults),
  probedAgoMs: Age,
  /** Time since its last response. Null if there was none. */
  answeredAgoMs: Nullable(Age),
  /** The results of other servers that were asked to probe it: how many reached it, and how many failed. */
  helpers: Type.Object({ reached: Age, failed: Age }),
  /** Its brick ports: the open ones, and the results of the others. */
  open: Type.Array(Port, { maxItems: mostRosterPorts }),
  closed: Type.Array(Type.Object({ port: Port, result: OneOf(probeResults) }), {
    maxItems: mostRosterPorts,
  }),
});
export type Reading = Static<typeof Reading>;

export const View = Type.Object({
  ...Origin,
  isFull: Type.Boolean(),
  /** The generation of the agent's roster. Null if it has none. */
  roster: Nullable(Generation),
  /** From 0 to 4: how much the agent extends its timeouts because it is slow itself. */
  slowness: Type.Integer({ minimum: 0, maximum: 4 }),
  readings: Type.Array(Reading, { maxItems: mostReadings }),
});
export type View = Static<typeof View>;
