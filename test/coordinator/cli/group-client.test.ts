// Which requests the command repeats when a coordinator fails in the middle of them.
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { createGroupClient } from '../../../coordinator/cli/group-client.ts';

async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test('a read is repeated once and a change never, and a hanging or foreign address is left out', async () => {
  const methods: unknown[] = [];
  const failing = await serve(({ url, method, socket }, response) => {
    if (url === '/readyz') return void response.end('{"status":"ready"}');
    methods.push(method);
    socket.destroy();
  });
  const client = createGroupClient(
    [await serve(() => {}), await serve((_, response) => response.end('{}')), failing],
    {},
  );
  await expect(client.get('/v1/cluster')).rejects.toThrow(failing);
  await expect(client.send('POST', '/v1/backups', {})).rejects.toThrow('may or may not have been made');
  expect(methods).toEqual(['GET', 'GET', 'POST']);
});
