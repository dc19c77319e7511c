// A failed delivery whose receiver has said how to go on.
import { MortarError } from '../../shared/lib/errors.ts';

export interface Retry {
  /** The receiver wants no notification for this long, in ms. Null if it has not said how long. */
  readonly pauseMs?: number | null;
  /** The recipients that the next attempt leaves out: they have the notification, or refuse it for good. */
  readonly settled?: readonly string[];
  /** Whether the receiver may have taken it without an answer. */
  readonly mayHaveArrived?: boolean;
}

export class Refusal extends MortarError {
  readonly retry: Retry;

  constructor(message: string, retry: Retry) {
    super('command-failed', message);
    this.retry = retry;
  }
}
