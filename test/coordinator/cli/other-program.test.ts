// Every command against a program that is not a coordinator, but answers everything with JSON.
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Command } from 'commander';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { createProgram } from '../../../coordinator/cli/program.ts';
import { ownTerminal } from '../../../coordinator/cli/terminal.ts';
import { runMortar } from './run-mortar.ts';

/** Serves the body that `answer` returns for a path, and returns the address. */
async function serve(answer: (path: string) => string, headers = {}, status = 200): Promise<string> {
  const server = createServer(({ url = '' }, response) => {
    response.writeHead(status, headers).end(answer(url));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** What to type for an argument, and for options that are required. Other arguments accept `films`. */
const samples: Record<string, readonly string[]> = {
  brick: ['gluster1:/bricks/b1'],
  disk: ['gluster1:/dev/sdb'],
  id: ['0123456789'],
  'option=value': ['features.shard=on'],
  'server:mount': ['gluster1:/bricks/b1'],
  size: ['1GiB'],
  target: ['root@backup1::films'],
};
const declaration = join(mkdtempSync(join(tmpdir(), 'mortar-other-')), 'cluster.toml');
writeFileSync(declaration, 'servers = [{ name = "gluster1", address = "10.0.0.1" }]');
afterAll(() => rmSync(dirname(declaration), { recursive: true }));
const requiredOptions: Record<string, readonly string[]> = {
  'share create': ['--volume', 'films', '--size', '1GiB'],
  'notify add email': ['--host', 'mail.example.org', '--from', 'a@example.org', '--to', 'b@example.org'],
  'volume allow': ['10.0.5.7'],
  'saved delete': ['0123456789'],
  apply: ['--file', declaration],
  'cluster apply': ['--file', declaration],
};

/** Returns each command that asks a coordinator, with its arguments. */
function callsOf(command: Command, parents: readonly string[] = []): string[][] {
  const words = command.parent === null ? [] : [...parents, command.name()];
  if (command.commands.length > 0) return command.commands.flatMap((one) => callsOf(one, words));
  if (!command.options.some(({ long }) => long === '--url') || parents[0] === 'contexts') return [];
  const given = command.registeredArguments.filter(({ required }) => required);
  const typed = given.flatMap((argument) => samples[argument.name()] ?? ['films']);
  return [[...words, ...typed, ...(requiredOptions[words.join(' ')] ?? [])]];
}
const calls = callsOf(createProgram(ownTerminal()));

test('no command mistakes its answer for one of a coordinator', async () => {
  const url = await serve(
    () => '{"status":"ok","findings":[],"items":[{"metadata":{"name":"a"}}],"next":null}',
  );
  expect(calls.length).toBeGreaterThan(60);
  // A bug report is written in any case.
  const bundle = await runMortar(['support-bundle', `${declaration}.tar.gz`], { url });
  expect(bundle.stdout).toContain(`${url} is not a coordinator`);
  for (const call of calls.filter(([name]) => name !== 'support-bundle'))
    expect([call, await runMortar(call, { url })]).toEqual([
      call,
      {
        ...{ code: 1, stdout: '' },
        stderr: `mortar: ${url} is not a coordinator: another program answered with status 200; check --url, MORTAR_URL or your context\n`,
      },
    ]);
});

test('the other program is named', async () => {
  const url = await serve(() => '{}', { server: 'Cockpit/300' });
  expect((await runMortar(['health'], { url })).stderr).toContain(
    'another program (Cockpit/300) answered with status 200',
  );
});

test('a proxy without its coordinator is not blamed on the address', async () => {
  const url = await serve(() => '<html>', { server: 'nginx' }, 502);
  expect((await runMortar(['health'], { url })).stderr).toBe(
    `mortar: the proxy (nginx) at ${url} cannot reach the coordinator: it returned status 502; see: systemctl status mortar-coordinator\n`,
  );
});

test('a coordinator that does not name itself is asked who calls', async () => {
  const asked: string[] = [];
  const url = await serve((path) => {
    asked.push(path);
    return path === '/v1/caller' ? '{"name":"alice","role":"viewer"}' : '{"items":[],"next":null}';
  });
  expect(await runMortar(['df'], { url })).toMatchObject({ code: 0, stderr: '' });
  expect(asked.filter((path) => path === '/v1/caller')).toHaveLength(1);
});

test('a secret that was created is shown, whatever a proxy answers afterwards', async () => {
  const created = JSON.stringify({
    text: 's3cret',
    name: 'alice',
    role: 'viewer',
    expiresAt: 0,
    fingerprint: null,
  });
  const url = await serve((path) => (path === '/v1/caller' ? '<html>' : created), { server: 'nginx' });
  expect((await runMortar(['token', 'create', 'alice'], { url })).stdout).toContain('MORTAR_TOKEN=s3cret');
});
