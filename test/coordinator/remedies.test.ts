// Findings about the coordinator itself, under the real program: what `mortar health` says to do about each ends it.
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { mostAskedProposals } from '../../coordinator/core/plans/stored-plans.ts';
import { openStore } from '../../coordinator/store/open-store.ts';
import { readHealth } from '../lab/machinery/operator/follow-remedy.ts';
import { freePort } from '../support/bus/nats-server-process.ts';
import { type CoordinatorProcess, createCoordinatorProcess } from '../support/runtime/coordinator-process.ts';
import { recordLog } from '../support/runtime/log-recorder.ts';
import { runMortar } from './cli/run-mortar.ts';
import { change, planId, samplePlan } from './store/samples.ts';

const directory = mkdtempSync(join(tmpdir(), 'mortar-remedies-'));
const declared = join(directory, 'cluster.toml');
let coordinator: CoordinatorProcess;

beforeAll(async () => {
  const [port, joinPort, httpPort] = [await freePort(), await freePort(), await freePort()];
  const nats = { host: '127.0.0.1', port };
  makeCertificate();
  openssl('x509 -in cert.pem -signkey key.pem -days 0 -out cert.pem');
  const settings = ['[http.tls]', `certificate = "${directory}/cert.pem"`, `key = "${directory}/key.pem"`];
  coordinator = createCoordinatorProcess({ directory, nats, joinPort, httpPort, settings });
  writeFileSync(declared, '[[servers]]\nname = "gluster1"\naddress = "10.0.0.1"\n');
  await coordinator.start();
  await type('mortar policy --set mode=plan');
  await type(`mortar apply -f ${declared}`);
  await coordinator.until('an expired certificate', () => isFound('api-certificate coordinator'));
  await coordinator.stop();
  // A renewal that failed halfway.
  writeFileSync(join(directory, 'key.pem'), '');

  const state = join(directory, 'state');
  const store = openStore({ directory: state, log: recordLog().log });
  const proposals = Array.from({ length: mostAskedProposals }, (_, index) => ({
    ...samplePlan(index + 2, 'proposed'),
    askedBy: 'an operator',
  }));
  store.save(change({ plans: [samplePlan(1, 'running'), ...proposals] }));
  store.close();
  const database = new Database(join(state, 'intents.db'));
  database.exec(`UPDATE cluster SET intent = json_set(intent, '$.isHeld', true);
    UPDATE declaration SET declaration = json_set(declaration, '$.cluster.racks', 7);
    UPDATE plans SET record = json_set(record, '$.plan.goal.kind', 'paint') WHERE id = '${planId(1)}'`);
  database.close();
  await coordinator.start();
});
afterAll(async () => {
  await coordinator.stop();
  rmSync(directory, { recursive: true });
});

async function type(command: string): Promise<void> {
  const ended = await runMortar(command.split(' ').slice(1), coordinator);
  expect(ended).toMatchObject({ code: 0, stderr: '' });
}

/** Writes a certificate for the API, and its key. */
function makeCertificate(): void {
  openssl('req -x509 -newkey rsa:2048 -nodes -subj /CN=mortar -days 90 -keyout key.pem -out cert.pem');
}

function openssl(args: string): void {
  execFileSync('openssl', args.split(' '), { cwd: directory, stdio: 'ignore' });
}

const isFound = async (finding: string) => (await readHealth(coordinator)).findings.has(finding);

test.each([
  ['stored-row-unknown cluster', 'mortar policy --set', ' mode=plan'],
  ['changes-frozen cluster', 'mortar thaw', ''],
  ['stored-row-unknown declaration', 'mortar apply -f cluster.toml', ''],
  [`stored-row-unknown ${planId(1)}`, `mortar finding mute stored-row-unknown ${planId(1)} --for 90d`, ''],
])('%s: %s', async (finding, command, rest) => {
  const lines = await coordinator.until(
    finding,
    async () => (await readHealth(coordinator)).findings.get(finding) ?? null,
  );
  expect(lines.join('\n')).toContain(command);
  await type(`${command}${rest}`.replace('cluster.toml', declared));
  await coordinator.until('its end', async () => !(await isFound(finding)));
});

test('limit-hit: one of the proposals that wait is cancelled', async () => {
  const lines = await coordinator.until(
    'the finding',
    async () => (await readHealth(coordinator)).findings.get('limit-hit proposals') ?? null,
  );
  expect(lines.join('\n')).toContain('To list them: mortar plans --status proposed');
  const { stdout } = await runMortar(['plans', '--status', 'proposed', '-o', 'name'], coordinator);
  await type(`mortar plan cancel ${stdout.split('\n')[0]}`);
  await coordinator.until('its end', async () => !(await isFound('limit-hit proposals')));
});

test('notifications-stuck: a receiver that is back takes a test', async () => {
  const port = await freePort();
  const lines = `[notify.webhooks.chat]\nurl = "http://127.0.0.1:${port}/"\n`;
  appendFileSync(join(directory, 'coordinator.toml'), lines);
  coordinator.process().kill('SIGHUP');
  await coordinator.until('the finding', async () => {
    await runMortar(['notify', 'test'], coordinator);
    return isFound('notifications-stuck chat');
  });
  const receiver = createServer((_, response) => void response.end()).listen(port, '127.0.0.1');
  onTestFinished(() => void receiver.close());
  await type('mortar notify test');
  await coordinator.until('its end', async () => !(await isFound('notifications-stuck chat')));
});

test('api-certificate: a renewed certificate is used within a minute', async () => {
  await coordinator.until('the finding', () => isFound('api-certificate coordinator'));
  makeCertificate();
  await coordinator.until('its end', async () => !(await isFound('api-certificate coordinator')));
});
