// Large uploads over a real socket: each gets a response, and the health does not wait for them. Times are those of the processor, because a
// busy machine delays everything.
import { expect, onTestFinished, test } from 'vitest';
import { designCluster, times, writers } from '../../../shared/runtime/input/large-files.ts';
import { buildState } from '../../../support/clusters/cluster-builder.ts';
import { serveOnPort } from '../served-state.ts';

const refusal = 'other large files are being checked; try again later';
/** The reader has 45 s by the clock. After that, an upload is told to try again. */
const tooLate = /^other files were being read; try again later$|took over 45s; try again$/;
const slow = { timeout: 300_000 };

async function serve() {
  const { served, url } = await serveOnPort(buildState({ servers: {}, volumes: {} }));
  onTestFinished(() => served.api.close());
  async function send(method: string, path: string, body: string): Promise<unknown> {
    const headers = { 'content-type': 'application/json', connection: 'close' };
    const response = await fetch(url + path, { method, body, headers });
    const { detail } = (await response.json()) as { detail?: string };
    if (tooLate.test(detail ?? '')) return await send(method, path, body);
    return response.status === 429 ? detail : response.status;
  }
  return { ...served, url, send };
}

function threadMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}

/** Asks for the health until `uploads` have ended. Also returns the time of the main thread during the longest request. */
async function besideHealth<T>(url: string, uploads: Promise<T>) {
  let isOver = false;
  void Promise.allSettled([uploads]).then(() => (isOver = true));
  let longestMs = 0;
  while (!isOver) {
    const before = threadMs();
    expect(await (await fetch(`${url}/v1/health`)).json()).toHaveProperty('status');
    await new Promise((resolve) => setTimeout(resolve, 50));
    longestMs = Math.max(longestMs, threadMs() - before);
  }
  return { answers: await uploads, longestMs };
}

test('of eight files of the design size, two are previewed beside the health', slow, async () => {
  const { url, send, apiOptions } = await serve();
  const { coordination } = apiOptions;
  const { previewInParts } = coordination;
  const previewsMs: number[] = [];
  coordination.previewInParts = function* (request) {
    const parts = previewInParts(request);
    for (let sumMs = 0; ; yield) {
      const before = threadMs();
      const next = parts.next();
      sumMs += threadMs() - before;
      if (!next.done) continue;
      previewsMs.push(sumMs);
      return next.value;
    }
  };
  const body = JSON.stringify({ text: writers.TOML(designCluster(1)) });
  const uploads = Promise.all(times(8, () => send('POST', '/v1/cluster/file', body)));
  const { answers, longestMs } = await besideHealth(url, uploads);
  expect(answers.toSorted()).toEqual([200, 200, ...times(6, () => refusal)]);
  // A preview without pauses holds one request for all of its time.
  expect(longestMs).toBeLessThan(0.6 * Math.max(...previewsMs));
});

test('eight large invalid uploads leave the main thread to the health', slow, async () => {
  const { url, send } = await serve();
  const keys = times(40_000, (index) => [`k${index}`, 1] as const);
  const file = JSON.stringify({ text: keys.map(([key]) => `${key} = 1\n`).join('') });
  const declaration = JSON.stringify({ cluster: Object.fromEntries(keys) });
  const upload = (index: number) =>
    index < 4
      ? send('POST', '/v1/cluster/file', file)
      : send('POST', '/v1/cluster/declared/preview', declaration);
  const { answers, longestMs } = await besideHealth(url, Promise.all(times(8, upload)));
  expect(answers).toEqual(times(8, () => 400));
  expect(longestMs).toBeLessThan(500);
});

const padded = (bytes: number) =>
  `{"cluster": {"servers": [{"name": "a", "address": "10.0.0.1"}]}}${' '.repeat(bytes)}`;

test('a short upload passes a large one, and the next large one follows it', slow, async () => {
  const { send } = await serve();
  const preview = (bytes: number) => send('POST', '/v1/cluster/declared/preview', padded(bytes));
  const large = times(2, () => preview(4_190_000));
  expect(await Promise.race(large)).toBe(refusal);
  expect(await preview(60_000)).toBe(200);
  expect((await Promise.all(large)).toSorted()).toEqual([200, refusal]);
  expect(await preview(4_190_000)).toBe(200);
});

test('a connection outlasts its idle time while its upload is checked', slow, async () => {
  const { api, send, apiOptions } = await serve();
  const { coordination } = apiOptions;
  const { previewInParts } = coordination;
  let expire = (): void => {};
  api.server.on('connection', (socket) => (expire = () => socket.emit('timeout')));
  coordination.previewInParts = (request) => {
    expire();
    return previewInParts(request);
  };
  expect(await send('POST', '/v1/cluster/declared/preview', padded(0))).toBe(200);
});

test('a declaration whose caller has left is not applied, and frees its place', slow, async () => {
  const { url, send, apiOptions } = await serve();
  const { coordination } = apiOptions;
  const caller = new AbortController();
  coordination.previewToDeclare = function* () {
    caller.abort();
    for (;;) yield;
  };
  const put = { method: 'PUT', body: padded(3e6), headers: { 'content-type': 'application/json' } };
  await expect(fetch(`${url}/v1/cluster/declared`, { ...put, signal: caller.signal })).rejects.toThrow(
    'abort',
  );
  expect(await send('POST', '/v1/cluster/declared/preview', padded(3e6))).toBe(200);
  expect(coordination.current().state.declaration).toBeNull();
});
