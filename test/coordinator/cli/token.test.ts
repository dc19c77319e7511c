// From the socket, where no token is needed, to the port with one: an operator grants access and revokes it.
import { mkdtemp, rm } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildApi } from '../../../coordinator/api/build-api.ts';
import { recogniseLocal } from '../../../coordinator/api/callers.ts';
import { listenOnSocket } from '../../../coordinator/api/listen.ts';
import type { Api } from '../../../coordinator/api/typed-instance.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { serveGuarded } from '../api/holders.ts';
import type { ServedState } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

let directory: string;
let served: ServedState;
let local: Api;
let socket: string;
let port: string;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-token-'));
  ({ served } = await serveGuarded(buildState({ servers: {}, volumes: {} })));
  local = buildApi({ ...served.apiOptions, recognise: recogniseLocal });
  await listenOnSocket(local, join(directory, 'api.sock'));
  await served.api.listen({ host: '127.0.0.1', port: 0 });
  socket = `unix:${join(directory, 'api.sock')}`;
  port = `http://127.0.0.1:${(served.api.server.address() as AddressInfo).port}`;
});
afterAll(async () => {
  await Promise.all([local.close(), served.api.close()]);
  await rm(directory, { recursive: true });
});

test('a lifetime that is too long is refused with the option that was typed', async () => {
  expect(await runMortar(['token', 'create', 'carol', '--ttl', '100y'], { url: socket })).toMatchObject({
    ...{
      code: 1,
      stderr: expect.stringMatching(/^mortar: --ttl must be from 1s to \d+d \(found "100y"\)$/m),
    },
  });
});

test('a token that is made on the socket opens the port for its role, until it is revoked', async () => {
  expect(await runMortar(['health'], { url: port })).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(
      /^mortar: this requires a token .*mortar token create NAME --role viewer\nmortar: You are connected to http:\S+ without a token\. On the coordinator host, use its socket/,
    ),
  });

  const made = await runMortar(['token', 'create', 'carol', '--ttl', '2h'], { url: socket });
  const token =
    /^export MORTAR_URL=http:\S+\nexport MORTAR_TOKEN=(\S+)\n# carol has the role viewer until .*\n$/.exec(
      made.stdout,
    )?.[1] ?? '';
  expect(await runMortar(['plans'], { url: port, token })).toMatchObject({ code: 0, stderr: '' });
  expect(await runMortar(['freeze'], { url: port, token })).toMatchObject({
    code: 1,
    stderr: 'mortar: this requires the role operator, but carol has the role viewer\n',
  });

  const [, id = ''] = token.split('_');
  expect((await runMortar(['token', 'list'], { url: socket })).stdout).toMatch(
    new RegExp(`^${id} +carol +viewer `, 'm'),
  );
  expect((await runMortar(['token', 'revoke', id], { url: socket })).stdout).toBe(
    'The token of carol is revoked.\n',
  );
  expect(await runMortar(['plans'], { url: port, token })).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^mortar: unknown token/),
  });

  const audit = (await runMortar(['audit'], { url: socket })).stdout;
  expect(audit).toMatch(/ carol +127\.0\.0\.1 +PATCH \/v1\/cluster +403 +this requires the role operator/);
  expect(audit).toMatch(/ coordinator host +POST \/v1\/tokens +201 /);
  expect(audit).not.toContain(token);
});

test('no address of a coordinator is one to a command', async () => {
  expect(await runMortar(['plans'], { url: 'ftp://127.0.0.1' })).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/invalid coordinator URL "ftp:.*: expected http:/),
  });
});

test('an option that only lists have is refused before anything is created', async () => {
  expect(await runMortar(['token', 'create', 'dave', '-o', 'name'], { url: socket })).toMatchObject({
    code: 1,
    stderr: 'mortar: -o name is only for lists\n',
  });
  expect((await runMortar(['token', 'list'], { url: socket })).stdout).not.toContain('dave');
});
