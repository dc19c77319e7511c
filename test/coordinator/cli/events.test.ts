// `mortar events` follows the journal of a real API: what was there, then each entry once.
import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { runCommandLine } from '../../../coordinator/cli/run-command-line.ts';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

test.each([
  ['people', [], (line: string) => line],
  ['programs', ['--json'], (line: string) => `${JSON.parse(line).event}: ${JSON.parse(line).message}\n`],
])('for %s each entry is a line', async (_, options, read) => {
  const { served, url } = await serveOnPort(
    buildState({ servers: alikeServers(1, { b1: {} }), volumes: {} }),
  );
  await runMortar(['freeze'], { url });
  const lines = new PassThrough({ objectMode: true });
  const written = lines[Symbol.asyncIterator]();
  let isOver = false;
  const ended = runCommandLine(['events', '--url', url, ...options], {
    ...{ width: null, height: null, exitWith() {}, paint: (part: string) => part, complain() {} },
    write(line) {
      if (isOver) throw new Error('seen enough');
      lines.write(line);
    },
  });
  const next = async () => read((await written.next()).value);

  expect(await next()).toMatch(/cluster-set: the cluster was frozen/);
  await runMortar(['thaw'], { url });
  await served.clock.advance(1000);
  expect(await next()).toMatch(/cluster-set: the cluster was thawed/);
  isOver = true;
  await runMortar(['freeze'], { url });
  await served.clock.advance(1000);
  await expect(ended).rejects.toThrow('seen enough');
  await served.api.close();
});
