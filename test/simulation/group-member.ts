// One coordinator of a simulated group: its machine, its own database, and its slow and unreliable way to the shared log.
import type { Leadership } from '../../coordinator/loop/leadership.ts';
import type { ChangeLog, LogEntry } from '../../coordinator/standby/change-log.ts';
import { createReplica } from '../../coordinator/standby/replica.ts';
import type { Store } from '../../coordinator/store/open-store.ts';
import { describeError, errorCodeOf, MortarError } from '../../shared/lib/errors.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { MemoryLog } from '../support/standby/memory-log.ts';
import { fullDisk } from './gated-store.ts';
import type { History } from './history.ts';
import { Killed, type Machine, type SimulatedProcess } from './process.ts';
import type { Random } from './random.ts';
import type { Supervisor } from './supervisor.ts';

/** SQLite may notice a full disk only at the commit, when the entry is already in the log. */
export type Trouble = 'off' | 'isolated' | 'slow' | 'full' | 'full-at-commit';

export interface Member {
  readonly machine: Machine;
  readonly supervisor: Supervisor;
  readonly store: Store;
  /** A trouble is listed once for each fault that causes it. */
  readonly troubles: Trouble[];
}

export interface MemberEdges {
  readonly members: readonly Member[];
  readonly shared: MemoryLog;
  readonly history: History;
  readonly random: Random;
  readonly log: Log;
  readonly onElected: () => void;
  /** Called before each append, also one that the log refuses. */
  readonly onWrite: () => void;
  /** Called for each new entry of the log. Returns whether its writer gets the answer. */
  readonly onAppended: (entry: LogEntry) => boolean;
}

/** As in etcd-client.ts. */
const timeoutMs = 2_000;

export function suffers({ troubles }: Member, ...kinds: Trouble[]): boolean {
  return kinds.some((kind) => troubles.includes(kind));
}

/** Creates the real replica for one run of `member`. */
export function runReplica(process: SimulatedProcess, member: Member, edges: MemberEdges): Leadership {
  const { sharedLog } = member.store;
  const names = edges.members.map(({ machine }) => machine.name);
  const tellBug = (error: unknown): void => edges.history.tell({ kind: 'bug', process: process.name, error });
  const replay: typeof sharedLog.replay = (number, write) =>
    process.deed('the replay of a save', () => {
      if (suffers(member, 'full', 'full-at-commit')) throw fullDisk();
      sharedLog.replay(number, write);
    });
  return createReplica({
    name: member.machine.name,
    names: () => names,
    changeLog: openLog(process, member, edges),
    store: { sharedLog: { ...sharedLog, replay } },
    clock: process.clock,
    log: edges.log,
    // No run writes as many entries as the log keeps for an offline member.
    onOutdated: () => tellBug(new Error('the log cannot bring the database up to date')),
    onDeposed(error) {
      if (process.isAlive() && errorCodeOf(error) !== 'no-leader') tellBug(error);
      process.kill(`because ${describeError(error)}`);
      throw new Killed(process.name);
    },
  });
}

function openLog(process: SimulatedProcess, member: Member, edges: MemberEdges): ChangeLog {
  const { members, random } = edges;
  const own = edges.shared.open(member.machine.name, { isCutOff });
  const wait = (ms: number): Promise<void> => new Promise((resolve) => process.clock.after(ms, resolve));
  const wayMs = (): number => random.between(0, suffers(member, 'slow') ? timeoutMs / 2 : 3);

  /** The etcd of a host outlives its coordinator, so only hosts count for the majority. */
  function isCutOff(): boolean {
    const connected = members.filter((each) => !suffers(each, 'off', 'isolated'));
    return !process.isAlive() || !connected.includes(member) || connected.length <= members.length / 2;
  }

  /** The answer may be out of date when it arrives, or get lost after the call has had its effect. */
  async function ask<T>(what: string, call: () => Promise<T>): Promise<T> {
    if (!isCutOff()) {
      const answer = await process.slowDeed(what, call);
      await wait(wayMs());
      if (!isCutOff()) return answer;
    }
    await wait(timeoutMs);
    throw new MortarError('no-leader', 'etcd did not answer in time');
  }

  return {
    ...own,
    look: () => ask('', own.look),
    readAfter: (number) => ask('', () => own.readAfter(number)),
    announce: (progress) => ask('', () => own.announce(progress)),
    trim: (number) => ask('the trimming of the log', () => own.trim(number)),
    campaign: (identity, applied) =>
      ask('a campaign', async () => {
        const isElected = await own.campaign(identity, applied);
        if (isElected) edges.onElected();
        return isElected;
      }),
    append: (entry) =>
      process.deed('the append of a save', () => {
        edges.onWrite();
        // A failed commit ends the process, as a lost answer does.
        return own.append(entry) && edges.onAppended(entry) && !suffers(member, 'full-at-commit');
      }),
  };
}
