// The repair of each code. A finding can be repaired if its case in the catalogue has the action `repair`.

import type { Finding, FindingCode } from '../../../../shared/model/findings/finding.ts';
import { closeVolume, updateOwnHosts } from './access-repairs.ts';
import { restoreAcls } from './acl-repair.ts';
import { addThirdBricks } from './add-third-bricks.ts';
import { levelDifferences } from './differences/differing-copies-repair.ts';
import { raiseDirectoryQuota, raiseFileQuota } from './directory-quota-repairs.ts';
import { healCorrupt, healTampered, settleHalfMoved } from './file-repairs.ts';
import { recountBricks, startGlusterd } from './glusterd-repairs.ts';
import { healAfterCrash } from './heal-after-crash.ts';
import {
  cureOptions,
  reserveForSystem,
  restoreReserve,
  showHiddenFiles,
  stopForcingMode,
  weighLayout,
} from './option-repairs.ts';
import { copyQuota, raiseQuota } from './quota-repairs.ts';
import { rejoinPool } from './rejoin-pool.ts';
import { remountDisk } from './remount-disk.ts';
import type { Repair } from './repair.ts';
import { replaceDisk } from './replace-disk.ts';
import { requestHeal } from './request-heal.ts';
import { restartSession } from './session-repairs.ts';
import { allocateSpace, emptyTrash } from './space-at-hand-repairs.ts';
import { resolveSplitBrain } from './split-brain-repair.ts';
import { startBrick, startHealDaemon, startQuotaDaemon } from './start-repairs.ts';
import { clearStuckHeals } from './stuck-heal-repair.ts';
import { renewTask, stopRemoval } from './task-repairs.ts';
import { extendPool } from './thin-pool-repair.ts';
import { freeWaste, orFreeWaste } from './waste-repair.ts';

export const repairTable: { readonly [Code in FindingCode]?: Repair } = {
  'brick-tampered': orFreeWaste(healTampered),
  'files-corrupt': healCorrupt,
  'files-half-moved': settleHalfMoved,
  'split-brain': resolveSplitBrain,
  'copies-differ': levelDifferences,
  'heals-stuck': clearStuckHeals,
  'disk-failed': replaceDisk,
  'brick-unmounted': remountDisk,
  'slot-unmounted': remountDisk,
  'brick-crashed': healAfterCrash,
  'brick-down': startBrick,
  'heal-daemon-down': startHealDaemon,
  'quota-daemon-down': startQuotaDaemon,
  'heals-waiting': requestHeal,
  'layout-unweighted': weighLayout,
  'files-hidden': showHiddenFiles,
  'mode-forced': stopForcingMode,
  'options-harmful': cureOptions,
  'sharding-off': cureOptions,
  'reserve-off': restoreReserve,
  'brick-on-root': reserveForSystem,
  'space-wasted': freeWaste,
  'trash-kept': emptyTrash,
  'space-unallocated': allocateSpace,
  'volume-low-on-space': freeWaste,
  'volume-full': freeWaste,
  'quota-full': raiseQuota,
  'quota-low': raiseQuota,
  'directory-quota-full': raiseDirectoryQuota,
  'file-quota-full': raiseFileQuota,
  'root-quota-missing': copyQuota,
  'acls-differ': restoreAcls,
  'removal-open': stopRemoval,
  'get-state-fails': renewTask,
  'replication-broken': restartSession,
  'replication-behind': restartSession,
  'thin-pool-low': extendPool,
  'thin-pool-full': extendPool,
  'thin-metadata-low': extendPool,
  'thin-metadata-full': extendPool,
  'thin-pool-stopped': extendPool,
  'glusterd-down': startGlusterd,
  'peer-disconnected': rejoinPool,
  'volume-diverged': rejoinPool,
  'df-too-small': recountBricks,
  'two-copies': addThirdBricks,
  'volume-open': closeVolume,
  'allow-list-behind': updateOwnHosts,
};

/** The repair of `finding`; undefined if an operator has to follow its remedy. */
export function repairOf({ code, actions }: Finding): Repair | undefined {
  return actions?.some(({ kind }) => kind === 'repair') ? repairTable[code] : undefined;
}
