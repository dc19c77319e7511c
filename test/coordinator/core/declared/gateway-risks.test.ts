// The clients of NFS and S3 that a change cuts off.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { gatewayRisks } from '../../../../coordinator/core/declared/gateway-risks.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import { morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import { hosts, seen, withReports, withWeb } from '../../../support/clusters/connected-clients.ts';
import { photos, stateWith } from '../../../support/clusters/shared-volume.ts';

const gateways = { nfs: { gateways: ['gluster1'] }, s3: { gateway: 'gluster1', port: 7483 } };
const declared = (tables: object) => ({ declaration: { cluster: { ...hosts, ...tables }, changedAt: 0 } });
const exported = { ...photos, nfs: true };

function risksOf(
  share: Share,
  change: Partial<State>,
  clients: object = { connected: ['10.0.5.21', '10.0.5.7', '10.0.9.9'] },
): string[] {
  const port = {
    protocol: 'tcp6',
    address: '::',
    port: 2049,
    pid: 9,
    process: 'ganesha.nfsd',
    ...clients,
  } as const;
  const pool = withReports(
    stateWith([share], { allow: 'gluster1' }),
    onServer('gluster1', () => ({ ports: seen([port]) })),
  );
  const state = {
    ...withWeb(pool, { nfsMounts: seen([{ address: '10.0.0.1', path: '/photos' }]) }),
    ...declared(gateways),
  };
  return gatewayRisks(state, { ...state, ...change }, viewCluster(state, morning)).map(
    ({ sentence }) => sentence,
  );
}

const web = 'web1 (10.0.5.21) is cut off from the NFS export of photos: unmount it there first';
const other = '10.0.5.7 is connected with NFS, and is cut off if it uses photos: check its mounts first';

test.each<[string, Partial<State>, string[]]>([
  ['a wider list', { shares: [{ ...exported, allow: ['0.0.0.0/0'] }] }, []],
  ['a narrower list', { shares: [{ ...exported, allow: ['10.0.5.7'] }] }, [web]],
  ['the end of the export', { shares: [photos] }, [web, other]],
  ['the deletion', { shares: [] }, [web, other]],
  ['the removal of the gateways', declared({}), [web, other]],
])('NFS: %s', (_, change, expected) => {
  expect(risksOf(exported, change)).toEqual(expected);
});

test('an older gateway does not report its clients', () => {
  expect(risksOf(exported, { shares: [] }, {})).toEqual([
    web,
    expect.stringContaining('not all NFS clients of gluster1'),
  ]);
});

test('S3 clients are cut off by a narrower share, and by a wider volume', () => {
  const share = { ...photos, keys: [{ name: 'a', secret: '', createdAt: 0, createdBy: '' }] };
  const all = 'S3 and Swift clients of photos in 10.0.5.0/24 are cut off';
  expect(risksOf(share, {})).toEqual([]);
  expect(risksOf(share, { shares: [{ ...share, allow: ['10.0.5.7'] }] })).toEqual([
    `${all}, except those in 10.0.5.7`,
  ]);
  const volumes = [{ name: 'films', type: 'replica 3', options: {}, allow: ['web1'] }];
  expect(risksOf(share, declared({ ...gateways, volumes }))).toEqual([all]);
});
