// `mortar rebalance` against a real, listening API.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const state = buildState({
  servers: alikeServers(1, { b1: { freePercent: 10 }, b2: { freePercent: 90 }, b3: {} }),
  volumes: {
    vol1: { kind: 'distribute', bricks: ['gluster1:b1/vol1', 'gluster1:b2/vol1'] },
    small: { kind: 'distribute', bricks: ['gluster1:b3/small'] },
  },
});
let served: ServedState;
let url: string;
beforeAll(async () => {
  ({ served, url } = await serveOnPort(state));
});
afterAll(() => served.api.close());

test('--dry-run shows the fill of each subvolume, the data to move and the steps', async () => {
  const { code, stdout } = await runMortar(['rebalance', 'vol1', '--throttle', 'lazy', '--dry-run'], { url });
  expect(code).toBe(0);
  expect(stdout).toMatch(/^ +1 +100 GiB +90\.0% +50\.0% +-40 GiB$/m);
  expect(stdout).toMatch(/^ +2 +100 GiB +10\.0% +50\.0% +\+40 GiB$/m);
  expect(stdout).toContain('Data to move: 40 GiB\nExpected duration: 13m 39s (at an assumed rate)');
  expect(stdout).toMatch(
    /1\. set cluster\.lookup-optimize .* off\n {2}2\. fix the layout .*\n {2}3\. set cluster\.rebal-throttle .* lazy\n {2}4\. rebalance vol1: .* gluster1:\/bricks\/b1\/vol1,/,
  );
  expect(stdout).toContain('Nothing was changed.');
  expect(served.store.load().plans.size).toBe(0);
});

test('the proposed plan shows the same afterwards', async () => {
  const { proposed } = JSON.parse((await runMortar(['rebalance', 'vol1', '--json'], { url })).stdout);
  expect(proposed).toMatchObject({ goal: 'rebalance', purpose: 'rebalance vol1', status: 'proposed' });
  const { stdout } = await runMortar(['plans', proposed.id], { url });
  expect(stdout).toMatch(/^ +1 +100 GiB +90\.0% +50\.0% /m);
});

test.each([
  [['small'], 2, 'small has only one subvolume'],
  [['vol1', '--layout-only', '--throttle', 'lazy'], 1, 'cannot be used with'],
  [['vol1', '--throttle', 'fast'], 1, 'Allowed choices are lazy, normal, aggressive'],
])('mortar volume rebalance %j ends with %i', async (args, expected, words) => {
  const { code, stdout, stderr } = await runMortar(['rebalance', ...args], { url });
  expect(code).toBe(expected);
  expect(stdout + stderr).toContain(words);
});
