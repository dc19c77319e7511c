// The stored state of a server's configuration: its generation, which increases with each change, and the hash of its content. The content
// itself is compiled from the declaration when it is needed.
import { type Static, Type } from 'typebox';
import { ServerName } from '../names.ts';
import { Generation } from './bundle.ts';

export const ServerConfiguration = Type.Object({
  server: ServerName,
  generation: Generation,
  hash: Type.String({ pattern: '^[0-9a-f]{64}$' }),
});
export type ServerConfiguration = Static<typeof ServerConfiguration>;
