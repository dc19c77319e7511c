// All hazards. Their order is that of refusals, of the risks of a plan, and of the guide.

import { allowListIncomplete } from './allow-list-incomplete.ts';
import { allowListOutdated } from './allow-list-outdated.ts';
import { bricksHalfAdded } from './bricks-half-added.ts';
import { bricksNeedNames } from './bricks-need-names.ts';
import { callsFailBriefly } from './calls-fail-briefly.ts';
import { clientsStranded } from './clients-stranded.ts';
import { deletedOpenFiles } from './deleted-open-files.ts';
import { deletionsHang } from './deletions-hang.ts';
import { directoriesReset } from './directories-reset.ts';
import { directoriesUnlisted } from './directories-unlisted.ts';
import { filesHalfMoved } from './files-half-moved.ts';
import { filesHidden } from './files-hidden.ts';
import { fragmentsTorn } from './fragments-torn.ts';
import type { Hazard } from './hazard.ts';
import { healsNeverEnd } from './heals-never-end.ts';
import { locksLost } from './locks-lost.ts';
import { lookupsHang } from './lookups-hang.ts';
import { mixedVersions } from './mixed-versions.ts';
import { modeForced } from './mode-forced.ts';
import { namesReturn } from './names-return.ts';
import { newFilesUnreadable } from './new-files-unreadable.ts';
import { originalDiskNeeded } from './original-disk-needed.ts';
import { ownersReverted } from './owners-reverted.ts';
import { quotasUnsafe } from './quotas-unsafe.ts';
import { rebalanceDeletesFiles } from './rebalance-deletes-files.ts';
import { restoreRevertsBricks } from './restore-reverts-bricks.ts';
import { rootAttributesLost } from './root-attributes-lost.ts';
import { shardsCorrupted } from './shards-corrupted.ts';
import { shardsDiverted } from './shards-diverted.ts';
import { shardsHidden } from './shards-hidden.ts';
import { sizesOutdated } from './sizes-outdated.ts';
import { snapshotsFillPool } from './snapshots-fill-pool.ts';
import { thinArbiter } from './thin-arbiter.ts';
import { unsafeOptions } from './unsafe-options.ts';
import { writesLostAfterChmod } from './writes-lost-after-chmod.ts';

export const hazardTable: readonly Hazard[] = [
  writesLostAfterChmod,
  rebalanceDeletesFiles,
  modeForced,
  unsafeOptions,
  thinArbiter,
  filesHidden,
  shardsCorrupted,
  shardsDiverted,
  shardsHidden,
  allowListIncomplete,
  allowListOutdated,
  deletedOpenFiles,
  locksLost,
  namesReturn,
  sizesOutdated,
  healsNeverEnd,
  fragmentsTorn,
  rootAttributesLost,
  directoriesReset,
  filesHalfMoved,
  bricksHalfAdded,
  mixedVersions,
  clientsStranded,
  quotasUnsafe,
  bricksNeedNames,
  directoriesUnlisted,
  newFilesUnreadable,
  lookupsHang,
  deletionsHang,
  ownersReverted,
  callsFailBriefly,
  snapshotsFillPool,
  restoreRevertsBricks,
  originalDiskNeeded,
];
