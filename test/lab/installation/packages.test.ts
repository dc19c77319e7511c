// Tests the packages on a server with only Debian: install, use, upgrade, downgrade, remove, install again and purge.
import { chmodSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { writeAptIndex } from '../../../packaging/packages/apt-index.ts';
import { buildPrograms, buildRuntime } from '../../../packaging/packages/build-packages.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { distributions } from '../machinery/host/lab-record.ts';
import { mustRun, runCommand } from '../machinery/host/run-command.ts';
import { createLab, type Lab } from '../machinery/lab.ts';
import { provideImage } from '../machinery/servers/image.ts';
import { downloadPackages } from '../machinery/servers/optional-packages.ts';
import type { Server } from '../machinery/servers/server.ts';
import { unmount } from '../machinery/servers/unmount.ts';
import { waitFor } from '../machinery/wait.ts';

/** Operations that take a second on an idle machine may take tens of seconds on a busy one. */
const limitMs = 60_000;
const programs = ['mortar-agent', 'mortar-coordinator', 'mortar-cli'];
const byHand = ['/mnt/unmounted', '/mnt/in-use'] as const;
const units = ['mortar-coordinator', 'mortar-agent', 'mortar-privileged'];
/** Maximum scores of systemd-analyze per unit, in tenths: 0 is completely isolated, 100 is unrestricted root. */
const mostExposed = { 'mortar-coordinator': 15, 'mortar-agent': 15, 'mortar-privileged': 41 };

async function writeSignedIndex(packages: string) {
  const home = mkdtempSync(join(packages, 'keys-'));
  vi.stubEnv('GNUPGHOME', home);
  await mustRun([
    'gpg',
    '--homedir',
    home,
    '--batch',
    '--passphrase=',
    '--quick-generate-key',
    'test',
    'ed25519',
  ]);
  await writeAptIndex(packages, 'test');
  // Its agent ends with its directory.
  rmSync(home, { recursive: true });
  vi.unstubAllEnvs();
}

describeLab('the packages', () => {
  let packages: string;
  beforeAll(async () => {
    packages = mkdtempSync(join(tmpdir(), 'mortar-packages-'));
    chmodSync(packages, 0o755);
    const compression = 'none';
    await buildPrograms(join(packages, 'old'), { compression });
    await buildPrograms(join(packages, 'new'), { compression, suffix: '+next' });
    await buildRuntime(packages, { compression });
    await writeSignedIndex(packages);
  });
  afterAll(() => rmSync(packages, { recursive: true, force: true }));

  test('built again they are the same bytes', async () => {
    for (const path of await buildPrograms(join(packages, 'again'), { compression: 'none' })) {
      const twin = readFileSync(join(packages, 'old', basename(path)));
      expect(twin.equals(readFileSync(path)), basename(path)).toBe(true);
    }
  });

  test('lintian has nothing against them but what is asked for here', async () => {
    const files = ['old', '.'].flatMap((directory) => globSync(join(packages, directory, '*.deb')));
    expect(files).toHaveLength(programs.length + 1);
    // They are built without compression above, which takes a fifth of the time.
    const uncompressed = ['control', 'data'].map((part) => `uses-no-compression-for-${part}-tarball`);
    const options = ['--allow-root', '--fail-on=error,warning', `--suppress-tags=${uncompressed.join()}`];
    expect(await runCommand(['lintian', ...options, ...files])).toEqual({ code: 0, stdout: '', stderr: '' });
  });

  describe.each(distributions)('on %s', (distribution) => {
    let lab: Lab;
    let server: Server;
    let filesBefore: string;
    beforeAll(async () => {
      const debian = join(packages, distribution);
      const brought = ['nats-server', 'etcd-server', 'glusterfs-server', 'nfs-common'];
      await downloadPackages(await provideImage(distribution, () => undefined), debian, brought);
      await writeAptIndex(join(debian, 'archives'));
      const binds = [{ host: packages, server: '/packages', readOnly: true }];
      lab = createLab({ name: `packages-${distribution}`, distribution, servers: 1, disks: 0, binds });
      await lab.start();
      server = lab.server(1);
      // The lab has a user for agents that are installed without their package.
      await server.sh('userdel mortar; rm -rf /var/lib/mortar');
      filesBefore = await files();
    });
    afterAll(() => lab?.stop());

    /** Lists all files except those of the package manager, logs, temporary files, and files written by any gluster command. */
    const files = () =>
      server.sh(`find / -xdev -path /proc -prune -o -path /sys -prune -o -path /dev -prune -o -path /run -prune -o -path /tmp -prune \\
      -o -path /var/tmp -prune -o -path /var/log -prune -o -path /packages -prune -o -path '/var/lib/dpkg*' -prune -o -path '/var/cache/*' -prune \\
      -o -path '/var/lib/systemd/*' -prune -o -path /var/lib/glusterd -prune -o -name __pycache__ -prune -o -name '*-' -prune -o -print | sort`);
    const install = (version: string) =>
      server.sh(`dpkg --install /packages/*.deb /packages/${version}/*.deb`);
    const state = async (unit: string) =>
      (await server.sh(`systemctl show --property=ActiveState --value ${unit}`)).trim();
    /** A unit notifies systemd that it is ready shortly after its first message. */
    const areUp = () =>
      waitFor('all units to be active', limitMs, async () =>
        (await Promise.all(units.map(state))).every((each) => each === 'active'),
      );
    const isHeard = (when: string) =>
      waitFor(`the server to be online ${when}`, limitMs, async () => {
        const { stdout } = await server.run(['mortar', 'servers', '--json']);
        return stdout.includes('"isFresh": true');
      });

    test('the coordinator runs once it is installed, and the agent waits for the server to join', async () => {
      await server.sh('systemctl enable --now nats-server');
      await install('old');
      expect(await server.sh('systemctl is-enabled nats-server; systemctl is-active nats-server')).toBe(
        'enabled\nactive\n',
      );
      await server.sh('systemctl disable --now nats-server');
      expect(await Promise.all(units.map(state))).toEqual(['active', 'inactive', 'inactive']);
      expect(await server.sh('systemctl --failed --no-legend')).toBe('');
      expect(await server.sh('mortar servers --json')).toContain('"items": []');
    });

    test('a server that joins is online', async () => {
      await server.sh('$(mortar join-token create)');
      await isHeard('a first time');
      await areUp();
    });

    test('a reload takes the log level over, and says so', async () => {
      await server.sh(
        `sed -i '1i log_level = "debug"' /etc/mortar/agent.toml; systemctl reload mortar-agent mortar-privileged`,
      );
      for (const unit of ['mortar-agent', 'mortar-privileged']) {
        await waitFor(`${unit} to say so`, limitMs, async () =>
          (await server.sh(`journalctl -u ${unit}`)).includes('logLevel taken over'),
        );
      }
    });

    test('the directory under a mount that was made by hand is locked', async () => {
      await server.sh(`systemctl start glusterd; mkdir ${byHand.join(' ')}
        gluster volume create films gluster1:/tmp/brick force; gluster volume start films`);
      for (const at of byHand) await server.sh(`mount -t glusterfs gluster1:/films '${at}'`);
      for (const at of byHand) {
        const below = `unshare -m sh -c 'umount -nl "$0"; lsattr -d "$0"' '${at}'`;
        await waitFor(`the lock of ${at}`, limitMs, async () => /^-*i/.test(await server.sh(below)));
      }
      await server.sh(unmount(byHand[0]));
      await expect(server.sh(`touch ${byHand[0]}/lost`)).rejects.toThrow('not permitted');
    });

    test('the services are exposed no more than necessary', async () => {
      for (const [unit, most] of Object.entries(mostExposed)) {
        const { code, stdout } = await server.run([
          'systemd-analyze',
          'security',
          `--threshold=${most}`,
          unit,
        ]);
        expect(code, stdout.split('\n').at(-2)).toBe(0);
      }
    });

    test('after an upgrade and a downgrade everything runs again, with the configuration as it was', async () => {
      for (const version of ['new', 'old']) {
        const before = await server.sh(`systemctl show --property=MainPID ${units.join(' ')}`);
        await install(version);
        await areUp();
        expect(await server.sh(`systemctl show --property=MainPID ${units.join(' ')}`)).not.toBe(before);
        await isHeard(`with the ${version} version`);
      }
      expect(await server.readFile('/etc/mortar/agent.toml')).toContain('log_level = "debug"');
    });

    test('what was removed and comes back goes on where it was', async () => {
      await server.sh(`echo 'add table inet mortar_retired' >/var/lib/mortar/privileged/retired.nft
        systemctl start mortar-retired; nft list table inet mortar_retired`);
      await server.sh(`dpkg --remove ${programs.join(' ')}`);
      expect(await server.sh('nft list tables')).not.toContain('mortar_retired');
      expect(await server.sh('pgrep --full ^/usr/lib/mortar || true')).toBe('');
      await install('old');
      await areUp();
      await isHeard('again');
    });

    test('a purge leaves no file, lock or firewall rule behind', async () => {
      await server.sh('nft add table inet mortar');
      await server.sh(`dpkg --purge ${programs.join(' ')} mortar-runtime`);
      await server.sh(`touch ${byHand[1]}/file; ${unmount(byHand[1])}; rmdir ${byHand.join(' ')}`);
      await server.sh('gluster --mode=script volume stop films; gluster --mode=script volume delete films');
      expect(await files()).toBe(filesBefore);
      expect(await server.sh('nft list tables')).not.toContain('inet mortar');
    });

    test('apt installs the newest build from a web server, and only with the key of the index', async () => {
      await server.sh(`rm -f /etc/apt/sources.list.d/*; systemd-run --quiet --unit=index python3 -m http.server -b 127.0.0.1 -d /packages 8000
        curl -sf --retry 60 --retry-delay 1 --retry-connrefused -o /etc/apt/keyrings/mortar.asc 127.0.0.1:8000/mortar.asc`);
      const update = (options: string) =>
        server.sh(`echo 'deb ${options} http://127.0.0.1:8000 ./' >/etc/apt/sources.list; apt-get update`);
      await expect(update('')).rejects.toThrow('not signed');
      await update('[signed-by=/etc/apt/keyrings/mortar.asc]');
      await server.sh('apt-get install -y mortar-agent');
      expect(await server.sh('mortar-agent --version')).toContain('+next');
    });

    test('the packages that the quick start and a standby bring open no ports, also after a reboot', async () => {
      await server.sh(`dpkg --purge mortar-agent nats-server glusterfs-server
        echo 'deb [trusted=yes] file:/packages/${distribution}/archives ./' >>/etc/apt/sources.list; apt-get update`);
      for (const names of ['mortar-agent glusterfs-server', 'mortar-coordinator', 'etcd-server'])
        await server.sh(`DEBIAN_FRONTEND=noninteractive apt-get install -y ${names}`);
      await server.sh(`test -x /usr/sbin/nats-server; test -x /sbin/rpcbind
        systemctl enable --now glusterd; $(mortar join-token create)`);
      await server.sh('systemctl stop index');
      async function expectDocumentedPorts() {
        await isHeard('after the quick start');
        const listening = await server.sh('ss -Hltun');
        expect(new Set(listening.match(/(?<=:)\d+(?= )/g)), listening).toEqual(
          new Set(['7480', '7481', '7482', '24007']),
        );
      }
      await expectDocumentedPorts();
      await server.powerCut();
      await server.boot();
      await expectDocumentedPorts();
      // A mount with NFSv3 starts this service, which needs rpcbind.
      expect(await server.sh('systemctl start rpc-statd; ss -Hltn')).toContain(':111 ');
    });
  });
});
