// After a fix-layout, a full subvolume still gets its share of new files, until cluster.min-free-disk diverts them. Steering gives it none in
// existing directories, so it keeps its room for appends, and fewer files are diverted (hazards/new-files-unreadable.ts). Any later
// fix-layout or move undoes it.
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { versionNumbers } from '../../../shared/model/report/gluster-version.ts';
import { isSharded, type Volume } from '../../../shared/model/volume/volume.ts';
import { bricksOf, type ClusterVolume, type Subvolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { listed } from '../cluster/wording.ts';
import { areFilesHidden } from '../hazards/files-hidden.ts';
import { turnsLookupOptimizeOff } from '../plans/check-move.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import { lastLayoutStep } from './lacks-layout.ts';

/** Steering uses an internal option, so only the versions that `npm run bench -- steering` covers get it. */
const testedVersions = [10, 11];
/** A subvolume counts as full up to this many percentage points above the threshold. */
const marginPercent = 10;

/** The steps of an expansion, with one that steers after its fix-layout if that helps. */
export function withSteering(steps: Step[], { volume: whole, policy }: VolumeFacts): Step[] {
  const add = steps.find((step) => step.kind === 'add-brick');
  const layoutAt = steps.findIndex(({ kind }) => kind === 'fix-layout');
  const spared = whole.subvolumes.filter((each) => isFull(each, policy)).map(({ index }) => index);
  const staysHidden = areFilesHidden(whole.volume) && !steps.some(turnsLookupOptimizeOff);
  if (add === undefined || layoutAt < 0 || spared.length === 0 || staysHidden || !canSteer(whole))
    return steps;
  const { server, volume, volumeId } = add;
  const brickCount = add.brickCountBefore + add.bricks.length;
  return steps.toSpliced(layoutAt + 1, 0, {
    kind: 'steer-files',
    server,
    volume,
    volumeId,
    brickCount,
    spared,
  });
}

/** The agents that do chores also know this step. */
function canSteer(whole: ClusterVolume): boolean {
  return (
    !isSharded(whole.volume) &&
    bricksOf(whole).every(
      ({ server }) =>
        server?.state.report.doesChores === true &&
        testedVersions.includes(versionNumbers(server.gluster?.version ?? '').major),
    )
  );
}

function isFull({ freePercent }: Subvolume, { level }: Policy): boolean {
  return (freePercent ?? 0) <= Math.min(50, level.freePercent + marginPercent);
}

/** The subvolumes that a plan has steered new files away from. Changes by hand are not known. */
export function sparedSubvolumes(state: State, volume: Volume): readonly number[] {
  const last = lastLayoutStep(state, volume);
  return last?.kind === 'steer-files' ? last.spared : [];
}

/** Why a fix-layout should undo the steering, in one sentence; null if it should not. */
export function whySteeringOutdated({
  state,
  volume: { volume, subvolumes },
  policy,
}: VolumeFacts): string | null {
  const indexes = sparedSubvolumes(state, volume);
  const { spared = [], others = [] } = Object.groupBy(subvolumes, ({ index }) =>
    indexes.includes(index) ? 'spared' : 'others',
  );
  const emptied = spared.filter((each) => !isFull(each, policy)).map(({ index }) => `${index + 1}`);
  return emptied.length > 0 && others.some((each) => isFull(each, policy))
    ? `there is room again in subvolume ${listed(emptied)}, which new files have avoided since the last expansion`
    : null;
}
