// Checks for every plan, whatever its goal: the plan is well-formed, and the goal needs each of its steps. A step without a purpose is
// refused, even if it looks harmless.

import { counted } from '../../../../shared/lib/counted.ts';
import { placeOf, slotPathOf } from '../../../../shared/model/plan/brick-name.ts';
import { goalTable, volumesOf } from '../../../../shared/model/plan/goal.ts';
import { mostSteps, type Plan } from '../../../../shared/model/plan/plan.ts';
import { hasPlanForm } from '../../../../shared/model/plan/plan-form.ts';
import { newBricksOf, type Step, type StepOf } from '../../../../shared/model/plan/step.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import { longestOptionValue } from '../../../../shared/model/volume/volume-options.ts';
import { brickSpec, type Cluster, serverNamed, volumeById } from '../../cluster/cluster.ts';
import { slotAt } from '../../cluster/cluster-index.ts';
import { poolOf } from '../../pool/pool.ts';
import { hashPlan } from '../hash-plan.ts';
import { checkRoot } from './check-root.ts';
import { broken, brokenIf, type Violation } from './violation.ts';

/** Violations by the steps of `plan` in form, hash, servers and volumes, and by directories without a brick. */
export function checkSteps(
  plan: Plan,
  cluster: Cluster,
  allowed = goalTable[plan.goal.kind].steps,
): Violation[] {
  const count = plan.steps.length;
  if (count > mostSteps) {
    const sentence = `it would have ${count} steps, and a plan has ${mostSteps} at most: do a part of it first, as a plan of its own`;
    return [broken('form', sentence)];
  }
  if (!hasPlanForm(plan)) return [broken('form', 'the plan has no steps, or invalid values')];
  const strays = plan.steps.filter(({ kind }) => !allowed.includes(kind));
  const servers = [...new Set(plan.steps.map(({ server }) => server))];
  const offline = servers.filter((name) => serverNamed(cluster, name)?.isFresh !== true);
  return [
    ...brokenIf(plan.hash !== hashPlan(plan), 5, 'the hash is not that of the goal and the steps'),
    ...offline.map((name) => broken(6, `no recent data from ${name}`)),
    ...strays.map(({ kind }) => broken('form', `${kind} is not a step towards the goal ${plan.goal.kind}`)),
    ...plan.steps.flatMap(checkLength),
    ...checkVolumes(plan, cluster),
    ...checkDirectories(plan, cluster),
  ];
}

function checkLength(step: Step): Violation[] {
  if (step.kind !== 'set-option' || step.value.length <= longestOptionValue) return [];
  const sentence = `${step.option} of ${step.volume} would have ${step.value.length} characters, and GlusterFS takes ${longestOptionValue}: allow networks such as 10.0.5.0/24 instead of single hosts`;
  return [broken('limits', sentence)];
}

function checkVolumes({ goal, steps }: Plan, cluster: Cluster): Violation[] {
  const subjects = volumesOf(goal);
  const names = subjects.flatMap(({ volume, volumeId }) => {
    const known = volumeById(cluster, volumeId)?.volume.name ?? volume;
    return brokenIf(known !== volume, 'form', `the volume ${volume} of the goal is now called ${known}`);
  });
  const isOurs = (step: { volume: string; volumeId: string | null }): boolean =>
    (goal.kind === 'create-volume' && step.volume === goal.volume && step.volumeId === null) ||
    subjects.some(({ volume, volumeId }) => volume === step.volume && volumeId === step.volumeId);
  const found = steps.flatMap((step) => {
    if (!('volumeId' in step)) return [];
    if (!isOurs(step)) return [broken('form', `a step changes a volume that is not in the goal`)];
    const volume = step.volumeId === null ? undefined : volumeById(cluster, step.volumeId);
    const isMember = volume && poolOf(cluster, volume).some(({ name }) => name === step.server);
    const isOfTask = 'taskIdBefore' in step && step.taskIdBefore !== null;
    return [
      ...brokenIf(isMember === false, 6, `${step.server} is not in the pool of ${step.volume}`),
      ...brokenIf(isOfTask, 'form', 'a step has a task ID before the plan runs'),
      ...(volume === undefined ? [] : checkRoot(step, volume, cluster)),
    ];
  });
  return [...names, ...found];
}

/** The directories must be exactly those of the new bricks, each below the mount point of its slot. */
function checkDirectories({ steps }: Plan, cluster: Cluster): Violation[] {
  const bricks = steps.flatMap(newBricksOf);
  const wanted = new Set(bricks.map(placeOf).map(brickSpec));
  const made = new Set<string>();
  const violations = brokenIf(wanted.size < bricks.length, 3, 'two bricks have the same directory');
  for (const step of steps) {
    if (step.kind !== 'make-brick-directory') continue;
    const spec = brickSpec({ host: step.server, path: step.path });
    if (made.has(spec)) violations.push(broken('form', `${spec} is made twice`));
    made.add(spec);
    if (!wanted.has(spec))
      violations.push(broken('form', `${spec} is made, and no brick of the plan is there`));
    violations.push(...checkMountPoint(step, steps, cluster));
  }
  const unmade = [...wanted].filter((spec) => !made.has(spec));
  return [...violations, ...unmade.map((spec) => broken('form', `no step makes ${spec}`))];
}

function checkMountPoint(
  { server, path, mountPoint }: StepOf<'make-brick-directory'>,
  steps: Plan['steps'],
  cluster: Cluster,
): Violation[] {
  const spec = brickSpec({ host: server, path });
  const directory = slotPathOf(path);
  const isSwapped = steps.some(
    (step) =>
      step.kind === 'format-disk' &&
      step.isUndeclared &&
      step.server === server &&
      step.mountPoint === directory,
  );
  const seen = isSwapped ? directory : slotAt(cluster, server, directory)?.slot.mountPoint;
  if (seen === undefined) return [broken(6, `${spec} does not lie directly in a slot`)];
  return brokenIf(seen !== mountPoint, 'form', `${spec} lies below ${seen}, and the step says ${mountPoint}`);
}

/** Law 6: the volume must have as many bricks as the step expects. */
export function checkBrickCount({ name, bricks }: Volume, expected: number): Violation[] {
  return brokenIf(
    bricks.length !== expected,
    6,
    `${name} has ${counted(bricks.length, 'brick')} and not ${expected}`,
  );
}
