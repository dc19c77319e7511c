// Law 7: after any crash a plan finishes, or fails with a reason, without manual work. If a plan is "done", every glusterd has its bricks,
// and each one with a part of the volume has finished a rebalance of that time.

import { brickSpec } from '../../../coordinator/core/cluster/cluster.ts';
import type { BrickName } from '../../../shared/model/plan/brick-name.ts';
import type { Order } from '../../../shared/model/plan/order.ts';
import { isUnderWay, type PlanRecord, type StepProgress } from '../../../shared/model/plan/plan.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import { leavingOption } from '../../../shared/model/volume/volume.ts';
import type { LawMaker } from './law.ts';

export const plansComeToAnEnd: LawMaker = ({ plans, truth }) => {
  /** The files of the other bricks in the subvolume at the time of a replacement. All of them must be healed onto the new brick. */
  const heldByOthers = new Map<string, readonly string[]>();
  /** By volume, the servers that had bricks when its last task was started. An operator may add bricks before the plan ends. */
  const participants = new Map<string, readonly string[]>();
  return {
    number: '7',
    name: 'a plan finishes, or fails with its reason',
    judge(happening) {
      if (happening.kind === 'command') {
        noteHeld(happening.order);
        noteParticipants(happening.order);
      }
      if (happening.kind !== 'saved') return null;
      for (const record of happening.change.plans) {
        const sentence = record.status === 'done' ? judgeDone(record) : judgeFailed(record);
        if (sentence !== null) return sentence;
      }
      return null;
    },
    judgeEnd() {
      const open = [...plans.values()].filter(({ status }) => isUnderWay(status));
      const [first] = open;
      if (first === undefined) return null;
      const step = first.steps.find(({ status }) => status !== 'done');
      return `${first.plan.id} is still ${first.status}: ${step?.status} ${step?.message ?? ''}`;
    },
  };

  function judgeDone({ plan, steps }: PlanRecord): string | null {
    for (const [index, step] of plan.steps.entries()) {
      if (step.kind === 'fix-layout' && steps[index]?.attempts === 0) {
        // An expansion does not answer for bricks that an operator adds by hand meanwhile.
        const added = plan.steps.flatMap((each) =>
          each.kind === 'add-brick' ? each.bricks.map(brickSpec) : [],
        );
        const unused = truth
          .roomOf(step.volume)
          .find(({ brick, getsNewFiles }) => !getsNewFiles && (added.length === 0 || added.includes(brick)));
        if (unused === undefined) continue;
        return `${plan.id} is said to be done, and no layout has ${unused.brick}`;
      }
      for (const name of truth.members()) {
        // A glusterd that was off gets the changes when it is connected to another one again.
        if (truth.isAlone(name)) continue;
        const missing = whatIsMissing(step, steps[index], name);
        if (missing !== null) return `${plan.id} is said to be done, and ${name} ${missing}`;
      }
    }
    return null;
  }

  function noteParticipants(order: Order | null): void {
    if (order === null || !isTask(order.step)) return;
    const { server, volumeId } = order.step;
    const bricks = truth.volumesOf(server).find(({ id }) => id === volumeId)?.bricks ?? [];
    participants.set(
      volumeId,
      bricks.map(({ host }) => host),
    );
  }

  function noteHeld(order: Order | null): void {
    if (order?.step.kind !== 'replace-brick') return;
    const { volumeId, old } = order.step;
    const volume = truth.volumesOf(order.step.server).find(({ id }) => id === volumeId);
    const index = volume?.bricks.findIndex((brick) => brickSpec(brick) === brickSpec(old)) ?? -1;
    if (volume === undefined || index < 0) return;
    const first = index - (index % volume.size);
    const others = volume.bricks.slice(first, first + volume.size).filter((_, at) => first + at !== index);
    heldByOthers.set(
      brickSpec(order.step.new),
      others.flatMap((brick) => truth.filesIn(brick) ?? []),
    );
  }

  /** Returns the number of files that should have been healed onto a brick, still exist in the volume, and are missing on the brick. */
  function unhealedOn(volume: string, brick: BrickName): number {
    const here = truth.filesIn(brick);
    if (here === null) return 0;
    const [own, all] = [new Set(here), new Set(truth.filesOf(volume).map(({ file }) => file))];
    return new Set(heldByOthers.get(brickSpec(brick))?.filter((file) => all.has(file) && !own.has(file)))
      .size;
  }

  function whatIsMissing(step: Step, progress: StepProgress | undefined, server: string): string | null {
    if (step.kind === 'format-disk' && step.server === server) {
      return truth.deviceOf(server, step.mountPoint) === null ? `does not mount ${step.mountPoint}` : null;
    }
    if (step.kind === 'detach-peer') return server === step.name ? 'is still in the pool' : null;
    if (!('volumeId' in step)) return null;
    const volume = truth.volumesOf(server).find(({ id }) => id === step.volumeId);
    const bricks = volume?.bricks.map(brickSpec) ?? [];
    switch (step.kind) {
      case 'add-brick': {
        const missing = step.bricks.map(brickSpec).find((spec) => !bricks.includes(spec));
        return missing === undefined ? null : `does not have ${missing}`;
      }
      case 'replace-brick':
        if (bricks.includes(brickSpec(step.old))) return `still has ${brickSpec(step.old)}`;
        return bricks.includes(brickSpec(step.new)) ? null : `does not have ${brickSpec(step.new)}`;
      case 'heal': {
        const isMember = bricks.includes(brickSpec(step.brick));
        const count = isMember && volume !== undefined ? unhealedOn(volume.name, step.brick) : 0;
        return count === 0 ? null : `knows that ${brickSpec(step.brick)} lacks ${count} files`;
      }
      case 'set-throttle':
        return volume?.options.get('cluster.rebal-throttle') === step.throttle
          ? null
          : `does not show the throttle ${step.throttle}`;
      case 'remove-brick-commit': {
        const left = step.bricks.map(brickSpec).find((spec) => bricks.includes(spec));
        if (left !== undefined) return `still has ${left}`;
        const mark = volume?.options.get(leavingOption);
        return step.bricks.some((brick) => brickSpec(brick) === mark) ? `still marks ${mark}` : null;
      }
      case 'fix-layout': {
        const before = progress?.taskIdBefore ?? step.taskIdBefore;
        const isOver = volume?.task?.id !== before && volume?.task?.status === 'completed';
        const hasBrick = volume?.bricks.some(({ host }) => host === server) ?? false;
        const takesPart = hasBrick && participants.get(step.volumeId)?.includes(server) !== false;
        return isOver || !takesPart ? null : `shows the ${step.kind} as ${volume?.task?.status}`;
      }
      default:
        return null;
    }
  }
};

function isTask(step: Step): step is StepOf<'fix-layout'> {
  return step.kind === 'fix-layout';
}

function judgeFailed({ plan, status, message }: PlanRecord): string | null {
  const isSilent = message === null || message.trim() === '';
  return status === 'failed' && isSilent ? `${plan.id} failed without a reason` : null;
}
