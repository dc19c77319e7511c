// Where the API cannot listen, and what is said then.
import { mkdtemp, rm, stat, writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { listen, listenOnSocket } from '../../../coordinator/api/listen.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { serveState } from './served-state.ts';

const apiOf = async () => (await serveState(buildState({ servers: {}, volumes: {} }))).api;

test('a port that is taken, and an address of another machine, are named with the reason', async () => {
  const [first, second] = [await apiOf(), await apiOf()];
  await listen(first, { host: '127.0.0.1', port: 0 });
  const { port } = first.server.address() as AddressInfo;
  await expect(listen(second, { host: '127.0.0.1', port })).rejects.toMatchObject({
    code: 'conflict',
    message: `the API cannot listen on 127.0.0.1:${port}: another program uses this port; change host or port under [http] in coordinator.toml`,
  });
  await expect(listen(await apiOf(), { host: '192.0.2.1', port: 0 })).rejects.toMatchObject({
    message: expect.stringMatching(/192\.0\.2\.1:0: this host does not have that address/),
  });
  await first.close();
});

test('the socket is for its owner and its group, in a directory that is made, and is gone afterwards', async () => {
  const path = join(await emptyDirectory(), 'run', 'api.sock');
  const api = await apiOf();
  await listenOnSocket(api, path);
  expect((await stat(path)).mode & 0o777).toBe(0o660);
  await expect(listenOnSocket(await apiOf(), path)).rejects.toMatchObject({
    code: 'conflict',
    message: expect.stringMatching(/another process listens on .*; change socket under \[http\]/),
  });
  await api.close();
  await expect(stat(path)).rejects.toThrow('ENOENT');
});

test('a file at the path of the socket is kept', async () => {
  const path = join(await emptyDirectory(), 'api.sock');
  await writeFile(path, 'precious');
  await expect(listenOnSocket(await apiOf(), path)).rejects.toMatchObject({ code: 'conflict' });
  expect((await stat(path)).size).toBe(8);
});

async function emptyDirectory(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-listen-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  return directory;
}
