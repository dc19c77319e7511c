// Checks the replacement of a dead disk: only that disk is released, only blank disks are formatted, and only its bricks are replaced.

import { isSameBrick, placeOf } from '../../../../shared/model/plan/brick-name.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { brickSpec, type Cluster } from '../../cluster/cluster.ts';
import { slotAt } from '../../cluster/cluster-index.ts';
import { whyFormerDisk } from '../../cluster/disks/former-disks.ts';
import { type DiskWithBricks, lostDisks } from '../../cluster/disks/lost-disks.ts';
import { findDisk } from '../../cluster/disks/server-disks.ts';
import { checkDisk } from '../../plans/checks/check-disks.ts';
import { diskKeyOf } from '../../plans/checks/check-slot.ts';
import { broken, brokenIf, type Violation } from '../../plans/checks/violation.ts';
import type { PlanFor } from '../../plans/goal-rule.ts';
import type { PolicyOf } from '../../plans/policy-of.ts';
import { findBrick, sourceOf } from '../../redundancy/brick-in-set.ts';
import { bytesBrought, checkReplaceStep, wholeReplacement } from '../check-replace-step.ts';
import { afterFormat, type FormatDisk } from './new-disk.ts';

export function checkDiskReplacement(
  { goal, steps }: PlanFor<'repair'>,
  cluster: Cluster,
  policyOf: PolicyOf,
): Violation[] {
  const disk = lostDisks(cluster).get(goal.subject);
  if (!disk?.isDead) return [broken(6, `${goal.subject} is not reported as dead`)];
  const isOfDisk = (step: { server: string; mountPoint: string }): boolean =>
    `${step.server}:${step.mountPoint}` === disk.subject;
  const formats = steps.filter((step) => step.kind === 'format-disk');
  const moving = steps.filter(({ kind }) => kind !== 'format-disk' && kind !== 'release-disk');
  const isStray = steps.some((step) => step.kind === 'release-disk' && !isOfDisk(step));
  return [
    ...brokenIf(isStray, 10, `another disk than ${disk.subject} is released`),
    ...formats.flatMap((step) =>
      isOfDisk(step) && steps[0]?.kind === 'release-disk'
        ? checkSuccessor(step, disk, cluster)
        : checkDisk(step, cluster, ['blank']),
    ),
    ...checkMoves(moving, disk, formats.reduce(afterFormat, cluster), policyOf),
  ];
}

function checkSuccessor(step: FormatDisk, { server }: DiskWithBricks, cluster: Cluster): Violation[] {
  const declared = slotAt(cluster, server.name, step.mountPoint)?.slot.disk;
  const isDeclared = declared?.device === step.device && declared.serial === step.serial;
  const found =
    isDeclared && declared.state === 'blank' ? { ...declared, isBlank: true } : findDisk(server, step);
  const isMeant =
    found?.isBlank === true && found.sizeBytes === step.sizeBytes && (isDeclared || step.isUndeclared);
  const former = whyFormerDisk(cluster, step);
  if (former !== null) return [broken(4, former)];
  return brokenIf(
    !isMeant,
    4,
    `${step.device} of ${server.name} is not the blank disk that the plan was written for`,
  );
}

function checkMoves(
  steps: readonly Step[],
  disk: DiskWithBricks,
  cluster: Cluster,
  policyOf: PolicyOf,
): Violation[] {
  const violations: Violation[] = [];
  const earlier: { place: string; volume: string; source: string; bytes: number; isArbiter: boolean }[] = [];
  for (let at = 0; at < steps.length; at += 3) {
    const step = wholeReplacement(steps.slice(at, at + 3));
    const volume = step && disk.bricks.find(({ member }) => isSameBrick(member.brick, step.old))?.volume;
    const found = step && volume && findBrick(volume, step.old);
    if (!found)
      return [broken('form', `only bricks of ${disk.subject} are replaced, each healed before the next`)];
    const place = diskKeyOf(placeOf(step.new), cluster);
    const { isArbiter } = found.member.brick;
    const source = sourceOf(volume, found) ?? brickSpec(step.old);
    const beside = earlier.filter((each) => each.place === place);
    const bySource = new Map(
      beside.filter((each) => each.source !== source).map((each) => [each.source, each.bytes]),
    );
    const besides = [bySource.values().reduce((sum, bytes) => sum + bytes, 0)];
    const isShared = beside.some((each) => each.volume === step.volume && !(isArbiter && each.isArbiter));
    violations.push(
      ...brokenIf(isShared, 3, `two bricks of ${step.volume} would share ${step.server}:${step.mountPoint}`),
      ...checkReplaceStep(step, { cluster, volume, policy: policyOf(step.volume), besides }),
    );
    earlier.push({ place, volume: step.volume, isArbiter, source, bytes: bytesBrought(step, volume, true) });
  }
  return violations;
}
