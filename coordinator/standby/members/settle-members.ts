// Completes additions and removals. A request only saves a status, and the leader of the moment does the rest: etcd first, keys and list last. So
// each step can be repeated after a crash, and a leader is removed by its successor.
import { present } from '../../../shared/lib/assert.ts';
import { didYouMean } from '../../../shared/lib/did-you-mean.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { GroupMember } from '../../core/cluster/coordinator-group.ts';
import type { Coordinator } from '../../store/group.ts';
import { etcdPeerUrl } from '../etcd-server.ts';
import type { OwnMember } from '../own-member.ts';
import { keepApiOpen } from '../settings/own-api.ts';
import { greetPeer } from './database-copies.ts';
import type { EtcdMembers } from './etcd-members.ts';
import { type GroupHost, groupEntry } from './group-host.ts';
import { isValidFor, whyNotRemoved } from './member-rules.ts';
import { renewKeys } from './renew-keys.ts';

export function beginRemoval(
  host: GroupHost,
  { name, who }: { name: string; who: string },
  seen: readonly GroupMember[],
): Coordinator {
  const all = host.store.group.coordinators();
  const found = all.find((each) => each.name === name);
  if (found === undefined) {
    const hint =
      all.length === 0
        ? ': this is a single coordinator'
        : didYouMean(
            name,
            all.map((each) => each.name),
          );
    throw new MortarError('not-found', `there is no coordinator ${name} to remove${hint}`);
  }
  const refusal = whyNotRemoved(found, all, seen);
  if (refusal !== null) throw new MortarError('conflict', refusal);
  setStatus(host, found, 'leaving', `is being removed by ${who}`);
  return { ...found, status: 'leaving' };
}

/** Does the next step, if there is one. Rejects with MortarError while etcd or the new member is not ready for it. */
export async function settleMembers(host: GroupHost, member: OwnMember, etcd: EtcdMembers): Promise<void> {
  const { store, clock } = host;
  const all = member.coordinators();
  const leaving = all.filter(({ status }) => status === 'leaving');
  const next =
    leaving.find(({ fingerprint }) => !store.group.hasEnded(fingerprint)) ??
    all.find(({ status }) => status === 'joining');
  if (next === undefined) return leaving.length === 0 ? undefined : renewKeys(host, member, leaving);
  if (next.status === 'leaving' && next.name === member.self.name)
    return host.restart('another one has to remove it');
  const inEtcd = (await etcd.list()).find(({ peerURLs }) => peerURLs.includes(etcdPeerUrl(next)));
  if (next.status === 'leaving') {
    if (inEtcd !== undefined) await etcd.remove(inEtcd);
    return store.group.noteEnd(next.fingerprint);
  }
  if (inEtcd === undefined || inEtcd.isLearner === true) {
    const isAwaited = store.group
      .tokens()
      .some((each) => each.usedBy !== null && isValidFor(each, next, clock.now()));
    if (!isAwaited) return setStatus(host, next, 'leaving', 'did not join before its token expired');
    if (inEtcd === undefined) return;
    await greetPeer(next, member.tls);
    await etcd.promote(inEtcd);
  }
  await keepApiOpen(host.config.state_directory);
  setStatus(host, next, 'member', 'has joined');
}

/** Its token ends first, so that can never be used twice. */
function setStatus(host: GroupHost, { name }: Coordinator, status: 'member' | 'leaving', what: string): void {
  const { group } = host.store;
  const tokens = group.tokens().filter(({ usedBy }) => usedBy?.name !== name);
  if (tokens.length < group.tokens().length) group.saveTokens(tokens);
  const coordinators = group.coordinators().map((each) => (each.name === name ? { ...each, status } : each));
  group.save(
    { ...present(group.load(), 'the group'), coordinators },
    groupEntry(host, `the coordinator ${name} ${what}`),
  );
}
