// `mortar move` with the address at which the coordinator is, which takes back a move that was given up, and with texts that are no address.
import { expect, onTestFinished, test } from 'vitest';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

test('a move to the present address stops nothing, and nothing that follows in a script copies the running coordinator', async () => {
  const { served, url } = await serveOnPort(buildState({ servers: {}, volumes: {} }));
  onTestFinished(() => served.api.close());
  const { code, stdout } = await runMortar(['move', '127.0.0.1'], { url });
  expect(stdout).toMatch(/^The coordinator stays at 127\.0\.0\.1 and keeps running\.\n/);
  expect(code).toBe(2);
});

test.each([
  '127.0.0.1:7481',
  'http://10.0.0.12',
  '10.0.0.0/24',
  '10.0.0.300',
  'new host',
  'gluster1:7481',
  '0.0.0.0',
])('a move to %s is refused, because servers could not connect to it', async (address) => {
  const { served, url } = await serveOnPort(buildState({ servers: {}, volumes: {} }));
  onTestFinished(() => served.api.close());
  const { code, stderr } = await runMortar(['move', address], { url });
  expect(stderr).toMatch(
    /is neither an address nor a host name: write for example 10\.0\.0\.12|is no machine’s own address/,
  );
  expect(code).toBe(1);
});
