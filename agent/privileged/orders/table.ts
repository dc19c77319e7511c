// The table of verbs: all changes that the privileged process makes for a coordinator. The compiler reports a kind of step that is missing
// here.

import type { StepKind } from '../../../shared/model/plan/step.ts';
import { type AclSearches, restoreAcls } from '../work/acls/acl-searches.ts';
import { copyVerbs } from '../work/copies/verbs.ts';
import type { CrashWatch } from '../work/crash/crash-watch.ts';
import { crashVerbs } from '../work/crash/crashes.ts';
import type { Generations } from '../work/crash/generations.ts';
import type { Mendings } from '../work/crash/mendings.ts';
import { detachPeer, probePeer } from '../work/glusterd/peers.ts';
import { restartGlusterd } from '../work/glusterd/restart-glusterd.ts';
import { restorePeers } from '../work/glusterd/restore-peers.ts';
import { startGlusterd } from '../work/glusterd/start-glusterd.ts';
import { resumeHeals } from '../work/heals/resume-heals.ts';
import { type Moves, rebalance, stopMoves } from '../work/moves/moves.ts';
import { proveExpansion } from '../work/proof/prove-expansion.ts';
import { createSession, startSession } from '../work/replication/session.ts';
import { savedVerbs } from '../work/saved/saved.ts';
import { scrubBrick } from '../work/scrub/scrub-brick.ts';
import type { Scrubs } from '../work/scrub/scrubs.ts';
import { setShare } from '../work/shares/set-share.ts';
import { formatDisk } from '../work/slots/format-disk.ts';
import { growFilesystem, growLayers } from '../work/slots/grow-filesystem.ts';
import { mountDisk } from '../work/slots/mount-disk.ts';
import { provideDisk } from '../work/slots/provide-disk.ts';
import { reclaimSpace } from '../work/slots/reclaim-space.ts';
import { releaseDisk } from '../work/slots/release-disk.ts';
import { extendThinPool, trimThinPool } from '../work/slots/thin-pool.ts';
import type { StepEdges, Verb } from '../work/verb.ts';
import { refused } from '../work/verb.ts';
import { addBrick } from '../work/volumes/add-brick.ts';
import { addCopies } from '../work/volumes/add-copies.ts';
import { checkEmptied } from '../work/volumes/check-emptied.ts';
import { createVolume } from '../work/volumes/create-volume.ts';
import { deleteVolume, stopVolume } from '../work/volumes/end-volume.ts';
import { heal } from '../work/volumes/heal.ts';
import { makeBrickDirectory } from '../work/volumes/make-brick-directory.ts';
import { purgeBrick } from '../work/volumes/purge-brick.ts';
import { fixLayout, rebalanceStop } from '../work/volumes/rebalance.ts';
import { removeBrickCommit, removeBrickStart, removeBrickStop } from '../work/volumes/remove-brick.ts';
import { replaceBrick } from '../work/volumes/replace-brick.ts';
import { resetOption, setOption, setThrottle } from '../work/volumes/set-option.ts';
import { createSnapshot, deleteSnapshot } from '../work/volumes/snapshots.ts';
import { startVolume } from '../work/volumes/start-volume.ts';
import { upkeepVerbs } from '../work/volumes/upkeep.ts';
import { wasteVerbs } from '../work/waste/waste.ts';
import type { WasteKeeper } from '../work/waste/waste-keeper.ts';

/** What all verbs together need. */
export interface VerbEdges extends StepEdges {
  moves: Moves;
  scrubs: Scrubs;
  waste: WasteKeeper;
  crashes: CrashWatch;
  mendings: Mendings;
  generations: Generations;
  acls: AclSearches;
}

const former = {
  isDone: () => Promise.resolve(false),
  apply: () => Promise.resolve(refused('only earlier versions of Mortar have this step')),
};

export const verbs: { [K in StepKind]: Verb<K, VerbEdges> } = {
  'make-brick-directory': makeBrickDirectory,
  'add-brick': addBrick,
  'add-copies': addCopies,
  'fix-layout': fixLayout,
  rebalance,
  'stop-moves': stopMoves,
  'grow-filesystem': growFilesystem,
  'grow-layers': growLayers,
  'replace-brick': replaceBrick,
  heal,
  ...copyVerbs,
  'remove-brick-start': removeBrickStart,
  'scrub-brick': scrubBrick,
  'check-emptied': checkEmptied,
  'remove-brick-commit': removeBrickCommit,
  'remove-brick-stop': removeBrickStop,
  'rebalance-stop': rebalanceStop,
  'set-throttle': setThrottle,
  'format-disk': formatDisk,
  'release-disk': releaseDisk,
  'mount-disk': mountDisk,
  'provide-disk': provideDisk,
  'detach-peer': detachPeer,
  'start-glusterd': startGlusterd,
  'restore-peers': restorePeers,
  'restart-glusterd': restartGlusterd,
  'probe-peer': probePeer,
  'create-volume': createVolume,
  'start-volume': startVolume,
  'stop-volume': stopVolume,
  'delete-volume': deleteVolume,
  'purge-brick': purgeBrick,
  'set-option': setOption,
  'reset-option': resetOption,
  'set-share': setShare,
  'create-session': createSession,
  'start-session': startSession,
  'create-snapshot': createSnapshot,
  'delete-snapshot': deleteSnapshot,
  'reclaim-space': reclaimSpace,
  'trim-thin-pool': trimThinPool,
  'extend-thin-pool': extendThinPool,
  'resume-heals': resumeHeals,
  'prove-expansion': proveExpansion,
  ...upkeepVerbs,
  ...savedVerbs,
  ...crashVerbs,
  ...wasteVerbs,
  'restore-acls': restoreAcls,
  'former-step': former,
  'former-rebalance': former,
};
