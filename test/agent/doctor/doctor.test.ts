// The command as people run it, beside a real coordinator: before a server joins, after, and with things that are broken.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runDoctor } from '../../../agent/doctor/doctor.ts';
import { joinCluster } from '../../../agent/link/join.ts';
import { readAgentConfig } from '../../../shared/runtime/read-agent-config.ts';
import { freePort } from '../../support/bus/nats-server-process.ts';
import {
  type CoordinatorProcess,
  createCoordinatorProcess,
} from '../../support/runtime/coordinator-process.ts';

let directory: string;
let coordinator: CoordinatorProcess;
let joinPort: number;
let token: string;
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-doctor-'));
  const [natsPort, httpPort] = await Promise.all([freePort(), freePort()]);
  joinPort = await freePort();
  const nats = { host: '127.0.0.1', port: natsPort };
  coordinator = createCoordinatorProcess({ directory, nats, joinPort, httpPort });
  await coordinator.start();
  token = (await coordinator.send('POST', '/v1/join-tokens', {})).body.token;
  await writeFile(join(directory, 'agent.toml'), configOf('gluster1'));
});
afterAll(async () => {
  await coordinator?.stop();
  await rm(directory, { recursive: true, force: true });
});

function configOf(name: string): string {
  return `name = "${name}"\nstate_directory = "${directory}/agent"\ncoordinator_public_key = "${directory}/coordinator.pub"
socket = "${directory}/none.sock"\n`;
}

async function run(...args: string[]): Promise<{ code: number; stdout: string; stderr: string }> {
  const said = { stdout: '', stderr: '' };
  const writer = (to: keyof typeof said) => ({ write: (text: string) => (said[to] += text) });
  const terminal = { stdout: writer('stdout'), stderr: writer('stderr') };
  const code = await runDoctor([...args, '--config', join(directory, 'agent.toml')], terminal);
  return { code, ...said };
}

/** What is said of the link to the coordinator, by check. The machine under the test has whatever name and units it has. */
async function link(...args: string[]): Promise<Record<string, string>> {
  const { code, stdout } = await run('--json', ...args);
  expect(code).toBe(2);
  const { checks } = JSON.parse(stdout) as {
    checks: { check: string; condition: string; sentence: string }[];
  };
  const ofLink = checks.filter(({ check }) => ['coordinator', 'clock', 'membership', 'bus'].includes(check));
  return Object.fromEntries(
    ofLink.map(({ check, condition, sentence }) => [check, `${condition}: ${sentence}`]),
  );
}

test('it tells what a token needs, then how the joined server is, then what is broken', async () => {
  expect(await link()).toEqual({ membership: 'warning: this server has not joined a cluster yet' });
  const place = `127.0.0.1:${joinPort}`;
  expect(await link('--coordinator', place)).toMatchObject({ coordinator: `ok: ${place} is open` });
  expect(await link(token)).toEqual({
    coordinator: `ok: ${place} responds with the expected certificate`,
    clock: 'ok: the same as on the coordinator',
    membership: 'ok: this server can join with this token: mortar-agent join TOKEN',
  });

  await joinCluster(await readAgentConfig(join(directory, 'agent.toml')), token);
  expect(await link()).toMatchObject({
    coordinator: expect.stringMatching(/^ok/),
    membership: expect.stringMatching(/^ok: gluster1; its credential expires in/),
    // No agent runs here, so that there is none.
    bus: expect.stringMatching(/^wrong: the coordinator has received no report/),
  });

  await writeFile(join(directory, 'agent.toml'), configOf('gluster2'));
  expect(await link()).toMatchObject({ membership: expect.stringMatching(/^wrong: .*belongs to gluster1/) });
  await coordinator.send('DELETE', '/v1/servers/gluster1', {});
  expect(await link()).toMatchObject({
    coordinator: expect.stringMatching(/^ok/),
    bus: expect.stringMatching(/^wrong: .*refuses this server/),
  });
  await coordinator.stop();
  expect(await link()).toMatchObject({
    coordinator: `wrong: ${place}: connection refused`,
    bus: expect.stringMatching(/^wrong: .*connection refused/),
  });
});

test('a wrong configuration is what it says first, and a wrong word is an error', async () => {
  await writeFile(join(directory, 'agent.toml'), 'nam = "gluster1"\n');
  const { code, stdout } = await run();
  expect([code, stdout]).toEqual([2, expect.stringMatching(/^wrong +configuration .*line 1.*nam/)]);
  for (const word of ['--jsn', 'no-token']) {
    const { code, stderr } = await run(word);
    expect([code, stderr]).toEqual([1, expect.stringContaining('usage: mortar-agent doctor')]);
  }
});
