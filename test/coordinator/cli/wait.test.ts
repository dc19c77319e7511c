// `--wait`: the progress of a plan until its end, against a coordinator that tells how far it is.
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Command } from 'commander';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { waitByDefault } from '../../../coordinator/cli/follow.ts';
import { runMortar } from './run-mortar.ts';

const GiB = 1024 ** 3;
const step = (index: number, status: string, kind = `kind-${index}`) => ({
  index,
  description: `do ${index}`,
  step: { kind },
  progress: { status },
});
const job = {
  ...{ stepIndex: 1, startedAt: 0, files: 3, bytes: 10 * GiB, pending: null },
  ...{ share: 0.5, bytesPerSecond: GiB, timeLeftMs: 10_000, isEstimated: true },
};
const plan = {
  ...{
    id: 'grow-films-1',
    purpose: 'expand films',
    message: null,
    stoppingSince: null,
    job: null,
    hash: 'a',
  },
  before: { subvolumes: 1, bricks: 3, sizeBytes: 100 * GiB, freeBytes: 60 * GiB },
  after: { subvolumes: 2, bricks: 6, sizeBytes: 200 * GiB, freeBytes: 160 * GiB },
};
const running = [
  { ...plan, status: 'running', steps: [step(0, 'ordered'), step(1, 'waiting')] },
  { ...plan, status: 'running', steps: [step(0, 'done'), step(1, 'ordered')], job },
];

let server: Server;
afterEach(() => void server.closeAllConnections());

/** Gives each plan and share the state that its status or state implies. */
function withStanding(
  _: string,
  value: { status?: string; state?: string; message?: string; reason?: string } | null,
) {
  const word = value?.status ?? value?.state;
  if (word === undefined) return value;
  return { ...value, standing: { word, notes: [], reason: value?.message ?? value?.reason ?? null } };
}

/** Starts a coordinator that answers with what `answer` returns for the method and path of a request. */
async function serve(answer: (request: string, query: URLSearchParams) => unknown): Promise<string> {
  server = createServer((request, response) => {
    response.setHeader('server', 'mortar');
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://localhost');
    if (request.url === '/v1/events') {
      response.writeHead(200, { 'content-type': 'text/event-stream' });
      const timer = setInterval(() => response.write('event: changed\n\n'), 10);
      response.on('close', () => clearInterval(timer));
    } else response.end(JSON.stringify(answer(`${request.method} ${pathname}`, searchParams), withStanding));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Returns one of `answers` after the other, and the last one from then on. */
function oneByOne<T>(answers: readonly T[]): () => T | undefined {
  const left = [...answers];
  return () => (left.length > 1 ? left.shift() : left[0]);
}

test('it tells each step, then the result', async () => {
  const proposal = { ...plan, status: 'proposed', steps: [] };
  const next = oneByOne([proposal, ...running, ...running.slice(1), { ...plan, status: 'done', steps: [] }]);
  const url = await serve((request) => (request.startsWith('POST') ? running[0] : next()));
  expect(await runMortar(['plan', 'approve', plan.id, '--hash', 'a', '--wait'], { url })).toEqual({
    code: 0,
    stdout: 'grow-films-1: done (expand films, 100 GiB → 200 GiB)\n',
    stderr: 'step 1 of 2: do 0\nstep 2 of 2: do 1\n',
  });
});

test('steps of the same kind are one phase', async () => {
  const kinds = ['make-directory', 'make-directory', 'make-directory', 'add-bricks'];
  const at = (current: number) => ({
    ...plan,
    status: current < kinds.length ? 'running' : 'done',
    steps: kinds.map((kind, index) => step(index, index < current ? 'done' : 'waiting', kind)),
  });
  const url = await serve(oneByOne([0, 1, 2, 3, 4].map(at)));
  expect((await runMortar(['wait', plan.id], { url })).stderr).toBe(
    'steps 1 to 3 of 4: do 0, and 2 more like it\nstep 4 of 4: do 3\n',
  );
});

test('a terminal keeps the phases, and has the time left in a line that changes', async () => {
  const url = await serve(oneByOne([...running, { ...plan, status: 'done', steps: [] }]));
  const { stderr } = await runMortar(['wait', plan.id], { url, width: 100, height: 24 });
  expect(stderr.split('\r\u001b[K')).toEqual([
    '',
    'step 1 of 2: do 0\n',
    'step 2 of 2: do 1\n  step 2 of 2: [#####-----]  50% about 10s left, 3 files and 10 GiB moved, 1 GiB/s',
    '',
  ]);
});

test('a plan that fails ends with 2 and its reason, also as JSON', async () => {
  const failed = { ...plan, status: 'failed', steps: [], message: 'gluster2 is offline' };
  const url = await serve(() => failed);
  const { code, stdout } = await runMortar(['plans', 'wait', plan.id], { url });
  expect([code, stdout]).toEqual([
    2,
    'grow-films-1: failed (expand films, 100 GiB → 200 GiB)\n  gluster2 is offline\n',
  ]);
  const json = await runMortar(['plan', 'wait', plan.id, '--json'], { url });
  expect([json.code, JSON.parse(json.stdout)]).toEqual([2, { ...failed, standing: expect.anything() }]);
});

test.each([
  ['done', 0],
  ['failed', 2],
])('mortar wait follows a plan like mortar plan wait, until it is %s', async (status, code) => {
  const answers = [...running, { ...plan, status, steps: [] }];
  let next = oneByOne(answers);
  const url = await serve(() => next());
  const short = await runMortar(['wait', plan.id], { url });
  expect(short).toMatchObject({ code, stdout: expect.stringContaining(`${plan.id}: ${status}`) });
  next = oneByOne(answers);
  expect(await runMortar(['plan', 'wait', plan.id], { url })).toEqual(short);
});

test('a share is deleted when the next plan for the shares of its volume has ended', async () => {
  const next = {
    ...plan,
    goal: 'set-shares',
    purpose: 'update the shares of films',
    status: 'done',
    steps: [],
  };
  const lists = oneByOne([[], [], [next]]);
  const url = await serve((request) => {
    if (request === 'GET /v1/plans') return { items: lists(), next: null };
    return request.startsWith('GET /v1/plans/') ? next : { name: 'photos', volume: 'films' };
  });
  expect(await runMortar(['share', 'delete', 'photos', '--wait'], { url })).toEqual({
    code: 0,
    stdout:
      'photos is deleted. Its files are kept in /shares/photos of films.\ngrow-films-1: done (update the shares of films, 100 GiB → 200 GiB)\n',
    stderr: 'waiting to update the shares of films\n',
  });
});

test('a change of a share ends with its plan, so that the next command is not refused', async () => {
  const ready = {
    ...{ name: 'photos', volume: 'films', sizeBytes: GiB, usedBytes: 0, allow: [], mounts: [] },
    ...{ state: 'ready', fullAt: null, glusterProblem: null, nfsProblem: null, s3: null, volumeAccess: null },
  };
  const lists = [[{ ...plan, goal: 'set-shares' }], [{ ...plan, goal: 'set-shares' }], [plan]];
  const url = await serve((request, query) =>
    request === 'GET /v1/plans' && query.get('status') === 'running'
      ? { items: lists.shift(), next: null }
      : ready,
  );
  expect(await runMortar(['share', 'resize', 'photos', '1GiB', '--yes'], { url })).toMatchObject({ code: 0 });
  expect(lists).toEqual([]);
});

test.each([
  ['a new share is deleted if it cannot be set up', false, 1],
  ['an existing share is kept if it cannot use the files of its directory', true, 2],
])('%s', async (_, isKnown, code) => {
  const why = 'gluster2 is offline';
  const failed = {
    ...{ name: 'photos', volume: 'films', sizeBytes: GiB, usedBytes: null, allow: [], mounts: [] },
    ...{ state: 'failed', failure: why, reason: `${why}. Attempt 2 of 10 follows at 10:00` },
    ...{ fullAt: null, glusterProblem: null, nfsProblem: null, s3: null, volumeAccess: null },
  };
  const requests: string[] = [];
  const url = await serve((request) => {
    requests.push(request);
    return request === 'GET /v1/shares' ? { items: isKnown ? [failed] : [], next: null } : failed;
  });
  const args = ['share', 'create', 'photos', '--volume', 'films', '--size', '1GiB', '--use-files'];
  const ended = await runMortar(args, { url });
  expect([ended.code, requests.includes('DELETE /v1/shares/photos')]).toEqual([code, !isKnown]);
  expect(ended.stdout + ended.stderr).toContain(why);
  expect(`${ended.stdout}${ended.stderr}`.includes('Attempt 2')).toBe(isKnown);
});

test('apply tells each plan and the result, but no passing finding', async () => {
  const file = join(await mkdtemp(join(tmpdir(), 'mortar-wait-')), 'cluster.toml');
  await writeFile(file, '[[servers]]\nname = "gluster1"\naddress = "10.0.0.1"\n');
  const next = oneByOne([
    { differences: [{ subject: 'films', sentence: 'films is missing' }] },
    { differences: [{ subject: 'films', sentence: 'films is missing' }] },
    { differences: [{ subject: 'films', sentence: 'films is missing' }] },
    { differences: [{ subject: 'web1', sentence: 'films is being mounted' }] },
    { differences: [] },
  ]);
  const own = running.map((each) => ({ ...each, purpose: 'create films', approvedBy: 'declaration' }));
  const open = oneByOne([[], own, own, []]);
  const view = oneByOne(own);
  const work = [{ sentence: 'create films', steps: [], waitsFor: ['gluster2 cannot resolve gluster1'] }];
  const url = await serve((request, query) => {
    if (request === 'GET /v1/cluster/diff') return next();
    if (request === 'GET /v1/plans') return { items: query.has('open') ? open() : [], next: null };
    if (request.startsWith('GET /v1/plans/')) return view();
    return { changes: [], work, hash: 'a', refusals: [] };
  });
  expect(await runMortar(['apply', '-f', file, '--wait'], { url })).toEqual({
    code: 0,
    stdout: '* create films\n',
    stderr: 'waiting for the hosts\ncreate films\nThe cluster is as declared.\n',
  });
  await rm(dirname(file), { recursive: true });
});

test('apply tells once why nothing happens, and gives up after ten minutes', async () => {
  const file = join(await mkdtemp(join(tmpdir(), 'mortar-wait-')), 'cluster.toml');
  await writeFile(file, '[[servers]]\nname = "gluster1"\naddress = "10.0.0.1"\n');
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const work = [{ sentence: 'create films', steps: [], waitsFor: ['changes are frozen'] }];
  const url = await serve((request) => {
    if (request === 'GET /v1/plans') return { items: [], next: null };
    if (request !== 'GET /v1/cluster/diff')
      return { cluster: {}, changes: [], work, hash: 'a', refusals: [] };
    vi.advanceTimersByTime(120_000);
    return { differences: [{ subject: 'films', sentence: 'films is missing' }] };
  });
  const { code, stderr } = await runMortar(['apply', '-f', file, '--wait'], { url });
  expect([code, ...stderr.split('\n').slice(0, 4)]).toEqual([
    1,
    'waiting for the hosts',
    '  Reason: films is missing',
    '  Reason: changes are frozen',
    'mortar: no progress for 10m: films is missing',
  ]);
  await rm(dirname(file), { recursive: true });
});

test.each([
  [[], true],
  [['--wait'], true],
  [['--no-wait'], false],
])('commands that wait by default wait with %j: %s', (words, wait) => {
  const command = waitByDefault(new Command('share'), 'clients can use it').action(() => undefined);
  expect(command.parse(words, { from: 'user' }).opts()).toEqual({ wait });
});

test('apply waits for its own plans, not for a rebalance of days', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-apply-'));
  try {
    const file = join(directory, 'cluster.toml');
    await writeFile(file, '[[servers]]\nname = "gluster1"\naddress = "10.0.0.1"\n');
    const other = { ...running[1], id: 'rebalance-films-1', approvedBy: 'policy' };
    const answers: Record<string, unknown> = {
      'GET /v1/cluster/diff': { differences: [] },
      'GET /v1/plans': { items: [other], next: null },
    };
    const declared = { changes: [], work: [], refusals: [], hash: 'a' };
    const url = await serve((request) => answers[request] ?? declared);
    expect((await runMortar(['apply', '-f', file, '--wait'], { url })).code).toBe(0);
  } finally {
    await rm(directory, { recursive: true });
  }
});

test.each([
  ['until its gateway serves it', 'https://10.0.0.1:7483', false],
  ['for no gateway if there is none', null, true],
])('a new share with objects waits %s', async (_, endpoint, hasProblem) => {
  const shareWith = (problem: string | null) => ({
    ...{ name: 'backups', volume: 'films', sizeBytes: GiB, usedBytes: 0, allow: [], mounts: [] },
    ...{ state: 'ready', reason: null, volumeAccess: null, s3: { endpoint, problem, keys: [] } },
  });
  const next = oneByOne(['starting', 'starting', 'starting', null].map(shareWith));
  const url = await serve((request) => (request === 'GET /v1/plans' ? { items: [], next: null } : next()));
  const words = ['share', 'create', 'backups', '--volume', 'films', '--size', '1GiB', '--s3'];
  const { code, stdout } = await runMortar(words, { url });
  expect([code, stdout.includes('S3 and Swift do not work yet')]).toEqual([0, hasProblem]);
});
