// `mortar doctor` where the coordinator runs, where it does not, and where there is none; and what each check says.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { checks } from '../../../coordinator/cli/doctor/checks.ts';
import type { Facts } from '../../../coordinator/cli/doctor/look-around.ts';
import { examine } from '../../../shared/lib/diagnosis.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import { freePort } from '../../support/bus/nats-server-process.ts';
import {
  type CoordinatorProcess,
  createCoordinatorProcess,
} from '../../support/runtime/coordinator-process.ts';
import { runMortar } from './run-mortar.ts';

const now = 100 * dayMs;
const unit = { isInstalled: true, active: 'active', result: 'success', status: 'answers' };
const healthy: Facts = {
  now,
  stateDirectory: '/var/lib/mortar-coordinator',
  unit: { value: unit },
  unreadiness: { value: [] },
  backupAt: { value: now - dayMs / 2 },
  freeBytes: { value: 50 * 1024 ** 3 },
  certificateEndsAt: { value: now + 900 * dayMs },
  isClockKept: { value: true },
};

test('of a coordinator that is well, every check says so', () => {
  const examined = examine(healthy, checks);
  expect(examined.map(({ check }) => check)).toEqual(Object.keys(checks));
  expect(examined.filter(({ condition }) => condition !== 'ok')).toEqual([]);
});

const failed = { value: { ...unit, active: 'failed', result: 'exit-code' } };
const troubles: [what: string, change: Partial<Facts>, check: string, condition: string, said: RegExp][] = [
  [
    'a unit that has failed',
    { unit: failed, unreadiness: { problem: 'not running' } },
    'mortar-coordinator',
    'wrong',
    /exit-code/,
  ],
  [
    'a bus that is away',
    { unreadiness: { value: ['the bus is away'] } },
    'answer',
    'wrong',
    /the bus is away/,
  ],
  ['a socket that is for others', { unreadiness: { problem: 'EACCES' } }, 'answer', 'unknown', /EACCES/],
  ['little space', { freeBytes: { value: 1024 ** 3 } }, 'disk', 'warning', /1.* GiB free/],
  ['no space', { freeBytes: { value: 0 } }, 'disk', 'wrong', /^0 B free/],
  ['no backup', { backupAt: { value: null } }, 'backup', 'warning', /no backup/],
  ['an old backup', { backupAt: { value: now - 5 * dayMs } }, 'backup', 'warning', /5d old/],
  [
    'a certificate near its end',
    { certificateEndsAt: { value: now + 3 * dayMs } },
    'certificate',
    'warning',
    /expires in 3d/,
  ],
  [
    'a certificate that has ended',
    { certificateEndsAt: { value: now - dayMs } },
    'certificate',
    'wrong',
    /1d ago/,
  ],
  ['a clock on its own', { isClockKept: { value: false } }, 'time', 'warning', /not synchronised/],
];
test.each(troubles)('%s is all that is said', (_, change, check, condition, said) => {
  const ailing = examine({ ...healthy, ...change }, checks).filter((each) => each.condition !== 'ok');
  expect(ailing).toEqual([
    { check, condition, sentence: expect.stringMatching(said), remedy: expect.any(String) },
  ]);
});

let directory: string;
let coordinator: CoordinatorProcess;
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-doctor-'));
  const [natsPort, httpPort, joinPort] = [await freePort(), await freePort(), await freePort()];
  coordinator = createCoordinatorProcess({
    directory,
    nats: { host: '127.0.0.1', port: natsPort },
    joinPort,
    httpPort,
  });
  await coordinator.start();
});
afterAll(async () => {
  await coordinator?.stop();
  await rm(directory, { recursive: true, force: true });
});

test('it sees a real coordinator, and why there is none', async () => {
  const config = join(directory, 'coordinator.toml');
  const saidOf = async (check: string) => {
    const { code, stdout } = await runMortar(['doctor', '--config', config, '--json']);
    const { checks } = JSON.parse(stdout) as {
      checks: { check: string; condition: string; sentence: string }[];
    };
    const found = checks.find((each) => each.check === check);
    return [code, found?.condition, found?.sentence];
  };
  // No unit of systemd is behind this one, which is something to look at.
  expect(await saidOf('answer')).toEqual([2, 'ok', 'connected to the bus and working']);
  expect(await saidOf('certificate')).toEqual([2, 'ok', expect.stringContaining('expires in')]);
  await coordinator.stop();
  expect(await saidOf('mortar-coordinator')).not.toContain('ok');
  await writeFile(config, '[http]\nprt = 1\n');
  expect(await saidOf('configuration')).toEqual([2, 'wrong', expect.stringMatching(/line 2.*prt/)]);
});

test('where nothing of Mortar is installed it says so', async () => {
  const { code, stderr } = await runMortar(['doctor', '--config', join(directory, 'none.toml')]);
  expect([code, stderr]).toEqual([1, expect.stringContaining('neither a coordinator')]);
});
