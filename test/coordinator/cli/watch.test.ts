// `--watch` against a coordinator that says when something has changed, goes away, and comes back.
import { once } from 'node:events';
import { createServer, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Client } from '../../../coordinator/cli/client.ts';
import { runCommandLine } from '../../../coordinator/cli/run-command-line.ts';
import { changes } from '../../../coordinator/cli/watch.ts';

let server: Server;
let url: string;
let listeners: ServerResponse[];
let slots: object[];

beforeEach(async () => {
  listeners = [];
  slots = [];
  server = createServer((request, response) => {
    response.setHeader('server', 'mortar');
    if (request.url === '/v1/events') {
      response.writeHead(200, { 'content-type': 'text/event-stream' });
      listeners.push(response);
      response.write('event: changed\n\n');
    } else response.end(JSON.stringify({ items: slots, next: null }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterEach(() => void server.closeAllConnections());

/** Begins `mortar slots --watch`; `next` is what it writes next, and `end` lets it write no more. */
function watch(options: string[], height: number | null) {
  const written = new PassThrough({ objectMode: true });
  const pages = written[Symbol.asyncIterator]();
  let isOver = false;
  const ended = runCommandLine(['slots', '--watch', '--url', url, ...options], {
    width: height === null ? null : 80,
    height,
    write(page) {
      if (isOver) throw new Error('seen enough');
      written.write(page);
    },
    complain: (line) => void written.write(line),
    paint: (part) => part,
    exitWith() {},
  });
  return {
    next: async (): Promise<string> => (await pages.next()).value,
    async end() {
      isOver = true;
      slots = [{ ...slot, path: '/bricks/last' }];
      for (const listener of listeners) listener.write('event: changed\n\n');
      await expect(ended).rejects.toThrow('seen enough');
    },
  };
}

const topLeft = '\u001b[H';
const endOfLine = '\u001b[K\n';
const clearBelow = '\u001b[J';

const slot = {
  serials: [],
  standing: { word: 'ok', notes: [], severity: 'good', since: null, reason: null },
  ...{ server: 'gluster1', path: '/bricks/b1', tags: [], problem: null, disk: null },
  ...{ isFresh: true, sizeBytes: 1024, freeBytes: 1024, bricks: [] },
};

test('on a terminal each change is painted over what was there', async () => {
  const watching = watch([], 24);
  const first = await watching.next();
  const [head, ...rest] = first.split(endOfLine);
  expect(head?.startsWith(`${topLeft}As of 2`)).toBe(true);
  expect(rest).toEqual([
    '',
    expect.stringMatching(/^No slots\. To add one, /),
    expect.any(String),
    clearBelow,
  ]);
  slots = [slot];
  listeners[0]?.write('event: changed\n\n');
  expect(await watching.next()).toContain('\ngluster1  /bricks/b1  ');
  await watching.end();
});

test('what does not fit the window is counted', async () => {
  slots = Array.from({ length: 10 }, (_, index) => ({ ...slot, path: `/bricks/b${index}` }));
  const watching = watch([], 8);
  expect((await watching.next()).split(endOfLine).slice(-4)).toEqual([
    expect.stringContaining('/bricks/b1 '),
    expect.stringContaining('/bricks/b2 '),
    '… 7 more lines',
    clearBelow,
  ]);
  await watching.end();
});

test('a coordinator that goes away leaves its last answer, and the reason', async () => {
  slots = [slot];
  const watching = watch([], 24);
  await watching.next();
  server.close();
  server.closeAllConnections();
  const page = await watching.next();
  expect(page).toMatch(/As of \S+ \S+Z; error since then: cannot connect to the coordinator/);
  expect(page).toContain('\ngluster1  /bricks/b1  ');
  await once(server.listen(Number(new URL(url).port), '127.0.0.1'), 'listening');
  await watching.end();
});

test('for a program each answer is one line of JSON', async () => {
  slots = [slot];
  const watching = watch(['--json'], null);
  expect(JSON.parse(await watching.next())).toEqual({ items: [slot] });
  await watching.end();
});

test('without a coordinator it is an error like any other', async () => {
  server.close();
  const complaints = new PassThrough();
  await runCommandLine(['slots', '--watch', '--url', url], {
    ...{ width: null, height: null, write() {}, paint: (part: string) => part, exitWith() {} },
    complain: (line) => void complaints.end(line),
  });
  expect(await text(complaints)).toMatch(/^mortar: cannot connect to the coordinator at /);
});

test('changes between two looks are one, and a closed connection gets no more', async () => {
  let hear = () => {};
  let signal = AbortSignal.abort();
  const client: Pick<Client, 'listen'> = {
    listen(...args) {
      [hear, signal] = args;
      return new Promise(() => {});
    },
  };
  let looks = 0;
  const seen: number[] = [];
  queueMicrotask(() => hear());
  for await (const _ of changes(client as Client)) {
    looks += 1;
    seen.push(looks);
    if (looks === 2) break;
    hear();
    hear();
  }
  expect([seen, signal.aborted]).toEqual([[1, 2], true]);
});
