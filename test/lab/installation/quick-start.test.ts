// Runs the quick start of the README as it is written: on a pool that was made by hand and has a writer, and on new servers. A fourth server
// follows with sudo or without SSH.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { writeAptIndex } from '../../../packaging/packages/apt-index.ts';
import { buildPrograms, buildRuntime } from '../../../packaging/packages/build-packages.ts';
import { version } from '../../../shared/lib/version.ts';
import { whileWriting } from '../machinery/clients/while-writing.ts';
import { formPool, startGluster, waitUntilConnected } from '../machinery/cluster/gluster-pool.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Distribution } from '../machinery/host/lab-record.ts';
import { createLab, type Lab } from '../machinery/lab.ts';
import { readQuickStart } from '../machinery/operator/read-guide.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { planLimitMs } from '../mortar.ts';

const [adoption = [], firstVolume = []] = readQuickStart().map(({ commands }) =>
  commands.flatMap(({ script }) => script.trimEnd().split('\n')),
);
const writer = '/opt/node /opt/writer.ts';

let packages: string | undefined;
afterAll(() => packages && rmSync(packages, { recursive: true, force: true }));

async function providePackages(): Promise<string> {
  if (packages !== undefined) return packages;
  packages = mkdtempSync(join(tmpdir(), 'mortar-quick-start-'));
  const [dist, compression] = [join(packages, 'dist'), 'none'] as const;
  await buildPrograms(dist, { compression });
  await buildRuntime(dist, { compression });
  await writeAptIndex(dist);
  await buildPrograms(join(packages, 'next'), { compression, suffix: '+next' });
  return packages;
}

/** Only gluster1 gets the packages. Its root may log in to gluster2 and gluster3 as root, and to gluster4 as admin or guest. */
async function startServers(distribution: Distribution, name: string): Promise<Lab> {
  const lab = createLab({
    ...{ name, distribution, servers: 4, disks: 3, diskSizeBytes: 400 * 1024 ** 2 },
    binds: [
      await provideOptional(distribution, ['openssh-server', 'sudo']),
      { host: await providePackages(), server: '/packages', readOnly: true },
      { host: process.execPath, server: '/opt/node', readOnly: true },
      {
        host: join(import.meta.dirname, '../machinery/clients/writer.ts'),
        server: '/opt/writer.ts',
        readOnly: true,
      },
    ],
  });
  await lab.start();
  for (const server of lab.servers) {
    await installOptional(server);
    // Servers cannot reach a mirror, and already have Debian's packages.
    await server.sh(
      'rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*; ssh-keygen -A; systemctl start ssh',
    );
  }
  const key = await lab.server(1).sh(`cp -r /packages/dist /opt/; mkdir -p -m 700 ~root/.ssh; cd ~root/.ssh
    ssh-keygen -q -t ed25519 -N '' -f id_ed25519; ssh-keyscan gluster2 gluster3 gluster4 >known_hosts; cat id_ed25519.pub`);
  const admit = (user: string) =>
    `mkdir -p ~${user}/.ssh; echo '${key.trim()}' >~${user}/.ssh/authorized_keys`;
  for (const index of [2, 3]) await lab.server(index).sh(admit('root'));
  await lab.server(4).sh(`useradd -m admin; useradd -m guest; ${admit('admin')}; ${admit('guest')}
    echo 'admin ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/admin`);
  return lab;
}

async function typeOn(lab: Lab, line: string): Promise<string> {
  const { code, stdout, stderr } = await lab.server(1).run(['sh', '-euc', line], { timeoutMs: planLimitMs });
  expect(code, `${line}\n${stdout}${stderr}`).toBe(0);
  return stdout;
}

/** Returns the output of each line. */
async function typeAll(lab: Lab, lines: readonly string[]): Promise<string[]> {
  const outputs: string[] = [];
  for (const line of lines) outputs.push(await typeOn(lab, line));
  return outputs;
}

function expectHealth(lab: Lab, summary: string): Promise<void> {
  const look = () => typeOn(lab, 'mortar health || true');
  return expect.poll(look, { timeout: 60_000, interval: 2_000 }).toContain(`OK  Healthy: ${summary}`);
}

for (const distribution of triedDistributions()) {
  describeLab(`a pool that was made by hand on ${distribution}`, () => {
    let lab: Lab;
    const type = (line: string) => typeOn(lab, line);
    const attempt = (line: string) => type(`${line} 2>&1 && echo exit 0 || echo exit $?`);
    const underLoad = (change: () => Promise<void>) =>
      whileWriting(lab.server(1), '/mnt/data', change, writer);
    beforeAll(async () => {
      lab = await startServers(distribution, `adopted-${distribution}`);
      const servers = lab.servers.slice(0, 3);
      for (const server of servers) await server.formatDisk(2, '/bricks/b1');
      await lab.server(2).formatDisk(3, '/bricks/spare');
      await startGluster(lab.servers);
      await formPool(servers);
      await makeVolume(servers, { name: 'data', shape: 'replica 3', slot: '/bricks/b1' });
    });
    afterAll(() => lab?.stop());

    test('is watched after three commands, with its volume unchanged and its client undisturbed', async () => {
      expect(adoption).toHaveLength(3);
      const look = () => type('gluster volume info; pgrep -x glusterd; pgrep -x glusterfsd');
      const before = await look();
      await underLoad(async () => {
        const [, init, install] = await typeAll(lab, adoption);
        expect(init).toMatch(
          /^data .*have no agent: gluster2, gluster3.*http:\/\/127.0.0.1:7480.*token create/ms,
        );
        expect(install).toContain('gluster3: installed, joined as gluster3\n');
        expect(install).toMatch(/^ {2}mortar disk add gluster1:\/dev\/vdb .*gluster3:\/dev\/vdb/m);
        expect(install).toContain('\n  mortar disk add gluster2:/bricks/spare\n');
        // The next command needs the probes of all servers.
        const { items } = JSON.parse(await type('mortar server mesh --json'));
        expect(items.map(({ readings }: { readings: unknown[] }) => readings.length)).toEqual([3, 3, 3]);
        await expectHealth(lab, '3 servers, 1 volume, 3 bricks up');
      });
      expect(await look()).toBe(before);
    });

    test('stays as it is when they are repeated', async () => {
      const look = () =>
        type(
          'systemctl show -p MainPID mortar-coordinator mortar-agent; cat /var/lib/mortar/agent/identity.json',
        );
      const before = await look();
      const outputs = await typeAll(lab, adoption);
      expect(outputs.join('').match(/^gluster\d: .*/gm)).toEqual(
        [1, 2, 3].map((n) => `gluster${n}: up to date`),
      );
      expect(await look()).toBe(before);
    });

    test('gets a mounted volume, and a slot on its empty filesystem', async () => {
      expect(firstVolume).toHaveLength(3);
      await typeAll(lab, firstVolume);
      expect(await type('touch /mnt/films/first; findmnt -n -o SOURCE /mnt/films')).toMatch(/:\/?films\n/);
      await type('mortar disk add gluster2:/bricks/spare --wait');
      expect(await type('mortar slots')).toMatch(/^gluster2 +\/bricks\/spare /m);
    });

    test('takes a further member with sudo, after hosts that fail', async () => {
      await type('gluster peer probe gluster4');
      await waitUntilConnected(lab.servers);
      await lab.server(3).sh('systemctl stop ssh');
      const output = await attempt('mortar server install gluster3 guest@gluster4 admin@gluster4');
      await lab.server(3).sh('systemctl start ssh');
      expect(output).toMatch(/^mortar: gluster3: ssh: .*Connection refused$/m);
      expect(output).toMatch(/^mortar: guest@gluster4: .*sudo: a password is required$/m);
      expect(output).toContain('admin@gluster4: installed, joined as gluster4\n');
      expect(output).toMatch(/2 of 3 hosts failed: gluster3, guest@gluster4\..*exit 1\n$/s);
      // sudo logs each command line.
      const log = await lab.server(4).sh('journalctl -o cat -t sudo');
      expect(log).toContain('mortar-agent join -');
      expect(log).not.toContain(':7481/');
    });

    test('has all its agents upgraded in turn, from a source of apt', async () => {
      await type(`printf 'Host gluster4\\nUser admin\\n' >~root/.ssh/config
        mv /opt/dist /srv/dist; cp /packages/next/*.deb /srv/dist; cd /srv/dist
        for deb in /packages/next/*.deb; do
          echo; dpkg-deb -f $deb; echo "Filename: ./\${deb##*/}"; echo "Size: $(stat -c %s $deb)"; echo "SHA256: $(sha256sum <$deb | cut -c -64)"
        done >>Packages; rm Release
        echo 'deb [trusted=yes] file:/srv/dist ./' >/etc/apt/sources.list; apt-get update`);
      await underLoad(async () => {
        // apt also upgrades the agent of this host, which has the same source package.
        await type('apt-get install -y mortar-coordinator mortar-cli');
        const output = await type('mortar server install');
        expect(output.match(/^gluster[2-4]: .*/gm)).toEqual(
          lab.servers
            .slice(1)
            .flatMap(({ name }) => [
              `${name}: installing mortar-agent ${version}+next`,
              `${name}: upgraded from ${version}`,
            ]),
        );
        await expectHealth(lab, '4 servers, 2 volumes, 6 bricks up');
      });
    });

    test('refuses a second server of a known name, and revokes its token', async () => {
      await lab.server(3).sh('rm /var/lib/mortar/agent/identity.json');
      expect(await attempt('mortar server install gluster3')).toMatch(
        /gluster3 has already joined.*exit 1\n$/s,
      );
      expect(await type('mortar join-token list')).toContain('No join tokens');
    });

    test('does not give a server its access back', async () => {
      await type('mortar server forget gluster4');
      expect(await attempt('mortar server install')).toMatch(/gluster4: it has joined before, .*exit 1\n$/s);
    });
  });

  describeLab(`new servers on ${distribution}`, () => {
    let lab: Lab;
    beforeAll(async () => {
      lab = await startServers(distribution, `new-${distribution}`);
    });
    afterAll(() => lab?.stop());

    test('have a mounted volume after the six lines', async () => {
      const [, init] = await typeAll(lab, [...adoption, ...firstVolume]);
      expect(init).toMatch(/^gluster1 +server +online .* 1[01]\.\d/m);
      expect(init).toContain('\n  mortar disk add gluster1:/dev/vdb ');
      expect(await typeOn(lab, 'touch /mnt/films/first; findmnt -n -o SOURCE /mnt/films')).toMatch(
        /:\/?films\n/,
      );
      await expectHealth(lab, '3 servers, 1 volume, 3 bricks up');
    });

    test('get a fourth by the printed line, which refuses a changed download', async () => {
      const print = async () => (await typeOn(lab, 'mortar server install gluster4 --print')).split('\n\n');
      const [, line = '', , token = ''] = await print();
      const paste = () =>
        lab.server(4).run(['sh', '-c', line], { input: `${token}\n`, timeoutMs: planLimitMs });
      await typeOn(lab, 'echo >>/var/cache/mortar/agent.tar');
      expect(await paste()).toMatchObject({ code: 1, stdout: 'a.tar: FAILED\n' });
      expect((await print())[1]).toBe(line);
      expect(await paste()).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('gluster4 has joined'),
      });
      await expect
        .poll(() => typeOn(lab, 'mortar servers'), { timeout: 60_000, interval: 2_000 })
        .toMatch(/^gluster4 .*online/m);
    });
  });
}
