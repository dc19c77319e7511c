// The API of keys for S3 and Swift: a secret is in one response only, and refusals have their reason.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { viewShares } from '../../../coordinator/api/views/share-view.ts';
import type { ServerState } from '../../../coordinator/core/cluster/cluster.ts';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { wantedContent } from '../../../coordinator/core/configuration/compile-bundles.ts';
import { mountableVolumes } from '../../../coordinator/core/configuration/compile-mounts.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../shared/lib/assert.ts';
import type { Declaration } from '../../../shared/model/declared/declared-cluster.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Share, ShareName } from '../../../shared/model/share/share.ts';
import { morning } from '../../support/clusters/cluster-builder.ts';
import { declare } from '../../support/clusters/declare.ts';
import { photos, stateWith } from '../../support/clusters/shared-volume.ts';
import { type ServedState, serveState } from './served-state.ts';

const backups: Share = { ...photos, name: 'backups' as ShareName, keys: [] };
const s3 = { gateway: 'gluster1', port: 7483, host: 's3.example.com', certificate: '/etc/ssl/s3.pem' };
const cluster = { ...declare({ gluster1: '10.0.0.1' }), s3 };
let served: ServedState;
beforeAll(async () => {
  const declaration = { cluster, changedAt: 0 } as unknown as Declaration;
  served = await serveState({ ...stateWith([photos, backups]), declaration });
});
afterAll(() => served.api.close());

async function ask(method: 'GET' | 'POST' | 'DELETE', url: string, payload?: object) {
  const response = await served.api.inject({ method, url, ...(payload && { payload }) });
  return { status: response.statusCode, text: response.body, body: response.json() };
}

test('a new key has commands for clients, and its secret is not shown again', async () => {
  const { status, body } = await ask('POST', '/v1/shares/backups/keys', { name: 'laptop' });
  expect(status).toBe(201);
  expect(body).toMatchObject({ accessKey: 'backups:laptop', endpoint: 'https://s3.example.com:7483' });
  expect(body.commands.s3cmd).toContain(`secret_key = ${body.secret}\nhost_base = s3.example.com:7483\n`);
  expect(body.commands.swift).toContain(`ST_KEY=${body.secret}`);
  await served.settle();
  for (const path of [
    'shares',
    'shares/backups',
    'servers/gluster1/config',
    'journal',
    'cluster',
    'cluster/export',
  ])
    expect((await ask('GET', `/v1/${path}`)).text, path).not.toContain(body.secret);
  expect((await ask('GET', '/v1/shares/backups')).body.s3.keys).toMatchObject([{ name: 'laptop' }]);
  expect(served.store.load().sharing.shares[0]?.keys).toMatchObject([{ secret: body.secret }]);
});

test.each([
  ['POST', 'backups', { name: 'laptop' }, 409, /already has a key laptop/],
  ['POST', 'photos', {}, 409, /photos has no objects: create another share with --s3/],
  ['POST', 'backup', {}, 404, /no share backup; did you mean backups/i],
  ['POST', 'backups', { name: 'Lap top' }, 400, /is not possible there/],
  ['DELETE', 'backups/desktop', {}, 404, /backups has no key desktop/],
] as const)('%s %s %j gets %i', async (method, path, body, status, reason) => {
  const [share, key] = path.split('/');
  const url = `/v1/shares/${share}/keys${key === undefined ? '' : `/${key}`}`;
  const answer = await ask(method, url, body);
  expect([answer.status, answer.text]).toEqual([status, expect.stringMatching(reason)]);
});

test('a revoked key is gone, and its share stays', async () => {
  expect((await ask('DELETE', '/v1/shares/backups/keys/laptop', {})).body.s3.keys).toEqual([]);
});

test('the newest keys are usable when the gateway has applied them, and a problem names the gateway', () => {
  const key = { name: 'laptop', secret: 's'.repeat(40), createdAt: 0, createdBy: 'ann' };
  const before = {
    ...stateWith([{ ...backups, keys: [key] }], { allow: '10.0.0.1' }),
    declaration: { cluster, changedAt: 0 },
  } as State;
  const { hash } = wantedContent(
    before,
    'gluster1' as ServerName,
    mountableVolumes(viewCluster(before, morning)),
  );
  const taken = (state: string, problem: string | null = null) => {
    const part = { state, problem, difference: [], repaired: null, missing: [], certificate: null };
    const value = { generation: 1, hash, parts: { s3: part } };
    const gluster1 = present(before.servers.get('gluster1' as ServerName), 'gluster1');
    const sections = { ...gluster1.report.sections, configuration: { kind: 'seen', seenAt: 0, value } };
    const server = { ...gluster1, report: { ...gluster1.report, sections } } as ServerState;
    return { ...before, servers: new Map([...before.servers, [server.name, server]]) };
  };
  const objectsIn = (state: State) =>
    viewShares({
      ...{ state, now: morning, findings: [], decisions: [] },
      cluster: viewCluster(state, morning),
    })[0]?.s3;
  expect(objectsIn(taken('applied'))?.hasNewestKeys).toBe(true);
  expect(objectsIn(taken('pending'))?.hasNewestKeys).toBe(false);
  expect(objectsIn({ ...taken('applied'), shares: [backups] })?.hasNewestKeys).toBe(false);
  expect(objectsIn(taken('refused', 'Swift is not installed'))?.problem).toBe(
    'gluster1: Swift is not installed',
  );
});
