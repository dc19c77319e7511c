// `mortar notify` as an operator uses it to add, test and remove targets.
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { newsEvents } from '../../../shared/model/findings/notification.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar, spawnMortar } from './run-mortar.ts';

let served: ServedState;
let url: string;
beforeAll(async () => {
  ({ served, url } = await serveOnPort(buildState({ servers: {}, volumes: {} })));
});
afterAll(() => served.api.close());

test('who is told is shown with what is wrong, and a test says what came of it', async () => {
  expect(await runMortar(['notify', 'list'], { url })).toMatchObject({
    stdout: 'No notification targets. To add one: mortar notify add\n',
  });
  const wanted = { severity: 'warning', events: newsEvents } as const;
  let problem = 'the mail server refused: 550 who is that?';
  served.notifying.setTargets([
    {
      ...{ name: 'email', address: 'smtp://mail.example:587', wanted },
      deliver: () => (problem === '' ? Promise.resolve(null) : Promise.reject(new Error(problem))),
    },
  ]);
  const failed = await runMortar(['notify', 'test', 'email'], { url });
  expect(failed).toMatchObject({ code: 2, stdout: `email: ${problem}\n` });
  const listed = await runMortar(['notify', 'list'], { url });
  expect(listed.stdout).toMatch(
    /^email +smtp:\/\/mail\.example:587 +0 +- +2\S+ \S+Z +the mail server refused/m,
  );
  problem = '';
  const arrived = await runMortar(['notify', 'test'], { url });
  expect(arrived).toMatchObject({ code: 0, stdout: 'email: delivered\n' });
});

const hook = 'http://127.0.0.1:9/hooks/k4xg';
const notify = (line: string, answer?: string) => runMortar(['notify', ...line.split(' ')], { url, answer });
const mail = '--host 127.0.0.1 --from mortar@example.org --to ann@example.org';

test('a webhook is added from standard input, shown without its URL, replaced and removed', async () => {
  const words = ['notify', 'add', 'webhook', 'chat', '--format', 'text', '--severity', 'critical'];
  expect(await spawnMortar(words, { url, input: `${hook}\n` })).toMatchObject({ code: 0, stderr: '' });
  expect(served.notifying.own().get('chat')).toMatchObject({ webhook: { url: hook, severity: 'critical' } });
  const { stdout } = await notify('show chat');
  expect(stdout).toMatch(/^webhook.format +text$/m);
  expect(stdout).not.toContain('k4xg');

  expect((await notify('add webhook chat', hook)).stderr).toContain('add --replace');
  const folder = mkdtempDisposableSync(join(tmpdir(), 'mortar-notify-'));
  const secret = 'a'.repeat(44);
  writeFileSync(join(folder.path, 'key'), `${secret}\n`);
  await notify(`add webhook chat --replace --secret-file ${folder.path}/key`, `${hook}2`).finally(
    folder.remove,
  );
  expect(served.notifying.own().get('chat')).toMatchObject({ webhook: { url: `${hook}2`, secret } });

  expect(await notify('remove chat')).toMatchObject({ code: 0 });
  expect(served.notifying.own().size).toBe(0);
});

test('an email target gets its password at a question', async () => {
  const line = `add email ops ${mail} --to bo@example.org,cy@example.org --port 9 --user u --codes brick-down`;
  expect(await notify(line, 'pass word \n')).toMatchObject({ code: 0, stderr: '' });
  expect(served.notifying.own().get('ops')?.email).toMatchObject({
    ...{ port: 9, tls: 'starttls', password: 'pass word ', codes: ['brick-down'] },
    to: ['ann@example.org', 'bo@example.org', 'cy@example.org'],
  });
  await notify('remove ops');
});

test.each([
  ['add webhook a', '', /the URL of the webhook is empty/],
  ['add webhook a', 'k4xg', /url/],
  ['add webhook a --format xml', hook, /format must be "data"/],
  ['add webhook a --codes brick-dwon', hook, /brick-down/],
  ['add webhook A_', hook, /name.*lower-case/],
  [`add webhook ${hook}`, hook, /name.*lower-case/],
  ['add webhook a --secret-file -', hook, /only one secret/],
  [`add webhook a --url ${hook}`, hook, /--url names the coordinator/],
  [`add email a ${mail} --port many`, '', /port/],
  [`add email a ${mail} --password-file x`, '', /requires --user/],
  ['remove chta', '', /unknown notification target/],
])('"%s" with "%s" is refused', async (line, answer, error) => {
  const ended = await notify(line, answer);
  expect(ended).toMatchObject({ code: 1, stderr: expect.stringMatching(error) });
  expect(ended.stderr + (await served.api.inject('/v1/audit')).body).not.toContain('k4xg');
  expect(served.notifying.own().size).toBe(0);
});
