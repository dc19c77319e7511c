// Which hosts an installation takes, and which names reach ssh.
import { expect, test } from 'vitest';
import {
  destinationOf,
  type KnownServer,
  outdatedHosts,
  peersWithoutAgent,
  withoutJoined,
} from '../../../../coordinator/cli/install/choose-hosts.ts';
import { runMortar } from '../run-mortar.ts';

/** The UUID of each is its number. */
function server(number: number, agentVersion: string, peers: Record<number, string[]>, hasGlusterd = true) {
  const peerList = Object.entries(peers).map(([uuid, hostNames]) => ({ uuid, hostNames }));
  return {
    name: `gluster${number}`,
    agentVersion,
    peerUuid: hasGlusterd ? `${number}` : null,
    peerList,
  } as KnownServer;
}

test('members without an agent are named once, as their peers know them', () => {
  const others = { 3: ['gluster3'], 4: ['10.0.0.4', 'san4'] };
  const servers = [
    server(1, '2', { 2: ['10.0.0.2'], ...others }),
    server(2, '2', { 1: ['10.0.0.1'], ...others }),
    server(3, '2', {}, false),
  ];
  expect(peersWithoutAgent(servers)).toEqual(['10.0.0.4']);
});

test('outdated hosts are reached by a name that their peers use, except this host', () => {
  const servers = [
    server(1, '1', { 2: ['10.0.0.2'], 3: ['10.0.0.3', 'gluster3'] }),
    server(2, '1', { 1: ['10.0.0.1'] }),
    server(3, '1', {}),
    server(4, '2', {}),
    { name: 'web1', agentVersion: '1' } as KnownServer,
  ];
  expect(outdatedHosts(servers, '2', 'gluster1')).toEqual(['gluster1', '10.0.0.2', 'gluster3', 'web1']);
});

test('hosts that have joined need no token, by whichever name', () => {
  const servers = [server(1, '1', { 2: ['10.0.0.2'], 3: ['10.0.0.3'] }), server(2, '1', {})];
  const hosts = ['admin@Gluster1', '10.0.0.2', '10.0.0.3', 'gluster4'];
  expect(withoutJoined(hosts, servers)).toEqual(['10.0.0.3', 'gluster4']);
});

test.each([
  ['gluster2.example.org', undefined, 'gluster2.example.org'],
  ['fd00::2', 'admin', 'admin@fd00::2'],
  ['root@10.0.0.2', 'admin', 'root@10.0.0.2'],
])('%s with the user %s is %s for ssh', (host, user, destination) => {
  expect(destinationOf(host, user)).toBe(destination);
});

test.each([
  [['--', 'gluster2', '-v']],
  [['admin@-v']],
  [['gluster2', '--user=-v']],
  [['--user', 'a b']],
  [['gluster2:22']],
  [['gluster2,gluster3']],
  [['']],
])('mortar server install %j is refused before anything starts', async (words) => {
  expect(await runMortar(['server', 'install', ...words])).toEqual({
    code: 1,
    stdout: '',
    stderr: expect.stringMatching(/^mortar: invalid host ".*": expected HOST or USER@HOST/),
  });
});
