// The shared log in memory. change-log.test.ts holds it to the same contract as the one in etcd.
import {
  type ChangeLog,
  type LogEntry,
  leaseMs,
  type Progress,
} from '../../../coordinator/standby/change-log.ts';
import { trustedMs } from '../../../coordinator/standby/lease-cells.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';

export interface LogFaults {
  /** Whether the process reaches no majority. */
  isCutOff?: () => boolean;
  /** Whether the answer to this append is lost, although the entry is in the log. */
  losesAnswer?: () => boolean;
}

export type MemoryLog = ReturnType<typeof createMemoryLog>;

export function createMemoryLog({ elapsed }: Pick<Clock, 'elapsed'>) {
  let identity: string | null = null;
  let head = 0;
  let entries: LogEntry[] = [];
  let newest: { name: string; renewedAt: number } | null = null;
  const members = new Map<string, { progress: Progress; onlineUntil: number }>();
  const leader = () => (newest !== null && elapsed() < newest.renewedAt + leaseMs ? newest : null);

  /** The access of one process. */
  function open(name: string, { isCutOff, losesAnswer }: LogFaults = {}): ChangeLog {
    let own: typeof newest = null;
    const isLeader = () => own !== null && own === leader() && !isCutOff?.();
    async function ask<T>(answer: () => T): Promise<T> {
      if (isCutOff?.()) throw new MortarError('no-leader', 'etcd did not answer in time');
      return answer();
    }
    return {
      look: () =>
        ask(() => ({
          ...{ identity, head, leader: leader()?.name ?? null },
          members: new Map(
            [...members].map(([each, { progress, onlineUntil }]) => [
              each,
              { ...progress, isOnline: elapsed() < onlineUntil },
            ]),
          ),
        })),
      readAfter: (number) => ask(() => entries.filter((entry) => entry.number > number).slice(0, 20)),
      announce: (progress) =>
        ask(() => void members.set(name, { progress, onlineUntil: elapsed() + leaseMs })),
      campaign: (wanted, applied) =>
        ask(() => {
          if (applied === 0) identity ??= wanted;
          if (leader() !== null || identity !== wanted || head !== applied) return false;
          own = { name, renewedAt: elapsed() };
          newest = own;
          return true;
        }),
      holdsLease() {
        if (own !== null && isLeader()) own.renewedAt = elapsed();
        return own !== null && elapsed() < own.renewedAt + trustedMs;
      },
      append(entry) {
        if (!isLeader() || entry.number !== head + 1) return false;
        entries.push(entry);
        head = entry.number;
        return !losesAnswer?.();
      },
      trim: (number) =>
        ask(() => {
          entries = entries.filter((entry) => entry.number > number);
        }),
      async leave() {
        if (isLeader()) newest = null;
        own = null;
        const member = members.get(name);
        if (member !== undefined && !isCutOff?.()) member.onlineUntil = 0;
      },
    };
  }

  return {
    open,
    /** Ends the lease without the knowledge of its holder. */
    revoke(): void {
      newest = null;
    },
  };
}
