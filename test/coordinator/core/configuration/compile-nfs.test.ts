// The exports of a gateway, from the shares and the declaration, and what a declaration changes about them.
import { expect, test } from 'vitest';
import { soundCondition } from '../../../../coordinator/core/cluster/own-condition.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import {
  contentFor,
  isConfigured,
  whyTooLarge,
} from '../../../../coordinator/core/configuration/compile-bundles.ts';
import { compareNfs, leftOutNfs } from '../../../../coordinator/core/declared/compare-nfs.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import { declare } from '../../../support/clusters/declare.ts';

const machines = declare({ alpha: '10.0.0.1', beta: '10.0.0.2', gamma: '10.0.0.3' });
const nfs = { gateways: ['alpha', 'beta'], address: '10.0.5.100/24' } as unknown as NonNullable<
  DeclaredCluster['nfs']
>;
const cluster: DeclaredCluster = { ...machines, nfs };
const volumes = { byName: new Map([['films', { servers: [], waits: null }]]), areKnown: true };
const share = (name: string, over: Partial<Record<keyof Share, unknown>> = {}) =>
  ({ name, volume: 'films', size: 1, allow: ['10.0.5.0/24'], nfs: true, ...over }) as Share;
const shares = [
  share('photos'),
  share('mail', { allow: ['10.0.5.7', '10.0.6.7'], volume: 'other' }),
  share('local', { nfs: false }),
];
const contentOf = (server: string, of = cluster) => contentFor(of, server, volumes, shares).content;

test('gateways export the shares with NFS, and know each other', () => {
  expect(contentOf('beta').nfs).toMatchObject({
    exports: [
      { share: 'mail', waits: 'there is no volume other yet' },
      { share: 'photos', volume: 'films', allow: ['10.0.5.0/24'], waits: null },
    ],
    floating: { address: '10.0.5.100/24', own: '10.0.0.2', peers: ['10.0.0.1'], priority: 199 },
  });
  expect(contentOf('alpha').nfs?.exports).toEqual(contentOf('beta').nfs?.exports);
});

test('other servers have the same configuration as without gateways', () => {
  expect(contentFor(cluster, 'gamma', volumes, shares)).toEqual(contentFor(machines, 'gamma', volumes, []));
});

test('the firewall of a gateway lets the clients of shares in, if Mortar manages it', () => {
  const firewall = { manage: true, allow: [], nats_on: [], nats_port: 4222 };
  expect(contentOf('alpha', { ...cluster, firewall }).firewall?.nfs).toEqual(['10.0.5.0/24', '10.0.6.7']);
  expect(contentOf('gamma', { ...cluster, firewall }).firewall).not.toHaveProperty('nfs');
  expect(contentOf('alpha')).not.toHaveProperty('firewall');
});

test('more clients than can be sent leave out the last shares', () => {
  const allow = Array.from({ length: 250 }, (_, index) => `10.1.${index}.128`);
  const many = Array.from({ length: 50 }, (_, index) => share(`share-${index + 10}`, { allow }));
  const { content } = contentFor(cluster, 'alpha', volumes, many);
  expect(content.nfs?.exports.length).toBeGreaterThan(15);
  expect(content.nfs?.exports.length).toBeLessThan(50);
  expect(JSON.stringify(content).length).toBeLessThan(110_000);
});

test('a thousand machines with a firewall and mounts can have gateways, and 850 shares', () => {
  const clients = Array.from({ length: 1_000 }, (_, at) => [
    `client:web${at}.example.com`,
    `10.1.${at >> 8}.${at & 255} web${at}`,
  ]);
  const firewall = { manage: true, allow: [], nats_on: [], nats_port: 4222 };
  const many = declare(Object.fromEntries([['alpha', '10.0.0.1'], ['beta', '10.0.0.2'], ...clients]));
  expect(whyTooLarge({ ...many, firewall, nfs, mounts: [] })).toBeNull();
  const networks = Array.from({ length: 850 }, (_, at) =>
    share(`share-${at}`, { allow: [`10.${at >> 8}.${at & 255}.0/24`] }),
  );
  expect(contentFor(cluster, 'alpha', volumes, networks).content.nfs?.exports).toHaveLength(850);
});

test('no export ends because volumes are stopped or unknown', () => {
  const many = Array.from({ length: 1_000 }, (_, index) => share(`share-${index}`));
  const sent = (known: typeof volumes) =>
    contentFor(cluster, 'alpha', known, many).content.nfs?.exports.length;
  expect(sent({ byName: new Map(), areKnown: false })).toBe(sent(volumes));
});

test('unreadable shares do not count as none', () => {
  const leftOut = [{ kind: 'shares', name: 'shares', problem: '/size is new', instead: null }] as const;
  const declared = (of: DeclaredCluster) =>
    ({ declaration: { cluster: of }, own: { ...soundCondition, leftOut } }) as unknown as State;
  expect([isConfigured(declared(cluster)), isConfigured(declared(machines))]).toEqual([false, true]);
});

test('changes of the gateways are described, and their removal needs a confirmation', () => {
  const one = { ...machines, nfs: { gateways: nfs.gateways.slice(0, 1) } };
  expect([
    compareNfs(null, cluster),
    compareNfs(one, cluster),
    compareNfs(cluster, cluster),
    compareNfs(cluster, machines),
  ]).toEqual([
    {
      ...{ kind: 'add', subject: 'nfs' },
      sentence: 'NFS: alpha and beta export shares under the address 10.0.5.100/24',
    },
    {
      ...{ kind: 'change', subject: 'nfs' },
      sentence:
        'NFS: the gateways alpha become alpha and beta, the address of the first gateway becomes 10.0.5.100/24',
    },
    null,
    { kind: 'remove', subject: 'nfs', sentence: 'NFS: shares are no longer exported to clients' },
  ]);
  expect([leftOutNfs(cluster, machines), leftOutNfs(cluster, one)]).toEqual([['nfs'], []]);
});
