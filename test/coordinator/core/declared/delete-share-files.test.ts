// The files of a share are deleted only in its own volume, never in another one of the same name. Kept files pass to no new share by accident.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { changeShares } from '../../../../coordinator/core/declared/change-shares.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  onServer,
} from '../../../support/clusters/cluster-builder.ts';
import { failed } from '../../../support/reports/section-changes.ts';

const twoPools: ClusterSpec = {
  servers: alikeServers(2, { b1: {} }),
  pools: [['gluster1'], ['gluster2']],
  volumes: {
    vol1: { kind: 'distribute', bricks: ['gluster1:b1/brick'] },
    vol2: { kind: 'distribute', bricks: ['gluster2:b1/brick'] },
  },
};
const share = {
  name: 'docs',
  volume: 'vol1',
  size: GiB,
  allow: ['10.1.0.1'],
  nfs: false,
  rootSquash: false,
} as Share;
const rest = { shares: [share], shareChanges: { adopted: [share.name], deleted: [], changedAt: 0 } };

const renaming =
  (from: string, to: string) =>
  (report: Report): Report =>
    JSON.parse(JSON.stringify(report).replaceAll(`"${from}"`, `"${to}"`));

const deleteFiles = (state: State) =>
  changeShares(state, viewCluster(state, morning), { kind: 'delete', name: share.name, deletesFiles: true });

const several = 'several volumes are called vol1';
const unknown = 'no glusterd reports the volumes of gluster1';

test.each([
  ['both are reported', {}, 0, several],
  ['one glusterd is down', { gluster: failed }, 0, unknown],
  ['one privileged process is down', { gluster: failed, bricks: failed }, 0, unknown],
  ['one server was shut down', { gluster: failed }, 600_000, several],
  [
    'one server went offline after its privileged process',
    { gluster: failed, bricks: failed },
    600_000,
    'mortar server forget gluster1',
  ],
])('with two volumes of the name, the request is refused if %s', (_, sections, silentMs, doubt) => {
  const change = (report: Report) => onServer('gluster1', () => sections)(renaming('vol2', 'vol1')(report));
  const state = buildState(twoPools, { rest, change, silentMs: { gluster1: silentMs } });
  expect(deleteFiles(state)).toMatchObject({ ok: false, sentence: expect.stringContaining(doubt) });
});

test('right after a start, the request is refused if the only known volume does not have the share', () => {
  const state = buildState(twoPools, { rest: { ...rest, steadySince: morning } });
  expect(deleteFiles(state)).toMatchObject({ ok: false, sentence: expect.stringContaining('just started') });
});

test('right after a start, the request is accepted if the volume has the quota of the share', () => {
  const volumes: ClusterSpec['volumes'] = {
    vol1: {
      kind: 'distribute',
      bricks: ['gluster1:b1/brick'],
      options: { 'features.quota': 'on' },
      shares: [{ name: share.name, limitBytes: share.size, usedBytes: 0 }],
    },
  };
  const state = buildState({ ...twoPools, volumes }, { rest: { ...rest, steadySince: morning } });
  expect(deleteFiles(state)).toMatchObject({ ok: true });
});

test('a pending deletion ends without an order if the volume is created again', () => {
  const result = deleteFiles(buildState(twoPools, { rest }));
  if (!result.ok) throw new Error(result.sentence);
  const pending = { shareChanges: result.sharing.changes };
  expect(reconcile(buildState(twoPools, { rest: pending }), morning).orders).toMatchObject([
    { step: { server: 'gluster1', files: 'delete' } },
  ]);
  const change = renaming(
    `${pending.shareChanges.deleted[0]?.volumeId}`,
    '99999999-0000-4000-8000-000000000000',
  );
  expect(reconcile(buildState(twoPools, { rest: pending, change }), morning)).toMatchObject({
    orders: [],
    sharing: { changes: { deleted: [] } },
  });
});

test('a new share does not inherit the files of a deleted one whose quota is gone before its plan ends', () => {
  const deleted = [{ name: share.name, volume: share.volume, deletesFiles: false, deletedAt: morning }];
  const state = buildState(twoPools, { rest: { shareChanges: { ...rest.shareChanges, deleted } } });
  const create = (mayHaveFiles: boolean) =>
    changeShares(state, viewCluster(state, morning), { kind: 'create', share, mayHaveFiles });
  expect(create(false)).toMatchObject({
    ok: false,
    sentence: expect.stringContaining('still being deleted'),
  });
  expect(create(true)).toMatchObject({ ok: true, sharing: { changes: { adopted: [share.name] } } });
});
