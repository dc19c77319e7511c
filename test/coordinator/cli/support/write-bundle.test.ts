// `mortar support-bundle` on a host without Mortar's services. The logs and secrets of real hosts are in lab/installation/week.
import { execFileSync } from 'node:child_process';
import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { createCollection } from '../../../../coordinator/cli/support/collect.ts';
import type { Declaration } from '../../../../shared/model/declared/declared-cluster.ts';
import { freePort } from '../../../support/bus/nats-server-process.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { photos, stateWith } from '../../../support/clusters/shared-volume.ts';
import { serveOnPort } from '../../api/served-state.ts';
import { type Ended, runMortar } from '../run-mortar.ts';

const directory = await mkdtemp(join(tmpdir(), 'mortar-bundle-'));
const s3 = { gateway: 'gluster1', port: 7483, host: 's3.example.com', certificate: '/etc/ssl/s3.pem' };
const cluster = { ...declare({ gluster1: '10.0.0.1' }), s3 };
const declaration = { cluster, changedAt: 0 } as unknown as Declaration;
const { served, url } = await serveOnPort({ ...stateWith([{ ...photos, keys: [] }]), declaration });
afterAll(() => Promise.all([served.api.close(), rm(directory, { recursive: true })]));

const bundle = (name: string, from = url): Promise<Ended> =>
  runMortar(['support-bundle', join(directory, name), '--config', join(directory, 'none')], { url: from });
const tar = (flags: string, name: string): string => `${execFileSync('tar', [flags, join(directory, name)])}`;
const ask = async (line: string) =>
  JSON.parse((await runMortar([...line.split(' '), '--json'], { url })).stdout);

test('has the state of the cluster, but no secret, even if it was pasted into a reason', async () => {
  const { text } = await ask('token create alice');
  const { token } = await ask('join-token create');
  const { secret } = await ask('share key create photos --no-wait');
  await ask(`freeze --reason pasted,${text},${token}`);
  await served.settle();

  const { code, stdout } = await bundle('all.tgz');
  expect(code).toBe(0);
  expect(stdout).not.toContain('cluster/');
  expect((await stat(join(directory, 'all.tgz'))).mode & 0o777).toBe(0o600);
  expect(tar('-tzf', 'all.tgz')).toContain('/cluster/servers-gluster1-config.json');
  const content = tar('-xzOf', 'all.tgz');
  expect(content).toContain('pasted,');
  expect([text, token, secret].filter((each) => content.includes(each.slice(-20)))).toEqual([]);
});

test('is written without a coordinator, and says what is missing', async () => {
  const { code, stdout } = await bundle('down.tgz', `http://127.0.0.1:${await freePort()}`);
  expect(code).toBe(0);
  for (const text of [stdout, tar('-xzOf', 'down.tgz')])
    expect(text.match(/cannot connect/g)).toHaveLength(1);
});

test('replaces no file, and names a path that cannot be written', async () => {
  await writeFile(join(directory, 'old'), 'precious');
  expect(await bundle('old')).toMatchObject({ code: 1, stderr: expect.stringContaining('already exists') });
  expect(await readFile(join(directory, 'old'), 'utf8')).toBe('precious');
  expect(await bundle('no/such')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('cannot create'),
  });
});

test('keeps the end of long logs, and at most 64 MiB', async () => {
  const { add, files, problems } = createCollection();
  const log = `${'\n'.repeat(2 * 1024 ** 2)}newest`;
  for (let index = 0; index < 33; index += 1) await add(`${index}.log`, async () => log);
  expect(`${files.get('0.log')?.subarray(-6)}`).toBe('newest');
  expect(files.values().reduce((sum, { length }) => sum + length, 0)).toBe(64 * 1024 ** 2);
  expect(problems).toHaveLength(33);
});
