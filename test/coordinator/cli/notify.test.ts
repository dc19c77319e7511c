// `mortar notify` as an operator uses it to test notifications.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { newsEvents } from '../../../shared/model/findings/notification.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

let served: ServedState;
let url: string;
beforeAll(async () => {
  ({ served, url } = await serveOnPort(buildState({ servers: {}, volumes: {} })));
});
afterAll(() => served.api.close());

test('who is told is shown with what is wrong, and a test says what came of it', async () => {
  expect(await runMortar(['notify', 'list'], { url })).toMatchObject({
    stdout:
      'No notification targets. To add one, use the dashboard or [notify] in /etc/mortar/coordinator.toml\n',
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
