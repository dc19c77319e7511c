// The steps that start a self-heal daemon, after glusterd has lost one. lab/remedies/glusterd.test.ts has the real processes.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import { startDaemons } from '../../../../../agent/privileged/work/glusterd/start-daemons.ts';
import { startGlusterd } from '../../../../../agent/privileged/work/glusterd/start-glusterd.ts';
import { MortarError } from '../../../../../shared/lib/errors.ts';
import type { Step, StepOf } from '../../../../../shared/model/plan/step.ts';
import type { Command } from '../../../../../shared/runtime/run-command.ts';
import { createRootedFilesystem } from '../../../../support/agent/rooted-filesystem.ts';
import { createHurriedClock } from '../../../../support/runtime/hurried-clock.ts';

const uuid = 'b7f4c0de-0000-4000-8000-000000000001';
const volumes = ['films', 'songs'];
const films = { volume: 'films', volumeId: uuid };
const restart = {
  kind: 'restart-glusterd',
  server: 'one',
  uuid,
  copied: [],
  recounted: [],
} as unknown as Step;
const forceStart = { kind: 'force-start', server: 'one', ...films, bricks: [] } as unknown as Step;

/** A server whose daemon has the socket of `films`. While it lives, no other one starts for that volume. */
function serverWith({ isLost = false, losesAtStart = false, bricksUp = 1 }) {
  const root = mkdtempSync(join(tmpdir(), 'mortar-daemons-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  const running = new Set<number>();
  const pidFile = (name: string) => `run/shd/${name}/${name}-shd.pid`;
  const isUp = (name: string) => running.has(Number(readFileSync(join(root, pidFile(name)), 'utf8')));
  const run = (pid: number, ...words: string[]): void => {
    write(`proc/${pid}/comm`, 'glusterfs\n');
    write(`proc/${pid}/cmdline`, ['/usr/sbin/glusterfs', '--volfile-id', ...words].join('\0'));
    running.add(pid);
  };
  const daemonOf = (node: string) => [
    'shd/films',
    `*replicate*.node-uuid=${node}`,
    '--process-name',
    'glustershd',
  ];
  let daemon = 100;
  function start(name: string): void {
    if (running.has(daemon) && name === 'films') return;
    if (!running.has(daemon)) run(++daemon, ...daemonOf(uuid));
    write(pidFile(name), `${daemon}\n`);
  }
  function launch(loses: boolean): void {
    volumes.forEach(start);
    if (loses) write(pidFile('films'), '99\n');
  }
  write('store/glusterd.info', `UUID=${uuid}\n`);
  for (const name of volumes) write(`store/vols/${name}/info`, `version=7\nvolume-id=${uuid}\n`);
  // A client, and the daemon of a container.
  run(7, 'films', '--process-name', 'fuse');
  run(8, ...daemonOf('another'));
  launch(isLost);

  const forced: string[] = [];
  const gluster = {
    readVolume: async (name: string) => ({ name, id: uuid, status: 'started', bricks: [{}] }),
    readBricks: async () => [],
    readProcesses: async (name: string) => ({ bricksUp, daemonsDown: Number(!isUp(name)) }),
    async change([noun, , name = '']: string[]) {
      if (noun === 'volume') {
        forced.push(name);
        start(name);
      }
      return { kind: 'accepted', message: '' };
    },
  };
  async function runCommand({ args }: Command) {
    if (args[0] === 'start' || args[0] === 'enable') launch(losesAtStart);
    for (const pid of args[1]?.startsWith('kill ') ? args.slice(3) : []) {
      running.delete(Number(pid));
      rmSync(join(root, 'proc', pid), { recursive: true });
    }
    return { code: 0, stdout: '', stderr: '' };
  }
  const edges = {
    ...{ gluster, runCommand, filesystem: createRootedFilesystem(root), clock: createHurriedClock() },
    ...{ storeDirectory: '/store', runDirectory: '/run', procDirectory: '/proc' },
  } as unknown as VerbEdges;
  return { edges, forced, served: () => volumes.filter(isUp), pids: () => [...running] };
}

test.each([
  ['in order', {}, []],
  ['lost before it', { isLost: true }, []],
  ['lost by it', { losesAtStart: true }, volumes],
])('a restart of glusterd ends with a new daemon if that is %s', async (_, fault, expected) => {
  const { edges, forced, served, pids } = serverWith(fault);
  expect(await runStep(restart, edges)).toMatchObject({ kind: 'done' });
  expect([served(), forced]).toEqual([volumes, expected]);
  expect(pids()).toEqual([7, 8, expect.toBeOneOf([102, 103])]);
});

test('a start of glusterd replaces the daemon that it loses', async () => {
  const { edges, served } = serverWith({ losesAtStart: true });
  await startGlusterd.apply({ kind: 'start-glusterd' } as StepOf<'start-glusterd'>, edges);
  expect(served()).toEqual(volumes);
});

test('a restart leaves a lost daemon if its replacement would start a stopped brick', async () => {
  const { edges, forced, pids } = serverWith({ losesAtStart: true, bricksUp: 0 });
  await runStep(restart, edges);
  expect([forced, pids()]).toEqual([[], [7, 8, 102]]);
});

test('a restart is not repeated because the daemon cannot be checked', async () => {
  const { edges } = serverWith({});
  edges.gluster.readVolume = () => Promise.reject(new MortarError('command-failed', 'no response'));
  expect(await runStep(restart, edges)).toEqual({
    kind: 'done',
    message: expect.stringContaining('no response'),
  });
});

test.each([
  ['a forced start', (edges: VerbEdges) => runStep(forceStart, edges)],
  ['a heal', (edges: VerbEdges) => startDaemons({ daemonsToStart: [films] } as StepOf<'heal'>, edges)],
])('%s replaces only a lost daemon, for all its volumes', async (_, carryOut) => {
  for (const isLost of [true, false]) {
    const { edges, served, pids } = serverWith({ isLost });
    await carryOut(edges);
    expect([served(), pids()]).toEqual([volumes, [7, 8, isLost ? 102 : 101]]);
  }
});
