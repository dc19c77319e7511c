// The repair of a replica 2 volume: each subvolume gets an arbiter or a third copy, which is then healed like a replaced brick.
import { typeOf } from '../../../../shared/model/declared/declared-volumes.ts';
import { type AddCopies, typeWithCopies } from '../../../../shared/model/plan/add-copies.ts';
import { isSameBrick, placeOf } from '../../../../shared/model/plan/brick-name.ts';
import { isPlacing, type Step } from '../../../../shared/model/plan/step.ts';
import { describeVolumeType } from '../../../../shared/model/volume/volume-type.ts';
import { type Cluster, serverNamed, volumeById } from '../../cluster/cluster.ts';
import { noSuchServer } from '../../cluster/unknown-names.ts';
import { closedCopyGates } from '../../gates/copy-gates.ts';
import type { ChosenBrick } from '../../placement/brick-set.ts';
import { placeCopies } from '../../placement/place-copies.ts';
import { checkCopies } from '../../plans/checks/check-copies.ts';
import { checkDisks } from '../../plans/checks/check-disks.ts';
import { broken, brokenIf, type Violation } from '../../plans/checks/violation.ts';
import type { PlanFor } from '../../plans/goal-rule.ts';
import { type PolicyOf, policiesOf } from '../../plans/policy-of.ts';
import { forceFor, reserveFor } from '../../plans/root-steps.ts';
import { sessionNote } from '../../plans/session-steps.ts';
import { newBrick, placeSteps } from '../../plans/write-plan.ts';
import { groundOf } from '../plan-replacement.ts';
import { spaceWith } from '../space-with.ts';
import type { Draft, NoDraft, Repair, RepairContext } from './repair.ts';
import { draftForVolume, proofInVolume, type VolumeRepairContext } from './volume-parts.ts';

export const addThirdBricks: Repair = {
  summary: 'Add an arbiter or a third copy',
  choices: ['add', 'onto'],
  steps: ['format-disk', 'make-brick-directory', 'add-copies', 'heal'],
  draft: draftForVolume((context) => ({ ...draftCopies(context), offers: { add: ['arbiter', 'copy'] } })),
  holds: (plan, context) =>
    plan.steps.some((step) => step.kind === 'add-copies' && step.isArbiter === wantsArbiter(context)) &&
    checkPlan(plan, context.cluster, policiesOf(context.state)).length === 0,
  check: checkPlan,
  whyNotEnded: proofInVolume(({ volume }) =>
    volume.replicaCount === 3 ? null : `${volume.name} is ${describeVolumeType(volume)}`,
  ),
};

function draftCopies(context: VolumeRepairContext): Draft | NoDraft {
  const { cluster, volume, choices } = context;
  const onto = choices.onto === undefined ? null : { slot: null, ...choices.onto };
  if (onto !== null && serverNamed(cluster, onto.server) === undefined)
    return { refusal: noSuchServer(context, onto.server) };
  const isArbiter = wantsArbiter(context);
  const placement = placeCopies(groundOf({ ...context, onto }), isArbiter);
  if (placement.missing !== null) return { refusal: placement.missing, candidates: placement.candidates };
  const chosen = placement.sets.flatMap(({ bricks }) => bricks);
  const steps = stepsFor(context, chosen, isArbiter);
  return {
    steps,
    placement,
    before: spaceWith(cluster, [volume], []),
    after: spaceWith(cluster, [volume], steps),
    reasons: [
      isArbiter
        ? 'an arbiter gets the file names and attributes; for a third copy of the data, use --add copy'
        : 'all files will be healed to the new bricks',
      noteOnQuorum(context),
      ...sessionNote(volume),
    ],
    obstacles: closedCopyGates({ cluster, volume }),
  };
}

/** Without a choice, the declaration decides; otherwise an arbiter, which needs the least space. */
function wantsArbiter(context: RepairContext): boolean {
  const { add } = context.choices;
  return add === undefined
    ? declaredType(context) !== typeWithCopies({ isArbiter: false })
    : add === 'arbiter';
}

function declaredType({ state, finding }: RepairContext): string | undefined {
  const declared = state.declaration?.cluster.volumes?.find(({ name }) => name === finding.subject);
  return declared && describeVolumeType(typeOf(declared));
}

function noteOnQuorum({ volume: { volume } }: VolumeRepairContext): string {
  const quorum = volume.options['cluster.quorum-type'] ?? 'auto';
  return quorum === 'auto'
    ? 'afterwards, clients need two of the three bricks of a subvolume'
    : `cluster.quorum-type of ${volume.name} is ${quorum}: afterwards set it to auto, so that the third bricks prevent split-brain`;
}

function stepsFor(context: VolumeRepairContext, chosen: readonly ChosenBrick[], isArbiter: boolean): Step[] {
  const { volume } = context.volume;
  const bricks = chosen.map((brick) => newBrick(context, brick));
  const add: AddCopies = {
    kind: 'add-copies',
    ...context.on,
    // glusterd mounts the volume on the server of a new brick, so a trial mount must run there.
    server: chosen[0]?.server ?? context.on.server,
    brickCountBefore: volume.bricks.length,
    bricks,
    isArbiter,
    ...forceFor(chosen),
    ...reserveFor(volume, chosen),
  };
  const heals = bricks.map((brick): Step => {
    const { host, path } = brick;
    return { kind: 'heal', ...context.on, server: placeOf(brick).host, brick: { host, path } };
  });
  return [...placeSteps(chosen), add, ...heals];
}

function checkPlan(plan: PlanFor<'repair'>, cluster: Cluster, policyOf: PolicyOf): Violation[] {
  const [add, ...heals] = plan.steps.slice(plan.steps.findIndex((step) => !isPlacing(step)));
  if (add?.kind !== 'add-copies') return [broken('form', 'the plan adds no bricks')];
  const volume = volumeById(cluster, add.volumeId);
  if (volume === undefined) return [broken(6, `the volume ${add.volume} is unknown`)];
  const healsAll =
    heals.length === add.bricks.length &&
    add.bricks.every((brick) => heals.some((step) => step.kind === 'heal' && isSameBrick(step.brick, brick)));
  return [
    ...brokenIf(!healsAll, 'form', 'the plan must end with one heal for each new brick'),
    ...checkDisks(plan, add.bricks.map(placeOf), cluster),
    ...checkCopies(add, { cluster, volume, policy: policyOf(add.volume) }),
  ];
}
