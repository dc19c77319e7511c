// Installs a cluster on servers with only Debian and GlusterFS, with the commands of the README. Then upgrades all servers, one after the
// other, while a volume is written to and expanded.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildPrograms, buildRuntime } from '../../../packaging/packages/build-packages.ts';
import { expectVerified } from '../machinery/clients/expect-intact.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { createLab, type Lab } from '../machinery/lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { waitFor } from '../machinery/wait.ts';
import { planLimitMs } from '../mortar.ts';

const mebibyte = 1024 ** 2;
const slots = ['/bricks/b1', '/bricks/b2', '/bricks/b3'];
const policy = {
  ...{ mode: 'auto', 'level.freePercent': 50, 'target.freePercent': 60, forecast: 'none' },
  ...{ holdSeconds: 0, cooldownSeconds: 0, 'limits.maxBricks': 6, 'limits.maxGrowthsPerDay': 10 },
};

interface Plan {
  readonly id: string;
  readonly status: string;
}

describeLab('three servers with the packages', () => {
  let packages: string;
  let lab: Lab;
  let first: Server;
  beforeAll(async () => {
    packages = mkdtempSync(join(tmpdir(), 'mortar-installed-'));
    const compression = 'none';
    await buildPrograms(join(packages, 'old'), { compression });
    await buildPrograms(join(packages, 'new'), { compression, suffix: '+next' });
    await buildRuntime(packages, { compression });
    lab = createLab({
      ...{ name: 'installed', servers: 3, disks: slots.length, diskSizeBytes: 400 * mebibyte },
      binds: [
        { host: packages, server: '/packages', readOnly: true },
        {
          host: join(import.meta.dirname, '../machinery/clients/writer.ts'),
          server: '/usr/local/lib/writer.ts',
          readOnly: true,
        },
      ],
    });
    await lab.start();
    first = lab.server(1);
    await Promise.all(
      lab.servers.map(async (server) => {
        for (const [index, mountPoint] of slots.entries()) await server.formatDisk(index + 1, mountPoint);
      }),
    );
    await lab.startGluster();
    await lab.formPool();
  });
  afterAll(async () => {
    await lab?.stop();
    rmSync(packages, { recursive: true, force: true });
  });

  const ask = async (command: string) => JSON.parse(await first.sh(`mortar ${command} --json`));
  const plans = async (): Promise<Plan[]> => {
    // Each call starts Node.
    await sleep(1_000);
    return (await ask('plans')).items;
  };

  test('are a protected cluster after the commands of the README', async () => {
    await first.sh(
      'dpkg --install /packages/mortar-runtime_*.deb /packages/old/mortar-cli_*.deb /packages/old/mortar-coordinator_*.deb',
    );
    const line = await first.sh('mortar join-token create --uses 3');
    for (const server of lab.servers) {
      await server.sh('dpkg --install /packages/mortar-runtime_*.deb /packages/old/mortar-agent_*.deb');
      await server.sh(`printf '[[slots]]\\npath = "%s"\\n' ${slots.join(' ')} >>/etc/mortar/agent.toml`);
      await server.sh(line);
    }
    await waitFor('three servers to be heard', 60_000, async () => {
      const { items } = await ask('servers');
      return items.length === 3 && items.every(({ isFresh }: { isFresh: boolean }) => isFresh);
    });
    expect((await first.run(['mortar', 'doctor'])).stdout).not.toContain('wrong');
  });

  test('miss no order and lose no file while they are upgraded under load', async () => {
    const { mountPoint } = await makeVolume(lab.servers, {
      ...{ name: 'films', shape: 'replica 3', slot: '/bricks/b3' },
    });
    await waitFor('the volume to be known', 60_000, async () => (await ask('volumes')).items.length === 1);
    const settings = Object.entries(policy).map(([key, value]) => `--set ${key}=${value}`);
    await first.sh(`mortar policy films ${settings.join(' ')}`);
    const program = '/usr/lib/mortar/bin/node /usr/local/lib/writer.ts';
    await first.sh(
      `systemd-run --quiet --unit=clients sh -c '${program} write ${mountPoint} /var/tmp/films.jsonl ${350 * mebibyte} ${6 * mebibyte} >/var/tmp/written'`,
    );
    await waitFor('a growth to begin', planLimitMs, async () =>
      (await plans()).some(({ status }) => status === 'running'),
    );
    for (const server of [...lab.servers].reverse()) {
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
    expect(new Set(versions).size).toBe(1);
  });
});
