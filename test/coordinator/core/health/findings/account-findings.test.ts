// On which machines different user IDs matter, and which ID the remedy proposes.
import { expect, test } from 'vitest';
import type { State } from '../../../../../coordinator/core/cluster/state.ts';
import { accountFindings } from '../../../../../coordinator/core/health/findings/account-findings.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { DeclaredNfs } from '../../../../../shared/model/declared/declared-gateways.ts';
import type { AbsolutePath, ServerName } from '../../../../../shared/model/names.ts';
import type { NfsMount } from '../../../../../shared/model/report/nfs-mount.ts';
import type { Share } from '../../../../../shared/model/share/share.ts';
import { buildState, morning } from '../../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../../support/clusters/declare.ts';
import { sampleMount } from '../../../../support/reports/sample-mount.ts';
import { clusterWith, seen } from '../finding-cases.ts';

type Machine = {
  mounts: string[];
  accounts: Record<string, number>;
  mountPoint?: string;
  nfsMounts?: NfsMount[];
};

const machinesWithGateway = declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2', gluster3: '10.0.0.3' });
const nfs: DeclaredNfs = { gateways: ['gluster1' as ServerName], address: '10.0.5.100/24' };
const share = (name: string, over: Partial<Share> = {}) =>
  ({ name, volume: 'films', size: 1, allow: [], nfs: true, ...over }) as Share;
const shares = [share('photos'), share('backups', { keys: [] }), share('local', { nfs: false })];

/** The findings for three machines, by their mounted directories and accounts. */
function findAmong(...machines: Machine[]) {
  const state = stateOf(...machines);
  return accountFindings(state, viewCluster(state, morning));
}

function stateOf(...machines: Machine[]): State {
  return buildState(clusterWith(), {
    change: (report) => {
      const {
        mounts,
        accounts,
        mountPoint = '/mnt/films',
        nfsMounts = [],
      } = machines[Number(report.server.slice(-1)) - 1] ?? {
        mounts: [],
        accounts: {},
      };
      const own = {
        mounts: seen(
          mounts.map((path) =>
            sampleMount({ source: `gluster1:/${path}`, mountPoint: mountPoint as AbsolutePath }),
          ),
        ),
        nfsMounts: seen(nfsMounts),
        accounts: seen(Object.entries(accounts).map(([name, uid]) => ({ name, uid }))),
      };
      return { ...report, sections: { ...report.sections, ...own } };
    },
    rest: { declaration: { cluster: { ...machinesWithGateway, nfs }, changedAt: 1 }, shares },
  });
}
const on = (mounts: string[], accounts: Record<string, number>): Machine => ({ mounts, accounts });

test.each([
  ['the same volume', ['films'], ['films'], 'films'],
  ['a volume and a share of it', ['films/shares/photos'], ['films'], 'films/shares/photos'],
  ['the same share', ['music', 'films/shares/photos'], ['films/shares/photos'], 'films/shares/photos'],
  ['two shares', ['films/shares/photos'], ['films/shares/photos2'], null],
  ['two volumes', ['films'], ['films2'], null],
])('machines that mount %s', (_, first, second, path) => {
  const sentences = findAmong(on(first, { alice: 1000 }), on(second, { alice: 1001 })).map(
    ({ sentence }) => sentence,
  );
  const start = `the user alice has different IDs on machines that mount ${path}: `;
  expect(sentences).toEqual(path === null ? [] : [`${start}1000 on gluster1, 1001 on gluster2`]);
});

test.each([
  [
    'the most frequent ID',
    [{ alice: 1001 }, { alice: 1000 }, { alice: 1001 }],
    /On gluster2: usermod -u 1001 alice$/,
  ],
  ['one that is free', [{ alice: 1000 }, { alice: 1001, bob: 1000 }], /On gluster1: usermod -u 1001 alice$/],
  [
    'a new one if two users have swapped theirs',
    [
      { alice: 1000, bob: 1001 },
      { alice: 1001, bob: 1000 },
    ],
    /On gluster1: usermod -u 1002 alice$/,
  ],
])('the remedy proposes %s', (_, accounts, remedy) => {
  const [finding] = findAmong(...accounts.map((each) => on(['films'], each as Record<string, number>)));
  expect(finding?.remedy).toMatch(remedy);
});

test.each([
  ['the address that moves between the gateways', '10.0.5.100', '/photos', 'films/shares/photos'],
  ['the address of a gateway', '10.0.0.1', '/photos', 'films/shares/photos'],
  ['a directory of a share', '10.0.5.100', '/photos/2025', 'films/shares/photos/2025'],
  ['a share that also has objects', '10.0.5.100', '/backups', 'films/shares/backups/files'],
  ['all exports at once, of which none is in use', '10.0.5.100', '/', null],
  ['a share without NFS', '10.0.5.100', '/local', null],
  ['another NFS server', '10.0.0.2', '/photos', null],
])('an NFS mount of %s', (_, address, path, directory) => {
  const client = { ...on([], { alice: 1001 }), nfsMounts: [{ address, path }] };
  const sentences = findAmong(on(['films'], { alice: 1000 }), client).map(({ sentence }) => sentence);
  expect(sentences).toEqual(
    directory === null
      ? []
      : [
          `the user alice has different IDs on machines that mount ${directory}: 1000 on gluster1, 1001 on gluster2`,
        ],
  );
});

test('two clients that mount a share with NFS', () => {
  const client = (uid: number) => ({
    ...on([], { alice: uid }),
    nfsMounts: [{ address: '10.0.5.100', path: '/photos' }],
  });
  expect(findAmong(client(1000), client(1001))).toHaveLength(1);
  expect(findAmong(client(1000), client(1000))).toEqual([]);
});

test('the users of an S3 gateway do not count, because only the gateway uses its mounts', () => {
  const gateway = { ...on(['films'], { alice: 1001 }), mountPoint: '/srv/mortar-s3/films' };
  expect(findAmong(on(['films'], { alice: 1000 }), gateway)).toEqual([]);
});

test('the accounts are compared again only if they or the mounts have changed', () => {
  const state = stateOf(on(['films'], { alice: 1000 }), on(['films'], { alice: 1001 }));
  const later = [...state.servers].map(([name, server]) => {
    const report = { ...server.report, sequence: 2, sections: { ...server.report.sections } };
    return [name, { ...server, report }] as const;
  });
  const find = (servers: State['servers']) =>
    accountFindings(state, viewCluster({ ...state, servers }, morning));
  const first = find(state.servers);
  expect(first).toHaveLength(1);
  expect(find(new Map(later))).toBe(first);
});
