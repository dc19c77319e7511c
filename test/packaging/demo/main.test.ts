// The demo without root, as a person meets it: its lines, its end, and what it leaves.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';

const program = join(import.meta.dirname, '../../../packaging/demo/main.ts');
/** Where the demo keeps everything that it writes. */
let directory: string;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-demo-'));
});
afterAll(() => rm(directory, { recursive: true, force: true }));

async function approveAsVisitor(url: string, token: string) {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const ask = async (path: string, init = {}) =>
    (await fetch(`${url}/v1/${path}`, { headers, ...init })).json();
  const [plan] = (await ask('plans?volume=archive')).items;
  await ask(`plans/${plan.id}/approve`, { method: 'POST', body: JSON.stringify({ hash: plan.hash }) });
  await expect
    .poll(async () => (await ask('volumes/archive')).subvolumes.length, { timeout: 90_000, interval: 1_000 })
    .toBeGreaterThan(1);
}

/** Runs the simulated demo to its end, with SIGINT at the line in which `interruptAt` is. */
async function runDemo(args: readonly string[], interruptAt?: string) {
  const demo = spawn(process.execPath, [program, '--simulated', ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, TMPDIR: directory },
  });
  onTestFinished(() => void demo.kill('SIGINT'));
  const ended = once(demo, 'close');
  const lines: string[] = [];
  for await (const line of createInterface({ input: demo.stdout })) {
    lines.push(line);
    const [, url, token] = /open (\S+)\/#\S+ and sign in with (\S+)/.exec(line) ?? [];
    if (url !== undefined) await approveAsVisitor(url, token!);
    if (interruptAt !== undefined && line.includes(interruptAt)) demo.kill('SIGINT');
  }
  const [exitCode] = await ended;
  return { exitCode, lines, left: await readdir(directory) };
}

test('tells of a forecast whose plan a visitor approves, of a growth, of a death and of two cables, and ends automatically', async () => {
  const { exitCode, lines, left } = await runDemo(['--once']);
  const story = [
    'are simulated here',
    'plan-ended: done',
    'gluster4 is down or disconnected',
    'the agent on gluster5 is offline',
    'gluster6 is cut off from the storage network',
    'within the lead time',
    'is pending approval',
    'and sign in with',
  ];
  const missing = story.filter((part) => !lines.some((line) => line.includes(part)));
  expect({ missing, exitCode, left }, lines.join('\n')).toEqual({ missing: [], exitCode: 0, left: [] });
});

test('leaves nothing when it is interrupted while it starts', async () => {
  const { exitCode, lines, left } = await runDemo([], 'Starting a coordinator');
  expect({ exitCode, left }, lines.join('\n')).toEqual({ exitCode: 0, left: [] });
});
