// With GlusterFS 11, only one volume of a pool gets shares.
import { expect, test } from 'vitest';
import { changeShares } from '../../../../coordinator/core/declared/change-shares.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import { morning } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { photos, withQuotas } from '../../../support/clusters/shared-volume.ts';

const songs = { ...photos, name: 'songs', volume: 'music' } as Share;
const refused = {
  ok: false,
  sentence: expect.stringContaining('music cannot have shares while films has shares or quotas'),
};

test.each<[string, string, string[], Share[], object]>([
  ['11.1', 'a quota on another volume', ['films'], [], refused],
  ['11.1', 'a share that another volume is about to get', [], [photos], refused],
  ['11.1', 'no quota', [], [], { ok: true }],
  ['11.1', 'a second quota that was turned on by hand', ['films', 'music'], [], { ok: true }],
  ['10.3', 'a quota on another volume', ['films'], [photos], { ok: true }],
])('a new share with %s on one server and %s', (version, _, limited, shares, answer) => {
  const state = { ...withQuotas(limited, { version }), shares };
  const change = { kind: 'create', share: songs, mayHaveFiles: false } as const;
  expect(changeShares(state, viewCluster(state, morning), change)).toMatchObject(answer);
});

test('volumes that are only declared count too', () => {
  const [one, two] = ['one', 'two'].map((name) => ({ ...photos, name, volume: name })) as [Share, Share];
  const volumes = [one, two].map(({ volume: name }) => ({
    name,
    type: 'replica 3',
    subvolumes: 1,
    tags: [],
    options: {},
  }));
  const { rest } = declaring({ ...declare({ gluster2: '10.0.0.2' }), volumes });
  const state = { ...withQuotas([], { version: '11.1' }), ...rest, shares: [one] };
  expect(
    changeShares(state, viewCluster(state, morning), { kind: 'create', share: two, mayHaveFiles: false }),
  ).toMatchObject({
    sentence: expect.stringContaining('two cannot have shares while one has'),
  });
});

test('a second quota is the cause of a crashed daemon', () => {
  const state = withQuotas(['films', 'music'], { version: '11.1', isQuotaServed: false });
  const down = reconcile(state, morning).findings.find(({ code }) => code === 'quota-daemon-down');
  expect(down?.causedBy).toEqual([{ code: 'quotas-unsafe', subject: 'servers' }]);
});
