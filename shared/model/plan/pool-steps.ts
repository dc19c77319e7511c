// The steps that change the members of a pool, and start or repair their glusterd.
import { Type } from 'typebox';
import { HostName, PeerUuid, ServerName } from '../names.ts';
import { Nullable } from '../schema.ts';
import { defineStep } from './define-step.ts';
import { glusterdSteps } from './glusterd-steps.ts';

export const poolSteps = [
  /** Detaches a server without bricks from the pool. */
  defineStep('detach-peer', {
    fields: {
      /** Another member, on which the command runs. */
      server: ServerName,
      peer: PeerUuid,
      /** The name of the peer in the pool. */
      name: HostName,
    },
    describe: ({ name }) => `detach ${name} from the pool`,
    traits: ['isRearranging'],
  }),
  /** Starts glusterd now and enables it at boot. */
  defineStep('start-glusterd', {
    fields: { server: ServerName },
    describe: ({ server }) => `start glusterd on ${server}, now and at each boot`,
    traits: ['isHarmless'],
  }),
  ...glusterdSteps,
  /** Adds a server to the pool, or adds another name for an existing member. */
  defineStep('probe-peer', {
    fields: {
      /** A member, on which the command runs. */
      server: ServerName,
      /** The name or address of the other server in GlusterFS. */
      name: HostName,
      /** Its name in Mortar, if that differs. */
      member: Type.Optional(ServerName),
      /** The expected UUID of its glusterd. Another host with the same name is not added. Null in a plan that first starts glusterd. */
      peer: Nullable(PeerUuid),
    },
    describe: ({ server, name }) => `add ${name} to the pool of ${server} (peer probe)`,
    traits: ['isHarmless'],
  }),
];
