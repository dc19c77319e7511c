// Replaces the keys that a removed coordinator has on its disk. etcd and NATS know no revocation of certificates, so the group gets a new
// authority, and trusts the certificates of the remaining members one by one. These stay the same, so members can restart in any order.
import { present } from '../../../shared/lib/assert.ts';
import { generateSigningKeys, nextSigningKeys } from '../../../shared/protocol/signing.ts';
import { type Coordinator, trustedBy } from '../../store/group.ts';
import { makeAuthority } from '../group-certificates.ts';
import type { OwnMember } from '../own-member.ts';
import { greetPeer } from './database-copies.ts';
import { type GroupHost, groupEntry } from './group-host.ts';

/** Whether this process, its etcd and its nats-server still admit a coordinator that is off the list. */
export function hasOldKeys({ store, member }: GroupHost): boolean {
  return member !== null && trustedBy(present(store.group.load(), 'the group')) !== member.tls.ca;
}

/**
 * Ends the removal of `leaving`. Rejects with MortarError while another member is offline, whose etcd would show the new keys to the holder of
 * an old certificate. The group is saved last: a crash before that repeats all, and every member restarts when it sees it.
 */
export async function renewKeys(
  host: GroupHost,
  member: OwnMember,
  leaving: readonly Coordinator[],
): Promise<void> {
  const { store, clock } = host;
  const coordinators = member.coordinators().filter((each) => !leaving.includes(each));
  const pinned = await Promise.all(
    coordinators.map((each) =>
      each.name === member.self.name ? member.tls.cert : greetPeer(each, member.tls),
    ),
  );
  const authority = await makeAuthority();
  const names = leaving.map(({ name }) => name).join(', ');
  store.replaceSigningKeys(nextSigningKeys(store.signingKeys(generateSigningKeys)), {
    ...groupEntry(host, `the keys that ${names} had were replaced`),
    event: 'key-replaced',
  });
  host.authority.replaceKeys?.();
  store.group.save(
    { ...present(store.group.load(), 'the group'), authority, pinned, coordinators },
    groupEntry(host, `the coordinator ${names} was removed`),
  );
  // Servers no longer obey the key of older backups.
  await store.backUp(clock.now());
}
