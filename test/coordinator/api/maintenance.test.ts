// The maintenance of a server over the API and in the shell: started once, visible to every client, kept across a restart.
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { runMortar } from '../cli/run-mortar.ts';
import { type ServedState, serveOnPort } from './served-state.ts';

const state = buildState({
  servers: { ...alikeServers(3, { b1: {} }), gluster10: { b1: {} } },
  volumes: {
    films: { kind: 'replicate', members: 3, bricks: [1, 2, 3].map((n) => `gluster${n}:b1/films`) },
    alone: { kind: 'distribute', bricks: ['gluster10:b1/alone'] },
  },
});

let served: ServedState;
let url: string;
beforeEach(async () => {
  ({ served, url } = await serveOnPort(state));
});
afterEach(() => served.api.close());

const ask = async (method: 'GET' | 'POST' | 'PATCH' | 'DELETE', payload?: object) => {
  const response = await served.api.inject({ method, url: '/v1/maintenance', ...(payload && { payload }) });
  return { code: response.statusCode, body: response.json() };
};

test('it is saved, shown in the health, and survives a change of the cluster’s settings', async () => {
  const started = await ask('POST', { servers: ['gluster2'], reason: 'a new kernel' });
  expect(started.body.maintenance).toMatchObject({ server: 'gluster2', phase: 'ready', total: 1 });
  const { changedAt: _, ...cluster } = (await served.api.inject('/v1/cluster')).json();
  expect((await served.api.inject({ method: 'PUT', url: '/v1/cluster', payload: cluster })).statusCode).toBe(
    200,
  );
  expect(served.store.load().intent.maintenance).toMatchObject({
    server: 'gluster2',
    reason: 'a new kernel',
  });
  expect((await served.api.inject('/v1/health')).json()).toMatchObject({
    status: 'ok',
    maintenance: { sentence: 'gluster2 can go offline now' },
  });
  expect((await ask('POST', { servers: ['gluster2'] })).code).toBe(200);
  expect((await ask('POST', { servers: ['gluster3'] })).body).toMatchObject({
    code: 'conflict',
    detail: expect.stringMatching(/^gluster2 is in maintenance, and only one server can be at a time/),
  });
  expect((await ask('DELETE')).body).toEqual({ maintenance: null });
  expect(served.store.load().intent).not.toHaveProperty('maintenance');
});

test.each([
  ['an unknown server', { servers: ['gluster7'] }, 404],
  ['no server', { servers: [] }, 400],
  ['a server named twice', { servers: ['gluster1', 'gluster1'] }, 400],
  ['a limit of more than a week', { servers: ['gluster1'], limitMs: 8 * 86_400_000 }, 400],
])('%s is refused', async (_, body, code) => {
  expect((await ask('POST', body)).code).toBe(code);
  expect((await ask('GET')).body).toEqual({ maintenance: null });
});

test('a run of several servers needs consent to the outage of a volume without copies', async () => {
  const refusal = await runMortar(['maintenance', '--all'], { url });
  expect(refusal).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/alone would go offline with gluster10.*--allow-outage alone\n$/),
  });
  const servers = ['gluster10', 'gluster1'];
  expect((await ask('POST', { servers, allowOutage: ['films'] })).code).toBe(409);
  expect((await ask('POST', { servers, allowOutage: ['alone', 'typo'] })).code).toBe(404);
  expect((await ask('GET')).body).toEqual({ maintenance: null });
  expect((await ask('POST', { servers, allowOutage: ['alone'] })).body.maintenance).toMatchObject({
    phase: 'ready',
    warnings: ['files of alone will be unavailable while gluster10 is offline'],
  });
  expect(served.store.load().intent.maintenance?.allowOutage).toEqual(['alone']);
});

test('a server that waits for such a volume gets the consent later', async () => {
  const servers = ['gluster10'];
  expect((await ask('POST', { servers })).body.maintenance.phase).toBe('waiting');
  expect((await ask('POST', { servers, allowOutage: ['alone'] })).body.maintenance.phase).toBe('ready');
});

test('the work of another server than the one in maintenance is not done', async () => {
  expect((await ask('PATCH', { server: 'gluster2', isDone: true })).code).toBe(409);
  await ask('POST', { servers: ['gluster1'] });
  expect((await ask('PATCH', { server: 'gluster2', isDone: true })).code).toBe(409);
});

test('the shell checks a server, and says what is in the way', async () => {
  expect(await runMortar(['maintenance', 'gluster2', '--check'], { url })).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(
      /^gluster2 can go offline now\.\nEffects:\n {2}- while gluster2 is offline, films will be degraded/,
    ),
  });
  expect(await runMortar(['maintenance', 'gluster10', '--check'], { url })).toMatchObject({
    code: 2,
    stdout: expect.stringMatching(
      /^gluster10 must not go offline now:\n {2}- the files in subvolume 1 of alone/,
    ),
  });
  expect(await runMortar(['maintenance', '--check'], { url })).toMatchObject({ code: 1 });
});

/** Lets time pass for the coordinator, whose clock is moved by hand. */
async function pass(): Promise<void> {
  await served.clock.advance(100);
  await new Promise((resolve) => setTimeout(resolve, 10));
}

test('a command for one server does not run for another one that is in maintenance before it', async () => {
  await ask('POST', { servers: ['gluster1', 'gluster2'] });
  let isOver = false;
  const shell = runMortar(['maintenance', 'GLUSTER2', '--run', 'echo "work on $SERVER"'], { url }).finally(
    () => {
      isOver = true;
    },
  );
  for (let turn = 0; turn < 60; turn += 1) await pass();
  expect(served.store.load().intent.maintenance).toMatchObject({ server: 'gluster1', doneAt: null });
  await ask('DELETE');
  while (!isOver) await pass();
  expect((await shell).stdout).toMatch(/gluster1 can go offline now/);
});

test('the shell keeps following while a long command runs, and ends after it', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-work-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  let isOver = false;
  const command = `touch ${directory}/began; until [ -e ${directory}/end ]; do sleep 0.1; done`;
  const shell = runMortar(['maintenance', 'gluster2', '--run', command], { url }).finally(() => {
    isOver = true;
  });
  while (!existsSync(join(directory, 'began'))) await delay(10);
  await ask('PATCH', { server: 'gluster2', isDone: true });
  for (let turn = 0; turn < 20; turn += 1) await pass();
  await delay(2_500);
  await ask('DELETE');
  await delay(1_500);
  expect(isOver).toBe(false);
  writeFileSync(join(directory, 'end'), '');
  while (!isOver) await pass();
  expect(await shell).toMatchObject({ code: 0, stdout: expect.stringMatching(/is complete\.\n$/) });
});

test('a command does the work once the server can go down, and the shell follows until it is over', async () => {
  let isOver = false;
  const args = ['maintenance', 'gluster2', '--run', 'test "$SERVER" = gluster2'];
  const shell = runMortar(args, { url }).finally(() => {
    isOver = true;
  });
  // The clock stands meanwhile, so that the reports stay fresh however long the command takes.
  while ((served.store.load().intent.maintenance?.doneAt ?? null) === null) await delay(10);
  for (let turn = 0; turn < 20; turn += 1) await pass();
  // The shell asks once a second.
  await delay(2_500);
  await ask('DELETE');
  while (!isOver) await pass();
  const { code, stdout } = await shell;
  expect(stdout).toMatch(/^MAINTENANCE {2}gluster2 can go offline now\n[\s\S]*the work on gluster2 is done/);
  expect(stdout).not.toContain('healed');
  expect(stdout).toMatch(/The maintenance is complete\.\n$/);
  expect(code).toBe(0);
});
