// Waits for a program that is starting.
import { type Clock, wait } from '../../../shared/runtime/clock.ts';

const limitMs = 60_000;
const pauseMs = 500;

/** Returns the first result of `attempt`. Throws an error that is not `isPassing` at once, and the last one after a minute. */
export async function keepTrying<T>(
  clock: Clock,
  attempt: () => Promise<T>,
  isPassing: (error: unknown) => boolean = () => true,
): Promise<T> {
  const endsAt = clock.elapsed() + limitMs;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (!isPassing(error) || clock.elapsed() >= endsAt) throw error;
    }
    await wait(clock, pauseMs);
  }
}
