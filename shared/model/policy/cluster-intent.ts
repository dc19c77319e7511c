// The settings of the whole cluster: the default policy of volumes, and the freeze. They are stored, because they cannot be derived from
// the servers.
import { type Static, Type } from 'typebox';
import { RetiredServers } from '../configuration/retired-server.ts';
import { Maintenance } from '../maintenance.ts';
import { Nullable, Strict } from '../schema.ts';
import { defaultPolicy, Policy } from './policy.ts';

/** The settings that users change. */
export const ClusterRequest = Strict({
  /** The policy of volumes without their own. */
  defaults: Policy,
  /**
   * Whether all changes are suspended. In a frozen cluster, Mortar sends no orders and starts no plans, but still monitors and decides.
   */
  isFrozen: Type.Boolean(),
  freezeReason: Nullable(Type.String({ minLength: 1, maxLength: 500 })),
});
export type ClusterRequest = Static<typeof ClusterRequest>;

export const ClusterIntent = Strict({
  ...ClusterRequest.properties,
  /** When the freeze was last set or lifted, in ms since 1970. Null if it never was. */
  changedAt: Nullable(Type.Integer({ minimum: 0 })),
  /** Set from a restore until its thaw, which has to confirm the access that the backup grants. */
  isRestored: Type.Optional(Type.Boolean()),
  /** The server that is offline or may go offline. Missing if there is none. */
  maintenance: Type.Optional(Maintenance),
  /** The retired servers that are not known to have stopped, oldest first. Missing before the first retirement. */
  retired: Type.Optional(RetiredServers),
});
export type ClusterIntent = Static<typeof ClusterIntent>;

/** The settings of a new cluster. */
export const defaultClusterIntent: ClusterIntent = {
  defaults: defaultPolicy,
  isFrozen: false,
  freezeReason: null,
  changedAt: null,
};
