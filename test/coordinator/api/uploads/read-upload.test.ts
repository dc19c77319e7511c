// Large uploads are read beside the coordinator, with the same results as small ones.
import { expect, test } from 'vitest';
import { buildState } from '../../../support/clusters/cluster-builder.ts';
import { serveState } from '../served-state.ts';

const { api } = await serveState(buildState({ servers: {}, volumes: {} }));
const post = (url: string, payload: string) =>
  api.inject({ method: 'POST', url, payload, headers: { 'content-type': 'application/json' } });
const server = '[[servers]]\nname = "a"\naddress = "10.0.0.1"\n';
const volume =
  '[[volumes]]\nname = "v"\ntype = "distribute"\nsubvolumes = 1\n[volumes.policy]\ntarget.freePercent = 5\n';
const padding = ' '.repeat(100_000);

test.each([
  [200, server],
  [200, server + volume],
  [400, `${server}adress = 1\n`],
  [400, '{"servers": [}'],
])('a long file gets the same %i as a short one', async (status, text) => {
  const [short, long] = await Promise.all(
    [text, text + padding].map((each) => post('/v1/cluster/file', JSON.stringify({ text: each }))),
  );
  expect([long?.statusCode, long?.json()]).toEqual([status, short?.json()]);
});

test.each([
  [200, '{"cluster": {"servers": [{"name": "A", "address": "10.0.0.1"}]}}'],
  [400, '{"cluster": {"servers": [{"nam": "a"}]}}'],
  [
    400,
    '{"cluster": {"servers": [{"name": "a", "address": "10.0.0.1"}, {"name": "a", "address": "10.0.0.2"}]}}',
  ],
  [400, '{"cluster": None}'],
])('a long declaration gets the same %i as a short one', async (status, body) => {
  const [short, long] = await Promise.all(
    [body, body + padding].map((each) => post('/v1/cluster/declared/preview', each)),
  );
  expect([long?.statusCode, long?.json()]).toEqual([status, short?.json()]);
});
