// The steps that change the members of a pool.
import { Type } from 'typebox';
import { HostName, PeerUuid, ServerName } from '../names.ts';
import { Nullable } from '../schema.ts';

/** Detaches a server without bricks from the pool. */
export const DetachPeer = Type.Object({
  kind: Type.Literal('detach-peer'),
  /** Another member, on which the command runs. */
  server: ServerName,
  peer: PeerUuid,
  /** The name of the peer in the pool. */
  name: HostName,
});

/** Starts glusterd now and enables it at boot. */
export const StartGlusterd = Type.Object({ kind: Type.Literal('start-glusterd'), server: ServerName });

/** Adds a server to the pool, or adds another name for an existing member. */
export const ProbePeer = Type.Object({
  kind: Type.Literal('probe-peer'),
  /** A member, on which the command runs. */
  server: ServerName,
  /** The name or address of the other server in GlusterFS. */
  name: HostName,
  /** Its name in Mortar, if that differs. */
  member: Type.Optional(ServerName),
  /** The expected UUID of its glusterd. Another host with the same name is not added. Null in a plan that first starts glusterd. */
  peer: Nullable(PeerUuid),
});
