// Builds the coordinator's history from individual samples.
import { addSample, type History, noHistory } from '../../../coordinator/core/forecast/fold-history.ts';
import type { Sample } from '../../../coordinator/core/forecast/sample.ts';

/** Returns the history of `samples`, which are ordered from oldest to newest. */
export function historyOf(samples: readonly Sample[]): History {
  return samples.reduce((history, sample) => addSample(history, sample).history, noHistory);
}
