// An election with nothing but etcd: a key with a lease as long as Mortar's, in the etcd of a running group.
import { leaseMs } from '../../../coordinator/standby/change-log.ts';
import {
  type CallEtcd,
  connectEtcd,
  type RangeAnswer,
  type TransactionAnswer,
} from '../../../coordinator/standby/etcd-client.ts';
import { isAbsent, keyRange, put } from '../../../coordinator/standby/etcd-keys.ts';
import { readMember } from '../../../coordinator/standby/own-member.ts';
import { readMemberFile } from '../../../coordinator/store/group.ts';
import { present } from '../../../shared/lib/assert.ts';
import type { GroupHost } from '../../support/standby/coordinator-group.ts';

interface Status {
  readonly header: { readonly member_id: string };
  readonly leader?: string;
}

export async function etcdOf({ stateDirectory, ports }: GroupHost): Promise<CallEtcd> {
  const file = present(readMemberFile(stateDirectory), 'the file of a member');
  const { tls } = await readMember(stateDirectory, file, () => []);
  return connectEtcd({ url: `https://127.0.0.1:${ports.etcdClient}`, ...tls });
}

/** Returns whether `key` was free, and so is the caller's for one lease. */
export async function campaign(call: CallEtcd, key: string): Promise<boolean> {
  if ((await call<RangeAnswer>('kv/range', keyRange(key))).kvs !== undefined) return false;
  const { ID } = await call<{ ID: string }>('lease/grant', { TTL: leaseMs / 1000 });
  const answer = await call<TransactionAnswer>('kv/txn', {
    compare: [isAbsent(key)],
    success: [put(key, '', ID)],
  });
  return answer.succeeded === true;
}

/** Makes the etcd of `target` the leader of those on `hosts`. */
export async function moveEtcdLeader(hosts: readonly GroupHost[], target: GroupHost): Promise<void> {
  const [own, all] = [await etcdOf(target), await Promise.all(hosts.map(etcdOf))];
  await target.until(`etcd on ${target.name} to lead`, async () => {
    const { header, leader } = await own<Status>('maintenance/status', {});
    if (leader === header.member_id) return true;
    // Only the current leader accepts it.
    await Promise.any(
      all.map((call) => call('maintenance/transfer-leadership', { targetID: header.member_id })),
    );
    return false;
  });
}
