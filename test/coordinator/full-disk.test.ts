// The coordinator's own disk is full, under the real process: it goes on to answer, says what is wrong, refuses changes, and is as before
// when there is space again. The disk is a small one in a mount namespace that ends with the process.
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { exchange } from '../../coordinator/cli/exchange.ts';
import { findNatsServer } from '../../packaging/nats-server.ts';
import { defaultClusterIntent } from '../../shared/model/policy/cluster-intent.ts';
import { freePort } from '../support/bus/nats-server-process.ts';

const isRoot = process.geteuid?.() === 0;
const unshare = ['unshare', ...(isRoot ? [] : ['--user', '--map-root-user']), '--mount', '--kill-child'];
const diskBytes = 48 * 1024 ** 2;
const limitMs = 120_000;

function canMount(): boolean {
  try {
    execFileSync('unshare', [...unshare.slice(1), 'mount', '-t', 'tmpfs', 'none', '/mnt'], {
      stdio: 'ignore',
    });
    return true;
  } catch {
    return false;
  }
}

test.skipIf(!canMount())('a full disk takes away no more than changes', async () => {
  const parent = mkdtempSync(join(tmpdir(), 'mortar-full-'));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const disk = join(parent, 'disk');
  mkdirSync(disk);
  const config = join(parent, 'coordinator.toml');
  const url = new URL(`unix:${parent}/api.sock`);
  const [nats, join_, http] = [await freePort(), await freePort(), await freePort()];
  writeFileSync(
    config,
    [
      `state_directory = "${disk}/state"`,
      ...['[nats]', 'host = "127.0.0.1"', `port = ${nats}`, `binary = "${await findNatsServer()}"`],
      ...['[join]', `port = ${join_}`, '[http]', `port = ${http}`, `socket = "${parent}/api.sock"`],
    ].join('\n'),
  );
  // The shell keeps the namespace, and with it the disk, while coordinators come and go.
  const [program = '', ...args] = [
    ...unshare,
    'sh',
    '-c',
    `mount -t tmpfs -o size=${diskBytes} none ${disk} && echo $$ && cat`,
  ];
  const keeper = spawn(program, args, { stdio: ['pipe', 'pipe', 'inherit'] });
  onTestFinished(() => void keeper.kill('SIGKILL'));
  const inside = Number(String(await once(keeper.stdout, 'data')));
  const seen = `/proc/${inside}/root${disk}`;

  const enter = [
    'nsenter',
    '--target',
    String(inside),
    '--mount',
    ...(isRoot ? [] : ['--user', '--preserve-credentials']),
  ];
  async function start(): Promise<ChildProcess> {
    const [file = '', ...rest] = [
      ...enter,
      process.execPath,
      join(import.meta.dirname, '../../coordinator/main.ts'),
    ];
    const child = spawn(file, [...rest, '--config', config], { stdio: 'ignore' });
    // Normally it stops its nats-server.
    onTestFinished(async () => {
      if (child.exitCode !== null || child.signalCode !== null) return;
      child.kill();
      await once(child, 'exit');
    });
    await until(async () => (await ask('GET', '/readyz')).status === 200);
    return child;
  }
  const ask = async (method: string, path: string, body?: object) => {
    const { status, text } = await exchange(url, { method, path, body, timeoutMs: 20_000 });
    return { status, body: JSON.parse(text) };
  };
  async function until(isSo: () => Promise<boolean>): Promise<void> {
    const end = performance.now() + limitMs;
    while (!(await isSo().catch(() => false))) {
      if (performance.now() > end) throw new Error('it took too long');
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }
  const codes = async (): Promise<string[]> =>
    (await ask('GET', '/v1/findings')).body.items.map(({ code }: { code: string }) => code);
  const freeze = (isFrozen: boolean) =>
    ask('PUT', '/v1/cluster', { defaults: defaultClusterIntent.defaults, isFrozen, freezeReason: null });

  const first = await start();
  await until(async () => (await codes()).includes('coordinator-disk-low'));
  // It says so itself: the disk is full.
  expect(() => writeFileSync(join(seen, 'log'), Buffer.alloc(diskBytes))).toThrow(/ENOSPC/);

  for (let times = 0; times < 3; times += 1)
    expect(await freeze(true)).toMatchObject({
      status: 503,
      body: {
        code: 'store-unavailable',
        detail: expect.stringMatching(/its filesystem is full; free some space/),
      },
    });
  await until(async () => (await codes()).includes('coordinator-cannot-save'));
  expect(first.exitCode).toBeNull();

  first.kill('SIGKILL');
  await once(first, 'exit');
  const second = await start();
  await until(async () => (await codes()).includes('coordinator-cannot-save'));

  rmSync(join(seen, 'log'));
  await until(async () => (await freeze(true)).status === 200);
  await until(async () => !(await codes()).includes('coordinator-cannot-save'));
  // More space than was there at first: without a larger disk it stays low.
  const enlarge = ['mount', '--options-mode=ignore', '-o', 'remount,size=1G', disk];
  execFileSync('nsenter', [...enter.slice(1), ...enlarge]);
  await until(async () => !(await codes()).includes('coordinator-disk-low'));
  expect(second.exitCode).toBeNull();
});
