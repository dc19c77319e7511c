// Says which volumes will share disks after a plan, whatever its goal.
import { counted } from '../../../shared/lib/counted.ts';
import { includesBrick, placeOf } from '../../../shared/model/plan/brick-name.ts';
import { isUnderWay } from '../../../shared/model/plan/plan.ts';
import { isAdding, type Step } from '../../../shared/model/plan/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { openPlans } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { listed } from '../cluster/wording.ts';
import { type PlannedBrick, slotOf, volumesOnDisk } from '../placement/volumes-on-disk.ts';

/** One sentence for each volume that gets a brick beside another volume, or beside a brick that a running plan or a new volume will get. */
export function sharingNotes(state: State, cluster: Cluster, steps: readonly Step[]): string[] {
  const own = bricksIn(steps);
  if (own.length === 0) return [];
  const firm = openPlans(state).filter(
    ({ status, plan }) => isUnderWay(status) || plan.goal.kind === 'create-volume',
  );
  const planned = [...own, ...firm.flatMap(({ plan }) => bricksIn(plan.steps))];
  return [...Map.groupBy(own, ({ volume }) => volume)].flatMap(([volume, bricks]) => {
    const shared = bricks.flatMap((brick) => {
      const slot = slotOf(cluster, brick);
      const others = slot ? volumesOnDisk(cluster, slot, planned).filter((name) => name !== volume) : [];
      return others.map((other) => ({ other, place: `${brick.server}:${brick.mountPoint}` }));
    });
    if (shared.length === 0) return [];
    const others = [...new Set(shared.map(({ other }) => other))].sort();
    const places = [...new Set(shared.map(({ place }) => place))];
    return `${volume} shares ${counted(places.length, 'disk')} with ${listed(others)} (${listed(places)}): they fill the same space, and the files of each count as used in the other`;
  });
}

function bricksIn(steps: readonly Step[]): PlannedBrick[] {
  const adding = steps.filter(isAdding).map((step) => ({
    volume: step.volume,
    places: (step.kind === 'replace-brick' ? [step.new] : step.bricks).map(placeOf),
  }));
  return steps.flatMap((step) => {
    if (step.kind !== 'make-brick-directory') return [];
    const { server, mountPoint, path } = step;
    const volume = adding.find(({ places }) => includesBrick(places, { host: server, path }))?.volume;
    return volume === undefined ? [] : { server, mountPoint, volume };
  });
}
