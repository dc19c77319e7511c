// The memory that the main thread shares with the worker of the lease. Messages would not reach a main thread that is busy or waiting.
import { type LogEntry, leaseMs } from './change-log.ts';

export interface HeldLease {
  readonly id: string;
  /** The revision of etcd at which this coordinator became the leader. */
  readonly fence: string;
}

export type LeaseRequest =
  | { readonly kind: 'hold'; readonly lease: HeldLease }
  | { readonly kind: 'append'; readonly entry: LogEntry; readonly endsAt: number };

/** The rest of the lease is the margin for a message that is being sent, and for clocks of different speed. */
export const trustedMs = 0.8 * leaseMs;
/** A main thread that is silent for longer is stuck, and must lose the lease. */
const longestSilenceMs = 20_000;

const [validUntil, aliveAt, answer] = [0, 1, 2];
const [pending, appended, notAppended] = [0n, 1n, 2n];

/** Unlike `performance.now`, it has the same origin in all threads. */
export function monotonicMs(): number {
  return Number(process.hrtime.bigint() / 1_000_000n);
}

export function createLeaseCells(memory = new SharedArrayBuffer(3 * BigInt64Array.BYTES_PER_ELEMENT)) {
  const cells = new BigInt64Array(memory);
  const read = (cell: number): number => Number(Atomics.load(cells, cell));
  const write = (cell: number, value: number | bigint): void =>
    void Atomics.store(cells, cell, BigInt(value));
  return {
    memory,
    isValid: (): boolean => monotonicMs() < read(validUntil),
    /** Counts from the request, because etcd may have renewed the lease at any time since. */
    renewedAt: (askedAt: number): void => write(validUntil, Math.max(read(validUntil), askedAt + trustedMs)),
    end: (): void => write(validUntil, 0),
    showLife: (): void => write(aliveAt, monotonicMs()),
    hasShownLife: (): boolean => monotonicMs() - read(aliveAt) < longestSilenceMs,
    /** Calls `ask`, and blocks this thread until the other one answers. False after `limitMs`. */
    awaitAnswer(ask: () => void, limitMs: number): boolean {
      write(answer, pending);
      ask();
      const endsAt = monotonicMs() + limitMs;
      // The notification of the previous answer may arrive only now.
      while (Atomics.wait(cells, answer, pending, endsAt - monotonicMs()) === 'ok');
      return Atomics.load(cells, answer) === appended;
    },
    answer(isAppended: boolean): void {
      write(answer, isAppended ? appended : notAppended);
      Atomics.notify(cells, answer);
    },
  };
}
