// Checks law 4: every disk that a plan formats is blank in the newest report, is the disk that the step names, and gets exactly one brick.
// It shares no code with placement.

import { type BrickName, slotPathOf } from '../../../../shared/model/plan/brick-name.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import type { Step, StepOf } from '../../../../shared/model/plan/step.ts';
import type { DiskState } from '../../../../shared/model/report/disk.ts';
import { brickSpec, type Cluster, filesystemAt, serverNamed } from '../../cluster/cluster.ts';
import { slotAt } from '../../cluster/cluster-index.ts';
import { whyFormerDisk } from '../../cluster/disks/former-disks.ts';
import { whyVolumesUnknown } from '../../cluster/unknown-volumes.ts';
import { broken, brokenIf, type Violation } from './violation.ts';

/** Violations by the steps of `plan` that format a disk, and by bricks on disks that no step formats. */
export function checkDisks(plan: Plan, bricks: readonly BrickName[], cluster: Cluster): Violation[] {
  const steps = plan.steps.filter((step) => step.kind === 'format-disk');
  const formatted = new Set(steps.map(({ server, mountPoint }) => `${server} ${mountPoint}`));
  const unformatted = bricks.filter(({ host, path }) => {
    const mountPoint = slotPathOf(path);
    const disk = slotAt(cluster, host, mountPoint)?.slot.disk;
    return disk?.state === 'blank' && !formatted.has(`${host} ${mountPoint}`);
  });
  return [
    ...unformatted.map((brick) =>
      broken('form', `no step formats the blank disk that ${brickSpec(brick)} is to lie on`),
    ),
    ...brokenIf(formatted.size < steps.length, 'form', 'a disk is formatted twice'),
    ...steps.flatMap((step) => checkDiskOfBrick(step, plan, bricks, cluster)),
  ];
}

function checkDiskOfBrick(
  step: StepOf<'format-disk'>,
  plan: Plan,
  bricks: readonly BrickName[],
  cluster: Cluster,
): Violation[] {
  const where = `${step.server}:${step.mountPoint}`;
  if (serverNamed(cluster, step.server)?.isFresh !== true) {
    return [broken(6, `no recent data about the disk of ${where}`)];
  }
  const violations = checkDisk(step, cluster, ['blank']);
  if (violations[0]?.law === 6) return violations;
  const isOnDisk = (other: Step): boolean =>
    other.kind === 'make-brick-directory' &&
    other.server === step.server &&
    other.mountPoint === step.mountPoint;
  const isLate = plan.steps.slice(0, plan.steps.indexOf(step)).some(isOnDisk);
  const own = bricks.filter(({ host, path }) => host === step.server && slotPathOf(path) === step.mountPoint);
  return [
    ...violations,
    ...brokenIf(isLate, 'form', `a directory is made on the disk of ${where} before it is formatted`),
    ...brokenIf(own.length !== 1, 'form', `the plan puts ${own.length} bricks on the disk of ${where}`),
  ];
}

/** Violations by formatting a disk that is not in one of `states`, is another one, or is in use. */
export function checkDisk(
  { server, mountPoint, device, sizeBytes, serial, hasPartition }: StepOf<'format-disk'>,
  cluster: Cluster,
  states: readonly DiskState[],
): Violation[] {
  const where = `${server}:${mountPoint}`;
  const slot = slotAt(cluster, server, mountPoint);
  const disk = slot?.slot.disk;
  if (slot === undefined || disk == null) return [broken(6, `no recent data about the disk of ${where}`)];
  const found: Violation[] = [];
  const no = (sentence: string): void => void found.push(broken(4, sentence));
  if (!states.includes(disk.state)) no(`the disk of ${where} is not blank: ${disk.sentence}`);
  const isSame =
    disk.device === device &&
    disk.sizeBytes === sizeBytes &&
    disk.serial === serial &&
    disk.hasPartition === hasPartition;
  if (!isSame) no(`the disk of ${where} is not the one that the plan was written for`);
  if (filesystemAt(cluster, server, mountPoint) !== undefined) no(`a filesystem is mounted on ${where}`);
  const [brick] = slot.bricks;
  // A disk that has lost its mount may contain bricks. Mounting it restores them, but a new filesystem would replace them.
  if (disk.state === 'unmounted' && states.includes(disk.state)) return found;
  const former = whyFormerDisk(cluster, { server, device, serial });
  if (former !== null) no(former);
  if (brick !== undefined) no(`the brick ${brick.path} of ${brick.volume} belongs on the disk of ${where}`);
  const owner = serverNamed(cluster, server);
  const unknown = owner && whyVolumesUnknown(cluster, owner);
  if (unknown != null) found.push(broken(6, `a brick may belong on the disk of ${where}: ${unknown}`));
  return found;
}
