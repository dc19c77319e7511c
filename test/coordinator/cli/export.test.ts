// `mortar export` writes what `mortar apply` takes, and which changes nothing: all that can be declared, and what is there without.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { AbsolutePath, VolumeName } from '../../../shared/model/names.ts';
import { defaultPolicy, type Policy } from '../../../shared/model/policy/policy.ts';
import type { Share, ShareName } from '../../../shared/model/share/share.ts';
import { alikeServers, buildState, GiB } from '../../support/clusters/cluster-builder.ts';
import { sampleMount } from '../../support/reports/sample-mount.ts';
import { seenAt } from '../../support/reports/seen-at.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const mountedAt = (mountPoint: string, source = 'gluster1:/vol1') =>
  sampleMount({ mountPoint: mountPoint as AbsolutePath, source, volume: 'vol1' as VolumeName });

const secret = 'x'.repeat(40);
const photos: Share = {
  ...{ name: 'photos' as ShareName, volume: 'vol2' as VolumeName, size: GiB, allow: ['10.0.5.0/24'] },
  ...{ nfs: false, rootSquash: false, keys: [{ name: 'laptop', secret, createdAt: 0, createdBy: 'ann' }] },
};

const state = buildState(
  {
    servers: alikeServers(2, { b1: {} }),
    volumes: {
      vol1: {
        kind: 'distribute',
        bricks: ['gluster1:b1/vol1'],
        options: { 'performance.cache-size': '1GB' },
      },
      vol2: {
        kind: 'distribute',
        bricks: ['gluster2:b1/vol2'],
        options: {
          'features.quota': 'on',
          'cluster.lookup-optimize': 'off',
          'performance.aggregate-size': '0',
          'auth.allow': '/(10.0.0.*|gluster1|gluster2),/shares/photos/files(10.0.5.*)',
        },
        shares: [{ name: 'photos', limitBytes: photos.size, usedBytes: 1 }],
      },
    },
  },
  {
    rest: { shares: [photos], shareChanges: { deleted: [], adopted: ['photos' as ShareName], changedAt: 0 } },
    change: (report) => {
      const seen = seenAt(report.sentAt);
      const places = ['/mnt/films', '/mnt/films/inner', '/bricks/b1/vol1/inner'];
      const mounts = [...places.map((at) => mountedAt(at)), mountedAt('/mnt/part', 'gluster1:/vol1/\npart')];
      const addresses = seen([report.server.replace('gluster', '10.0.0.')]);
      return { ...report, sections: { ...report.sections, addresses, mounts: seen(mounts) } };
    },
  },
);

/** None of its settings is as by default, and each "none" stands for something else. */
const unusual: Policy = {
  mode: 'auto',
  level: { freePercent: 12.5, freeBytes: 5, freeInodesPercent: 3 },
  forecast: null,
  holdSeconds: 0,
  cooldownSeconds: 1,
  target: { freePercent: 30 },
  emergency: { freePercent: 0 },
  limits: { maxBricks: 7, maxSizeBytes: 1024 ** 4, maxGrowthsPerDay: 1 },
  window: { days: ['sat'], from: '01:00', to: '05:00' },
  longWork: { outsideWindow: 'start', throttle: 'lazy' },
  placement: { allowTags: ['none'], excludeTags: ['a', 'b'], excludeServers: [] },
  balance: {
    ...{ mode: 'off', minDifferencePercent: 15, intervalSeconds: 86_400 },
    window: { days: ['sun'], from: '22:00', to: '04:00' },
  },
  snapshots: { intervalSeconds: 3600, keep: 24 },
  scrub: { intervalSeconds: null, contentIntervalSeconds: 2_592_000, bytesPerSecond: 1024 ** 2 },
  thinPools: { allow: ['vg/pool'], maxSizeBytes: 1024 ** 4 },
  shares: { maxPercent: 150 },
  replace: { auto: 'on', holdSeconds: 60 },
  restart: { crashed: 'on' },
  rebalance: 'none',
};

let served: ServedState;
let url: string;
let folder: string;
beforeAll(async () => {
  ({ served, url } = await serveOnPort(state));
  folder = await mkdtemp(join(tmpdir(), 'mortar-export-'));
});
afterAll(async () => {
  await served.api.close();
  await rm(folder, { recursive: true });
});

async function apply(text: string): Promise<string> {
  const path = join(folder, 'cluster.toml');
  await writeFile(path, text);
  const { stdout, stderr } = await runMortar(['apply', '-f', path, '--yes'], { url });
  expect(stderr).toBe('');
  return stdout;
}
const exported = async () => (await runMortar(['export'], { url })).stdout;

test('what is exported of a cluster that was not declared is taken, and then changes nothing', async () => {
  const policies = new Map([
    ['vol1', unusual],
    ['vol2', { ...defaultPolicy, forecast: { leadTimeHours: 5, minHistoryHours: 1 } }],
  ]);
  for (const [volume, payload] of policies)
    await served.api.inject({ method: 'PUT', url: `/v1/volumes/${volume}/policy`, payload });
  const text = await exported();
  expect(text).toContain('rebalance = "none"');
  expect(text).toMatch(/^# the mount of .*\/mnt\/films\/inner is left out: it and \/mnt\/films are nested$/m);
  expect(await apply(text)).toContain(
    '+ the mount of vol1 on /mnt/films of gluster1 and gluster2 is added\n',
  );
  expect(await apply(await exported())).toBe('No changes.\n');
  expect(new Map(served.store.load().policies)).toEqual(policies);
});

test('what --json prints of the cluster and of a policy can be given back, and changes nothing', async () => {
  const file = join(folder, 'printed.json');
  const print = async (...args: string[]) =>
    writeFile(file, (await runMortar([...args, '--json'], { url })).stdout);
  const before = new Map(served.store.load().policies);
  await print('export');
  expect(await runMortar(['apply', '-f', file], { url })).toMatchObject({ code: 0, stdout: 'No changes.\n' });
  for (const command of [['policy', 'vol1'], ['policy']]) {
    await print(...command);
    expect(await runMortar([...command, '--file', file], { url })).toMatchObject({ code: 0, stderr: '' });
  }
  expect(new Map(served.store.load().policies)).toEqual(before);
  await writeFile(file, '{"cluster": {"servers": [{"name": "a"}]}}');
  expect((await runMortar(['apply', '-f', file], { url })).stderr).toMatch(
    /printed\.json: line 1, column 26: servers\[0\]\.address is missing/,
  );
});

test('an export has the shares without the secrets of their keys', async () => {
  const text = await exported();
  expect(text).toMatch(/^\[\[shares\]\]\nname = "photos"\n(.+\n)*s3 = true$/m);
  expect(text).not.toContain(secret);
  expect((await runMortar(['export', '--json'], { url })).stdout).not.toContain(secret);
});

test('an export brings back policies as they were, even if they equal the default', async () => {
  const url = '/v1/volumes/vol1/policy';
  const policy = async () => (await served.api.inject(url)).json().policy;
  await served.api.inject({ method: 'PUT', url, payload: defaultPolicy });
  const text = await exported();
  await served.api.inject({ method: 'PUT', url, payload: unusual });
  expect(await apply(text)).toContain('the policy of vol1: mode: auto → plan');
  expect(await policy()).toEqual(defaultPolicy);
});

test('every kind of thing that can be declared comes back from an export as it was', async () => {
  const before = await exported();
  const more = `${before.replace('allow = [ "*" ]', 'allow = []')}
[[clients]]
name = "web"
address = "10.0.0.9"
aliases = ["www"]
[[mounts]]
volume = "vol2"
on = ["web", "gluster1"]
at = "/mnt/other"
options = ["ro", "log-level=WARNING"]
[firewall]
manage = true
allow = ["10.0.1.0/24"]
`;
  expect(await apply(more)).toContain('+ the mount of vol2 on /mnt/other of gluster1 and web is added');
  const declared = served.store.load().declaration?.cluster;
  // What this world never does of it is still to be done, and nothing else is told.
  expect(await apply(await exported())).not.toMatch(/^[-+~]/m);
  expect(served.store.load().declaration?.cluster).toEqual(declared);
});
