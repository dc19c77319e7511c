// The preview of a policy decides about one volume after another, and lets other requests in between.
import { expect, test } from 'vitest';
import { previewPolicy } from '../../../../coordinator/api/views/policy-preview-view.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';

const state = buildState({
  servers: alikeServers(2, { b1: { freePercent: 50 }, b2: {} }),
  volumes: {
    films: { kind: 'distribute', bricks: ['gluster1:b1/films'] },
    home: { kind: 'distribute', bricks: ['gluster2:b1/home'] },
  },
});
const snapshot = { state, cluster: viewCluster(state, morning), findings: [], decisions: [], now: morning };

test('a preview of the default policy pauses after each volume', async () => {
  let pauses = 0;
  const pause = async () => {
    pauses += 1;
  };
  const { effects } = await previewPolicy(snapshot, { volume: null, settings: { mode: 'off' } }, pause);
  expect(effects.map(({ volume, before, after }) => [volume, before, after])).toEqual([
    ['films', 'nothing-to-do', 'off'],
    ['home', 'nothing-to-do', 'off'],
  ]);
  expect(pauses).toBe(2);
});
