// The rules of the steps that count and free waste.
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { WasteStep } from '../../../shared/model/plan/waste-steps.ts';
import { mostSpared } from '../../../shared/model/report/waste.ts';
import { bricksOf, type Cluster, type ClusterBrick } from '../cluster/cluster.ts';
import { listBricks } from '../cluster/wording.ts';
import { isMoving } from '../hazards/files-half-moved.ts';
import { serverRule } from './server-rules.ts';
import { volumeOfStep, whyVolumeClosed } from './step-rule.ts';

type FreeWaste = StepOf<'free-waste'>;

/** The agent begins nothing new after six minutes. */
const limitMs = 660_000;

export const wasteRules = {
  'count-waste': serverRule<'count-waste'>({ limitMs: 30_000 }),
  'check-waste': serverRule<'check-waste'>({ limitMs, whyNotYet: whyNamesUnknown }),
  'free-waste': serverRule<'free-waste'>({
    limitMs,
    whyNotYet: (step, cluster) => whyNamesUnknown(step, cluster) ?? whyUnchecked(step, cluster),
    whyAbandoned(step, cluster) {
      const { waste } = brickOfStep(step, cluster)?.seen ?? {};
      if (waste !== undefined && waste.count?.list !== step.list)
        return `${step.server} no longer has the list that was approved; repeat the repair`;
      return withSpared(step, cluster).spared.length > mostSpared
        ? `more than ${mostSpared} files of ${step.volume} are deleted but open, or lack their gfid link`
        : null;
    },
  }),
};

/** Adds the files that the checks of all bricks have found in use. */
export function withSpared(step: FreeWaste, cluster: Cluster): Required<FreeWaste> {
  const spared = membersOf(step, cluster).flatMap(({ seen }) => seen?.waste?.checked?.spared ?? []);
  return { ...step, spared: [...new Set(spared)].sort() };
}

export function brickOfStep(step: WasteStep, cluster: Cluster): ClusterBrick | undefined {
  return membersOf(step, cluster).find(
    ({ server, brick }) => server?.name === step.server && brick.path === step.path,
  );
}

function membersOf(step: WasteStep, cluster: Cluster): ClusterBrick[] {
  const volume = volumeOfStep(step, cluster);
  return volume === undefined ? [] : [...bricksOf(volume)];
}

/** The bricks are asked one after the other, and would all miss a file that is moved meanwhile. Pending heals hide no name. */
function whyNamesUnknown(step: WasteStep, cluster: Cluster): string | null {
  const whole = volumeOfStep(step, cluster);
  if (whole?.subvolumes.some((subvolume) => isMoving(whole.volume, subvolume)))
    return `files of ${step.volume} are being moved`;
  return whyVolumeClosed(step, cluster, ['no-task-running', 'no-removal-open', 'heals-done']);
}

function whyUnchecked(step: FreeWaste, cluster: Cluster): string | null {
  const missing = membersOf(step, cluster).filter(({ seen }) => seen?.waste?.checked?.repair !== step.repair);
  return missing.length === 0 ? null : `no report shows which files are in use on ${listBricks(missing)}`;
}
