// Listening ports: those that this very process opens, and the kernel's text in all its forms.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { createSocketOwners } from '../../../../agent/privileged/host/find-socket-owners.ts';
import { lookAtPorts } from '../../../../agent/privileged/host/look-at-ports.ts';
import { parseConnections, parseListeningSockets } from '../../../../agent/privileged/host/parse-sockets.ts';

let cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.reverse()) await cleanup();
  cleanups = [];
});

async function listen(host: string): Promise<number> {
  const server: Server = createServer();
  await new Promise<void>((resolve) => server.listen(0, host, resolve));
  cleanups.push(() => server.close());
  const address = server.address();
  if (typeof address !== 'object' || address === null) throw new Error('no address');
  return address.port;
}

test('a port that this process listens on is seen, with its process', async () => {
  const port = await listen('127.0.0.1');
  const seen = (await lookAtPorts()).find((one) => one.port === port);
  expect(seen).toEqual({
    protocol: 'tcp',
    address: '127.0.0.1',
    port,
    pid: process.pid,
    process: expect.any(String),
  });
});

test('the port of a brick is stalled while its process accepts no connections', async () => {
  const program = `process.title = 'glusterfsd';
    const server = require('node:net').createServer().listen(0, '127.0.0.1', () => process.stdout.write(String(server.address().port)));`;
  const brick = spawn(process.execPath, ['--eval', program]);
  cleanups.push(() => brick.kill('SIGKILL'));
  const port = Number(await once(brick.stdout, 'data'));
  const isStalled = async () => (await lookAtPorts()).find((one) => one.port === port)?.isStalled;
  brick.kill('SIGSTOP');
  for (let probe = 0; probe < 10; probe += 1) {
    const socket = connect(port, '127.0.0.1');
    await once(socket, 'connect');
    socket.destroy();
  }
  expect(await isStalled()).toBe(true);
  brick.kill('SIGCONT');
  await expect.poll(isStalled).toBeUndefined();
});

test('the port of glusterd has the start of its process', async () => {
  const program = `process.title = 'glusterd';
    const server = require('node:net').createServer().listen(0, '127.0.0.1', () => process.stdout.write(String(server.address().port)));`;
  const before = Date.now();
  const glusterd = spawn(process.execPath, ['--eval', program]);
  cleanups.push(() => glusterd.kill('SIGKILL'));
  const port = Number(await once(glusterd.stdout, 'data'));
  const startedAt = (await lookAtPorts()).find((one) => one.port === port)?.startedAt;
  // The kernel rounds the time of the boot down to a second.
  expect(startedAt).toBeGreaterThan(before - 2_000);
  expect(startedAt).toBeLessThanOrEqual(Date.now());
});

test('without IPv6 the others are seen, and a socket without a visible owner is listed without one', async () => {
  const proc = mkdtempSync(join(tmpdir(), 'mortar-proc-'));
  cleanups.push(() => rmSync(proc, { recursive: true }));
  mkdirSync(join(proc, 'net'));
  mkdirSync(join(proc, '17'));
  writeFileSync(join(proc, 'net/tcp'), tcp);
  expect(await lookAtPorts(proc)).toEqual([
    { protocol: 'tcp', address: '0.0.0.0', port: 24007, pid: null, process: null },
    { protocol: 'tcp', address: '127.0.0.1', port: 49152, pid: null, process: null },
  ]);
});

test('a /proc without the table is an error, and not "no ports"', async () => {
  await expect(lookAtPorts('/nowhere')).rejects.toMatchObject({ code: 'bad-output' });
});

const header =
  '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n';
const rest = '00000000:00000000 00:00000000 00000000     0        0';
const tcp = `${header}   0: 0100007F:C000 00000000:0000 0A ${rest} 4242 1 0000000000000000 100 0 0 10 0
   1: 00000000:5DC7 00000000:0000 0A ${rest} 17 1 0000000000000000 100 0 0 10 0
   2: 0100007F:5DC7 0100007F:D431 01 ${rest} 99 1 0000000000000000 20 4 30 10 -1
`;

test('only listening sockets are taken from the table', () => {
  expect(parseListeningSockets(tcp, 'tcp')).toEqual([
    { protocol: 'tcp', address: '127.0.0.1', port: 49152, inode: 4242 },
    { protocol: 'tcp', address: '0.0.0.0', port: 24007, inode: 17 },
  ]);
});

test('who is connected is told of the ports of Gluster alone, an IPv4 address as one', async () => {
  const proc = mkdtempSync(join(tmpdir(), 'mortar-proc-'));
  cleanups.push(() => rmSync(proc, { recursive: true }));
  const sockets = { 17: 'glusterd', 18: 'sshd' };
  for (const [inode, name] of Object.entries(sockets)) {
    mkdirSync(join(proc, inode, 'fd'), { recursive: true });
    writeFileSync(join(proc, inode, 'comm'), `${name}\n`);
    symlinkSync(`socket:[${inode}]`, join(proc, inode, 'fd/3'));
  }
  mkdirSync(join(proc, 'net'));
  const line = (local: string, remote: string, state: string, inode: number) =>
    `   0: ${local} ${remote} ${state} ${rest} ${inode} 1\n`;
  const noPeer = '00000000:0000';
  writeFileSync(
    join(proc, 'net/tcp'),
    [
      ...[header, line('00000000:5DC7', noPeer, '0A', 17), line('00000000:0016', noPeer, '0A', 18)],
      line('0100000A:5DC7', '0300000A:C001', '01', 50),
      line('0100000A:5DC7', '0300000A:C002', '01', 51),
      line('0100007F:5DC7', '0100007F:C003', '01', 52),
      line('0100000A:0016', '0400000A:C004', '01', 53),
    ].join(''),
  );
  const mapped = (hex: string) => `0000000000000000FFFF0000${hex}`;
  const fifth = line(`${mapped('0100000A')}:5DC7`, `${mapped('0500000A')}:C005`, '01', 54);
  writeFileSync(join(proc, 'net/tcp6'), header + fifth);
  expect(await lookAtPorts(proc)).toMatchObject([
    { port: 22, process: 'sshd' },
    { port: 24007, process: 'glusterd', connected: ['10.0.0.3', '10.0.0.5'] },
  ]);
  expect((await lookAtPorts(proc))[0]).not.toHaveProperty('connected');
  expect(parseConnections('', 'tcp')).toEqual([]);
});

test.each([
  ['00000000000000000000000000000000', '::'],
  ['00000000000000000000000001000000', '::1'],
  ['B80D0120000000000000000001000000', '2001:db8::1'],
  ['0000000000000000FFFF00000100007F', '::ffff:127.0.0.1'],
])('the IPv6 address %s is %s', (hex, address) => {
  const text = `${header}   0: ${hex}:5DC7 ${'0'.repeat(32)}:0000 0A ${rest} 17 1 0000000000000000 100 0 0 10 0\n`;
  expect(parseListeningSockets(text, 'tcp6')).toEqual([
    { protocol: 'tcp6', address, port: 24007, inode: 17 },
  ]);
});

test.each([
  '',
  header,
  `${header}garbage\n`,
  `${header}   0: 01:5DC7 0:0 0A ${rest} 17\n`,
  `${header}   0: 0100007F:0000 0:0 0A ${rest} 17\n`,
])('in %j there is no socket', (text) => {
  expect(parseListeningSockets(text, 'tcp')).toEqual([]);
});

function createProc() {
  const proc = mkdtempSync(join(tmpdir(), 'mortar-proc-'));
  cleanups.push(() => rmSync(proc, { recursive: true }));
  const open = (pid: number, name: string, inode: number) => {
    mkdirSync(join(proc, `${pid}/fd`), { recursive: true });
    writeFileSync(join(proc, `${pid}/comm`), `${name}\n`);
    symlinkSync(`socket:[${inode}]`, join(proc, `${pid}/fd/3`));
  };
  return { proc, open, find: createSocketOwners(proc) };
}

test('the owner of a socket is remembered as long as it holds the socket', () => {
  const { proc, open, find } = createProc();
  const wanted = new Set([17, 18]);
  open(5, 'sshd', 17);
  expect([...find(wanted)]).toEqual([[17, { pid: 5, name: 'sshd' }]]);
  open(6, 'glusterd', 18);
  expect(find(wanted).get(18)).toEqual({ pid: 6, name: 'glusterd' });
  // The process has ended, and another one has its PID.
  rmSync(join(proc, '5'), { recursive: true });
  open(5, 'cron', 99);
  open(7, 'sshd', 17);
  expect(find(wanted).get(17)).toEqual({ pid: 7, name: 'sshd' });
});

test('a socket without an owner causes three searches, and a new socket another one', () => {
  const { open, find } = createProc();
  for (let look = 0; look < 3; look += 1) find(new Set([17]));
  open(5, 'sshd', 17);
  expect(find(new Set([17])).size).toBe(0);
  open(6, 'glusterd', 18);
  expect([...find(new Set([17, 18])).keys()]).toEqual([17, 18]);
});
