// Follows the guide page about web servers with shared uploads: its commands run as they are written, on servers with only Debian and the
// packages. One server loses its power while uploads arrive, and none of them may be missing afterwards.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildPrograms, buildRuntime } from '../../../packaging/packages/build-packages.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { syncDisks } from '../machinery/faults/power-cut.ts';
import { createLab, type Lab } from '../machinery/lab.ts';
import { type GuideBlock, readGuide } from '../machinery/operator/read-guide.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import type { Server } from '../machinery/servers/server.ts';
import { waitFor } from '../machinery/wait.ts';

/** The size of the blank disks in the guide. The files behind them are sparse. */
const diskSizeBytes = 20 * 1024 ** 3;
/** Enough for a boot, a mount and a heal on a busy machine. */
const limitMs = 180_000;
const uploads = '/var/www/html/uploads';

describeLab('web servers with shared uploads', () => {
  const blocks = readGuide('web-servers.md');
  let packages: string;
  let lab: Lab;
  let printed = '';

  beforeAll(async () => {
    packages = mkdtempSync(join(tmpdir(), 'mortar-web-servers-'));
    await buildPrograms(packages, { compression: 'none' });
    await buildRuntime(packages, { compression: 'none' });
    const nginx = await provideOptional('bookworm', ['nginx']);
    const binds = [nginx, { host: packages, server: '/packages', readOnly: false }];
    lab = createLab({ name: 'web-servers', servers: 3, disks: 1, diskSizeBytes, binds });
    await lab.start();
    // Servers cannot reach a mirror, so apt finds nginx installed, and has no terminal to ask.
    await Promise.all(
      lab.servers.map(async (server) => {
        await installOptional(server, ['nginx']);
        await server.writeFile('/etc/apt/apt.conf.d/yes', 'APT::Get::Assume-Yes "true";\n');
        await server.writeFile('/etc/dpkg/dpkg.cfg.d/quick', 'force-unsafe-io\n');
      }),
    );
  });
  afterAll(async () => {
    await lab?.stop();
    rmSync(packages, { recursive: true, force: true });
  });

  /** `text` with the names and addresses of these servers, and with the printed command instead of the example. */
  function adapted(text: string): string {
    return text
      .replaceAll(/\bweb([123])\b/g, (_, index) => lab.server(Number(index)).name)
      .replaceAll(/\b10\.0\.0\.1([123])\b/g, (_, index) => lab.server(Number(index)).address)
      .replace(/^mortar-agent join .*$/m, () => printed);
  }

  async function follow({ on, commands }: GuideBlock): Promise<void> {
    const servers = on === 'each server' ? lab.servers : [lab.server(Number(on.slice(-1)))];
    await Promise.all(
      servers.map(async (server) => {
        for (const command of commands) await type(server, command);
      }),
    );
  }

  /** Repeats a command until it prints what the guide shows, as a reader does who waits for it. */
  async function type(server: Server, { script, output }: GuideBlock['commands'][number]): Promise<void> {
    const line = `cd /packages\n${adapted(script)}`;
    const tidy = (text: string) => text.replaceAll(/\s+/g, ' ').trim();
    if (output === null || output === '') {
      const stdout = await server.sh(`exec 2>&1; ${line}`);
      if (script.includes('mortar apply')) {
        process.stdout.write(stdout);
        expect(stdout).toMatch(/\nThe cluster is as declared\.\n$/);
        expect(stdout).not.toMatch(/starts later|differences? left/);
      }
      printed = /^mortar-agent join .*$/m.exec(stdout)?.[0] ?? printed;
      return;
    }
    let last = '';
    await waitFor(`${script} to print ${output}`, limitMs, async () => {
      last = (await server.run(['sh', '-c', line])).stdout;
      return tidy(last) === tidy(adapted(output));
    }).catch((error: Error) => {
      throw new Error(`${error.message}; the last output was: ${last}`);
    });
  }

  const followSection = async (start: string) => {
    const own = blocks.filter(({ section }) => section.startsWith(start));
    expect(own).not.toEqual([]);
    for (const block of own) await follow(block);
  };

  test('share their uploads after the steps of the guide', async () => {
    for (const start of ['1.', '2.', '3.']) await followSection(start);
  });

  test('keep all uploads while one of them is lost, and bring it up to date', async () => {
    const [one, , three] = lab.servers as [Server, Server, Server];
    const [during, back, healed, ...others] = blocks.filter(({ section }) => section.startsWith('4.'));
    expect(others).toEqual([]);
    await one.sh(
      `systemd-run --quiet --unit=uploading sh -c 'n=0; while :; do n=$((n + 1)); echo $n >${uploads}/$n.txt && echo $n >>/run/uploaded; sleep 0.1; done'`,
    );
    await waitFor(
      'uploads',
      limitMs,
      async () => (await one.run(['test', '-s', '/run/uploaded'])).code === 0,
    );
    // The volume is only seconds old. Disks write by themselves what is older than 30 seconds.
    await three.sh(syncDisks);
    // An upload in flight: the failing server loses the new file, which GlusterFS alone never restores.
    await one.sh(`touch ${uploads}/0.txt`);
    await three.powerCut();
    await follow(during!);
    await one.sh(`echo 0 >>${uploads}/0.txt; echo 0 >>/run/uploaded`);
    await three.boot();
    await follow(back!);
    await one.sh('systemctl stop uploading');
    await waitFor('the crash to be healed', 3 * limitMs, async () => {
      const { stdout } = await one.run(['mortar', 'journal']);
      return stdout.includes('is checked after its crash');
    });
    await follow(healed!);

    const accepted = (await one.sh('cat /run/uploaded')).trim().split('\n');
    await three.writeFile('/run/uploaded', `${accepted.join('\n')}\n`);
    const read = `cd ${uploads}; while read -r n; do cat $n.txt; done </run/uploaded`;
    await expectIntact(async () => expect((await three.sh(read)).trim().split('\n')).toEqual(accepted));
  });
});
