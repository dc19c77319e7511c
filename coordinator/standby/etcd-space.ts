// Keeps the database of this host's etcd small. Its file only shrinks in a defragmentation, and at its quota etcd raises the alarm NOSPACE, under which no
// member grants a lease or accepts a write. Every coordinator does this for its own etcd, because there may be no leader.
import { backoffMs } from '../../shared/lib/backoff.ts';
import { errorCodeOf } from '../../shared/lib/errors.ts';
import { minuteMs } from '../../shared/lib/time.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { LogPosition } from '../store/writes.ts';
import type { ChangeLog, LogState } from './change-log.ts';
import type { CallEtcd } from './etcd-client.ts';
import { keyRange, keys, put } from './etcd-keys.ts';
import { trimEntries } from './etcd-log.ts';
import { isUsable, parseEtcdVersion } from './etcd-version.ts';
import { lastUnneeded } from './group-rules.ts';
import { mostEntryBytes } from './log-entries.ts';

interface Status {
  readonly version: string;
  readonly dbSize?: string;
  readonly dbSizeInUse?: string;
  /** Has the alarms of all members. */
  readonly errors?: readonly string[];
}

export interface EtcdSpace {
  /** Whether the alarm was on at the last look. */
  isFull(): boolean;
  /** Looks once, and does what is due. */
  tend(): Promise<void>;
}

interface SpaceEdges {
  readonly call: CallEtcd;
  readonly changeLog: Pick<ChangeLog, 'look'>;
  readonly names: () => readonly string[];
  /** Asks a coordinator itself; null without an answer. */
  readonly positionOf: (name: string) => Promise<LogPosition | null>;
  readonly clock: Pick<Clock, 'elapsed'>;
  readonly log: Log;
}

const mostUnusedBytes = 64 * 1024 ** 2;
/** etcd answers nothing while it copies what is in use. So much takes a fraction of a lease. */
const mostCopiedBytes = 16 * 1024 ** 2;
const workLimitMs = 2 * minuteMs;
/** Under the alarm, it doubles with each attempt, up to the usual one. */
const firstRestMs = { usual: 5 * minuteMs, full: 10_000 };

export function createEtcdSpace({ call, changeLog, names, positionOf, clock, log }: SpaceEdges): EtcdSpace {
  let isFull = false;
  const restMs = { ...firstRestMs };
  const triedAt = { usual: Number.NEGATIVE_INFINITY, full: Number.NEGATIVE_INFINITY };

  function takeTurn(kind: keyof typeof restMs): boolean {
    if (clock.elapsed() - triedAt[kind] < restMs[kind]) return false;
    triedAt[kind] = clock.elapsed();
    restMs[kind] = backoffMs(1, restMs[kind], firstRestMs.usual);
    return true;
  }

  /** Under the alarm, members still apply entries, but cannot write that to etcd. */
  async function lookAndAsk(): Promise<LogState> {
    const positions = new Map(
      await Promise.all(names().map(async (name) => [name, await positionOf(name)] as const)),
    );
    const state = await changeLog.look();
    const members = [...state.members].map(([name, known]) => {
      const own = positions.get(name);
      const fits = own?.identity === state.identity && own.applied <= state.head;
      return [name, fits ? { ...known, applied: own.applied } : known] as const;
    });
    return { ...state, members: new Map(members) };
  }

  async function defragment({ version }: Status): Promise<void> {
    if (isUsable(parseEtcdVersion(version))) await call('maintenance/defragment', {}, workLimitMs);
  }

  async function recover(status: Status): Promise<void> {
    log.warn({ bytes: Number(status.dbSize) }, 'etcd has raised the alarm NOSPACE; freeing its space');
    // A member that lags behind the majority will fetch a copy instead.
    await trimEntries(call, lastUnneeded(await lookAndAsk(), names(), 0), workLimitMs);
    await defragment(status);
    // Also those of other members, which may be gone. One that is still full raises its alarm again.
    const { alarms = [] } = await call<{ alarms?: { alarm: string }[] }>('maintenance/alarm', {
      action: 'GET',
    });
    for (const each of alarms.filter(({ alarm }) => alarm === 'NOSPACE'))
      await call('maintenance/alarm', { ...each, action: 'DEACTIVATE' });
    // Without room for the largest entry, this raises the alarm again, and the finding stays.
    await call('kv/txn', { success: [put(keys.scratch, new Uint8Array(mostEntryBytes))] }, workLimitMs);
    await call('kv/deleterange', keyRange(keys.scratch));
    isFull = false;
    log.info({}, 'etcd accepts writes again');
  }

  async function tend(): Promise<void> {
    const status = await call<Status>('maintenance/status', {}).catch(() => null);
    isFull = status?.errors?.some((each) => each.includes('NOSPACE')) ?? false;
    if (status === null) return;
    const [size, used] = [Number(status.dbSize), Number(status.dbSizeInUse)];
    // Not at once: the attempt of another member ends the alarm for a moment.
    if (!isFull && clock.elapsed() - triedAt.full > 2 * restMs.full) restMs.full = firstRestMs.full;
    if (isFull) {
      if (takeTurn('full')) await recover(status);
    } else if (size - used > mostUnusedBytes && used <= mostCopiedBytes && takeTurn('usual'))
      await defragment(status);
  }

  return {
    isFull: () => isFull,
    tend: () =>
      tend().catch((error: unknown) => {
        if (errorCodeOf(error) !== 'no-leader') throw error;
        log.warn({ error }, 'cannot free the space of etcd');
      }),
  };
}
