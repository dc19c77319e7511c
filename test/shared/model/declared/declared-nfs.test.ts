// What is wrong with declared NFS gateways, each with its place in the file, and how clients mount from them.
import { describe, expect, test } from 'vitest';
import type { DeclaredNfs } from '../../../../shared/model/declared/declared-gateways.ts';
import { nfsMount, nfsProblems } from '../../../../shared/model/declared/declared-nfs.ts';
import type { ShareName } from '../../../../shared/model/share/share.ts';
import { declare } from '../../../support/clusters/declare.ts';

const machines = declare({
  ...{ alpha: '10.0.0.1 g1', beta: '10.0.0.2', gamma: 'fd00::3', 'client:web': '10.0.5.9' },
});
const withNfs = (gateways: string[], address?: string) => {
  const nfs = { gateways, ...(address === undefined ? {} : { address }) } as unknown as DeclaredNfs;
  return { ...machines, nfs };
};

const cases: [string, ReturnType<typeof withNfs>, string[]][] = [
  ['one gateway', withNfs(['alpha']), []],
  ['two with an address', withNfs(['alpha', 'beta'], '10.0.5.100/24'), []],
  [
    'a server that is not declared',
    withNfs(['delta']),
    ['/nfs/gateways/0 no server delta is declared; did you mean beta?'],
  ],
  ['an alias', withNfs(['g1']), ['/nfs/gateways/0 g1 is an alias: the server is alpha']],
  ['one that is named twice', withNfs(['alpha', 'alpha']), ['/nfs/gateways/1 alpha is named twice']],
  [
    'a client',
    withNfs(['web']),
    ['/nfs/gateways/0 web is a client, and a gateway needs glusterd: choose one of the servers'],
  ],
  [
    'no address',
    withNfs(['alpha', 'beta'], '10.0.500.1/24'),
    [
      '/nfs/address 10.0.500.1/24 is not an IPv4 address with the length of its network, such as 10.0.5.100/24',
    ],
  ],
  [
    'the address of a machine',
    withNfs(['alpha', 'beta'], '10.0.5.9/24'),
    [
      '/nfs/address 10.0.5.9 is the address of web: choose an unused one, because it moves between the gateways',
    ],
  ],
  [
    'the address of a network',
    withNfs(['alpha', 'beta'], '10.0.5.0/24'),
    ['/nfs/address 10.0.5.0 is the first or last address of the network 10.0.5.0/24, which no host can have'],
  ],
  [
    'a network of one address',
    withNfs(['alpha', 'beta'], '10.0.5.100/32'),
    [
      '/nfs/address 10.0.5.100 is the first or last address of the network 10.0.5.100, which no host can have',
    ],
  ],
  [
    'an address that cannot move',
    withNfs(['alpha'], '10.0.5.100/24'),
    ['/nfs/address an address that moves needs at least two gateways'],
  ],
  [
    'a gateway of another family',
    withNfs(['alpha', 'gamma'], '10.0.5.100/24'),
    [
      '/nfs/address the gateway gamma has an IPv6 address, and the address can only move between gateways with IPv4 addresses',
    ],
  ],
];

test.each(cases)('%s', (_, cluster, expected) => {
  expect(nfsProblems(cluster).map(({ pointer, sentence }) => `${pointer} ${sentence}`)).toEqual(expected);
});

describe('a client mounts', () => {
  const photos = { name: 'photos' as ShareName };

  test('from the common address', () => {
    expect(nfsMount(withNfs(['alpha', 'beta'], '10.0.5.100/24'), photos)).toEqual({
      protocol: 'nfs',
      command:
        'mkdir -p /mnt/photos && (mountpoint -q /mnt/photos || find -H /mnt/photos -maxdepth 0 -empty -exec chattr +i {}/ \\;) && mount -t nfs4 10.0.5.100:/photos /mnt/photos',
      fstab: '10.0.5.100:/photos /mnt/photos nfs4 defaults,_netdev,X-mount.mkdir 0 0',
    });
  });

  test('from the first gateway if there is none, and not at all without gateways', () => {
    expect(nfsMount(withNfs(['gamma']), photos)?.command).toContain(" '[fd00::3]:/photos' ");
    expect(nfsMount(machines, photos)).toBeNull();
  });
});
