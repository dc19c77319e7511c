// Two people who change something at the same moment, each with the real command against a real, listening API: both have their way,
// or one of them learns that the other was there first.
import { execFileSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { buildApi } from '../../../coordinator/api/build-api.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import { defaultPolicy } from '../../../shared/model/policy/policy.ts';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const vol1 = 'vol1' as VolumeName;
const state = () =>
  buildState({
    servers: alikeServers(2, { b1: {} }),
    volumes: {
      vol1: {
        kind: 'distribute',
        bricks: ['gluster1:b1/vol1'],
        options: { 'auth.allow': 'gluster1,gluster2' },
      },
    },
  });

let served: ServedState;
let url: string;
let folder: string;
beforeEach(async () => {
  ({ served, url } = await serveOnPort(state()));
  folder = await mkdtemp(join(tmpdir(), 'mortar-two-'));
});
afterEach(async () => {
  await served.api.close();
  await rm(folder, { recursive: true });
});

async function mortar(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await runMortar(args, { url });
  expect([code, stderr]).toEqual([0, '']);
  return stdout;
}

test('a freeze holds while another operator sets the default policy from a pipe that takes its time', async () => {
  const pipe = join(folder, 'policy.json');
  execFileSync('mkfifo', [pipe]);
  const setting = mortar('policy', '--file', pipe);
  await mortar('freeze', '--reason', 'the racks move');
  await writeFile(pipe, JSON.stringify({ mode: 'off' }));
  await setting;
  expect(served.store.load().intent).toMatchObject({
    ...{ isFrozen: true, freezeReason: 'the racks move', defaults: { mode: 'off', holdSeconds: 300 } },
  });
});

test.each([
  ['of a volume', ['vol1'], () => served.store.load().policies.get(vol1)],
  ['by default', [], () => served.store.load().intent.defaults],
])('a policy %s from a slow pipe keeps what another operator sets meanwhile', async (_, volume, policy) => {
  const pipe = join(folder, 'policy.json');
  execFileSync('mkfifo', [pipe]);
  const { mode, ...rest } = defaultPolicy;
  const setting = mortar('policy', ...volume, '--file', pipe);
  await mortar('policy', ...volume, '--set', 'mode=off');
  await writeFile(pipe, JSON.stringify({ ...rest, mode, holdSeconds: 60 }));
  await setting;
  expect(policy()).toMatchObject({ mode: 'off', holdSeconds: 60 });
});

test.each([
  ['the freeze', ['freeze'], ['policy', '--set', 'level.freePercent=15']],
  ['the policy', ['policy', '--set', 'level.freePercent=15'], ['freeze']],
])('a freeze and a new default policy are both kept, although %s was begun first', async (_, one, other) => {
  await Promise.all([mortar(...one), mortar(...other)]);
  expect(served.store.load().intent).toMatchObject({
    isFrozen: true,
    defaults: { level: { freePercent: 15 } },
  });
});

test('of one volume’s policy two settings are both kept', async () => {
  await Promise.all([
    mortar('policy', 'vol1', '--set', 'level.freePercent=15'),
    mortar('policy', 'vol1', '--set', 'level.freeInodesPercent=5', 'rebalance=none'),
  ]);
  expect(served.store.load().policies.get(vol1)).toMatchObject({
    level: { freePercent: 15, freeInodesPercent: 5 },
    rebalance: 'none',
  });
});

test('of one share two added clients are both kept', async () => {
  await mortar('share', 'create', 'photos', '--volume', 'vol1', '--size', '1GiB', '--no-wait');
  await Promise.all(
    ['10.0.6.1', '10.0.7.1'].map((client) => mortar('share', 'allow', 'photos', client, '--no-wait')),
  );
  expect(served.store.load().sharing?.shares).toMatchObject([{ allow: ['10.0.6.1', '10.0.7.1'] }]);
});

test('a freeze keeps its reason when an operator freezes once more without one', async () => {
  await mortar('freeze', '--reason', 'the racks move');
  expect(await mortar('freeze')).toContain('the racks move');
});

test('what another operator has declared since a dry run is not taken back in silence', async () => {
  const machine = (name: string, digit: number, aliases: string) =>
    `[[servers]]\nname = "${name}"\naddress = "10.0.0.${digit}"\naliases = [${aliases}]\n`;
  const path = join(folder, 'cluster.toml');
  const apply = async (aliases: string, ...options: string[]) => {
    await writeFile(path, machine('gluster1', 1, aliases) + machine('gluster2', 2, ''));
    return runMortar(['apply', '-f', path, ...options], { url });
  };
  await apply('"g1"');
  const { hash } = JSON.parse((await apply('"g1", "mine"', '--dry-run', '--json')).stdout);
  await apply('"g1", "theirs"');
  const refused = await apply('"g1", "mine"', '--shown', hash);
  expect(refused).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('no longer those of the preview'),
  });
  expect(served.store.load().declaration?.cluster.servers[0]?.aliases).toEqual(['g1', 'theirs']);
});

test('a file is applied although the cluster changes meanwhile, if no dry run was approved', async () => {
  const path = join(folder, 'cluster.toml');
  await writeFile(
    path,
    [1, 2].map((n) => `[[servers]]\nname = "gluster${n}"\naddress = "10.0.0.${n}"\n`).join(''),
  );
  const busy = await buildApi(served.apiOptions);
  onTestFinished(() => busy.close());
  busy.addHook('onRequest', async ({ method }) => {
    if (method === 'PUT')
      await mortar('share', 'create', 'photos', '--volume', 'vol1', '--size', '1GiB', '--no-wait');
  });
  const applied = await runMortar(['apply', '-f', path], {
    url: await busy.listen({ host: '127.0.0.1', port: 0 }),
  });
  expect(applied).toMatchObject({ code: 0, stderr: '' });
  expect(served.store.load()).toMatchObject({
    declaration: { cluster: { servers: { length: 2 } } },
    sharing: { shares: [{ name: 'photos' }] },
  });
});
