// Quotas that were set by hand: their use, their history and their repair.
import { expect, test } from 'vitest';
import { viewDirectoryQuotas } from '../../../../../coordinator/api/views/directory-quota-view.ts';
import { viewForecast } from '../../../../../coordinator/api/views/forecast-view.ts';
import { directoryQuotasOf } from '../../../../../coordinator/core/cluster/space/directory-quotas.ts';
import type { State } from '../../../../../coordinator/core/cluster/state.ts';
import { directoryKey } from '../../../../../coordinator/core/cluster/subvolume-key.ts';
import { goneSubvolumes, takeSamples } from '../../../../../coordinator/core/growth/take-samples.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { Current } from '../../../../../coordinator/loop/current.ts';
import { present } from '../../../../../shared/lib/assert.ts';
import { dayMs, hourMs } from '../../../../../shared/lib/time.ts';
import { volumeIdOf } from '../../../../support/clusters/build-gluster.ts';
import { GiB, morning } from '../../../../support/clusters/cluster-builder.ts';
import { historyOf } from '../../../../support/clusters/history-of.ts';
import { photos, withDirectoryQuotas } from '../../../../support/clusters/shared-volume.ts';
import { approveRepair, previewRepair } from '../../../../support/plans/repairs.ts';

const bytes = { path: '/team', unit: 'bytes', limit: 10 * GiB, used: 2 * GiB } as const;
const files = { path: '/team', unit: 'files', limit: 100, used: 20, directories: 5 } as const;
const films = volumeIdOf('films');
const filmsIn = (state: State) => present(viewCluster(state, morning).volumes[0], 'films');
const usesIn = (state: State) => directoryQuotasOf(filmsIn(state), state.shares).map(({ used }) => used);

test.each<[string, Parameters<typeof withDirectoryQuotas>, (number | null)[]]>([
  [
    'adds subvolumes, but directories once',
    [
      [
        [bytes, files],
        [bytes, files],
      ],
    ],
    [4 * GiB, 45],
  ],
  [
    'multiplies fragments, but not files',
    [[[bytes, files]], { kind: 'disperse', redundancy: 1 }],
    [4 * GiB, 25],
  ],
  ['has nothing from a subvolume without the directory', [[[bytes], []]], [2 * GiB]],
  ['includes a subvolume without the limit', [[[bytes], [{ ...bytes, limit: null }]]], [4 * GiB]],
  ['is unknown while a subvolume is', [[[bytes], null]], [null]],
  ['is unknown until it is counted', [[[{ ...bytes, used: null }]]], [null]],
  ['is not listed after the limit was removed', [[[{ ...bytes, limit: null }]]], []],
])('the use %s', (_, given, uses) => {
  expect(usesIn(withDirectoryQuotas(...given))).toEqual(uses);
});

test('a limit below /shares counts unless it is that of a share', () => {
  const seen = ['photos', 'own'].map((name) => ({ name, limitBytes: GiB, usedBytes: 0 }));
  expect(
    directoryQuotasOf(filmsIn(withDirectoryQuotas([[]], { kind: 'replicate', shares: seen })), [photos]),
  ).toMatchObject([{ path: '/shares/own' }]);
});

test('each limit is sampled, and its history ends with it, but not with a failed look', () => {
  const keys = [bytes, files].map((quota) => directoryKey(films, quota));
  const cluster = (quotas: Parameters<typeof withDirectoryQuotas>[0][0]) =>
    viewCluster(withDirectoryQuotas([quotas]), morning);
  expect(takeSamples(cluster([bytes, files])).samples.slice(1)).toMatchObject([
    { key: keys[0], sample: { usedBytes: 2 * GiB, sizeBytes: 10 * GiB } },
    { key: keys[1], sample: { usedBytes: 25, sizeBytes: 100 } },
  ]);
  expect(goneSubvolumes(cluster([bytes]), keys)).toEqual([keys[1]]);
  expect(goneSubvolumes(cluster(null), keys)).toEqual([]);
});

test('both kinds are forecast', () => {
  const quotas = [bytes, { ...files, limit: 50_000, used: 10_000, directories: 0 }];
  // A fiftieth of the limit a day, for ten days.
  const histories = new Map(
    quotas.map((quota) => {
      const samples = Array.from({ length: 241 }, (_, hour) => ({
        at: morning - (240 - hour) * hourMs,
        usedBytes: Math.round((quota.used * hour) / 240),
        sizeBytes: quota.limit,
      }));
      return [directoryKey(films, quota), historyOf(samples)];
    }),
  );
  const state = { ...withDirectoryQuotas([quotas]), histories };
  const current = {
    state,
    cluster: viewCluster(state, morning),
    findings: [],
    now: morning,
  } as unknown as Current;
  const days = viewDirectoryQuotas(current, filmsIn(state)).map(
    ({ fullAt }) => ((fullAt?.likely ?? 0) - morning) / dayMs,
  );
  expect(days.map(Math.round)).toEqual([40, 40]);
  expect(viewForecast(current, filmsIn(state)).directories).toMatchObject([
    { path: '/team', freeBytes: 8 * GiB, sentence: expect.stringContaining('full in') },
  ]);
});

const full = withDirectoryQuotas([
  [
    { ...bytes, used: 10 * GiB },
    { ...files, used: 95 },
  ],
]);

test.each([
  ['directory-quota-full', { sizeBytes: 20 * GiB }, { unit: 'bytes', limit: 20 * GiB }],
  ['file-quota-full', { files: 200 }, { unit: 'files', limit: 200 }],
] as const)('%s is repaired with %j', (code, choices, step) => {
  const { plan } = approveRepair(full, previewRepair(full, code, 'films/team', choices));
  expect(plan.steps).toMatchObject([{ kind: 'set-directory-quota', path: '/team', ...step }]);
});

test('a limit on the root is repaired by the name of the volume', () => {
  const state = withDirectoryQuotas([[{ ...files, path: '/', used: 95 }]]);
  const { plan } = previewRepair(state, 'file-quota-full', 'films', { files: 200 });
  expect(plan?.steps).toMatchObject([{ kind: 'set-directory-quota', path: '/' }]);
});

test.each([{}, { files: 50 }, { files: 103 }])('the choice %j would leave it full', (choices) => {
  expect(previewRepair(full, 'file-quota-full', 'films/team', choices).decision.sentence).toContain(
    'more than 106 files',
  );
});

test.each(['/a\\012b', '/a\\377', '/\\056\\056/a'])('the name %s is not passed to gluster', (path) => {
  const state = withDirectoryQuotas([[{ ...files, path, used: 95 }]]);
  expect(previewRepair(state, 'file-quota-full', `films${path}`, { files: 200 }).decision.sentence).toContain(
    'rename the directory',
  );
});
