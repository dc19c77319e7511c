// `mortar policy --set` shows what has changed, and nothing else.
import { expect, onTestFinished, test } from 'vitest';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

test.each([
  [[], []],
  [['films'], [['This volume now has its own policy, and no longer follows the default.']]],
])('of the policy %j', async (volume, notes) => {
  const films = { kind: 'distribute' as const, members: 1, bricks: ['gluster1:b1/films'] };
  const { served, url } = await serveOnPort(
    buildState({ servers: alikeServers(1, { b1: {} }), volumes: { films } }),
  );
  onTestFinished(() => served.api.close());
  const args = ['policy', ...volume, '--set', 'level.freePercent=15', 'limits.maxSizeBytes=10TiB'];
  const set = async (...more: string[]) => (await runMortar([...args, ...more], { url })).stdout;

  expect(
    (await set())
      .split('\n')
      .filter(Boolean)
      .map((line) => line.split(/ {2,}/)),
  ).toEqual([
    ['KEY', 'BEFORE', 'NOW'],
    ['level.freePercent', '20', '15'],
    ['limits.maxSizeBytes', 'none', '10995116277760 (10 TiB)'],
    ...notes,
  ]);
  expect(await set()).toBe('No setting has changed.\n');
  expect(await set('-o', 'wide')).toMatch(/^mode +plan$/m);

  const reset = await runMortar(['policy', ...volume, '--reset'], { url });
  expect(reset.stdout + reset.stderr).toMatch(
    volume.length === 0
      ? /--reset needs a volume/
      : /freePercent +15 +20\n.*follows the default policy again/s,
  );
  expect((await runMortar(['policy', 'films'], { url })).stdout).toContain('uses the default policy');
  expect(await set('forecast.leadTimeHours=none', 'window.days=none')).toMatch(
    /^forecast.leadTimeHours .* none$/m,
  );
});
