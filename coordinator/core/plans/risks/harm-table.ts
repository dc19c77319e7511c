// What each kind of step can destroy, its other risks, and its operations in the table of hazards. The compiler demands a row for
// each kind that does not have the trait `isHarmless`.

import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { type Risk, riskOf } from '../../../../shared/model/plan/risk.ts';
import type { KindWith, Step, StepKind, StepOf } from '../../../../shared/model/plan/step.ts';
import { brickBySpec } from '../../cluster/brick-by-spec.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { brickSpec, volumeById } from '../../cluster/cluster.ts';
import { slotAt } from '../../cluster/cluster-index.ts';
import { listed } from '../../cluster/wording.ts';
import { hasEndedItself } from '../../gates/crash-restarts.ts';
import { whyHealWontFit } from '../../redundancy/health-check.ts';
import { accessRisks } from './access-risks.ts';
import { detachRisks, mixedTypeRisks, restartRisks, thickBrickRisks } from './brick-risks.ts';
import { commitStakes, replacementStakes } from './brick-stakes.ts';
import { optionRisks, typeRisks } from './choice-risks.ts';
import { discardStakes, mixtureRisks, repairStakes } from './copy-risks.ts';
import { crashStakes } from './crash-stakes.ts';
import { differingRisks } from './differing-risks.ts';
import { formatStakes, releaseStakes, removalStakes } from './disk-stakes.ts';
import { stopRisks } from './ending-risks.ts';
import { deletionStakes, purgeStakes, shareStakes, snapshotStakes } from './ending-stakes.ts';
import { peerStakes, restartStakes } from './glusterd-stakes.ts';
import { levelRisks, levelStakes } from './level-risks.ts';
import { reserveRisks } from './reserve-risks.ts';
import { overwriteStakes, replacingRisks, savedStakes } from './saved-risks.ts';
import type { StepHarm } from './step-harm.ts';
import { emptyDirectoryRisks, trashStakes, wasteStakes } from './waste-stakes.ts';

export type HarmfulKind = Exclude<StepKind, KindWith<'isHarmless'>>;

const harmless = { destroys: null, risks: [], operations: [] } as const;

/** Risks are shown in the order of the rows. */
export const harmTable: { readonly [K in HarmfulKind]: StepHarm<K> } = {
  // Bricks
  'replace-brick': {
    destroys: { what: 'the copies on the old brick', stakes: replacementStakes },
    risks: [mixedTypeRisks, thickBrickRisks, reserveRisks],
    operations: ['replace'],
  },
  'add-brick': { destroys: null, risks: [mixedTypeRisks, reserveRisks], operations: ['add'] },
  // The command is add-brick, and the new bricks are then restarted and healed like replaced ones.
  'add-copies': {
    destroys: null,
    risks: [mixedTypeRisks, thickBrickRisks, reserveRisks, differingRisks],
    operations: ['add', 'replace'],
  },
  'fix-layout': { destroys: null, risks: [], operations: ['layout'] },
  rebalance: { destroys: null, risks: [busyRisks, differingRisks], operations: ['move'] },
  'remove-brick-start': {
    destroys: null,
    risks: [mixedTypeRisks],
    operations: ['remove'],
  },
  'remove-brick-commit': {
    destroys: { what: 'the files that are left on the leaving bricks', stakes: commitStakes },
    risks: [],
    operations: ['commit'],
  },
  'force-start': { destroys: null, risks: [startRisks, unfitHealRisks], operations: [] },

  // Files
  'discard-copies': {
    destroys: { what: 'the losing copies of files', stakes: discardStakes },
    risks: [mixtureRisks],
    operations: [],
  },
  'repair-files': {
    destroys: { what: 'bad copies, and old copies of moved files', stakes: repairStakes },
    risks: [],
    operations: [],
  },
  'level-copies': {
    destroys: { what: 'the losing copies of files that differ', stakes: levelStakes },
    risks: [levelRisks],
    operations: [],
  },
  'restore-saved': {
    destroys: { what: 'the owner, mode and attributes of an entry', stakes: overwriteStakes },
    risks: [replacingRisks],
    operations: [],
  },
  'delete-saved': { destroys: { what: 'saved copies', stakes: savedStakes }, risks: [], operations: [] },
  'free-waste': {
    destroys: { what: 'the remains of files without a name', stakes: wasteStakes },
    risks: [emptyDirectoryRisks],
    operations: [],
  },
  'empty-trash': {
    destroys: { what: 'the files in the trash', stakes: trashStakes },
    risks: [],
    operations: [],
  },
  'approve-heal': {
    destroys: { what: 'the recent changes on a crashed brick', stakes: crashStakes },
    risks: [],
    operations: [],
  },

  // Disks
  'format-disk': {
    destroys: { what: 'the content of the disk', stakes: formatStakes },
    risks: [formatRisks],
    operations: [],
  },
  'grow-layers': { destroys: null, risks: [layerRisks], operations: [] },
  'release-disk': {
    destroys: { what: 'the access to the content of the disk', stakes: releaseStakes },
    risks: [],
    operations: [],
  },
  'provide-disk': {
    destroys: { what: 'a disk that is removed', stakes: removalStakes },
    risks: [],
    operations: [],
  },

  // The pool
  'restart-glusterd': {
    destroys: { what: 'the configuration of volumes on the server', stakes: restartStakes },
    risks: [restartRisks],
    operations: [],
  },
  'restore-peers': {
    destroys: { what: 'damaged peer files', stakes: peerStakes },
    risks: [],
    operations: [],
  },
  'detach-peer': { destroys: null, risks: [detachRisks], operations: [] },

  // Volumes
  'create-volume': { destroys: null, risks: [typeRisks], operations: [] },
  'set-option': { destroys: null, risks: [accessRisks, reserveRisks, optionRisks], operations: [] },
  'stop-volume': { destroys: null, risks: [stopRisks], operations: [] },
  'delete-volume': {
    destroys: { what: 'the configuration of the volume', stakes: deletionStakes },
    risks: [],
    operations: [],
  },
  'purge-brick': {
    destroys: { what: 'the files of a deleted volume', stakes: purgeStakes },
    risks: [],
    operations: [],
  },
  'set-share': {
    destroys: { what: 'the files of a deleted share', stakes: shareStakes },
    risks: [],
    operations: [],
  },
  'delete-snapshot': {
    destroys: { what: 'the files of the snapshot', stakes: snapshotStakes },
    risks: [],
    operations: [],
  },
};

export function harmOf<K extends StepKind>({ kind }: StepOf<K> & Step): StepHarm<K> {
  const rows: { readonly [Kind in StepKind]?: StepHarm<Kind> } = harmTable;
  return rows[kind as K] ?? harmless;
}

/** The risk of formatting a disk. Each one is named. */
function formatRisks(steps: readonly StepOf<'format-disk'>[], cluster: Cluster): Risk[] {
  return steps.flatMap((step) => riskOf('disk-formatted', warnOfFormat(step, cluster)));
}

/** The step only mounts a disk that Mortar has formatted before. */
function warnOfFormat(step: StepOf<'format-disk'>, cluster: Cluster): string | null {
  const { server, mountPoint, device, sizeBytes, serial } = step;
  const state = slotAt(cluster, server, mountPoint)?.slot.disk?.state;
  if (state === 'unmounted' || state === 'mounted') return null;
  const facts = `${formatBytes(sizeBytes)}${serial === null ? '' : `, serial ${serial}`}`;
  return `${device} on ${server} (${facts}) will be formatted for ${mountPoint}: any data on it is lost`;
}

function busyRisks(steps: readonly StepOf<'rebalance'>[]): Risk[] {
  const sentence =
    'files move while they are being written, so writes during the move of a file can be repeated or lost; each such file is named';
  return riskOf('busy-files-moved', steps.some(({ takesBusy }) => takesBusy) ? sentence : null);
}

function layerRisks(steps: readonly StepOf<'grow-layers'>[]): Risk[] {
  const places = listed(steps.map(({ server, device }) => `${device} on ${server}`));
  const sentence = `the unused space is given to ${places} for good, because XFS cannot shrink. Data in that space, such as that of a deleted partition, is overwritten`;
  return riskOf('space-allocated', steps.length === 0 ? null : sentence);
}

function unfitHealRisks(steps: readonly StepOf<'force-start'>[], cluster: Cluster): Risk[] {
  const volumes = steps.flatMap(({ volumeId }) => volumeById(cluster, volumeId) ?? []);
  return volumes.flatMap((volume) => riskOf('heal-fills-disk', whyHealWontFit(volume)));
}

/** The risk of starting bricks. An operator may have stopped them on purpose. */
function startRisks(steps: readonly StepOf<'force-start'>[], cluster: Cluster): Risk[] {
  const copies = steps
    .flatMap((step) => (volumeById(cluster, step.volumeId)?.volume.kind === 'replicate' ? step.bricks : []))
    .filter((brick) => {
      const member = brickBySpec(cluster, brickSpec(brick))?.member;
      return member === undefined || !(member.seen?.isUp === true || hasEndedItself(member));
    });
  if (copies.length === 0) return [];
  const sentence = `if you have stopped ${listed(copies.map(brickSpec))} after a power failure, a start lets clients read outdated copies again: use mortar volume replace-brick instead`;
  return [{ code: 'outdated-copies', sentence }];
}
