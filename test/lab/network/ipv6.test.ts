// Hosts that have only IPv6: a declared pool with names on GlusterFS 11, and an existing one with bare addresses, which only 10 can run.
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Answer } from '../../support/runtime/coordinator-process.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { printedMount } from '../machinery/operator/printed-mount.ts';
import {
  applyToml,
  hostTables,
  repairFindings,
  typeMortar,
  untilFindings,
} from '../machinery/operator/terminal.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import type { Server } from '../machinery/servers/server.ts';
import { unmount } from '../machinery/servers/unmount.ts';
import { type MortarLab, planLimitMs, startMortarLab, untilReported } from '../mortar.ts';

const size = { servers: 3, clients: 1, diskSizeBytes: 400 * 1024 ** 2, slots: ['/bricks/b1'] };
const packages = [
  ...['python3-swift', 'openssl', 's3cmd', 'python3-swiftclient'],
  ...['nfs-ganesha', 'nfs-ganesha-gluster', 'libnfs-utils'],
];

function untilMounted(mortar: MortarLab, { name }: Server, place: string): Promise<unknown> {
  const isMounted = async (): Promise<boolean> => {
    const { items } = await mortar.get(`/v1/mounts?server=${name}`);
    if (items.some(({ at, answer }: Answer) => at === place && answer === 'answers')) return true;
    throw new Error(await typeMortar(mortar, 'findings'));
  };
  return mortar.until(`${place} on ${name}`, isMounted, planLimitMs);
}

function expectHello(server: Server, command: string): Promise<unknown> {
  return expectIntact(async () => expect(await server.sh(command)).toBe('hello\n'));
}

describeLab('a declared pool on IPv6', () => {
  let mortar: MortarLab;
  let servers: readonly Server[];
  let first: Server;
  let client: Server;
  beforeAll(async () => {
    const binds = [await provideOptional('trixie', packages)];
    mortar = await startMortarLab({
      ...size,
      name: 'ipv6-names',
      distribution: 'trixie',
      layout: { family: 'ipv6' },
      isBare: true,
      binds,
    });
    [servers, first, client] = [mortar.lab.servers.slice(0, 2), mortar.lab.server(1), mortar.lab.server(3)];
    for (const server of servers) {
      await server.formatDisk(1, '/bricks/b1');
      await server.sh("sed -i '/address-family/s/^/#/' /etc/glusterfs/glusterd.vol");
    }
    await mortar.until('the disks to be seen', async () => {
      const { items } = await mortar.get('/v1/slots');
      return items.filter(({ problem }: Answer) => problem === null).length === servers.length;
    });
  });
  afterAll(() => mortar?.stop());

  function declare(tables = ''): Promise<void> {
    return applyToml(
      mortar,
      `${hostTables('servers', servers)}${hostTables('clients', [client])}[firewall]
      [[volumes]]\nname = "films"\ntype = "distribute"\nsubvolumes = 2\nallow = []
      [[mounts]]\nvolume = "films"\non = ["gluster2"]\nat = "/mnt/films"\n${tables}`,
    );
  }

  test('waits until glusterd is switched to IPv6, then creates and mounts its volume', async () => {
    await declare();
    await repairFindings(mortar, 'glusterd-without-ipv6', ['gluster1', 'gluster2']);
    await untilMounted(mortar, mortar.lab.server(2), '/mnt/films');
    expect(await typeMortar(mortar, 'plans')).not.toContain('failed');
  });

  test('the printed commands mount a share, also after a crash of its client process', async () => {
    const said = await typeMortar(
      mortar,
      `share create photos --volume films --size 32MiB --allow ${client.address} --nfs --s3`,
    );
    await client.sh(printedMount(said, 'glusterfs').command);
    await client.sh('echo hello >/mnt/photos/hello; sync /mnt/photos/hello; kill -9 $(pidof glusterfs)');
    await repairFindings(mortar, 'mount-not-answering', ['gluster3:/mnt/photos']);
    await expectHello(client, 'cat /mnt/photos/hello');
  });

  test('a line of fstab that fails at boot is reported, unlike noauto and automounts', async () => {
    const { fstab } = printedMount(await typeMortar(mortar, 'shares photos'), 'glusterfs');
    const others = ['noauto', 'x-systemd.automount'].map(
      (option) => `gluster1:/films /mnt/${option} glusterfs ${option}`,
    );
    await client.sh(`echo '${[fstab, ...others].join('\n')}' >>/etc/fstab`);
    const refuse = `table inet away { chain input { type filter hook input priority 0; ip6 saddr ${client.address} tcp dport 24007 reject with tcp reset; }; }`;
    for (const server of servers) await server.sh(`nft '${refuse}'`);
    await client.powerCut();
    await client.boot();
    await mortar.until('the mount to fail', () => client.sh('systemctl is-failed mnt-photos.mount'));
    for (const server of servers) await server.sh('nft delete table inet away');
    await untilFindings(mortar, 'fstab-unmounted', ['gluster3:/mnt/photos']);
    expect(await typeMortar(mortar, 'mounts')).toMatch(/gluster3 +\/mnt\/photos +films +unmounted +no/);
    const doctor = await client.run(['/usr/lib/mortar/bin/node', '/usr/lib/mortar/agent.mjs', 'doctor']);
    expect(doctor.stdout).toContain('in /etc/fstab, but not mounted: /mnt/photos\n');
    await repairFindings(mortar, 'fstab-unmounted', ['gluster3:/mnt/photos']);
    await expectHello(client, 'cat /mnt/photos/hello');
  });

  test('the gateways serve NFS and S3', async () => {
    await Promise.all([installOptional(first, ['nfs-ganesha']), installOptional(client)]);
    await declare('[nfs]\ngateways = ["gluster1"]\n[s3]\ngateway = "gluster1"\n');
    const read = "timeout 10 nfs-cat 'nfs://gluster1/photos/hello?version=4'";
    await mortar.until('the export', () => client.sh(read));
    await expectHello(client, read);
    await mortar.until('S3', async () => (await mortar.get('/v1/shares/photos')).s3.problem === null);
    const said = await typeMortar(mortar, 'share key create photos --name laptop');
    const [, certificate, s3cmd, swift] = said.split(/^(?:On a client,|To use it with) .*\n\n/m);
    expect(await client.sh(`${certificate}${swift}`)).toContain('Account: AUTH_photos');
    await client.sh(`${s3cmd}s3cmd -c ~/photos-laptop.s3cfg mb s3://album`);
    await untilFindings(mortar, 'gateway-blocked', []);
  });

  test('a brick that is named by an address does not start, and a finding says why', async () => {
    await first.sh(`gluster --mode=script volume create bare ${first.address}:/bricks/b1/bare`);
    expect((await first.run(['gluster', 'volume', 'start', 'bare'])).code).not.toBe(0);
    await untilFindings(mortar, 'bricks-need-names', ['bare']);
  });
});

describeLab('an existing pool with bare IPv6 addresses', () => {
  let mortar: MortarLab;
  beforeAll(async () => {
    const layout = { family: 'ipv6', hosts: 'addresses' } as const;
    mortar = await startMortarLab({ ...size, name: 'ipv6-bare', distribution: 'bookworm', layout });
    await makeVolume(mortar.lab.servers, { name: 'films', shape: 'replica 2', slot: '/bricks/b1' });
    await untilReported(mortar, 'films', 2);
  });
  afterAll(() => mortar?.stop());

  test('the printed command and line mount a share, also from the backup server', async () => {
    const [first, client] = [mortar.lab.server(1), mortar.lab.server(3)];
    const said = await typeMortar(
      mortar,
      `share create photos --volume films --size 32MiB --allow ${client.address} --yes`,
    );
    const { command, fstab } = printedMount(said, 'glusterfs');
    await client.sh(`${command}; echo hello >/mnt/photos/hello; ${unmount('/mnt/photos')}`);
    await client.sh(`ip route add prohibit ${first.address}; echo '${fstab}' >>/etc/fstab
      mount /mnt/photos; mountpoint /mnt/photos; ip route delete ${first.address}`);
    await expectHello(client, 'cat /mnt/photos/hello');
  });

  test('an exported mount is mounted again by its unit', async () => {
    const first = mortar.lab.server(1);
    await untilMounted(mortar, first, '/mnt/films');
    await applyToml(mortar, await typeMortar(mortar, 'export'));
    await mortar.until('the unit', () => first.sh('systemctl is-enabled mnt-films.mount'));
    await first.sh('systemctl daemon-reload; systemctl restart mnt-films.mount');
    await expectHello(first, 'cat /mnt/films/shares/photos/hello');
  });
});
