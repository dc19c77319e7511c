// The rules of the steps that count and free waste.
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { BrickWasteStep } from '../../../../shared/model/plan/waste-steps.ts';
import { hasFailed } from '../../../../shared/model/report/section.ts';
import { mostOpenInodes, mostSpared } from '../../../../shared/model/report/waste.ts';
import { mountsOn } from '../../clients/waste-users.ts';
import { bricksOf, type Cluster, type ClusterBrick, serverNamed } from '../../cluster/cluster.ts';
import { listBricks } from '../../cluster/wording.ts';
import { isMoving } from '../../hazards/files-half-moved.ts';
import { volumeOfStep, whyVolumeClosed } from '../step-rule.ts';
import { serverRule } from './server-rules.ts';

type FreeWaste = StepOf<'free-waste'>;

export const wasteRules = {
  'count-waste': serverRule<'count-waste'>(),
  'check-waste': serverRule<'check-waste'>({ whyNotYet: whyNamesUnknown }),
  'check-open-files': serverRule<'check-open-files'>(),
  'empty-trash': serverRule<'empty-trash'>({ whyNotYet: whyNamesUnknown }),
  'free-waste': serverRule<'free-waste'>({
    whyNotYet: (step, cluster) => whyNamesUnknown(step, cluster) ?? whyUnchecked(step, cluster),
    whyAbandoned(step, cluster) {
      const { waste } = brickOfStep(step, cluster)?.seen ?? {};
      if (waste !== undefined && waste.count?.list !== step.list)
        return `${step.server} no longer has the list that was approved; repeat the repair`;
      const { spared, open } = withSpared(step, cluster);
      if (open.length > mostOpenInodes)
        return `the clients of ${step.volume} have more than ${mostOpenInodes} files open; close some, and repeat the repair`;
      return spared.length > mostSpared
        ? `more than ${mostSpared} files of ${step.volume} are deleted but open, or lack their gfid link`
        : null;
    },
  }),
};

/** Adds the files that the checks of all bricks and hosts have found in use. */
export function withSpared(
  step: FreeWaste,
  cluster: Cluster,
): FreeWaste & { spared: string[]; open: string[] } {
  const spared = membersOf(step, cluster).flatMap(({ seen }) => seen?.waste?.checked?.spared ?? []);
  const open = (step.hosts ?? []).flatMap((host) => openOn(host, step, cluster) ?? []);
  return { ...step, spared: [...new Set(spared)].sort(), open: [...new Set(open)].sort() };
}

/** A server of the pool is asked even without a mount, for libgfapi. */
function openOn(host: string, { volume, repair }: FreeWaste, cluster: Cluster): string[] | undefined {
  const server = serverNamed(cluster, host);
  const mounts = mountsOn(server, volume);
  if (mounts.length === 0 && server?.isFresh && !hasFailed(server.state.report.sections.mounts)) return [];
  return mounts.map(({ openFiles }) => openFiles?.checked).find((checked) => checked?.repair === repair)
    ?.inodes;
}

export function brickOfStep(step: BrickWasteStep, cluster: Cluster): ClusterBrick | undefined {
  return membersOf(step, cluster).find(
    ({ server, brick }) => server?.name === step.server && brick.path === step.path,
  );
}

function membersOf(step: BrickWasteStep, cluster: Cluster): ClusterBrick[] {
  const volume = volumeOfStep(step, cluster);
  return volume === undefined ? [] : [...bricksOf(volume)];
}

/** The bricks are asked one after the other, and would all miss a file that is moved meanwhile. Pending heals hide no name. */
function whyNamesUnknown(step: BrickWasteStep, cluster: Cluster): string | null {
  const whole = volumeOfStep(step, cluster);
  if (whole?.subvolumes.some((subvolume) => isMoving(whole.volume, subvolume)))
    return `files of ${step.volume} are being moved`;
  return whyVolumeClosed(step, cluster, ['no-task-running', 'no-removal-open', 'heals-done']);
}

function whyUnchecked(step: FreeWaste, cluster: Cluster): string | null {
  const missing = membersOf(step, cluster).filter(({ seen }) => seen?.waste?.checked?.repair !== step.repair);
  const place =
    missing.length > 0 ? listBricks(missing) : step.hosts?.find((host) => !openOn(host, step, cluster));
  return place === undefined ? null : `no report shows which files are in use on ${place}`;
}
