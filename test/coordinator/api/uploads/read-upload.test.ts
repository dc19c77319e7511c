// Large uploads are read beside the coordinator, with the same results as small ones.
import { expect, test } from 'vitest';
import { designCluster, times, writers } from '../../../shared/runtime/input/large-files.ts';
import { buildState } from '../../../support/clusters/cluster-builder.ts';
import { serveState } from '../served-state.ts';

const { api } = await serveState(buildState({ servers: {}, volumes: {} }));
const post = (url: string, payload: string) =>
  api.inject({ method: 'POST', url, payload, headers: { 'content-type': 'application/json' } });
const server = '[[servers]]\nname = "a"\naddress = "10.0.0.1"\n';
const volume =
  '[[volumes]]\nname = "v"\ntype = "distribute"\nsubvolumes = 1\n[volumes.policy]\ntarget.freePercent = 5\n';
const padding = ' '.repeat(100_000);

test.each([
  [200, server],
  [200, server + volume],
  [400, `${server}adress = 1\n`],
  [400, '{"servers": [}'],
])('a long file gets the same %i as a short one', async (status, text) => {
  const [short, long] = await Promise.all(
    [text, text + padding].map((each) => post('/v1/cluster/file', JSON.stringify({ text: each }))),
  );
  expect([long?.statusCode, long?.json()]).toEqual([status, short?.json()]);
});

test.each([
  [200, '{"cluster": {"servers": [{"name": "A", "address": "10.0.0.1"}]}}'],
  [400, '{"cluster": {"servers": [{"nam": "a"}]}}'],
  [
    400,
    '{"cluster": {"servers": [{"name": "a", "address": "10.0.0.1"}, {"name": "a", "address": "10.0.0.2"}]}}',
  ],
  [400, '{"cluster": None}'],
])('a long declaration gets the same %i as a short one', async (status, body) => {
  const [short, long] = await Promise.all(
    [body, body + padding].map((each) => post('/v1/cluster/declared/preview', each)),
  );
  expect([long?.statusCode, long?.json()]).toEqual([status, short?.json()]);
});

/** Sends eight uploads at once. Returns their statuses, and the most CPU time in ms for which the health had to wait. */
async function besideHealth(upload: (index: number) => ReturnType<typeof post>) {
  /** After a wait of 45 s for the reader, an upload is told to try again. One is always read. */
  async function repeated(index: number): Promise<number> {
    const response = await upload(index);
    if (response.statusCode !== 429) return response.statusCode;
    expect(response.json().detail).toBe('other files were being read; try again later');
    return await repeated(index);
  }
  let isOver = false;
  const uploads = Promise.all(times(8, repeated)).finally(() => (isOver = true));
  // CPU time, because a busy machine delays everything.
  let longestMs = 0;
  while (!isOver) {
    const before = process.threadCpuUsage();
    expect((await api.inject('/v1/health')).statusCode).toBe(200);
    await new Promise((resolve) => setTimeout(resolve, 5));
    longestMs = Math.max(longestMs, process.threadCpuUsage(before).user / 1_000);
  }
  return { statuses: await uploads, longestMs };
}

test('eight large invalid uploads leave the main thread to the health', { timeout: 300_000 }, async () => {
  const keys = times(40_000, (index) => [`k${index}`, 1] as const);
  const file = JSON.stringify({ text: keys.map(([key]) => `${key} = 1\n`).join('') });
  const declaration = JSON.stringify({ cluster: Object.fromEntries(keys) });
  const { statuses, longestMs } = await besideHealth((index) =>
    index < 4 ? post('/v1/cluster/file', file) : post('/v1/cluster/declared/preview', declaration),
  );
  expect(statuses).toEqual(times(8, () => 400));
  expect(longestMs).toBeLessThan(500);
});

test('the health does not wait for eight large previews', { timeout: 300_000 }, async () => {
  const { cluster } = (
    await post('/v1/cluster/file', JSON.stringify({ text: writers.TOML(designCluster(0.25)) }))
  ).json();
  const preview = () => post('/v1/cluster/declared/preview', JSON.stringify({ cluster }));
  const before = process.threadCpuUsage();
  await preview();
  const aloneMs = process.threadCpuUsage(before).user / 1_000;
  const { statuses, longestMs } = await besideHealth(preview);
  expect(statuses).toEqual(times(8, () => 200));
  expect(longestMs).toBeLessThan(3 * aloneMs);
});
