// Mortar on clusters that were built by hand in different layouts. Together they have every choice of machinery/layout.ts.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Ended, runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectVerified } from '../machinery/clients/expect-intact.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { waitUntilConnected } from '../machinery/cluster/gluster-pool.ts';
import { makeVolume, type Shape, shapes, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Distribution } from '../machinery/host/lab-record.ts';
import type { Layout } from '../machinery/layout.ts';
import type { Server } from '../machinery/servers/server.ts';
import { type MortarLab, planLimitMs, startMortarLab, untilReported, writerProgram } from '../mortar.ts';

const cases: readonly (readonly [name: string, Distribution, Shape, Partial<Layout>])[] = [
  ['swarm', 'trixie', 'replica 3', { bricks: 'root', hosts: 'addresses' }],
  ['storage-network', 'trixie', 'arbiter', { networks: 'two' }],
  ['ipv6-pair', 'trixie', 'replica 2', { bricks: 'mixed', family: 'ipv6' }],
  [
    'all-at-once',
    'bookworm',
    'disperse 2+1',
    { bricks: 'mixed', hosts: 'addresses', networks: 'two', family: 'ipv6' },
  ],
];

const mebibyte = 1024 ** 2;
const sizes = { diskSizeBytes: 500 * mebibyte, rootSizeBytes: 500 * mebibyte };
const mountPoint = '/mnt/films';
const list = '/var/tmp/list.jsonl';
const patience = { timeout: 180_000, interval: 1_000 };
/** What an applied export must leave as it is: peers, volumes, brick processes and the mount. */
const look = `cat /var/lib/glusterd/peers/* /var/lib/glusterd/vols/films/info /run/gluster/vols/films/*.pid
  grep ${mountPoint} /proc/self/mountinfo || true`;

for (const [name, distribution, shape, layout] of cases) {
  describeLab(`the layout ${name}`, () => {
    const { bricks } = shapes[shape];
    let mortar: MortarLab;
    let client: Server;
    const run = (...args: string[]): Promise<Ended> => runMortar(args, { url: mortar.url });
    const check = (server: Server): Promise<Ended> => run('maintenance', server.name, '--check');

    async function untilSpare(server: Server): Promise<void> {
      await expect.poll(async () => (await check(server)).stdout, patience).toContain('can go offline now');
    }

    async function expectNoAlarm(): Promise<void> {
      expect((await mortar.get('/v1/findings?severity=critical')).items).toEqual([]);
    }

    async function expectWorkingClient(): Promise<void> {
      const written = await client.sh(`${writerProgram} write ${mountPoint} ${list} ${5 * mebibyte} 1e9`);
      expect(JSON.parse(written)).toMatchObject({ error: null });
      await expectVerified(client.sh(`${writerProgram} verify ${mountPoint} ${list}`));
    }

    async function stopWhenAllowed(server: Server): Promise<void> {
      await untilSpare(server);
      // On Debian, this stops the bricks too.
      await server.sh('systemctl stop glusterd; ! pgrep -x glusterfsd');
      await expectWorkingClient();
    }

    async function untilOthersAreNeeded(absent: Server): Promise<void> {
      for (const other of mortar.lab.servers.filter((server) => server !== absent))
        await expect.poll(() => check(other), patience).toMatchObject({ code: 2 });
    }

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `layout-${name}`,
        distribution,
        layout,
        servers: bricks,
        ...sizes,
      });
      client = mortar.lab.server(1);
      await makeVolume(mortar.lab.servers, { name: 'films', shape, slot: '/bricks/b1' });
      await client.sh('gluster volume set films network.ping-timeout 10');
      await expectWorkingClient();
      await untilReported(mortar, 'films', bricks);
    });
    afterAll(() => mortar?.stop());

    test('expands automatically, with the hosts that its bricks have', async () => {
      await expectNoAlarm();
      await mortar.send('PUT', '/v1/volumes/films/policy', eagerPolicy(2 * bricks));
      const { sizeBytes, freeBytes } = await spaceOf(client, mountPoint);
      await client.sh(
        `fallocate --length ${Math.round((freeBytes - 0.45 * sizeBytes) / mebibyte)}M ${mountPoint}/large`,
      );
      await expect
        .poll(async () => (await mortar.get('/v1/plans')).items, { ...patience, timeout: planLimitMs })
        .toMatchObject([{ status: 'done' }]);
      const hosts = (await client.sh('gluster volume info films')).match(/(?<=^Brick\d+: ).+(?=:\/)/gm);
      expect(hosts?.sort()).toEqual(mortar.lab.servers.flatMap(({ host }) => [host, host]));
      expect((await spaceOf(client, mountPoint)).sizeBytes).toBeGreaterThan(1.8 * sizeBytes);
      await expectWorkingClient();
      await expectNoAlarm();
    });

    test('is not changed by its export', async () => {
      const looks = (): Promise<string[]> => Promise.all(mortar.lab.servers.map((server) => server.sh(look)));
      const before = await looks();
      const file = join(mortar.directory, 'cluster.toml');
      const { stdout } = await run('export');
      expect(stdout).not.toContain('left out');
      expect(stdout.match(/^\[\[servers\]\]$/gm)).toHaveLength(bricks);
      await writeFile(file, stdout);
      const preview = await run('apply', '-f', file, '--dry-run', '--json');
      expect(JSON.parse(preview.stdout)).toMatchObject({ work: [], refusals: [] });
      expect(await run('apply', '-f', file, '--wait')).toMatchObject({ code: 0 });
      expect(await run('apply', '-f', file, '--dry-run')).toMatchObject({ code: 0, stdout: 'No changes.\n' });
      expect(await looks()).toEqual(before);
      await expectNoAlarm();
    });

    test('has no critical finding when all probes have results', async () => {
      await untilSpare(client);
      await expectNoAlarm();
    });

    // The second server is asked at once, while the first one still lacks files.
    test('serves its client while two servers go offline in turn', async () => {
      for (const server of mortar.lab.servers.slice(0, 2)) {
        await stopWhenAllowed(server);
        await untilOthersAreNeeded(server);
        await server.sh('systemctl start glusterd');
        await waitUntilConnected(mortar.lab.servers);
      }
    });

    if (layout.networks === 'two') {
      test('can spare only the server that has lost the storage network', async () => {
        const isolated = mortar.lab.server(3);
        await untilSpare(client);
        isolated.cutNetwork('storage');
        await untilOthersAreNeeded(isolated);
        await stopWhenAllowed(isolated);
      });
    }
  });
}
