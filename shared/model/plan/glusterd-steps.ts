// The steps that repair the files of one glusterd. They carry no configuration of a volume: glusterd copies that from its peers.
import { Type } from 'typebox';
import { HostName, PeerUuid, ServerName, VolumeName } from '../names.ts';
import { mostEntries } from '../report/gluster.ts';
import { defineStep } from './define-step.ts';
import { describeSavedPlace } from './saved-copies.ts';

/** The folder of the saved copies. */
export const glusterdFolder = 'glusterd';

/** `uuid` keeps the step from a server that was reinstalled meanwhile. */
const onGlusterd = { server: ServerName, uuid: PeerUuid };

const savedFirst = `changed files are first saved in ${describeSavedPlace(glusterdFolder)}`;

export const glusterdSteps = [
  /** Writes the lost and damaged peer files of a stopped glusterd. */
  defineStep('restore-peers', {
    fields: {
      ...onGlusterd,
      /** All other members of its pool. */
      peers: Type.Array(
        Type.Object({ uuid: PeerUuid, hostNames: Type.Array(HostName, { minItems: 1, maxItems: 64 }) }),
        { minItems: 1, maxItems: mostEntries },
      ),
    },
    describe: ({ server }) => `restore the lost or damaged peer files of ${server}; ${savedFirst}`,
  }),
  /** Restarts glusterd without its bricks, and lets it compare its volumes with all peers again. */
  defineStep('restart-glusterd', {
    fields: {
      ...onGlusterd,
      /** The volumes whose configuration it takes from its peers, each as they have it. This restarts its bricks of these volumes. */
      copied: Type.Array(
        Type.Object({
          volume: VolumeName,
          version: Type.Integer({ minimum: 1 }),
          checksum: Type.Integer({ minimum: 0 }),
        }),
        { maxItems: mostEntries },
      ),
      /** The volumes for which it finds out again which of its bricks share a filesystem. */
      recounted: Type.Array(VolumeName, { maxItems: mostEntries }),
    },
    describe: ({ server, copied, recounted }) =>
      `restart glusterd on ${server} to ${purposeOf(copied, recounted)}; ${savedFirst}`,
  }),
];

function purposeOf(copied: readonly { volume: string }[], recounted: readonly string[]): string {
  if (copied.length > 0)
    return `copy the configuration of ${copied.map(({ volume }) => volume).join(', ')} from its peers`;
  return recounted.length > 0 ? `count its bricks of ${recounted.join(', ')} again` : 'rejoin its peers';
}
