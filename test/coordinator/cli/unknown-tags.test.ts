// The check of tags only gives a warning, so a command succeeds even if the requests of the check fail.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { serveState } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

/** Returns the URL of a coordinator that drops the connection of each request for `path`. */
async function serveWithout(path: string): Promise<string> {
  const bricks = [1, 2, 3].map((n) => `gluster${n}:b1/films`);
  const { api } = await serveState(
    buildState({
      servers: alikeServers(3, { b1: {} }),
      volumes: { films: { kind: 'replicate', members: 3, bricks } },
    }),
  );
  onTestFinished(() => api.close());
  api.server.prependListener('request', ({ url, socket }) => {
    if (url?.startsWith(path)) socket.destroy();
  });
  await api.listen({ host: '127.0.0.1', port: 0 });
  return `http://127.0.0.1:${(api.server.address() as AddressInfo).port}`;
}

const unchecked = expect.stringMatching(/^mortar: warning: the tags were not checked: /);

test.each([[['films']], [[]]])('a changed policy is shown without the slots: %j', async (volumes) => {
  const url = await serveWithout('/v1/slots');
  const args = ['policy', ...volumes, '--json', '--set', 'placement.allowTags=tape'];
  expect(await runMortar(args, { url })).toEqual({
    code: 0,
    stdout: expect.stringContaining('"tape"'),
    stderr: unchecked,
  });
});

test.each(['/v1/slots', '/v1/cluster/export'])('a declaration is applied without %s', async (route) => {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-tags-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const path = join(directory, 'cluster.toml');
  const servers = [1, 2, 3].map((n) => `[[servers]]\nname = "gluster${n}"\naddress = "10.0.0.${n}"\n`);
  const volume = '[[volumes]]\nname = "films"\ntype = "replica 3"\nsubvolumes = 1\n';
  await writeFile(path, `${servers.join('')}${volume}policy.placement.allowTags = ["tape"]\n`);
  const url = await serveWithout(route);
  expect(await runMortar(['apply', '-f', path], { url })).toMatchObject({ code: 0, stderr: unchecked });
});
