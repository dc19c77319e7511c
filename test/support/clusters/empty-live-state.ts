// The live state of a coordinator that has not received any reports.
import { soundCondition } from '../../../coordinator/core/cluster/own-condition.ts';
import { createLiveState, type LiveState } from '../../../coordinator/loop/live-state.ts';
import { defaultClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';

/** `start` sets initial values. */
export function emptyLiveState(start: Partial<Parameters<typeof createLiveState>[0]> = {}): LiveState {
  return createLiveState({
    epoch: 1,
    policies: new Map(),
    intent: defaultClusterIntent,
    declaration: null,
    configurations: new Map(),
    plans: new Map(),
    outbox: [],
    steadySince: () => 0,
    outcomes: new Map(),
    reports: [],
    histories: () => new Map(),
    dropped: () => [],
    notified: () => [],
    own: () => soundCondition,
    ...start,
  });
}
