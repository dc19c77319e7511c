// Setting a policy that moves files without approval gives the same warning in the command, the API and the preview of the page.
import { expect, onTestFinished, test } from 'vitest';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { cluster } from '../../support/plans/decided-growth.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

test.each([
  ['vol1', 'balance.mode', 'auto'],
  [null, 'rebalance', 'data'],
])('for the volume %s and %s=%s', async (volume, key, value) => {
  const { served, url } = await serveOnPort(buildState(cluster(50)));
  onTestFinished(() => served.api.close());
  const set = (...args: string[]) =>
    runMortar(['policy', ...(volume === null ? [] : [volume]), '--set', ...args], { url });
  const send = (method: string, path: string, body: string) =>
    fetch(url + path, { method, body, headers: { 'content-type': 'application/json' } });
  expect(await set('mode=auto', 'limits.maxBricks=12')).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(
      /^mortar: warning: mode=auto is set for vol1, but there is no notification target\. [^\n]+ required\.\n$/,
    ),
  });

  const preview = await send(
    'POST',
    '/v1/policy-preview',
    JSON.stringify({ volume, settings: { [key]: value } }),
  );
  const { stdout, stderr } = await set(`${key}=${value}`, '--json');
  const { warning } = JSON.parse(stdout);
  expect(warning).toContain(`without approval (${key}=${value}). If a program changes a file`);
  expect(stderr).toBe(`mortar: warning: ${warning}\n`);
  expect(await preview.json()).toMatchObject({ warning });
  if (volume === null)
    expect(await (await send('PUT', '/v1/cluster', stdout)).json()).toMatchObject({ warning });

  const remedy = warning.split(': mortar ')[1].split(' ');
  expect(await runMortar(remedy, { url })).toMatchObject({ code: 0, stderr: '' });
});
