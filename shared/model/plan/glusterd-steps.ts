// The steps that repair the files of one glusterd. They carry no configuration of a volume: glusterd copies that from its peers.
import { type Static, Type } from 'typebox';
import { HostName, PeerUuid, ServerName, VolumeName } from '../names.ts';
import { mostEntries } from '../report/gluster.ts';
import { describeSavedPlace } from './saved-copies.ts';

/** The folder of the saved copies. */
export const glusterdFolder = 'glusterd';

/** `uuid` keeps the step from a server that was reinstalled meanwhile. */
const onGlusterd = { server: ServerName, uuid: PeerUuid };

/** Writes the lost and damaged peer files of a stopped glusterd. */
export const RestorePeers = Type.Object({
  kind: Type.Literal('restore-peers'),
  ...onGlusterd,
  /** All other members of its pool. */
  peers: Type.Array(
    Type.Object({ uuid: PeerUuid, hostNames: Type.Array(HostName, { minItems: 1, maxItems: 64 }) }),
    { minItems: 1, maxItems: mostEntries },
  ),
});
export type RestorePeers = Static<typeof RestorePeers>;

/** Restarts glusterd without its bricks, and lets it compare its volumes with all peers again. */
export const RestartGlusterd = Type.Object({
  kind: Type.Literal('restart-glusterd'),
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
});
export type RestartGlusterd = Static<typeof RestartGlusterd>;

export function describeGlusterdStep(step: RestorePeers | RestartGlusterd): string {
  const saved = `changed files are first saved in ${describeSavedPlace(glusterdFolder)}`;
  return step.kind === 'restore-peers'
    ? `restore the lost or damaged peer files of ${step.server}; ${saved}`
    : `restart glusterd on ${step.server} to ${purposeOf(step)}; ${saved}`;
}

function purposeOf({ copied, recounted }: RestartGlusterd): string {
  if (copied.length > 0)
    return `copy the configuration of ${copied.map(({ volume }) => volume).join(', ')} from its peers`;
  return recounted.length > 0 ? `count its bricks of ${recounted.join(', ')} again` : 'rejoin its peers';
}
