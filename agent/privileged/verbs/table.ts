// The table of verbs: all changes that the privileged process makes for a coordinator. The compiler reports a kind of step that is missing
// here.

import type { StepKind } from '../../../shared/model/plan/step.ts';
import { addBrick } from './add-brick.ts';
import { addCopies } from './add-copies.ts';
import { recordFiles, takeCensus, verifyFiles } from './census.ts';
import { checkEmptied } from './check-emptied.ts';
import { crashVerbs } from './crashes.ts';
import { createVolume } from './create-volume.ts';
import { deleteVolume, stopVolume } from './end-volume.ts';
import { formatDisk } from './format-disk.ts';
import { growFilesystem } from './grow-filesystem.ts';
import { heal } from './heal.ts';
import { healEntries } from './heal-entries.ts';
import { levelCopies } from './level-copies.ts';
import { discardCopies, saveCopies } from './losing-copies.ts';
import { makeBrickDirectory } from './make-brick-directory.ts';
import { markDirectories } from './mark-directories.ts';
import { mountDisk } from './mount-disk.ts';
import { detachPeer, probePeer } from './peers.ts';
import { proveExpansion } from './prove-expansion.ts';
import { provideDisk } from './provide-disk.ts';
import { purgeBrick } from './purge-brick.ts';
import { fixLayout, rebalance, rebalanceStop } from './rebalance.ts';
import { reclaimSpace } from './reclaim-space.ts';
import { releaseDisk } from './release-disk.ts';
import { removeBrickCommit, removeBrickStart, removeBrickStop } from './remove-brick.ts';
import { repairFiles } from './repair-files.ts';
import { replaceBrick } from './replace-brick.ts';
import { restartGlusterd } from './restart-glusterd.ts';
import { restorePeers } from './restore-peers.ts';
import { resumeHeals } from './resume-heals.ts';
import { savedVerbs } from './saved.ts';
import { scrubBrick } from './scrub-brick.ts';
import { createSession, startSession } from './session.ts';
import { setOption, setThrottle } from './set-option.ts';
import { setShare } from './set-share.ts';
import { createSnapshot, deleteSnapshot } from './snapshots.ts';
import { startGlusterd } from './start-glusterd.ts';
import { startVolume } from './start-volume.ts';
import { extendThinPool, trimThinPool } from './thin-pool.ts';
import { upkeepVerbs } from './upkeep.ts';
import type { Verb } from './verb.ts';
import { wasteVerbs } from './waste.ts';

export const verbs: { [K in StepKind]: Verb<K> } = {
  'make-brick-directory': makeBrickDirectory,
  'add-brick': addBrick,
  'add-copies': addCopies,
  'fix-layout': fixLayout,
  rebalance,
  'grow-filesystem': growFilesystem,
  'replace-brick': replaceBrick,
  heal,
  'repair-files': repairFiles,
  'level-copies': levelCopies,
  'remove-brick-start': removeBrickStart,
  'record-files': recordFiles,
  'verify-files': verifyFiles,
  'take-census': takeCensus,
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
  'set-share': setShare,
  'create-session': createSession,
  'start-session': startSession,
  'create-snapshot': createSnapshot,
  'delete-snapshot': deleteSnapshot,
  'save-copies': saveCopies,
  'discard-copies': discardCopies,
  'heal-entries': healEntries,
  'reclaim-space': reclaimSpace,
  'trim-thin-pool': trimThinPool,
  'extend-thin-pool': extendThinPool,
  'mark-directories': markDirectories,
  'resume-heals': resumeHeals,
  'prove-expansion': proveExpansion,
  ...upkeepVerbs,
  ...savedVerbs,
  ...crashVerbs,
  ...wasteVerbs,
};
