// The configuration of the S3 gateway, from the shares and the declaration, and what a declaration changes about it.
import { expect, test } from 'vitest';
import { contentFor } from '../../../../coordinator/core/configuration/compile-bundles.ts';
import {
  type MountableVolumes,
  mountableVolumes,
} from '../../../../coordinator/core/configuration/compile-mounts.ts';
import { unservedVolumes } from '../../../../coordinator/core/configuration/compile-s3.ts';
import { compareS3, leftOutS3 } from '../../../../coordinator/core/declared/compare-s3.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { withoutSecrets } from '../../../../shared/model/configuration/s3-content.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import { morning } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { stateWith } from '../../../support/clusters/shared-volume.ts';

const machines = declare({ alpha: '10.0.0.1', beta: '10.0.0.2' });
const s3 = { gateway: 'alpha', port: 7483 } as NonNullable<DeclaredCluster['s3']>;
const cluster: DeclaredCluster = { ...machines, s3 };
const allow = '10.0.0.1,10.0.0.2,alpha,beta';
const volumes = { byName: new Map([['films', { servers: [], waits: null, allow }]]), areKnown: true };
const key = { name: 'laptop', secret: 's'.repeat(40), createdAt: 0, createdBy: 'alice' };
const shares = [
  { name: 'backups', volume: 'films', size: 1, allow: ['10.0.5.0/24'], nfs: false, keys: [key] },
  { name: 'photos', volume: 'films', size: 1, allow: ['10.0.6.0/24'], nfs: false },
] as unknown as Share[];
const contentOf = (server: string, of = cluster) => contentFor(of, server, volumes, shares).content;

test('the gateway gets the shares with objects, their keys, and a mount of their volume', () => {
  const { s3: sent, mounts } = contentOf('alpha');
  expect(sent).toEqual({
    ...{ address: '10.0.0.1', host: '10.0.0.1', port: 7483, certificate: null },
    shares: [
      {
        ...{ share: 'backups', volume: 'films', allow: ['10.0.5.0/24'], waits: null },
        keys: [{ name: 'laptop', secret: key.secret }],
      },
    ],
  });
  const options = ['nodev', 'nosuid'];
  expect(mounts).toMatchObject([{ volume: 'films', at: '/srv/mortar-s3/films', options }]);
  expect(JSON.stringify(sent && withoutSecrets(sent))).not.toContain(key.secret);
});

test('gateways wait until the first share is set up, and declared mounts do not', () => {
  const unprepared = mountableVolumes(viewCluster(stateWith([]), morning));
  const nfs = { gateways: ['alpha'] };
  const mounts = [{ volume: 'films', at: '/mnt/films', on: ['alpha'], options: [] }];
  const declared = { ...cluster, nfs, mounts } as unknown as DeclaredCluster;
  const exported = shares.map((share) => ({ ...share, nfs: true }));
  const waitsIn = (of: MountableVolumes) => {
    const { content } = contentFor(declared, 'alpha', of, exported);
    return [...(content.mounts ?? []), ...(content.nfs?.exports ?? [])].map(({ waits }) => waits);
  };
  expect(waitsIn(unprepared)).toEqual([null, ...Array(3).fill('the shares of films are not set up yet')]);
  const prepared = mountableVolumes(viewCluster(stateWith([], { seen: [] }), morning));
  expect(waitsIn(prepared)).toEqual([null, null, null, null]);
});

test('other servers have the same configuration as without a gateway', () => {
  expect(contentOf('beta')).toEqual(contentFor(machines, 'beta', volumes, []).content);
});

test('the firewall of the gateway lets the clients of shares with objects in, if Mortar manages it', () => {
  const firewall = { manage: true, allow: [], nats_on: [], nats_port: 4222 };
  expect(contentOf('alpha', { ...cluster, firewall }).firewall?.s3).toEqual({
    port: 7483,
    allow: ['10.0.5.0/24'],
  });
  expect(contentOf('alpha')).not.toHaveProperty('firewall');
});

test.each([
  [undefined, 'all hosts'],
  [`${allow},web`, 'web'],
  [`/(${allow.replaceAll(',', '|')}),/shares(10.0.5.*),/shares/backups/files(10.0.6.*)`, '10.0.5.*'],
])('objects are not served while auth.allow is %s', (value, who) => {
  const open = { byName: new Map([['films', { servers: [], waits: null, allow: value }]]), areKnown: true };
  expect(contentFor(cluster, 'alpha', open, shares).content.s3?.shares).toEqual([]);
  expect([...unservedVolumes(cluster, shares, open).values()]).toEqual([
    expect.stringContaining(`${who} can mount the whole volume films`),
  ]);
});

test('volumes beyond the maximum number of mounts are left out', () => {
  const mounts = Array.from({ length: 64 }, (_, at) => ({
    volume: 'music',
    on: ['alpha'],
    at: `/mnt/${at}`,
    options: [],
  }));
  const full = { ...cluster, mounts: mounts.slice(1) } as unknown as DeclaredCluster;
  const tooFull = { ...cluster, mounts } as unknown as DeclaredCluster;
  expect(contentOf('alpha', full).s3?.shares).toHaveLength(1);
  expect(contentOf('alpha', tooFull)).toMatchObject({ s3: { shares: [] }, mounts: { length: 64 } });
  expect(unservedVolumes(tooFull, shares, volumes).get('films' as VolumeName)).toBe(
    'alpha would have more than 64 mounts',
  );
});

test('changes of the gateway are described, and its removal needs a confirmation', () => {
  const moved = { ...cluster, s3: { ...s3, gateway: 'beta' } } as DeclaredCluster;
  const sentences = [compareS3(null, cluster), compareS3(cluster, moved), compareS3(cluster, machines)].map(
    (change) => change?.sentence,
  );
  expect(sentences).toEqual([
    'S3: alpha (10.0.0.1:7483) serves S3 and Swift clients',
    'S3: the gateway alpha (10.0.0.1:7483) becomes beta (10.0.0.2:7483)',
    'S3: shares no longer have S3 and Swift clients',
  ]);
  expect(compareS3(cluster, cluster)).toBeNull();
  expect([leftOutS3(cluster, machines), leftOutS3(cluster, moved)]).toEqual([['s3'], []]);
});
