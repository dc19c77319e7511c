// The shared log in etcd. Every read is confirmed by a majority, so a coordinator that is cut off gets errors instead of old answers.
import { type ChangeLog, type LogState, leaseMs, type Progress } from './change-log.ts';
import {
  type CallEtcd,
  connectEtcd,
  type EtcdAccess,
  type RangeAnswer,
  renewLease,
  type TransactionAnswer,
} from './etcd-client.ts';
import { entryKey, hasValue, isAbsent, keyRange, keys, put, valuesIn } from './etcd-keys.ts';
import { startLease } from './lease.ts';
import { monotonicMs } from './lease-cells.ts';

/** Each is a commit on the follower's disk, and has at most 1 MiB. */
const entriesAtOnce = 20;

/** Opens the log for the coordinator `name`. etcd need not be running yet. */
export async function openEtcdLog(name: string, access: EtcdAccess): Promise<ChangeLog> {
  const call = connectEtcd(access);
  const lease = await startLease(access);
  /** The leases of the keys that say that this coordinator leads, and that it is online. */
  let leading: string | null = null;
  let presence: string | null = null;
  let announced: string | null = null;

  const grant = async (): Promise<string> =>
    (await call<{ ID: string }>('lease/grant', { TTL: leaseMs / 1000 })).ID;
  const transact = (compare: object[], success: object[]): Promise<TransactionAnswer> =>
    call('kv/txn', { compare, success });
  const read = async (range: object): Promise<Map<string, Buffer>> =>
    valuesIn(await call<RangeAnswer>('kv/range', range));

  return {
    holdsLease: lease.holdsLease,
    append: lease.append,
    look: async () => stateOf(await read(keyRange(keys.state))),
    async readAfter(number) {
      const entries = await read(keyRange(entryKey(number + 1), entryKey(number + 1 + entriesAtOnce)));
      return [...entries].map(([key, bytes]) => ({ number: Number(key.slice(keys.entries.length)), bytes }));
    },
    async announce(progress) {
      if (presence === null || !(await renewLease(call, presence)))
        [presence, announced] = [await grant(), null];
      // A renewal needs no write to the disks of etcd.
      const text = JSON.stringify(progress);
      if (text === announced) return;
      await transact([], [put(keys.members + name, text), put(keys.online + name, '', presence)]);
      announced = text;
    },
    async campaign(identity, applied) {
      if (applied === 0)
        await transact([isAbsent(keys.identity)], [put(keys.identity, identity), put(keys.head, '0')]);
      const askedAt = monotonicMs();
      const id = await grant();
      const isCurrent = [hasValue(keys.identity, identity), hasValue(keys.head, String(applied))];
      const { succeeded, header } = await transact(
        [isAbsent(keys.leader), ...isCurrent],
        [put(keys.leader, name, id)],
      );
      if (succeeded !== true) return false;
      leading = id;
      lease.hold({ id, fence: header.revision }, askedAt);
      return true;
    },
    trim: (number) => trimEntries(call, number),
    async leave() {
      await lease.stop();
      // Leases that cannot be revoked end within seconds.
      const held = [leading, presence].filter((id) => id !== null);
      await Promise.allSettled(held.map((id) => call('lease/revoke', { ID: id })));
    },
  };
}

/** Deletes the entries up to `number`, and the revisions that still hold them. `limitMs` also waits until their space is free. */
export async function trimEntries(call: CallEtcd, number: number, limitMs?: number): Promise<void> {
  const { header } = await call<TransactionAnswer>(
    'kv/deleterange',
    keyRange(keys.entries, entryKey(number + 1)),
    limitMs,
  );
  // Refused if nothing was written since the last one. After other failures, the next one makes up for it.
  await call('kv/compaction', { revision: header.revision, physical: limitMs !== undefined }, limitMs).catch(
    () => null,
  );
}

function stateOf(values: ReadonlyMap<string, Buffer>): LogState {
  const textOf = (key: string): string | null => values.get(key)?.toString() ?? null;
  const members = [...values]
    .filter(([key]) => key.startsWith(keys.members))
    .map(([key, value]) => {
      const name = key.slice(keys.members.length);
      const progress: Progress = JSON.parse(value.toString());
      return [name, { ...progress, isOnline: values.has(keys.online + name) }] as const;
    });
  return {
    identity: textOf(keys.identity),
    head: Number(textOf(keys.head)),
    leader: textOf(keys.leader),
    members: new Map(members),
  };
}
