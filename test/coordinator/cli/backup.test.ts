// `mortar backup` against a coordinator that runs, then `mortar restore` after it has ended: as an operator would.
import { mkdtempSync, rmSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { generateSigningKeys } from '../../../shared/protocol/signing.ts';
import { alikeServers, buildState, policyWith } from '../../support/clusters/cluster-builder.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { giveToken } from '../api/holders.ts';
import { serveState } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const parent = mkdtempSync(join(tmpdir(), 'mortar-backup-'));
afterAll(() => rmSync(parent, { recursive: true }));

test('a backup is written, named, and restored with everything frozen', async () => {
  const directory = join(parent, 'state');
  const volumes = {
    vol1: { kind: 'replicate' as const, members: 3, bricks: [1, 2, 3].map((n) => `gluster${n}:b1/vol1`) },
  };
  const state = buildState(
    { servers: alikeServers(3, { b1: { freePercent: 10 }, b2: {} }), volumes },
    { policies: { vol1: policyWith({ mode: 'plan' }) } },
  );
  const served = await serveState(state, { directory });
  served.store.signingKeys(generateSigningKeys);
  await served.api.listen({ port: 0, host: '127.0.0.1' });
  const url = `http://127.0.0.1:${(served.api.server.address() as AddressInfo).port}`;

  const token = giveToken(served, 'admin', 3_600_000);
  const backup = await runMortar(['backup'], { url });
  expect([backup.code, backup.stderr]).toEqual([0, '']);
  expect(backup.stdout).toMatch(
    /^\S+\/backups\/intents-\S+\.db \(\d+(\.\d)? KiB\)\nIt contains the signing key/,
  );
  const [file] = backup.stdout.split(' ');
  const again = await runMortar(['backup', '--json'], { url });
  expect(JSON.parse(again.stdout)).toMatchObject({ sizeBytes: expect.any(Number), at: expect.any(Number) });

  const early = await runMortar(['restore', file!, '--state-directory', directory]);
  expect([early.code, early.stdout]).toEqual([1, '']);
  expect(early.stderr).toMatch(/^mortar: \S+intents\.db is in use: stop the coordinator first/);

  served.store.tokens.remove(token.split('_')[1]!);
  await served.api.close();
  served.store.close();
  const restored = await runMortar(['restore', file!, '--state-directory', directory]);
  expect([restored.code, restored.stderr]).toEqual([0, '']);
  expect(restored.stdout).toMatch(/^Restored 1 open plan and the policies of 0 volumes\.$/m);
  expect(restored.stdout).toMatch(/^Revoked 1 API token of the backup\. /m);
  expect(restored.stdout).toMatch(/^The cluster is frozen\. Next: systemctl start mortar-coordinator; /m);

  const store = openStore({ directory, log: recordLog().log });
  expect(store.load().intent.isFrozen).toBe(true);
  expect(store.tokens.list(0)).toEqual([]);
  store.close();
});

test('an invalid file is refused with a sentence', async () => {
  const { code, stderr } = await runMortar(['restore', '/nowhere/x.db', '--state-directory', parent]);
  expect(code).toBe(1);
  expect(stderr).toBe('mortar: /nowhere/x.db cannot be restored: there is no such file\n');
});
