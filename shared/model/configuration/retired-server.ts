// A server that has left its pool, and may still run GlusterFS with the old configuration of the volumes.
import { type Static, Type } from 'typebox';
import { PeerUuid, ServerName } from '../names.ts';

/** The oldest one is dropped for the next. */
export const mostRetired = 100;
export const mostRetiredAddresses = 16;

export const RetiredServer = Type.Object({
  server: ServerName,
  /** Identifies its glusterd. A reinstalled server has the same name, but not this UUID. */
  peer: PeerUuid,
  /** When it left the pool, in ms since 1970. */
  at: Type.Integer({ minimum: 0 }),
  /** Those of its addresses that no other host has taken since. They are refused. */
  addresses: Type.Array(Type.String({ maxLength: 45, pattern: '^[0-9a-f.:]+$' }), {
    maxItems: mostRetiredAddresses,
  }),
});
export type RetiredServer = Static<typeof RetiredServer>;

export const RetiredServers = Type.Array(RetiredServer, { maxItems: mostRetired });

/** Tells a retired server to stop. It is signed like a bundle, but comes through the join port, because the bus refuses that server. */
export const Dismissal = Type.Object({ kind: Type.Literal('dismissal'), retired: RetiredServer });
export type Dismissal = Static<typeof Dismissal>;
