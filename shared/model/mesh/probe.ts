// Messages between agents about a server that one of them cannot reach: a request to probe it too, the result, and a rumour to all its
// watchers, which report their results in their views.
import { type Static, Type } from 'typebox';
import { ServerName } from '../names.ts';
import { Nullable, OneOf } from '../schema.ts';
import { probeResults } from './probe-results.ts';

export const ProbeAsk = Type.Object({ server: ServerName, target: ServerName });
export type ProbeAsk = Static<typeof ProbeAsk>;

export const ProbeAnswer = Type.Object({
  server: ServerName,
  target: ServerName,
  result: OneOf(probeResults),
});
export type ProbeAnswer = Static<typeof ProbeAnswer>;

export const Rumour = Type.Object({
  /** The server that cannot reach it. Null for the coordinator, which misses its beats. */
  server: Nullable(ServerName),
  target: ServerName,
});
export type Rumour = Static<typeof Rumour>;
