// On a terminal of 80 columns, every command of the guide's table has its answer within the first ten lines, whatever the size of the cluster.
import { readFileSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { alikeServers, buildState, policyWith } from '../../support/clusters/cluster-builder.ts';
import { loaded } from '../../support/reports/loaded-state.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const disks = Object.fromEntries(Array.from({ length: 8 }, (_, index) => [`b${index + 1}`, {}]));
const bricksOf = (name: string, disk: string) =>
  Array.from({ length: 18 }, (_, index) => `gluster${index + 1}:${disk}/${name}`);
const cluster = {
  servers: alikeServers(18, { ...disks, b1: { freePercent: 10 }, b2: { freePercent: 30 } }),
  volumes: {
    films: { kind: 'replicate' as const, members: 3, bricks: bricksOf('films', 'b1') },
    archive: { kind: 'replicate' as const, members: 3, bricks: bricksOf('archive', 'b2') },
  },
};
const policies = { films: policyWith({ mode: 'plan' }) };
const healthy = loaded(buildState(cluster, { policies }));
const outage = buildState(cluster, { policies, silentMs: { gluster17: 3_600_000 } });

/** The answer to each command of the table, and whether a server is offline. */
const answers: Record<string, [answer: RegExp, isOutage: boolean]> = {
  'mortar status': [/^gluster17 +offline /m, true],
  'mortar health': [/^info server-silent gluster17$/m, true],
  'mortar doctor': [/^(wrong|unknown) +mortar-coordinator /m, false],
  'mortar volumes': [/^films .* pending approval$/m, false],
  'mortar volumes films': [/^films has 10\.0% free/m, false],
  'mortar servers': [/^gluster17 +offline /m, true],
  'mortar servers gluster17': [/^gluster17: server, offline, last seen 1h ago/m, true],
  'mortar server mesh': [/^All probed servers respond /m, false],
  'mortar repair': [/^Nothing to repair\. /m, false],
  'mortar plans': [/^grow-films-\S+ .* pending approval /m, false],
  'mortar plan show ID': [/^grow-films-\S+: expand films, pending approval$/m, false],
  'mortar volume grow films --dry-run': [/^The plan: .* bricks$/m, false],
  'mortar server maintenance gluster2 --check': [/^gluster2 (can|must not) go offline now/m, true],
  'mortar volume rebalance films --dry-run': [/^\w[\w-]+: films /m, false],
  'mortar df': [/^all slots +/m, false],
  'mortar volume top': [/^films +no forecast /m, false],
  'mortar volume describe films': [/^films has 10\.0% free/m, false],
  'mortar bricks --filter free<20% --sort free': [/^films .* up /m, false],
  'mortar shares': [/^No shares\. To create one: /m, false],
  'mortar share create photos --volume films --size 1GiB --no-wait': [
    /^photos: 1 GiB on films, pending/m,
    false,
  ],
  'mortar volume iostat': [/^gluster1 +sdb .* 3 ms +14%/m, false],
  'mortar volume heals': [/^No pending heals\.$/m, false],
  'mortar volume risks films': [/^writes-lost-after-chmod\n +Trigger: /m, false],
  'mortar contexts': [/^No contexts in /m, false],
  'mortar freeze --reason why': [/^The cluster is frozen: why\./m, false],
};

let served: { healthy: { served: ServedState; url: string }; outage: { served: ServedState; url: string } };
let directory: string;
beforeAll(async () => {
  served = { healthy: await serveOnPort(healthy), outage: await serveOnPort(outage) };
  directory = await mkdtemp(join(tmpdir(), 'mortar-lines-'));
  await writeFile(join(directory, 'coordinator.toml'), `state_directory = "${directory}"\n`);
});
afterAll(async () => {
  await Promise.all([served.healthy.served.api.close(), served.outage.served.api.close()]);
  await rm(directory, { recursive: true });
});

test('every command of the table is tried here', () => {
  const guide = readFileSync(
    new URL('../../../packaging/documentation/guide/reference.md', import.meta.url),
    'utf8',
  );
  const rows = guide.match(/^\| `mortar .*/gm)?.map((row) => row.split(' | ')[0] ?? '') ?? [];
  const commands = rows.flatMap((row) => row.match(/(?<=`)mortar [a-z-]+( [a-z]+)?/g) ?? []);
  expect(commands.length).toBeGreaterThan(10);
  for (const command of commands)
    expect(Object.keys(answers).filter((one) => one.startsWith(command))).not.toEqual([]);
});

test.each(Object.entries(answers))('%s', async (line, [answer, isOutage]) => {
  const { url, served: api } = isOutage ? served.outage : served.healthy;
  const [plan = ''] = api.store.load().plans.keys();
  const args = line.split(' ').slice(1);
  const config = args[0] === 'doctor' ? ['--config', join(directory, 'coordinator.toml')] : [];
  const words = [...args.map((word) => (word === 'ID' ? plan : word)), ...config];
  const { stdout, stderr } = await runMortar(words, { url, width: 80, env: { XDG_CONFIG_HOME: directory } });
  expect(stderr).toBe('');
  const lines = stdout.split('\n');
  expect(lines.slice(0, 10).join('\n')).toMatch(answer);
  // Commands to copy stay on one line.
  expect(lines.filter((one) => one.length > 80 && !/mortar |glusterfs /.test(one))).toEqual([]);
});
