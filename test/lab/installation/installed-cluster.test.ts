// Installs a cluster on servers with only Debian and GlusterFS, by hand and with a cluster.toml. Then upgrades all servers, one after the
// other, while a volume is written to and expanded. A fourth host must stay out until it is named.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { writeAptIndex } from '../../../packaging/packages/apt-index.ts';
import { buildPrograms, buildRuntime } from '../../../packaging/packages/build-packages.ts';
import { version } from '../../../shared/lib/version.ts';
import { expectVerified } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { createLab, type Lab } from '../machinery/lab.ts';
import { installByHand } from '../machinery/operator/install-by-hand.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import type { Server } from '../machinery/servers/server.ts';
import { waitFor } from '../machinery/wait.ts';
import { planLimitMs } from '../mortar.ts';

const mebibyte = 1024 ** 2;
const slots = ['/bricks/b1', '/bricks/b2'];
const policy = {
  ...{ mode: 'auto', 'level.freePercent': 50, 'target.freePercent': 60, forecast: 'none' },
  ...{ holdSeconds: 0, cooldownSeconds: 0, 'limits.maxBricks': 6, 'limits.maxGrowthsPerDay': 10 },
};

interface Plan {
  readonly goal: string;
  readonly status: string;
}

describeLab('three servers with the packages', () => {
  let packages: string;
  let lab: Lab;
  let servers: Server[];
  let first: Server;
  beforeAll(async () => {
    packages = mkdtempSync(join(tmpdir(), 'mortar-installed-'));
    const dist = join(packages, 'dist');
    const compression = 'none';
    await buildPrograms(dist, { compression });
    await buildPrograms(join(packages, 'new'), { compression, suffix: '+next' });
    await buildRuntime(dist, { compression });
    await writeAptIndex(dist);
    lab = createLab({
      ...{ name: 'installed', servers: 4, disks: slots.length, diskSizeBytes: 400 * mebibyte },
      // As after an installation of Debian: no server resolves the name of another.
      layout: { hosts: 'addresses' },
      binds: [
        await provideOptional('bookworm', [
          'nfs-ganesha',
          'nfs-ganesha-gluster',
          'keepalived',
          'libnfs-utils',
        ]),
        { host: dist, server: '/opt/dist', readOnly: true },
        { host: packages, server: '/packages', readOnly: true },
        {
          host: join(import.meta.dirname, '../machinery/clients/writer.ts'),
          server: '/usr/local/lib/writer.ts',
          readOnly: true,
        },
      ],
    });
    await lab.start();
    servers = lab.servers.slice(0, 3);
    first = lab.server(1);
    await Promise.all(
      servers.map(async (server) => {
        for (const [index, mountPoint] of slots.entries()) await server.formatDisk(index + 1, mountPoint);
        // Servers cannot reach a mirror, and already have Debian's packages.
        await server.sh('rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*');
      }),
    );
  });
  afterAll(async () => {
    await lab?.stop();
    rmSync(packages, { recursive: true, force: true });
  });

  const ask = async (command: string) => JSON.parse(await first.sh(`mortar ${command} --json`));
  const plans = async (): Promise<Plan[]> => {
    // Each call starts Node.
    await sleep(1_000);
    return (await ask('plans')).items.filter(({ goal }: Plan) => goal === 'grow');
  };

  test('are healthy and have a mounted volume after an installation by hand', async () => {
    expect(await installByHand(servers)).toMatch(/:\/?films .* \/mnt\/films\nOK /);
    expect((await first.run(['mortar', 'doctor'])).stdout).not.toContain('wrong');
  });

  test('miss no order and lose no file while they are upgraded under load', async () => {
    const mountPoint = '/mnt/films';
    for (const server of servers)
      await server.sh(
        `printf '[[slots]]\\npath = "${slots[1]}"\\n' >>/etc/mortar/agent.toml; systemctl restart mortar-privileged mortar-agent`,
      );
    const settings = Object.entries(policy).map(([key, value]) => `--set ${key}=${value}`);
    await first.sh(`mortar policy films ${settings.join(' ')}`);
    const program = '/usr/lib/mortar/bin/node /usr/local/lib/writer.ts';
    await first.sh(
      `systemd-run --quiet --unit=clients sh -c '${program} write ${mountPoint} /var/tmp/films.jsonl ${350 * mebibyte} ${6 * mebibyte} >/var/tmp/written'`,
    );
    await waitFor('a growth to begin', planLimitMs, async () =>
      (await plans()).some(({ status }) => status === 'running'),
    );
    for (const server of [...servers].reverse()) {
      const own = server === first ? 'mortar-*' : 'mortar-agent';
      await server.sh(`dpkg --install /packages/new/${own}_*.deb`);
    }
    await waitFor('the growth to be done', planLimitMs, async () => {
      const all = await plans();
      expect(all.filter(({ status }) => status === 'failed')).toEqual([]);
      return all.filter(({ status }) => status === 'done').length === 1;
    });
    const written = await waitFor('the clients to have written', planLimitMs, async () =>
      first.sh('cat /var/tmp/written').then((answer) => answer !== '' && JSON.parse(answer)),
    );
    expect(written.error).toBeNull();
    await expectVerified(first.sh(`${program} verify ${mountPoint} /var/tmp/films.jsonl`));
    const versions = (await ask('servers')).items.map(
      ({ agentVersion }: { agentVersion: string }) => agentVersion,
    );
    expect(new Set(versions)).toEqual(new Set([`${version}+next`]));
  });

  test('let a fourth host read the volume or a share only after it is allowed', async () => {
    const fourth = lab.server(4);
    await Promise.all([first, fourth].map((host) => installOptional(host)));
    await fourth.sh(servers.map(({ name, address }) => `echo ${address} ${name} >>/etc/hosts`).join(';'));
    await first.sh(
      `printf '[nfs]\\ngateways = ["gluster1"]\\n' >>cluster.toml; mortar apply -f cluster.toml
      mortar share create photos --volume films --size 16MiB --allow 192.0.2.1 --nfs
      echo secret >/mnt/films/shares/photos/file`,
      { timeoutMs: planLimitMs },
    );
    const mounted = (source: string, file: string) =>
      `mkdir -p /mnt/try; mount -t glusterfs gluster1:/${source} /mnt/try; cat /mnt/try/${file}; umount /mnt/try`;
    const ways = [
      mounted('films', 'shares/photos/file'),
      mounted('films/shares/photos', 'file'),
      `timeout 10 nfs-cat 'nfs://${first.address}/photos/file?version=4'`,
    ];
    async function read(): Promise<string[]> {
      const texts: string[] = [];
      for (const way of ways) texts.push((await fourth.run(['sh', '-c', way])).stdout);
      return texts;
    }
    await waitFor('the export', planLimitMs, async () => (await ask('shares photos')).nfsProblem === null);
    expect(await read()).toEqual(['', '', '']);
    await first.sh(`mortar share allow photos ${fourth.address}`, { timeoutMs: planLimitMs });
    await expect.poll(read, { timeout: 60_000 }).toEqual(['', 'secret\n', 'secret\n']);
    await first.sh(`mortar volume allow films ${fourth.address}`, { timeoutMs: planLimitMs });
    expect(await read()).toEqual(['secret\n', 'secret\n', 'secret\n']);
  });
});
