// The history of a subvolume without its waste. No count shows when waste arose, so it is taken for the latest growth: only the growth that
// it cannot explain is demand.
import { memoize } from '../../../shared/lib/memoize.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import { dataBricksPerSubvolume, type Volume } from '../../../shared/model/volume/volume.ts';
import type { ClusterBrick, Subvolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { subvolumeKeyAt } from '../cluster/subvolume-key.ts';
import { type History, noHistory } from '../forecast/fold-history.ts';
import type { Sample } from '../forecast/sample.ts';

/** Hours are dated at their middle, so this always includes one that was complete before a given time. */
const nearMs = 1.5 * hourMs;

/** `history` without the `bytes` of waste that its subvolume had at `time` (ms since 1970). */
export const historyWithout = memoize((history: History, bytes: number, time: number): History => {
  const near = [...history.hours, ...history.recent].filter(({ at }) => Math.abs(at - time) <= nearMs);
  if (bytes <= 0 || near.length === 0) return history;
  const fileBytes = Math.max(0, ...near.map(({ usedBytes }) => usedBytes - bytes));
  const clean = (sample: Sample): Sample =>
    sample.at > time + hourMs / 2 || sample.usedBytes <= fileBytes
      ? sample
      : { ...sample, usedBytes: Math.max(fileBytes, sample.usedBytes - bytes) };
  return { hours: history.hours.map(clean), recent: history.recent.map(clean) };
});

/** The history without what repairs have freed on the disks of `subvolume`. Its trend would otherwise outlast the waste for days. */
export function historyAfterFreeing(
  state: Pick<State, 'histories'> & Partial<Pick<State, 'plans'>>,
  volume: Volume,
  { index, bricks }: Subvolume,
): History {
  const history = state.histories.get(subvolumeKeyAt(volume, index)) ?? noHistory;
  const freeings = (state.plans ? freeingsIn(state.plans) : []).flatMap(({ step, plan, endedAt }) => {
    const member = bricks.find((each) => each.server?.name === step.server && isOnDiskOf(each, step.path));
    return member ? { plan, endedAt, bytes: Math.floor(step.bytes / member.sharedBy) } : [];
  });
  return [...Map.groupBy(freeings, ({ plan }) => plan).values()].reduceRight((cleaned, ofPlan) => {
    const bytes = Math.max(...ofPlan.map((each) => each.bytes)) * dataBricksPerSubvolume(volume);
    return historyWithout(cleaned, bytes, ofPlan[0]?.endedAt ?? 0);
  }, history);
}

function isOnDiskOf({ server, seen }: ClusterBrick, path: string): boolean {
  return (
    server?.bricks.some((other) => other.path === path && other.mountPoint === seen?.mountPoint) ?? false
  );
}

/** The finished steps that have freed waste or emptied a trash, the last one first. */
export const freeingsIn = memoize((plans: State['plans']) =>
  [...plans.values()]
    .filter(({ plan }) => plan.goal.kind === 'repair')
    .flatMap(({ plan, steps }) =>
      steps.flatMap(({ status, endedAt }, at) => {
        const step = plan.steps[at];
        return (step?.kind === 'free-waste' || step?.kind === 'empty-trash') && status === 'done'
          ? { step, plan: plan.id, endedAt: endedAt ?? 0 }
          : [];
      }),
    )
    .sort((a, b) => b.endedAt - a.endedAt),
);
