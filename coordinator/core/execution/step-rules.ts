// The rule of each kind of step, and the only source of their progress. The compiler checks that the table is complete.

import type { Step, StepKind, StepOf } from '../../../shared/model/plan/step.ts';
import { addCopiesRule } from './rules/add-copies-rule.ts';
import { addBrickRule, createVolumeRule, replaceBrickRule } from './rules/brick-rules.ts';
import { discardCopiesRule } from './rules/copy-rules.ts';
import { detachPeerRule } from './rules/detach-peer-rule.ts';
import { deleteVolumeRule, purgeBrickRule, stopVolumeRule } from './rules/ending-rules.ts';
import { healRule } from './rules/heal-rule.ts';
import { rebalanceRule, stopMovesRule } from './rules/move-rules.ts';
import { probePeerRule } from './rules/probe-peer-rule.ts';
import { proveExpansionRule } from './rules/proof-rule.ts';
import { fixLayoutRule } from './rules/rebalance-rules.ts';
import {
  rebalanceStopRule,
  removeBrickCommitRule,
  removeBrickStartRule,
  removeBrickStopRule,
} from './rules/remove-brick-rules.ts';
import { levelCopiesRule, repairFilesRule } from './rules/repair-files-rule.ts';
import { savedRules } from './rules/saved-rules.ts';
import {
  formatDiskRule,
  growFilesystemRule,
  makeBrickDirectoryRule,
  provideDiskRule,
  restartGlusterdRule,
  restorePeersRule,
  serverRule,
} from './rules/server-rules.ts';
import { createSessionRule, startSessionRule } from './rules/session-rules.ts';
import { setShareRule } from './rules/set-share-rule.ts';
import { resetOptionRule, setOptionRule, setThrottleRule, startVolumeRule } from './rules/setting-rules.ts';
import { createSnapshotRule, deleteSnapshotRule } from './rules/snapshot-rules.ts';
import { upkeepRules } from './rules/upkeep-rules.ts';
import { wasteRules } from './rules/waste-rules.ts';
import type { StepRule } from './step-rule.ts';

export const stepRules: { readonly [K in StepKind]: StepRule<K> } = {
  'make-brick-directory': makeBrickDirectoryRule,
  'add-brick': addBrickRule,
  'add-copies': addCopiesRule,
  'fix-layout': fixLayoutRule,
  rebalance: rebalanceRule,
  'stop-moves': stopMovesRule,
  'grow-filesystem': growFilesystemRule,
  'grow-layers': serverRule<'grow-layers'>(),
  'replace-brick': replaceBrickRule,
  heal: healRule,
  'repair-files': repairFilesRule,
  'level-copies': levelCopiesRule,
  'remove-brick-start': removeBrickStartRule,
  'scrub-brick': serverRule(),
  'check-emptied': serverRule(),
  'remove-brick-commit': removeBrickCommitRule,
  'remove-brick-stop': removeBrickStopRule,
  'rebalance-stop': rebalanceStopRule,
  'set-throttle': setThrottleRule,
  'format-disk': formatDiskRule,
  'release-disk': serverRule(),
  'mount-disk': serverRule(),
  'provide-disk': provideDiskRule,
  'detach-peer': detachPeerRule,
  'start-glusterd': serverRule(),
  'restore-peers': restorePeersRule,
  'restart-glusterd': restartGlusterdRule,
  'probe-peer': probePeerRule,
  'create-volume': createVolumeRule,
  'start-volume': startVolumeRule,
  'stop-volume': stopVolumeRule,
  'delete-volume': deleteVolumeRule,
  'purge-brick': purgeBrickRule,
  ...savedRules,
  'set-option': setOptionRule,
  'reset-option': resetOptionRule,
  'set-share': setShareRule,
  'create-session': createSessionRule,
  'start-session': startSessionRule,
  'create-snapshot': createSnapshotRule,
  'delete-snapshot': deleteSnapshotRule,
  'save-copies': serverRule(),
  'discard-copies': discardCopiesRule,
  'heal-entries': serverRule(),
  'reclaim-space': serverRule(),
  'trim-thin-pool': serverRule(),
  'extend-thin-pool': serverRule(),
  'resume-heals': serverRule(),
  'prove-expansion': proveExpansionRule,
  ...upkeepRules,
  'mend-brick': serverRule(),
  'approve-heal': serverRule(),
  'settle-crash': serverRule(),
  ...wasteRules,
  'restore-acls': serverRule(),
  'former-step': serverRule(),
  'former-rebalance': serverRule(),
};

export function ruleOf<K extends StepKind>({ kind }: StepOf<K> & Step): StepRule<K> {
  return stepRules[kind] as StepRule<K>;
}
