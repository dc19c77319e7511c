// The page as the API serves it: to every client, once for each version, and never instead of an answer.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { buildApi } from '../../../coordinator/api/build-api.ts';
import { type DashboardFile, readDashboard } from '../../../coordinator/api/dashboard-files.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { serveGuarded } from './holders.ts';

async function readFiles(files: Record<string, string>): Promise<DashboardFile[]> {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-dashboard-'));
  try {
    for (const [name, text] of Object.entries(files)) await writeFile(join(directory, name), text);
    return await readDashboard(directory);
  } finally {
    await rm(directory, { recursive: true });
  }
}

async function servePage() {
  const { served } = await serveGuarded(buildState({ servers: {}, volumes: {} }));
  const dashboard = await readFiles({ 'index.html': '<!doctype html>', 'main.js': 'go()' });
  return buildApi({ ...served.apiOptions, dashboard });
}

test('a client without a token gets the page without data', async () => {
  const api = await servePage();
  const page = await api.inject('/');
  expect(page).toMatchObject({ statusCode: 200, body: '<!doctype html>' });
  expect(page.headers).toMatchObject({
    'content-type': 'text/html; charset=utf-8',
    'content-security-policy': expect.stringContaining("default-src 'self'"),
  });
  expect((await api.inject('/main.js')).headers['content-type']).toContain('text/javascript');
  expect((await api.inject('/v1/health')).statusCode).toBe(401);
});

test('who has a file already is not sent it again', async () => {
  const api = await servePage();
  const { etag } = (await api.inject('/main.js')).headers;
  const again = await api.inject({ url: '/main.js', headers: { 'if-none-match': String(etag) } });
  expect(again).toMatchObject({ statusCode: 304, body: '' });
});

test.each(['/v1/nothing', '/index.html', '/../package.json'])('%s is a problem, and no page', async (url) => {
  const response = await (await servePage()).inject(url);
  expect(response.statusCode).toBe(404);
  expect(response.headers['content-type']).toContain('application/problem+json');
});

test('a page that was never built is none, and a strange file beside it is an error', async () => {
  expect(await readDashboard(join(tmpdir(), 'there-is-no-such-directory'))).toEqual([]);
  await expect(readFiles({ 'notes.txt': '' })).rejects.toThrow(
    'notes.txt is not a valid file of the dashboard',
  );
});
