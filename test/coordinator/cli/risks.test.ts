// `mortar risks` lists the hazards of a volume by its type, its options and its version.
import { expect, onTestFinished, test } from 'vitest';
import type { HazardView } from '../../../coordinator/api/views/hazard-view.ts';
import { buildState, type StateSpec } from '../../support/clusters/cluster-builder.ts';
import { gluster } from '../../support/reports/section-changes.ts';
import { serveOnPort } from '../api/served-state.ts';
import { everywhere, plans, runs, set } from '../core/hazards/case-parts.ts';
import { runMortar } from './run-mortar.ts';

async function risks(args: string[], spec: StateSpec = {}, cluster = plans.shrink.cluster) {
  const { served, url } = await serveOnPort(buildState(cluster, spec));
  onTestFinished(() => served.api.close());
  return runMortar(['risks', ...args], { url });
}

const sharded = set({ 'features.shard': 'on' });
const on = (version: string): StateSpec => ({ change: everywhere(runs(version)) });
const conditional = ['rebalance-deletes-files', 'shards-corrupted', 'mixed-versions'];

test.each([
  ['10.3', on('10.3'), plans.shrink, []],
  ['11.0', on('11.0'), plans.shrink, ['rebalance-deletes-files']],
  ['11.1', on('11.1'), plans.shrink, []],
  ['shards', sharded, plans.shrink, ['shards-corrupted']],
  ['dispersed', {}, plans['dispersed shrink'], ['mixed-versions']],
])('%s', async (_, spec, { cluster }, expected) => {
  const items: HazardView[] = JSON.parse((await risks(['vol1', '--json'], spec, cluster)).stdout).items;
  const ids = items.map(({ id }) => id);
  expect(ids).toContain('writes-lost-after-chmod');
  expect(ids.filter((id) => conditional.includes(id))).toEqual(expected);
});

test('a hazard that prevents changes comes first, and names them', async () => {
  const { code, stdout } = await risks(['vol1'], on('11.0'));
  expect(code).toBe(0);
  expect(stdout).toMatch(
    /^rebalance-deletes-files \(GlusterFS 11.0\)\n +Blocking: gluster1 runs .*\n +Trigger: .*\n +Harm: .*\n +Mortar: .*\n +You: +Upgrade/,
  );
  expect(stdout).toMatch(/Guide: +"Half-moved files" in \/usr\/share\/.*\/recovery.md/);
  const { items } = JSON.parse((await risks(['--json'], on('11.0'))).stdout);
  expect(items[0].obstacles).toMatchObject([{ volume: 'vol1', operations: ['move', 'remove'] }]);
});

test('without a name, each hazard lists its volumes', async () => {
  expect((await risks([], sharded)).stdout).toMatch(
    /^shards-corrupted\n +Volumes: +vol1\n +Blocking: vol1: /,
  );
  expect((await risks([], {}, { ...plans.shrink.cluster, volumes: {} })).stdout).toBe('No volumes.\n');
});

test('an unknown volume is an error', async () => {
  expect(await risks(['films'])).toMatchObject({
    code: 1,
    stderr: 'mortar: no server reports a volume called films; available: vol1\n',
  });
});

test('a volume that no server can read is answered with the reason', async () => {
  const halfAdded = gluster(({ volumes }) => ({
    volumes: [],
    unread: volumes.map(({ id, name }) => ({
      kind: 'volume',
      id,
      name,
      problem: 'it lists 7',
      listedBrickCount: 7,
    })),
  }));
  expect((await risks(['vol1'], { change: everywhere(halfAdded) })).stderr).toContain(
    'vol1 has half-added bricks',
  );
});
