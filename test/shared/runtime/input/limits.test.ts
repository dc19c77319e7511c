// The limits of users' files hold in every format and at every entrance, and leave room for the design size.
import { expect, test } from 'vitest';
import { readClusterFile } from '../../../../shared/runtime/cluster-toml.ts';
import { parseSettings } from '../../../../shared/runtime/input/parse-settings.ts';
import { serveState } from '../../../coordinator/api/served-state.ts';
import { buildState } from '../../../support/clusters/cluster-builder.ts';
import { runScript } from '../../../support/runtime/run-script.ts';
import { designCluster, excessiveFiles, times, writers } from './large-files.ts';

const { api } = await serveState(buildState({ servers: {}, volumes: {} }));
const parse = (text: string) => parseSettings('file', text, '');
const send = (text: string) => api.inject({ method: 'POST', url: '/v1/cluster/file', payload: { text } });
const server = { name: 'gluster1', address: '10.0.0.1' };

test.each(excessiveFiles)('%s: the API names the limit of %s', async (_, limit, make) => {
  expect((await send(make())).json()).toMatchObject({
    status: 400,
    reasons: [expect.stringMatching(`^line \\d+, column \\d+: over the limit of ${limit}`)],
  });
});

test('the body of a request has the same limits', async () => {
  const payload = `{"freezeReason":${'['.repeat(20_000)}${']'.repeat(20_000)}}`;
  const headers = { 'content-type': 'application/json' };
  expect((await api.inject({ method: 'PATCH', url: '/v1/cluster', headers, payload })).json()).toMatchObject({
    status: 400,
    detail: 'cannot read the body: line 1, column 49: over the limit of 32 levels of tables and lists',
  });
});

test.each(Object.entries(writers))(
  '%s is read up to each limit exactly, and by the API',
  async (_, write) => {
    const shapes: [number, (count: number) => object][] = [
      [32, (count) => times(count - 1, String).reduce<object>((a) => ({ a }), { a: 1 })],
      [10_000, (count) => ({ a: times(count, Number) })],
      [256, (count) => ({ a: { ['k'.repeat(count - 1)]: { b: 1 } } })],
      [1024, (count) => ({ a: { ['k'.repeat(count)]: 1 } })],
    ];
    for (const [limit, make] of shapes) {
      expect((await parse(write(make(limit)))).value).toEqual(make(limit));
      await expect(parse(write(make(limit + 1)))).rejects.toThrow(`over the limit of ${limit} `);
    }
    expect((await send(write({ servers: [server] }))).json().cluster.servers).toMatchObject([server]);
  },
);

test.each(Object.entries(writers))(
  'a cluster of the design size is read as %s',
  { timeout: 120_000 },
  async (_, write) => {
    expect((await parse(write(designCluster(1)))).value).toHaveProperty('volumes.length', 1000);
  },
);

const unknown = Object.fromEntries(times(9000, (n) => [`k${n}`, 'x']));
const volume = { name: 'films', type: 'distribute', size: '1TiB' };
test.each([
  ['keys', unknown],
  ['options', { volumes: [{ ...volume, options: unknown }] }],
  ['settings', { volumes: [{ ...volume, policy: unknown }] }],
])('the search for unknown %s ends early', async (_, part) => {
  const file = await parse(JSON.stringify({ servers: [server], ...part }));
  expect(() => readClusterFile(file)).toThrow(/; and at least 15 more$/);
});

test('a device or an input without an end is refused, under a heap of 256 MiB', async () => {
  const script = `import { createReadStream } from 'node:fs';
    import { readToken } from './shared/runtime/input/read-token.ts';
    import { readPolicyFile } from './coordinator/cli/policy-file.ts';
    import { describeError } from './shared/lib/errors.ts';
    import { readAgentConfig } from './shared/runtime/read-agent-config.ts';
    Object.defineProperty(process, 'stdin', { get: () => createReadStream('/dev/zero') });
    for (const reading of await Promise.allSettled([
      readPolicyFile('/dev/zero'), readAgentConfig('/dev/zero'), readPolicyFile('-'), readToken('-'),
    ])) console.log(describeError(reading.reason));`;
  const { output } = await runScript(script, { NODE_OPTIONS: '--max-old-space-size=256' }).ended;
  expect(output).toMatch(/^(.* has more than 4 MiB\n){4}$/);
});
