// Runs only one look of a kind at a time and shares its result. A look that hangs on a failed disk cannot be cancelled, and more of them
// would use up the threads that orders need.
import { MortarError } from '../../../shared/lib/errors.ts';
import { type Clock, withinLimit } from '../../../shared/runtime/clock.ts';

/** Slightly shorter than the agent's timeout, so the agent receives the reason. */
const lookLimitMs = 28_000;

/**
 * Returns `look`, shared by all callers while it runs. Throws MortarError('command-timed-out') 28 s after its start. Later callers get the
 * error at once until the look has ended, because its result may be outdated by then.
 */
export function shareLook<T>(name: string, look: () => Promise<T>, clock: Clock): () => Promise<T> {
  let underWay: Promise<T> | null = null;
  const work = () =>
    Promise.try(look).finally(() => {
      underWay = null;
    });
  const tooLate = () =>
    new MortarError('command-timed-out', `collecting ${name} took longer than ${lookLimitMs / 1000}s`);
  return () => {
    underWay ??= withinLimit(clock, lookLimitMs, work, tooLate);
    return underWay;
  };
}
