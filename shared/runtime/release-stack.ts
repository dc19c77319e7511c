// The resources that a daemon has to release, in reverse order. A resource that is deferred after the release has begun is released at
// once, so a start interrupted by SIGTERM leaves nothing behind.
import { describeError, MortarError } from '../lib/errors.ts';
import { systemClock, withinLimit } from './clock.ts';

/** Half of the 10 s for the whole daemon, so one hanging part leaves time for the others. */
const defaultLimitMs = 5_000;

interface Entry {
  name: string;
  release: () => unknown;
  limitMs: number;
}

export class ReleaseStack {
  readonly #entries: Entry[] = [];
  #isReleased = false;
  readonly #lateErrors: MortarError[] = [];

  /** Registers the release of `name`. `release` may be asynchronous, and has a time limit of `limitMs`. */
  defer(name: string, release: Entry['release'], limitMs: number = defaultLimitMs): void {
    const entry = { name, release, limitMs };
    if (!this.#isReleased) this.#entries.push(entry);
    else void releaseOne(entry).then((error) => error && this.#lateErrors.push(error));
  }

  /**
   * Releases everything, newest first, each part within its time limit. Returns the errors in that order. A part that fails or hangs does
   * not prevent the release of the others. A second call does nothing.
   */
  async release(): Promise<MortarError[]> {
    // Otherwise it would take parts from a first call in progress, which could then end before they are released.
    if (this.#isReleased) return this.#lateErrors.splice(0);
    this.#isReleased = true;
    const errors: MortarError[] = [];
    for (let entry = this.#entries.pop(); entry; entry = this.#entries.pop()) {
      const error = await releaseOne(entry);
      if (error) errors.push(error);
    }
    return [...errors, ...this.#lateErrors.splice(0)];
  }
}

async function releaseOne({ name, release, limitMs }: Entry): Promise<MortarError | null> {
  const tooLate = () => new MortarError('internal', `took longer than ${limitMs}ms`);
  try {
    await withinLimit(systemClock, limitMs, release, tooLate);
    return null;
  } catch (error) {
    return new MortarError('internal', `${name} was not released: ${describeError(error)}`);
  }
}
