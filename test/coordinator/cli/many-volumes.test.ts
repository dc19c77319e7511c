// Summaries stay short and true with more volumes and findings than their lists hold.
import { expect, onTestFinished, test } from 'vitest';
import { withRecords } from '../../../coordinator/core/cluster/plan-index.ts';
import { reconcile } from '../../../coordinator/core/reconcile.ts';
import { alikeServers, buildState, morning, type StateSpec } from '../../support/clusters/cluster-builder.ts';
import { bricksOn } from '../../support/plans/replacement-cases.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const names = Array.from({ length: 60 }, (_, at) => `v${at}`);
const servers = alikeServers(3, { b1: { sizeGiB: 100, freePercent: 12 }, b2: {} });

/** Serves sixty volumes on the same three disks, which are low on space. */
async function serve(spec: StateSpec = {}) {
  const volumes = names.map((name) => {
    const bricks = Object.keys(servers).map((server) => `${server}:b1/${name}`);
    return [name, { kind: 'replicate', members: 3, bricks }] as const;
  });
  const policies = Object.fromEntries(names.map((name) => [name, { holdSeconds: 0 }]));
  const state = buildState({ servers, volumes: Object.fromEntries(volumes) }, { ...spec, policies });
  const { served, url } = await serveOnPort({
    ...state,
    plans: withRecords(state.plans, reconcile(state, morning).plans),
  });
  onTestFinished(() => served.api.close());
  return async (...args: string[]) => (await runMortar(args, { url })).stdout;
}

test('df counts the disks once', async () => {
  const mortar = await serve();
  expect(await mortar('df')).toMatch(/all volumes +volumes +100 GiB +88.* GiB +12.* GiB/);
});

test('status counts what it does not list', async () => {
  const mortar = await serve();
  const status = await mortar('status');
  expect(status).toContain('56 more findings');
  expect(status).toContain('48 other plans: mortar plans');
});

test('many bricks that are down do not hide the warnings', async () => {
  const mortar = await serve(bricksOn('gluster1', { isUp: false }));
  const health = await mortar('health');
  expect(health.match(/^critical brick-down/gm)).toHaveLength(8);
  expect(health.match(/^warning volume-low-on-space/gm)).toHaveLength(8);
  expect(health).toContain('and 104 more: mortar findings');
});
