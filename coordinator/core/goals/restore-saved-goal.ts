// Restores one saved copy through a mount.
import { atTime } from '../../../shared/lib/time.ts';
import { describeGoal, type PlanRequestOf } from '../../../shared/model/plan/goal.ts';
import { nameBeside } from '../../../shared/model/plan/saved-names.ts';
import { mostPartsToRestore } from '../../../shared/model/plan/saved-steps.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { type Cluster, type ClusterVolume, volumesNamed } from '../cluster/cluster.ts';
import {
  describeCopy,
  isInternal,
  type JoinedCopy,
  savedCopies,
  savedOn,
  whyIncomplete,
  whyNotRestorable,
} from '../cluster/saved-copies.ts';
import { whyNotWritable } from '../execution/rules/saved-rules.ts';
import { closedPoolGates } from '../gates/pool-gates.ts';
import { questionOf } from '../gates/volume-gates.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { brokenIf, type Violation } from '../plans/checks/violation.ts';
import type { GoalRule, PlanFor } from '../plans/goal-rule.ts';
import { contextOf, type VolumeContext } from '../plans/policy-of.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { spaceNow, writePlan } from '../plans/write-plan.ts';
import { serversOf } from '../view/view-volumes.ts';
import { gateInputOf, obstacleOfVolume } from './rule-parts.ts';

type Request = PlanRequestOf<'restore-saved'>;

export const restoreSavedGoal: GoalRule<'restore-saved'> = {
  preview(state, cluster, request) {
    const copy = savedCopies(cluster).find(({ id }) => id === request.copy);
    if (copy === undefined) return { notFound: noSuchCopy(request.copy) };
    const refuse = (reason: string) =>
      answerWithoutPlan({ kind: 'blocked', what: `cannot restore ${describeCopy(copy)}`, reasons: [reason] });
    const never = whyNotRestorable(copy);
    if (never !== null) return refuse(never);
    const [volume, namesake] = volumesNamed(cluster, copy.folder);
    if (volume === undefined) return refuse(`there is no volume ${copy.folder}; create it first`);
    if (namesake !== undefined) return refuse(`there are several volumes called ${copy.folder}`);
    const destination = destinationOf(copy, request);
    if (destination === null) return refuse('its place in the volume is unknown; choose one with --to');
    const missing = whyIncomplete(copy) ?? whyUncertain(copy, volume);
    if (missing !== null && !request.isPartial)
      return refuse(`${missing}; to restore the rest, add --partial`);
    const invalid = whyInvalid(copy, destination, request);
    if (invalid !== null) return refuse(invalid);

    const { name, id: volumeId } = volume.volume;
    const goal = { kind: request.kind, volume: name, volumeId, copy: copy.id, destination };
    const reasons = [
      `${describeCopy(copy)} was saved at ${atTime(copy.savedAt)}, and the saved copy stays`,
      ...(missing === null ? [] : [`it may be incomplete: ${missing}`]),
      ...(copy.main.holds === 'attributes' ? ['only its owner, mode and attributes were saved'] : []),
    ];
    const steps = stepsFor(copy, volume, destination, request);
    const plan = proposedBefore(
      state,
      writePlan(state, cluster, goal, steps, { reasons, before: spaceNow(volume) }),
    );
    const what = describeGoal(goal);
    const obstacles = obstaclesOf(contextOf(state, cluster, volume));
    return answerWithPlan(
      plan,
      `Mortar can ${what}`,
      `cannot ${what}`,
      obstacles,
      checkRestore(plan, cluster),
    );
  },
  whyNotNow: obstacleOfVolume((context) => obstaclesOf(context)[0]),
  check: checkRestore,
};

export function noSuchCopy(id: string): string {
  return `there is no saved copy ${id}; see mortar saved`;
}

function destinationOf({ id, main }: JoinedCopy, { to, isBeside }: Request): string | null {
  // A shard is no file of the volume.
  const own = main.holds === 'shard' ? null : main.volumePath;
  if (to !== null || own === null) return to;
  return isBeside ? nameBeside(own === '.' ? 'root' : own, `.restored-${id}`) : own;
}

/** Without a group, nothing says how many parts a directory has. */
function whyUncertain({ main }: JoinedCopy, volume: ClusterVolume): string | null {
  if (
    main.type !== 'directory' ||
    main.group !== undefined ||
    main.gfid === null ||
    volume.subvolumes.length === 1
  )
    return null;
  const unread = serversOf(volume).find((server) => savedOn(server)?.unlisted !== 0);
  return unread === undefined
    ? null
    : `${unread.name} does not report all its saved copies, and may have a part`;
}

function whyInvalid(
  { main, chosen }: JoinedCopy,
  destination: string,
  { isReplacing }: Request,
): string | null {
  const isAttributes = main.holds === 'attributes';
  if (isAttributes && main.volumePath === null)
    return 'only its attributes were saved, and its name is unknown';
  if (isAttributes && destination === main.volumePath)
    return isReplacing
      ? null
      : 'only its owner, mode and attributes were saved; use --replace, or --beside for a copy with them';
  if (destination === '.' || isInternal(destination))
    return `/${destination} is reserved; choose another place with --to`;
  return chosen.length > mostPartsToRestore ? `it has more than ${mostPartsToRestore} parts` : null;
}

/** The server with the most bytes restores it, because the other parts are written twice. */
function stepsFor(
  { id, main, chosen }: JoinedCopy,
  { volume }: ClusterVolume,
  destination: string,
  request: Request,
): Step[] {
  const of = { volume: volume.name, volumeId: volume.id, copy: id };
  const [{ server } = main, ...others] = [...Map.groupBy(chosen, (part) => part.server)]
    .map(([server, parts]) => ({
      server,
      names: parts.map(({ name }) => name),
      bytes: parts.reduce((sum, { storedBytes }) => sum + storedBytes, 0),
    }))
    .sort((a, b) => b.bytes - a.bytes);
  return [
    ...others.map(({ bytes: _, ...own }): Step => ({ kind: 'stage-saved', ...of, ...own })),
    {
      kind: 'restore-saved',
      server,
      ...of,
      parts: chosen.map((part) => ({ server: part.server, name: part.name })),
      destination,
      contentOf: main.holds === 'attributes' ? main.volumePath : null,
      isReplacing: request.isReplacing,
      isPartial: request.isPartial,
    },
    { kind: 'clear-restore', server, ...of },
  ];
}

function obstaclesOf(context: VolumeContext): string[] {
  return [
    ...[whyNotWritable(context.volume) ?? []].flat(),
    ...closedPoolGates(questionOf(gateInputOf(context)), ['not-frozen', 'one-release', 'no-plan-running']),
  ];
}

function checkRestore(plan: PlanFor<'restore-saved'>, cluster: Cluster): Violation[] {
  const { goal, steps } = plan;
  const isOwn = steps.every(
    (step) =>
      'copy' in step &&
      step.copy === goal.copy &&
      (step.kind !== 'restore-saved' || step.destination === goal.destination),
  );
  return [
    ...checkSteps(plan, cluster),
    ...brokenIf(!isOwn, 'form', 'a step restores another copy, or to another place'),
  ];
}
