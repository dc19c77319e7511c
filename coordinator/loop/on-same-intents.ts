// Other requests run between the parts of long work. A change that is based on its result must neither undo nor overlook theirs.

import { atOnce, type Parts } from '../../shared/lib/in-parts.ts';
import { haveSameItems } from '../../shared/lib/memoize.ts';
import type { State } from '../core/cluster/state.ts';
import { runningPlans } from '../core/plans/stored-plans.ts';
import type { RequestEdges } from './request-edges.ts';

/** One other change is common. After more, pauses might keep the work from ever ending. */
const attemptsWithPauses = 2;

/** Repeats `work` until no intent has changed between its start and its end. Newer reports do not count: each order checks them again. */
export function* onSameIntents<T>(live: RequestEdges['live'], work: () => Parts<T>): Parts<T> {
  for (let attempt = 0; attempt < attemptsWithPauses; attempt++) {
    const before = intentsIn(live.view());
    const result = yield* work();
    if (haveSameItems(before, intentsIn(live.view()))) return result;
  }
  return atOnce(work());
}

function intentsIn(state: State): unknown[] {
  const { declaration, intent, shares, shareChanges, policies } = state;
  const running = runningPlans(state).map(({ plan }) => plan.id);
  return [declaration, intent, shares, shareChanges, ...[...policies].flat(), ...running];
}
