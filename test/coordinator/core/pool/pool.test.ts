// Who belongs to a volume's pool, and who is not a connected member of it, by what each glusterd lists.
import { expect, test } from 'vitest';
import type { Cluster, ClusterServer, ClusterVolume } from '../../../../coordinator/core/cluster/cluster.ts';
import { describeDisconnected, findDisconnected } from '../../../../coordinator/core/pool/disconnected.ts';
import { poolOf } from '../../../../coordinator/core/pool/pool.ts';
import type { PeerUuid, ServerName } from '../../../../shared/model/names.ts';
import type { Gluster, Peer } from '../../../../shared/model/report/gluster.ts';

/** `b`: a connected member; `!b`: disconnected; `?b`: connected and not a member. A name by which a peer is known: `b=10.0.0.2`. */
function peerOf(text: string): Peer {
  const [uuid = '', name] = text.replace(/^[!?]/, '').split('=');
  return {
    ...{ uuid: uuid as PeerUuid, hostNames: name === undefined ? [uuid] : [name] },
    ...{ isConnected: !text.startsWith('!'), isMember: !text.startsWith('?'), state: 'Peer Rejected' },
  };
}

/** Servers by name, which is their peer UUID too, with the peers that they list; `~` before the name: silent. */
function poolFor(lists: Record<string, readonly string[]>) {
  const servers = Object.entries(lists).map(([key, peers]) => {
    const name = key.replace('~', '') as ServerName;
    const gluster = { uuid: name as string as PeerUuid, peers: peers.map(peerOf) } as unknown as Gluster;
    return { name, isFresh: key === name, gluster, state: { report: {} } } as ClusterServer;
  });
  const knownBy = servers.map(({ name }) => name);
  const volume = { knownBy } as unknown as ClusterVolume;
  return poolOf({ servers } as unknown as Cluster, volume);
}

test.each([
  [
    'who lists each other is a pool, whatever the order',
    { b: ['c', 'a'], a: ['b', 'c'], c: ['a', 'b'] },
    'a b c',
  ],
  [
    'a peer without an agent has the smallest of its names',
    { a: ['b', 'x=ten'], b: ['x=nine', 'a'] },
    'a b nine',
  ],
  ['what only one lists belongs to it too', { a: ['b'], b: ['a', 'c'] }, 'a b c'],
  ['a silent server is not asked whom it lists', { a: ['b'], '~b': ['a', 'c'] }, 'a b'],
])('%s', (_, lists, names) => {
  expect(
    poolFor(lists)
      .map(({ name }) => name)
      .join(' '),
  ).toBe(names);
});

test.each([
  ['no server where all see all', { a: ['b', 'c'], b: ['c', 'a'], c: ['a', 'b'] }, {}],
  [
    'both sides of a connection that one does not see',
    { a: ['b', 'c'], b: ['!a', 'c'], c: ['a', 'b'] },
    { a: 'b sees a as disconnected', b: 'b sees a as disconnected' },
  ],
  [
    'a peer that is connected and no member',
    { a: ['?b', 'c'], b: ['a', 'c'], c: ['a', 'b'] },
    { a: 'a sees b as "Peer Rejected"', b: 'a sees b as "Peer Rejected"' },
  ],
  [
    'who is not on a list',
    { a: ['b', 'c'], b: ['a', 'c'], c: ['a'] },
    { b: 'c does not have b in its pool', c: 'c does not have b in its pool' },
  ],
  [
    'by the first of the others, and by what that one says before what is said of it',
    { a: ['!b', '!c'], b: ['!a', 'c'], c: ['a', '!b'] },
    { a: 'b sees a as disconnected', b: 'a sees b as disconnected', c: 'a sees c as disconnected' },
  ],
  ['no server by what a silent server said', { a: ['b'], '~b': ['!a'] }, {}],
  ['no server that the same list shows as connected after all', { a: ['!b', 'b'], b: ['a'] }, {}],
])('not connected is: %s', (_, lists, problems) => {
  expect(Object.fromEntries(findDisconnected(poolFor(lists)))).toEqual(problems);
});

test.each([
  [{ a: ['b', '!c'], b: ['a', '!c'], '~c': ['a', 'b'] }, ['a and b see c as disconnected']],
  [{ a: ['b', '!c'], b: ['a', '?c'], '~c': [] }, ['a sees c as disconnected', 'b sees c as "Peer Rejected"']],
  [{ a: ['b', 'c', 'd'], b: ['a', 'c'], c: ['a', 'b'] }, ['b and c do not have d in their pool']],
])('members that see a peer in the same way share one sentence: %j', (lists, sentences) => {
  expect(describeDisconnected(poolFor(lists))).toEqual(sentences);
});
