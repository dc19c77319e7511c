// Large YAML is read beside the coordinator, within limits of its own.
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { yamlLimits } from '../../../../shared/lib/input-limits.ts';
import { parseSettings } from '../../../../shared/runtime/input/parse-settings.ts';
import { serveState } from '../../../coordinator/api/served-state.ts';
import { buildState } from '../../../support/clusters/cluster-builder.ts';
import { designCluster, times } from './large-files.ts';

const { api } = await serveState(buildState({ servers: {}, volumes: {} }));
const send = (text: string) => api.inject({ method: 'POST', url: '/v1/cluster/file', payload: { text } });
const long = (text: string): string => `${'#\n'.repeat(10_000)}${text}`;
const valid = 'servers: [{name: a, address: 10.0.0.1, zone: 01}]';

test.each([
  ['a long text', stringify(designCluster(1 / 8), { aliasDuplicateObjects: false })],
  ['a short one with aliases', 'a: &a 1\nb: *a'],
])('other work goes on while %s is read', async (_, text) => {
  // An import would also let other work go on.
  await parseSettings('file', 'a: 1', '');
  let turns = 0;
  const timer = setInterval(() => turns++, 0);
  await parseSettings('file', text, '').finally(() => clearInterval(timer));
  expect(turns).toBeGreaterThan(5);
});

test('a long text keeps its typed texts, and the lines of its mistakes', async () => {
  expect((await send(long(valid))).json().cluster.servers).toMatchObject([{ zone: '01' }]);
  expect((await send(long('servers:\n- nam: a'))).json().reasons).toContain(
    'line 10002, column 3: unknown key servers[0].nam; did you mean name?',
  );
  expect((await send(long('a: 1\na: 2'))).json().reasons).toEqual([
    'line 10002: invalid YAML; the key exists twice; the first one is on line 10001',
  ]);
});

test.each([
  ['32 MiB of memory', { heapBytes: 32 * 1024 ** 2 }],
  ['1ms', { timeMs: 1 }],
])('a text that needs more than %s is refused, and the next one is read', async (limit, lower) => {
  const text = times(200, (n) => `k${n}: [${times(1000, () => 'a')}]\n`).join('');
  await expect(parseSettings('file', text, '', { ...yamlLimits.command, ...lower })).rejects.toThrow(
    `file: over the limit of ${limit} for reading YAML; TOML and JSON need far less`,
  );
  expect((await send(long(valid))).statusCode).toBe(200);
});

test('only a few texts wait', async () => {
  const waiting = times(4, () => parseSettings('file', long(valid), ''));
  expect((await send(long(valid))).json()).toMatchObject({
    status: 429,
    detail: '4 other YAML files are being read; try again later',
  });
  expect((await send(valid)).statusCode).toBe(200);
  await Promise.all(waiting);
  expect((await send(long(valid))).statusCode).toBe(200);
});
