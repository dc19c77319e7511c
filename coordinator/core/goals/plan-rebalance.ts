// Writes the steps that spread the files of a volume over its subvolumes, or only fix its layout. If it is stopped, all files stay readable
// and moved files stay where they are.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import type { GoalOf } from '../../../shared/model/plan/goal.ts';
import type { Balance } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { inPercent } from '../cluster/wording.ts';
import { describeFill, overfullAmong, spreadEvenly } from '../gates/spread-evenly.ts';
import { estimateMovedFiles } from '../growth/estimate-moves.ts';
import { expectedMoveMs, hasPresentLayout } from '../growth/past-rebalances.ts';
import type { PlanFor } from '../plans/goal-rule.ts';
import { fullestFirst, moveSteps } from '../plans/move-steps.ts';
import type { VolumeContext } from '../plans/policy-of.ts';
import { settingNotes, withSettings } from '../plans/risks/step-hazards.ts';
import { layoutStep, serverFor, spaceNow, writePlan } from '../plans/write-plan.ts';

/** The plan for `goal`, dated `cluster.now`; `reasons` precede its own. */
export function planRebalance(
  context: VolumeContext,
  goal: GoalOf<'rebalance'>,
  reasons: readonly string[] = [],
): PlanFor<'rebalance'> {
  const { state, cluster, volume } = context;
  const balance = goal.isLayoutOnly ? null : balanceOf(state, volume);
  const steps = stepsFor(context, goal);
  const own =
    balance === null
      ? [whyLayout, ...settingNotes(steps, 'layout')]
      : [...describeBalance(balance, volume), ...settingNotes(steps, 'move')];
  const notes = { reasons: [...reasons, ...own], before: spaceNow(volume) };
  const plan = writePlan(state, cluster, goal, steps, notes);
  return balance === null ? plan : { ...plan, balance };
}

const whyLayout = 'existing directories put new files on all subvolumes afterwards; no file moves';

function stepsFor(context: VolumeContext, goal: GoalOf<'rebalance'>): Step[] {
  const { volume } = context.volume;
  const server = serverFor(context.volume);
  if (server === undefined) return [];
  if (goal.isLayoutOnly) return withSettings([layoutStep(volume, server)], context, server);
  const sources = fullestFirst(overfullAmong(context.volume.subvolumes));
  return moveSteps(
    context,
    sources,
    goal.throttle ?? context.policy.longWork.throttle,
    server,
    hasPresentLayout(context.state, context.volume),
  );
}

/** How full each subvolume is and will be, and how long the rebalance takes; null if unknown. */
function balanceOf(state: State, whole: ClusterVolume): Balance | null {
  const spread = spreadEvenly(whole.subvolumes);
  if (spread === null) return null;
  const filesMs = (estimateMovedFiles(whole, spread) ?? 0) * assumed.msPerFile;
  const assumedMs = Math.round((1_000 * spread.movingBytes) / assumed.bytesPerSecond + filesMs);
  return { ...spread, expectedMs: expectedMoveMs(state, whole.volume, spread.movingBytes), assumedMs };
}

/** For a volume without an earlier move. The preview names the first. */
const assumed = { bytesPerSecond: 50 * 1024 ** 2, msPerFile: 200 };

function describeBalance(balance: Balance, volume: ClusterVolume): string[] {
  const { subvolumes, movingBytes, expectedMs, assumedMs = 0 } = balance;
  const after = subvolumes.map(({ sizeBytes, freeBytesAfter }) => (100 * freeBytesAfter) / sizeBytes);
  const files = estimateMovedFiles(volume, balance);
  const time =
    expectedMs === null
      ? `${formatDuration(assumedMs)} at ${formatBytes(assumed.bytesPerSecond)}/s`
      : `${formatDuration(expectedMs)} at the rate measured on this volume`;
  return [
    `${describeFill(balance)}, and at best ${inPercent(Math.min(...after))} each afterwards`,
    `up to ${files === null ? '' : `${counted(files, 'file')} with `}${formatBytes(movingBytes)} move in ${time}, the largest first; files stay if they are in use, have hard links, or have a name that GlusterFS assigns to their present subvolume`,
  ];
}
