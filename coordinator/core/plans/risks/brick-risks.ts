// The risks of detaching a server or restarting its glusterd, and of new bricks.

import { compareText } from '../../../../shared/lib/compare-text.ts';
import { includesBrick, placeOf, slotPathOf } from '../../../../shared/model/plan/brick-name.ts';
import { type Risk, riskOf } from '../../../../shared/model/plan/risk.ts';
import { newBricksOf, type Step, type StepOf } from '../../../../shared/model/plan/step.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { bricksOf, type Cluster, serverNamed, volumeById } from '../../cluster/cluster.ts';
import { slotAt } from '../../cluster/cluster-index.ts';
import { areThin } from '../../cluster/space/thin-pools.ts';
import type { State } from '../../cluster/state.ts';
import { listed } from '../../cluster/wording.ts';
import { departuresOfStep } from '../../gates/departures.ts';
import { whyLocksLost } from '../../redundancy/endangered-locks.ts';

type BrickStep = StepOf<'add-brick' | 'add-copies' | 'replace-brick' | 'remove-brick-start'>;

export function mixedTypeRisks(
  steps: readonly BrickStep[],
  cluster: Cluster,
  _: State,
  all: readonly Step[],
): Risk[] {
  return steps.flatMap((step) => riskOf('mixed-filesystems', warnOfMixedTypes(step, cluster, all)));
}

export function thickBrickRisks(steps: readonly BrickStep[], cluster: Cluster): Risk[] {
  return steps.flatMap((step) => riskOf('snapshots-ended', warnOfThickBrick(step, cluster)));
}

export function restartRisks(steps: readonly StepOf<'restart-glusterd'>[], cluster: Cluster): Risk[] {
  return steps.flatMap((step) => [
    ...riskOf('clients-stranded', warnOfRestart(step)),
    ...departuresOfStep(step, cluster).flatMap((each) => riskOf('locks-lost', whyLocksLost(each))),
  ]);
}

export function detachRisks(steps: readonly StepOf<'detach-peer'>[], cluster: Cluster): Risk[] {
  return steps.flatMap((step) => risksOfDetach(step, cluster));
}

function warnOfRestart({ server }: StepOf<'restart-glusterd'>): string {
  return `clients that use the glusterd of ${server} may not return to it: after this plan, remount those that mortar health reports as stranded`;
}

function risksOfDetach({ name }: StepOf<'detach-peer'>, cluster: Cluster): Risk[] {
  const mounts = seen(serverNamed(cluster, name)?.state.report.sections.mounts) ?? [];
  const places = listed(mounts.map(({ mountPoint }) => mountPoint));
  const ofMounts = `the mounts of a retired server are ended, and their programs get errors: first unmount ${places} on ${name}`;
  return riskOf('mounts-ended', mounts.length === 0 ? null : ofMounts);
}

/** Only a replacement may leave the thin pools. */
function warnOfThickBrick(step: BrickStep, cluster: Cluster): string | null {
  const volume = volumeById(cluster, step.volumeId);
  if (volume === undefined || !areThin(bricksOf(volume))) return null;
  const thick = newBricksOf(step)
    .map(placeOf)
    .find(({ host, path }) => slotAt(cluster, host, slotPathOf(path))?.filesystem?.thinPool === undefined);
  return thick
    ? `${thick.host}:${thick.path} is not in a thin pool, so no more snapshots of ${step.volume} can be taken: to avoid that, first offer a slot on a thin volume`
    : null;
}

/** A heal never ends if a file does not fit, and a removal drops attributes of directories that do not fit. Arbiters store attributes too. */
function warnOfMixedTypes(step: BrickStep, cluster: Cluster, all: readonly Step[]): string | null {
  const volume = volumeById(cluster, step.volumeId);
  if (volume === undefined) return null;
  const replaced = step.kind === 'replace-brick' ? [step.old] : [];
  // The place of a dead disk does not show the filesystem that it gets.
  const isFormatted = (host: string, mountPoint: string): boolean =>
    all.some((each) => each.kind === 'format-disk' && each.server === host && each.mountPoint === mountPoint);
  const filesystems = [
    ...bricksOf(volume).flatMap(({ brick, filesystem }) =>
      includesBrick(replaced, brick) ? [] : filesystem,
    ),
    ...newBricksOf(step)
      .map(placeOf)
      .map(({ host, path }) =>
        isFormatted(host, slotPathOf(path))
          ? { type: 'xfs' }
          : slotAt(cluster, host, slotPathOf(path))?.filesystem,
      ),
  ];
  const types = [...new Set(filesystems.flatMap((each) => each?.type ?? []))].sort(compareText);
  return types.length < 2
    ? null
    : `${step.volume} uses ${listed(types)} during this plan, which have different limits for files and attributes: first read "Filesystems" in /usr/share/doc/mortar-cli/guide/risks.md on the coordinator host`;
}
