// The address and the credentials of the coordinator, as they come from the environment.
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer as createPlainServer, type Server } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createClient } from '../../../coordinator/cli/client.ts';
import { MortarCommand } from '../../../coordinator/cli/mortar-command.ts';
import { readAddress, readToken } from '../../../coordinator/cli/read-access.ts';
import { ownTerminal } from '../../../coordinator/cli/terminal.ts';
import { ownCertificate } from '../../../coordinator/trust/certificate.ts';
import { runMortar } from './run-mortar.ts';

test.each([
  ['mortar_1_x', 'mortar_1_x'],
  ['mortar_1_x\r\n', 'mortar_1_x'],
  ['\ufeffmortar_1_x', 'mortar_1_x'],
  ['"mortar_1_x"', 'mortar_1_x'],
  ['', undefined],
  [undefined, undefined],
])('the token %j is %j', (text, token) => {
  expect(readToken(text)).toBe(token);
});

test.each(['mortar_1\nx', 'MORTAR_TOKEN=a b', 'mörtar'])('the token %j is refused, and not shown', (text) => {
  expect(() => readToken(text)).toThrow(/^the token \(MORTAR_TOKEN\) has a space, a line break or/);
});

test.each([
  ['gluster1:7480', 'https://gluster1:7480/'],
  ['unix:/run/api.sock/', 'unix:/run/api.sock'],
  ['10.0.0.1', 'https://10.0.0.1:7480/'],
  ['127.0.0.1:17480', 'http://127.0.0.1:17480/'],
  ['localhost', 'http://localhost:7480/'],
  ['[::1]:7480', 'http://[::1]:7480/'],
  ['proxy.example.org/mortar', 'https://proxy.example.org/mortar'],
  ['HTTP://gluster1:7480', 'http://gluster1:7480/'],
  ['/run/api.sock', 'unix:/run/api.sock'],
])('the address %s is read as %s', (text, address) => {
  expect(readAddress(text).href).toBe(address);
});

test.each(['ftp://gluster1', 'gluster1 7480', 'http://', ':7480'])('the address %s is refused', (text) => {
  expect(() => readAddress(text)).toThrow(/expected http:\/\/HOST:PORT, https:\/\/HOST:PORT or unix:\/PATH$/);
});

let folder: string;
let fingerprint: string;
let secure: Server;
let plain: Server;
const portOf = (server: Server) => (server.address() as AddressInfo).port;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'mortar-access-'));
  const { certificatePem: cert, keyPem: key, ...own } = await ownCertificate(folder, []);
  fingerprint = own.fingerprint;
  secure = createServer(
    { cert, key },
    (_, response) => void response.setHeader('server', 'mortar').end('{"items":[]}'),
  ) as unknown as Server;
  // The API behind a proxy, below a path of its own.
  plain = createPlainServer(({ url }, response) => {
    response.setHeader('server', 'mortar');
    if (url === '/v1/tokens') response.statusCode = 401;
    response.end(/^(\/mortar\/v1\/mutes|\/v1\/tokens)$/.test(url ?? '') ? '{"items":[]}' : 'elsewhere');
  });
  for (const server of [secure, plain]) await once(server.listen(0, '127.0.0.1'), 'listening');
});
afterAll(async () => {
  secure.close();
  plain.close();
  await rm(folder, { recursive: true });
});

test('http to a TLS port and https to a plain one are named as the cause', async () => {
  const [tls, http] = [`127.0.0.1:${portOf(secure)}`, `127.0.0.1:${portOf(plain)}`];
  const toTls = await runMortar(['mutes'], { url: `http://${tls}` });
  expect(toTls.stderr).toBe(`mortar: http://${tls} uses TLS; write https://${tls}\n`);
  const toPlain = await runMortar(['mutes'], { url: `https://${http}` });
  expect(toPlain.stderr).toBe(`mortar: https://${http} does not use TLS; write http://${http}\n`);
});

describe('a fingerprint', () => {
  const ask = (text: string, args: string[] = []) =>
    runMortar(['mutes', '--json', ...args], {
      url: `https://127.0.0.1:${portOf(secure)}`,
      env: { MORTAR_FINGERPRINT: text },
    });
  const base64Of = (digits: string) => Buffer.from(digits, 'hex').toString('base64');

  test('is compared in every form', async () => {
    const pairs = fingerprint.toUpperCase().match(/../g) ?? [];
    for (const text of [
      fingerprint,
      `"sha256 Fingerprint=${pairs.join(':')}"`,
      `${base64Of(fingerprint)}\r\n`,
    ])
      expect(await ask(text)).toMatchObject({ code: 0, stderr: '' });
    const other = fingerprint.replace(/./, (digit) => (digit === '0' ? '1' : '0'));
    for (const text of [other, base64Of(other)])
      expect((await ask(text)).stderr).toContain('shows another certificate than the one');
  });

  test('is refused if it cannot be compared', async () => {
    expect((await ask('=')).stderr).toMatch(/^mortar: invalid fingerprint "="/);
    expect((await ask(fingerprint, ['--fingerprint', ''])).stderr).toMatch(
      /^mortar: --fingerprint is empty;/,
    );
    expect(() => createClient('http://gluster1:7480', { fingerprint })).toThrow(
      /^http:\S+ has no certificate to compare with the fingerprint; write https:/,
    );
  });

  test('that is typed is refused without a certificate, and MORTAR_FINGERPRINT is ignored with one warning', async () => {
    vi.stubEnv('MORTAR_FINGERPRINT', fingerprint);
    onTestFinished(() => void vi.unstubAllEnvs());
    const complain = vi.fn();
    const terminal = { ...ownTerminal(), complain };
    // Creates two clients, as `--watch` does, and no connection.
    const open = async (...args: string[]) => {
      const program = new MortarCommand('mortar', terminal);
      program.apiCommand('look', '').action(async (_, command: MortarCommand) => {
        for (let look = 0; look < 2; look += 1) await command.openRun();
      });
      await program.parseAsync(['look', '--url', 'http://gluster1:7480', ...args], { from: 'user' });
    };
    await open();
    expect(complain.mock.calls).toEqual([
      [expect.stringMatching(/^mortar: warning: http:\/\/gluster1:7480 has no certificate to compare /)],
    ]);
    await expect(open('--fingerprint', fingerprint)).rejects.toThrow(/^http:\S+ has no certificate/);
  });

  test('is not needed on the same host', async () => {
    const url = `http://127.0.0.1:${portOf(plain)}/mortar`;
    expect(await ask(fingerprint, ['--url', url])).toMatchObject({ code: 0, stderr: '' });
  });

  test('without an address, it applies to the current context', async () => {
    const url = `https://127.0.0.1:${portOf(secure)}`;
    await mkdir(join(folder, 'mortar'));
    await writeFile(join(folder, 'mortar/config.toml'), `context = "a"\n[contexts.a]\nurl = "${url}"\n`);
    const env = { XDG_CONFIG_HOME: folder, MORTAR_FINGERPRINT: base64Of(fingerprint) };
    expect(await runMortar(['mutes', '--json'], { env })).toMatchObject({ code: 0, stderr: '' });
  });

  test('of a context wins over the variable, and a typed one over both', async () => {
    const other = fingerprint.replace(/./, (digit) => (digit === '0' ? '1' : '0'));
    const home = join(folder, 'own');
    await mkdir(join(home, 'mortar'), { recursive: true });
    const url = `https://127.0.0.1:${portOf(secure)}`;
    const context = `[contexts.a]\nurl = "${url}"\nfingerprint = "${fingerprint}"\n`;
    await writeFile(join(home, 'mortar/config.toml'), context);
    const env = { XDG_CONFIG_HOME: home, MORTAR_FINGERPRINT: other };
    const args = ['mutes', '--json', '--context', 'a'];
    expect(await runMortar(args, { env })).toMatchObject({ code: 0, stderr: '' });
    const typed = await runMortar([...args, '--fingerprint', other], { env });
    expect(typed.stderr).toContain('shows another certificate than the one');
  });
});

test.each(['{}', '[]', 'null', '{"status":"ok"}'])(
  'a server that answers %s is no coordinator',
  async (body) => {
    const server = createPlainServer((_, response) => void response.end(body));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    const url = `http://127.0.0.1:${portOf(server)}`;
    for (const command of ['servers', 'tokens', 'mutes', 'journal', 'plans'])
      expect(await runMortar([command], { url })).toEqual({
        ...{ code: 1, stdout: '' },
        stderr: `mortar: ${url} is not a coordinator: another program answered with status 200; check --url, MORTAR_URL or your context\n`,
      });
  },
);

test('an empty token is named as the cause of a refusal', async () => {
  const url = `http://127.0.0.1:${portOf(plain)}`;
  expect((await runMortar(['tokens'], { url, token: '' })).stderr).toMatch(
    /^mortar: the token \(MORTAR_TOKEN\) is empty; /,
  );
});

test('the cause of an absence is told instead of the failed connection', async () => {
  const closed = createPlainServer();
  await once(closed.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${portOf(closed)}`;
  await new Promise((resolve) => closed.close(resolve));
  await expect(createClient(url, { absence: 'MORTAR_URL is empty' }).get('/v1/mutes')).rejects.toThrow(
    /^MORTAR_URL is empty$/,
  );
});

test('the path of a proxy is used', async () => {
  const url = `http://127.0.0.1:${portOf(plain)}/mortar/`;
  expect(await runMortar(['mutes'], { url, token: 'a\r' })).toMatchObject({ code: 0, stderr: '' });
});
