// A storage.reserve of an existing volume rises only after a preview has shown that, and only once.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { applyDeclaration } from '../../../coordinator/core/declared/apply-declaration.ts';
import { consentsIn, previewDeclared } from '../../../coordinator/core/declared/preview-declared.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import { atOnce } from '../../../shared/lib/in-parts.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
} from '../../support/clusters/cluster-builder.ts';
import { declaring } from '../../support/clusters/declaring.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const withReserve = (reserve: string): ClusterSpec => ({
  servers: alikeServers(1, { b1: { freePercent: 8 } }),
  volumes: { vol1: { kind: 'distribute', bricks: ['gluster1:b1/vol1'], reserve } },
});
const file = {
  servers: [{ name: 'gluster1', address: '10.0.0.1', aliases: [] }],
  clients: [],
  volumes: [{ name: 'vol1', type: 'distribute', subvolumes: 1, options: { 'storage.reserve': '10' } }],
  configuration: { drift: 'repair' },
};
const declared = file as unknown as DeclaredCluster;
const changedAt = morning - 2 * hourMs;
const next = (state: State) => applyDeclaration(state, viewCluster(state, morning));

/** The declaration was applied while the reserve was `before`. */
function stateWith(before: string, now: string): State {
  const shown = atOnce(
    previewDeclared(buildState(withReserve(before), declaring(declared, changedAt)), morning),
  );
  return buildState(withReserve(now), declaring(declared, changedAt, consentsIn(shown)));
}

const waits = {
  record: null,
  waiting: [{ sentence: expect.stringMatching(/takes space.*apply the declaration again/) }],
};

test.each(['10', '20'])('one that was %s in the preview and was then lowered by hand stays', (before) => {
  expect(next(stateWith(before, '1'))).toMatchObject(waits);
});

test('one that was raised by hand is lowered', () => {
  expect(next(stateWith('10', '20')).record?.plan.steps).toMatchObject([{ value: '10' }]);
});

test('a consent expires', () => {
  const state = stateWith('1', '1');
  expect(next({ ...state, declaration: { ...state.declaration!, changedAt: 0 } })).toMatchObject(waits);
});

test('a rise that was shown happens once', () => {
  const state = stateWith('1', '1');
  const record = next(state).record!;
  expect(record.plan.steps).toMatchObject([{ value: '10' }]);
  const done = { ...record, status: 'done' as const, endedAt: morning - hourMs };
  expect(next({ ...state, plans: new Map([[done.plan.id, done]]) })).toMatchObject(waits);
});

test.each([
  ['apply -f FILE', 'no', 1, /takes space.*not confirmed/s],
  ['apply -f FILE', undefined, 0, /vol1/],
  ['volume set vol1 storage.reserve=10', 'no', 1, /takes space.*not confirmed/s],
])('mortar %s with the answer %s exits with %i', async (line, answer, expected, words) => {
  const { served, url } = await serveOnPort(buildState(withReserve('1')));
  const folder = mkdtempSync(join(tmpdir(), 'mortar-reserve-'));
  onTestFinished(() => served.api.close().then(() => rmSync(folder, { recursive: true })));
  const path = join(folder, 'cluster.json');
  writeFileSync(path, JSON.stringify(file));
  const typed = line.split(' ').map((word) => (word === 'FILE' ? path : word));
  const { code, stdout, stderr } = await runMortar(typed, { url, ...(answer && { answer }) });
  expect(stdout + stderr).toMatch(words);
  expect(code).toBe(expected);
  expect(served.store.load().declaration?.consents?.some((each) => each.raisesReserve) === true).toBe(
    code === 0,
  );
});
