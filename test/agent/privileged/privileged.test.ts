// The whole process but its main file: real socket, real state directory, real mounts, a stand-in for gluster.

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { systemDisks } from '../../../agent/privileged/disks/disk-edges.ts';
import { lookAtPorts } from '../../../agent/privileged/host/look-at-ports.ts';
import { createUnixSocket } from '../../../agent/privileged/orders/socket/unix-socket.ts';
import { createPrivileged, releaseLimitMs } from '../../../agent/privileged/privileged.ts';
import type { PrivilegedResponse } from '../../../shared/protocol/privileged.ts';
import {
  generateSigningKeys,
  nextSigningKeys,
  signAsCoordinator,
  signNotice,
} from '../../../shared/protocol/signing.ts';
import { systemClock } from '../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../shared/runtime/filesystem.ts';
import { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import { runCommand } from '../../../shared/runtime/run-command.ts';
import { noWalk } from '../../support/agent/agent-config.ts';
import { runTaskWithoutHolds } from '../../support/agent/run-task.ts';
import { makeBundle } from './configuration/make-bundle.ts';
import { createGlusterStandIn, type GlusterStandIn, glusterFixture, withBricks } from './gluster-stand-in.ts';
import { makeGlusterdStore } from './glusterd-store.ts';
import { addBrickStep, makeOrder, self } from './orders/make-order.ts';
import { noCrashes } from './work/crash/no-crashes.ts';

const keys = generateSigningKeys();
const log = { debug() {}, info() {}, warn() {}, error() {} };
let root: string;
let storeDirectory: string;
let gluster: GlusterStandIn;
let stack: ReleaseStack;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'mortar-privileged-'));
  storeDirectory = makeGlusterdStore();
  gluster = createGlusterStandIn({ version: glusterFixture('version.txt'), down: 'Connection failed.' });
  stack = new ReleaseStack();
});
afterEach(async () => {
  expect(await stack.release()).toEqual([]);
  gluster.remove();
  rmSync(root, { recursive: true });
  rmSync(storeDirectory, { recursive: true });
});

function start(): Promise<void> {
  return createPrivileged({
    config: {
      server: self,
      publicKeyPath: join(root, 'coordinator.pub'),
      socket: join(root, 'socket'),
      stateDirectory: join(root, 'state'),
      slots: [],
      brickWalk: noWalk,
      logLevel: 'info',
    },
    log,
    clock: systemClock,
    runCommand,
    runTask: runTaskWithoutHolds,
    filesystem: systemFilesystem,
    entrance: createUnixSocket({ path: join(root, 'socket'), group: ownGroup(), log }),
    lookAtPorts: () => lookAtPorts('/proc'),
    glusterCommand: gluster.command,
    storeDirectory,
    runDirectory: join(root, 'run'),
    procDirectory: '/proc',
    glusterdVolfile: '/nonexistent/glusterd.vol',
    hostsPath: join(root, 'hosts'),
    probeMount: async () => ({ kind: 'answers' }),
    createGenerations: () => noCrashes.generations,
    countInodes: async () => null,
    disks: systemDisks,
  }).start(stack);
}

function ownGroup(): string {
  const id = `${process.getgid?.()}`;
  const lines = readFileSync('/etc/group', 'utf8').split('\n');
  return lines.map((line) => line.split(':')).find((fields) => fields[2] === id)?.[0] ?? 'root';
}

async function ask(...requests: object[]): Promise<PrivilegedResponse[]> {
  const socket = connect(join(root, 'socket'));
  for (const [id, request] of requests.entries()) socket.write(`${JSON.stringify({ id, ...request })}\n`);
  const responses: PrivilegedResponse[] = [];
  for await (const line of createInterface({ input: socket })) {
    responses.push(JSON.parse(line));
    if (responses.length === requests.length) break;
  }
  socket.destroy();
  return responses.sort((one, other) => one.id - other.id);
}

const look = (name: string) => ({ kind: 'look', look: name });

test('every look is answered, and one that fails keeps the others from nothing', async () => {
  await start();
  const [failed, bricks, ports, epoch] = await ask(
    look('gluster'),
    look('bricks'),
    look('ports'),
    look('epoch'),
  );
  expect(failed).toMatchObject({ kind: 'error', code: 'bad-peer-files' });
  expect(bricks).toMatchObject({ kind: 'seen', value: [{ volume: 'rep', isUp: false }] });
  expect(ports).toMatchObject({ kind: 'seen', value: expect.any(Array) });
  expect(epoch).toMatchObject({ kind: 'seen', value: 0 });
});

test('without a pinned key every order is refused, and with one it is obeyed without a restart', async () => {
  await start();
  const info = glusterFixture('volume-info-after-busy.xml');
  const bricks = ['fx1:/b/c/dist'];
  gluster.set({ info, answer: glusterFixture('add-brick.xml'), after: withBricks(info, bricks) });
  const dist = { name: 'dist', id: '428170b9-ae3c-412e-93d4-375eb2e34b6b', brickCountBefore: 2 };
  const [{ ticket }] = (await ask(look('epoch'))) as unknown as [{ ticket: string }];
  const signed = signAsCoordinator(makeOrder({ ticket, epoch: 3, step: addBrickStep(dist, bricks) }), keys);
  const order = { kind: 'order', order: signed };
  expect(await ask(order)).toMatchObject([
    { kind: 'error', code: 'order-refused', message: expect.stringContaining('no coordinator key') },
  ]);
  writeFileSync(join(root, 'coordinator.pub'), keys.publicPem);
  expect(await ask(order)).toMatchObject([{ kind: 'outcome', outcome: { kind: 'done' } }]);
  expect(await ask(look('epoch'))).toMatchObject([{ value: 3 }]);
});

test('a bundle is written into the table of hosts, looked at, and known after a restart', async () => {
  await start();
  writeFileSync(join(root, 'coordinator.pub'), keys.publicPem);
  writeFileSync(join(root, 'hosts'), '127.0.0.1 localhost\n');
  const bundle = signAsCoordinator(makeBundle({ epoch: 4 }), keys);
  expect(await ask({ kind: 'bundle', bundle })).toEqual([{ id: 0, kind: 'taken' }]);
  expect(readFileSync(join(root, 'hosts'), 'utf8')).toMatch(
    /^# BEGIN mortar.*\n10\.0\.0\.1\talpha gluster1\n.*\n# END mortar\n127\.0\.0\.1 localhost\n$/s,
  );
  const answer = { value: { state: { generation: 1, parts: { hosts: { state: 'applied' } } } } };
  expect(await ask(look('configuration'), look('epoch'))).toMatchObject([answer, { value: 4 }]);
  expect(await stack.release()).toEqual([]);
  stack = new ReleaseStack();
  await start();
  expect(await ask(look('configuration'))).toMatchObject([answer]);
  const late = signAsCoordinator(makeBundle({ epoch: 3, generation: 2 }), keys);
  expect(await ask({ kind: 'bundle', bundle: late })).toMatchObject([
    { kind: 'error', code: 'order-refused' },
  ]);
});

test('the notice of a new key is taken, and what the old one signs is refused from then on', async () => {
  await start();
  writeFileSync(join(root, 'coordinator.pub'), keys.publicPem);
  const next = nextSigningKeys(keys);
  const notices = [signNotice(generateSigningKeys()), signNotice(next)];
  expect(await ask(...notices.map((bundle) => ({ kind: 'bundle', bundle })))).toMatchObject([
    { kind: 'error', code: 'order-refused' },
    { kind: 'taken' },
  ]);
  const old = { kind: 'bundle', bundle: signAsCoordinator(makeBundle(), keys) };
  expect(await ask(old, look('configuration'))).toMatchObject([
    { kind: 'error', code: 'order-refused' },
    { kind: 'seen', value: { state: { generation: 0 } } },
  ]);
});

test('a key that is no key refuses the order, and the process goes on', async () => {
  await start();
  writeFileSync(join(root, 'coordinator.pub'), 'garbage');
  const order = { kind: 'order', order: signAsCoordinator(makeOrder(), keys) };
  expect(await ask(order, look('epoch'))).toMatchObject([{ kind: 'error' }, { kind: 'seen' }]);
});

test('after it has stopped it can be started again, and scratch files are gone', async () => {
  await start();
  expect(await stack.release()).toEqual([]);
  expect(readdirSync(root)).not.toContain('socket');
  stack = new ReleaseStack();
  await start();
  expect(readdirSync(join(root, 'state/scratch'))).toEqual([]);
  expect(await ask(look('epoch'))).toMatchObject([{ value: 0 }]);
});

test('its unit lets the order under way end, and has threads for orders beside those that hang', () => {
  const unit = readFileSync(
    join(import.meta.dirname, '../../../packaging/systemd/mortar-privileged.service'),
    'utf8',
  );
  const setting = (name: string) => new RegExp(`^${name}=(.*)$`, 'm').exec(unit)?.[1];
  expect(setting('KillMode')).toBe('mixed');
  expect(Number(setting('TimeoutStopSec')) * 1_000).toBeGreaterThan(releaseLimitMs);
  expect(Number(setting('Environment=UV_THREADPOOL_SIZE'))).toBeGreaterThan(12);
});

test('two of them do not run on one socket', async () => {
  await start();
  await expect(start()).rejects.toMatchObject({ code: 'conflict' });
});
