// One coordinator of a group. It applies the shared log to its database, and takes over when there is no leader and it has every entry. It
// leads until its process ends: a leader that may have lost the lease, or does not know the result of a write, exits and returns as a follower.
import { isDeepStrictEqual } from 'node:util';
import { present } from '../../shared/lib/assert.ts';
import { describeError, errorCodeOf, MortarError } from '../../shared/lib/errors.ts';
import { version } from '../../shared/lib/version.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { createPeriodic } from '../../shared/runtime/periodic.ts';
import type { ApiPort, CoordinatorGroup, GroupMember } from '../core/cluster/coordinator-group.ts';
import type { Leadership, LeadershipEvents } from '../loop/leadership.ts';
import type { Store } from '../store/open-store.ts';
import type { LogPosition } from '../store/writes.ts';
import { type ChangeLog, type LogEntry, type LogState, leaseMs } from './change-log.ts';
import type { CommonSettings } from './common-settings.ts';
import { describeMembers, hasOlderCandidate, lastUnneeded } from './group-rules.ts';
import { decodeEntry, encodeEntry, newestFormat } from './log-entries.ts';

export interface ReplicaEdges {
  readonly name: string;
  /** All coordinators of the group, including this one. */
  readonly names: () => readonly string[];
  /** True while this coordinator is being removed. It does not take over then. */
  readonly isLeaving?: () => boolean;
  readonly settings?: () => CommonSettings;
  readonly api?: () => ApiPort | undefined;
  /** True while etcd refuses all writes for lack of space. */
  readonly isFull?: () => boolean;
  readonly changeLog: ChangeLog;
  readonly store: Pick<Store, 'sharedLog'>;
  readonly clock: Clock;
  readonly log: Log;
  /** Must end the process at once. */
  readonly onDeposed: (error: unknown) => never;
  /** Called at each look while the log cannot bring the database up to date. It must be replaced by a copy of the leader's. */
  readonly onOutdated: (leader: string) => void;
}

const lookEveryMs = 500;
/** Each deletion is a write to the disks of etcd. */
const trimmedAtOnce = 100;

export function createReplica(edges: ReplicaEdges): Leadership {
  const { name, names, changeLog, store, clock, log, onDeposed } = edges;
  const position = (): LogPosition => present(store.sharedLog.position(), 'the position in the log');
  let role: 'follower' | 'leader' | 'stopped' = 'follower';
  let group = groupIn(null, []);
  let trimmed = 0;
  /** Since when the lease is free, on the monotonic clock. */
  let vacantSince: number | null = null;

  store.sharedLog.attach({
    isLeading,
    append(number, write) {
      if (!changeLog.append({ number, bytes: encodeEntry(write) })) depose('no majority confirmed a change');
    },
    abandon: onDeposed,
  });

  function depose(why: string): never {
    role = 'stopped';
    return onDeposed(new MortarError('no-leader', why));
  }

  function isLeading(): boolean {
    if (role === 'leader' && !changeLog.holdsLease()) depose('the lease may have ended');
    return role === 'leader';
  }

  function groupIn(state: LogState | null, before: readonly GroupMember[]): CoordinatorGroup {
    // The lease of this coordinator's previous process is of no use.
    const other = state === null || state.leader === name ? null : state.leader;
    const isFull = edges.isFull?.() ?? false;
    const leader = role === 'leader' ? name : other;
    return {
      self: name,
      leader,
      hasMajority: state !== null,
      // Without leases, all would seem offline.
      members: describeMembers(isFull ? null : state, names(), before),
      ...(isFull && { isFull }),
    };
  }

  function show(state: LogState | null, events: LeadershipEvents): void {
    const next = groupIn(state, group.members);
    if (isDeepStrictEqual(next, group)) return;
    if (next.leader !== group.leader)
      log.info({ leader: next.leader }, `${next.leader ?? 'no coordinator'} leads`);
    group = next;
    events.onChange();
  }

  function announce(problem: string | null, warning: string | null = null): Promise<void> {
    const { applied } = position();
    return changeLog.announce({
      version,
      format: newestFormat,
      applied,
      problem,
      ...(warning !== null && { warning }),
      settings: edges.settings?.(),
      api: edges.api?.(),
    });
  }

  async function look(events: LeadershipEvents): Promise<void> {
    try {
      const state = await changeLog.look();
      if (role === 'stopped') return;
      show(state, events);
      await (isLeading() ? lead(state) : follow(state, events));
    } catch (error) {
      if (errorCodeOf(error) !== 'no-leader') throw error;
      // A valid lease proves a recent majority.
      if (role === 'stopped' || isLeading()) return;
      if (group.hasMajority)
        log.warn({ error: describeError(error) }, 'no majority of the coordinators answers');
      show(null, events);
    }
  }

  async function lead(state: LogState): Promise<void> {
    // The monotonic clock of a suspended machine stands still.
    if (state.leader !== name) depose('the lease has ended');
    await announce(null);
    const unneeded = lastUnneeded(state, names());
    if (unneeded - trimmed < trimmedAtOnce) return;
    await changeLog.trim(unneeded);
    trimmed = unneeded;
  }

  async function follow(state: LogState, events: LeadershipEvents): Promise<void> {
    const problem = await catchUp(state);
    if (edges.isFull?.()) return;
    await announce(problem, group.leader === null ? null : events.warning());
    vacantSince = state.leader === null ? (vacantSince ?? clock.elapsed()) : null;
    if (problem !== null || vacantSince === null || !names().includes(name) || edges.isLeaving?.()) return;
    if (hasOlderCandidate(state, newestFormat) && clock.elapsed() - vacantSince < leaseMs) return;
    const { identity, applied } = position();
    if (role !== 'follower' || !(await changeLog.campaign(identity, applied)) || role !== 'follower') return;
    // Nothing may run in between: a request would be decided on the old memory, and saved.
    role = 'leader';
    events.onLead();
    show(state, events);
  }

  /** Returns why the database cannot get all entries of `state`; null if it has them. */
  async function catchUp({ identity, head, leader }: LogState): Promise<string | null> {
    const outdated = (why: string): string => {
      if (leader !== null && leader !== name) edges.onOutdated(leader);
      return why;
    };
    const own = position();
    if ((identity ?? own.identity) !== own.identity || own.applied > head)
      return outdated('its database does not belong to the log in etcd');
    while (position().applied < head) {
      const entries = await changeLog.readAfter(position().applied);
      if (entries[0]?.number !== position().applied + 1)
        return outdated('it has missed changes that etcd no longer has');
      const problem = replay(entries);
      if (problem !== null) return problem;
    }
    return null;
  }

  /** Never skips an entry. Returns why it stopped; null if it applied all. */
  function replay(entries: readonly LogEntry[]): string | null {
    if (role === 'stopped') return 'it is stopping';
    try {
      for (const { number, bytes } of entries) store.sharedLog.replay(number, decodeEntry(bytes));
      return null;
    } catch (error) {
      return describeError(error);
    }
  }

  return {
    isLeading,
    group: () => group,
    start(stack, events) {
      const looking = createPeriodic({
        clock,
        periodMs: lookEveryMs,
        task: () => look(events),
        onError(error) {
          if (role !== 'stopped') onDeposed(error);
        },
      });
      looking.start();
      stack.defer('the lease', async () => {
        role = 'stopped';
        await looking.stop();
        await changeLog.leave();
      });
    },
  };
}
