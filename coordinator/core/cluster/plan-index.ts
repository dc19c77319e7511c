// Finds plans without reading all of them: thousands of ended plans are kept, and an activation asks several times for each volume.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { volumeOf, volumesOf } from '../../../shared/model/plan/goal.ts';
import { isUnderWay, type PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { State } from './state.ts';

type Plans = State['plans'];

/** `plans` with `records` added or replaced. A map of plans must never be changed, because its indexes are cached. */
export function withRecords(plans: Plans, records: readonly PlanRecord[]): Plans {
  if (records.every((record) => plans.get(record.plan.id) === record)) return plans;
  const copy = new Map(plans);
  for (const record of records) copy.set(record.plan.id, record);
  return copy;
}

/** The proposals and the plans in progress, sorted by id. */
export function openPlans({ plans }: Pick<State, 'plans'>): readonly PlanRecord[] {
  return openAmong(plans);
}

/** All plans that change a volume, whatever their goal, sorted by id. It is the same list until a plan changes. */
export function plansFor({ plans }: Pick<State, 'plans'>, { id }: Volume): readonly PlanRecord[] {
  return sortedById(byVolume(plans).get(id) ?? none);
}

/** Those of them that are proposed or in progress. */
export function openPlansFor(state: Pick<State, 'plans'>, volume: Volume): readonly PlanRecord[] {
  return openAmong(plansFor(state, volume));
}

/** The plans whose goal names this volume, which need not exist; with null, those that name none. */
export function plansNaming({ plans }: Pick<State, 'plans'>, name: string | null): readonly PlanRecord[] {
  return byName(plans).get(name) ?? none;
}

const none: readonly PlanRecord[] = [];

const sortedById = memoize((records: readonly PlanRecord[]) => sortedByText(records, ({ plan }) => plan.id));

const openAmong = memoize((records: Plans | readonly PlanRecord[]) =>
  sortedById([...records.values()].filter(({ status }) => status === 'proposed' || isUnderWay(status))),
);

const byName = memoize((plans: Plans) =>
  Map.groupBy(plans.values(), ({ plan }): string | null => volumeOf(plan.goal)),
);

const byVolume = memoize((plans: Plans): ReadonlyMap<string, readonly PlanRecord[]> => {
  const groups = new Map<string, PlanRecord[]>();
  for (const record of plans.values()) {
    for (const { volumeId } of volumesOf(record.plan.goal)) {
      const group = groups.get(volumeId) ?? [];
      if (group.at(-1) !== record) group.push(record);
      groups.set(volumeId, group);
    }
  }
  return groups;
});
