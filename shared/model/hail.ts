// A request from an agent to the coordinator, and its response. They prove that the connection currently works in both directions.
import { type Static, Type } from 'typebox';
import { ServerName } from './names.ts';
import { Nullable } from './schema.ts';

export const Hail = Type.Object({
  /** The sender of the request. The response repeats it. */
  server: ServerName,
  /** Repeated in the response, to distinguish it from earlier ones. */
  nonce: Type.String({ minLength: 8, maxLength: 64 }),
});
export type Hail = Static<typeof Hail>;

export const Hailed = Type.Object({
  ...Hail.properties,
  /** Age of the server's last report in ms. Null if there is none. */
  reportAgeMs: Nullable(Type.Integer({ minimum: 0 })),
});
export type Hailed = Static<typeof Hailed>;
