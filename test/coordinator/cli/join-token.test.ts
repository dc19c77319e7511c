// What people type to let servers in and to keep them out, against a real, listening API.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parseJoinToken } from '../../../shared/protocol/joining.ts';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

let served: ServedState;
let url: string;
beforeAll(async () => {
  ({ served, url } = await serveOnPort(buildState({ servers: alikeServers(2, { b1: {} }), volumes: {} })));
});
afterAll(() => served.api.close());

const mortar = (...args: string[]) => runMortar(args, { url });

test('a token is one line to paste, is listed without its secret, and can be taken back', async () => {
  const { stdout } = await mortar(
    'join-token',
    'create',
    '--server',
    'gluster9',
    '--ttl',
    '8h',
    '--uses',
    '3',
  );
  const [, token = ''] = /^mortar-agent join (\S+)\n$/.exec(stdout) ?? [];
  const secret = parseJoinToken(token)?.secret ?? 'no token';
  const list = await mortar('join-token', 'list');
  expect(list.stdout).toMatch(/^[0-9a-f]{12} +gluster9 +3 +/m);
  expect(list.stdout).not.toContain(secret);
  const [id = ''] = /^[0-9a-f]{12}/m.exec(list.stdout) ?? [];
  expect(await mortar('join-token', 'revoke', id)).toMatchObject({ code: 0 });
  expect((await mortar('join-token', 'list')).stdout).toBe(
    'No join tokens. To create one: mortar join-token create\n',
  );
});

test('a token that is asked for without any wanted lets one server in, within an hour', async () => {
  const made = await served.api.inject({ method: 'POST', url: '/v1/join-tokens', payload: {} });
  const { server, usesLeft, expiresAt, madeAt, token } = made.json();
  expect({ server, usesLeft, ttlMs: expiresAt - madeAt }).toEqual({
    server: null,
    usesLeft: 1,
    ttlMs: 3_600_000,
  });
  expect(parseJoinToken(token)).not.toBeNull();
});

test('a server that is forgotten is gone from the list, and an unknown one is an error', async () => {
  expect(await mortar('forget', 'gluster2')).toMatchObject({ code: 0 });
  expect((await mortar('servers')).stdout).not.toContain('gluster2');
  expect(await mortar('forget', 'gluster2')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('gluster2'),
  });
});

test('who asks without the command needs no body where there is nothing more to say', async () => {
  const ask = (method: 'DELETE' | 'POST', url: string) => served.api.inject({ method, url });
  expect((await ask('DELETE', '/v1/servers/gluster1')).json()).toEqual({ name: 'gluster1' });
  expect((await ask('POST', '/v1/join-tokens')).statusCode).toBe(201);
  expect((await ask('POST', '/v1/tokens')).json()).toMatchObject({
    code: 'bad-input',
    detail: expect.stringMatching(/^name is missing; .*role is missing; .*lifeSeconds is missing; /),
  });
});

test('the key is replaced, and the configuration for another NATS is printed', async () => {
  expect(await mortar('replace-key')).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/new key.*\n$/),
  });
  expect((await mortar('nats-config')).stdout).toMatch(/^max_payload: 1048576\nresolver: /m);
});
