// The members of etcd, by the URL of their peer port. etcd itself refuses a change that would cost its majority, and any change within five
// seconds after a member has connected.
import { connectEtcd, type EtcdAccess } from '../etcd-client.ts';

export interface EtcdMember {
  readonly ID: string;
  readonly peerURLs: readonly string[];
  readonly isLearner?: boolean;
}

export type EtcdMembers = ReturnType<typeof etcdMembers>;

/** All calls reject with MortarError('no-leader'). */
export function etcdMembers(access: EtcdAccess) {
  const call = connectEtcd(access);
  const remove = ({ ID }: EtcdMember): Promise<unknown> => call('cluster/member/remove', { ID });
  const list = async (): Promise<EtcdMember[]> =>
    (await call<{ members: EtcdMember[] }>('cluster/member/list', {})).members;
  return {
    list,
    remove,
    /** A learner has no vote, so it costs no majority if it never starts. It replaces an earlier one: etcd allows only one. */
    async addLearner(url: string): Promise<void> {
      for (const each of await list()) if (each.isLearner === true) await remove(each);
      await call('cluster/member/add', { peerURLs: [url], isLearner: true });
    },
    /** Rejects until the learner has caught up. */
    promote: ({ ID }: EtcdMember): Promise<unknown> => call('cluster/member/promote', { ID }),
  };
}
