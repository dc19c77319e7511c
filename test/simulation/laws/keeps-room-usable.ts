// Law 14: in `auto`, new files can be written while the volume has room, and old files can grow while their subvolume has; the operator is
// told in time when that will end. No file has to move for this, so a full subvolume beside an empty one is allowed, with a finding.
import { brickSpec } from '../../../coordinator/core/cluster/cluster.ts';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { LawMaker } from './law.ts';

/** cluster.min-free-disk, which is half of the threshold of all simulated policies. */
const leastFreeShare = 0.1;
const aboutSpace: readonly Finding['code'][] = ['volume-full', 'volume-low-on-space', 'subvolume-filled'];

export const keepsRoomUsable: LawMaker = ({ truth, stored, plans }) => {
  /** For each automatic expansion, whether its policy allowed a new layout when it started. */
  const mayFixLayout = new Map<string, boolean>();
  return {
    number: '14',
    name: 'in auto, files can be written while there is room, and its end is announced',
    judge(happening) {
      if (happening.kind === 'restored') mayFixLayout.clear();
      if (happening.kind !== 'saved') return null;
      return happening.change.plans.map(judgeExpansion).find((sentence) => sentence !== null) ?? null;
    },
    judgeEnd({ findings }) {
      const automatic = [...stored().policies].filter(([, { mode }]) => mode === 'auto');
      return automatic.map(([volume]) => judgeRoom(volume, findings)).find((each) => each !== null) ?? null;
    },
  };

  function judgeExpansion(record: PlanRecord): string | null {
    const { plan, status, approvedBy, steps } = record;
    const { id, goal } = plan;
    if (goal.kind !== 'grow' || approvedBy !== 'policy') return null;
    if (!mayFixLayout.has(id) && steps.every((step) => step.status !== 'done'))
      mayFixLayout.set(id, stored().policies.get(goal.volume)?.rebalance !== 'none');
    if (status !== 'done' || mayFixLayout.get(id) !== true) return null;
    const added = addedBy(record);
    const unused = truth
      .roomOf(goal.volume)
      .find(({ brick, getsNewFiles }) => !getsNewFiles && added.includes(brick));
    return unused === undefined ? null : `${id} is done, and new files do not reach ${unused.brick}`;
  }

  function judgeRoom(volume: string, findings: readonly Finding[]): string | null {
    const subvolumes = truth.roomOf(volume);
    const full = subvolumes.find(({ freeShare }) => freeShare < leastFreeShare);
    if (full === undefined) return null;
    const told = findings.filter(({ code, subject }) => subject === volume && aboutSpace.includes(code));
    if (told.length === 0) return `the files on ${full.brick} soon cannot grow, and no finding says so`;
    // Mortar does not read layouts. It only knows that bricks lack one if a stored plan has added them.
    const added = [...plans.values()].flatMap(addedBy);
    const hasRoom = subvolumes.some(
      ({ brick, getsNewFiles, freeShare }) =>
        freeShare >= leastFreeShare && (getsNewFiles || !added.includes(brick)),
    );
    return hasRoom || told.some(({ severity }) => severity === 'warning' || severity === 'critical')
      ? null
      : `all subvolumes of ${volume} that get new files are nearly full, and there is no warning`;
  }
};

function addedBy({ plan, steps }: PlanRecord): string[] {
  return plan.steps.flatMap((step, index) =>
    step.kind === 'add-brick' && steps[index]?.status === 'done' ? step.bricks.map(brickSpec) : [],
  );
}
