// A firewall that allows only GlusterFS on a gateway for NFS and S3, and what becomes of the floating address.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab } from '../machinery/describe-lab.ts';
import { applyToml, hostTables, typeMortar, untilFindings } from '../machinery/operator/terminal.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

const packages = ['nfs-ganesha', 'nfs-ganesha-gluster', 'keepalived', 'libnfs-utils'];
const onlyGluster = `table inet own { chain input {
  type filter hook input priority 0; policy drop
  iif lo accept
  meta l4proto tcp ct state established accept
  tcp dport { 24007, 49152-60999 } accept
}; }`;

describeLab('gateways behind a firewall', () => {
  let mortar: MortarLab;
  let address: string;
  const onAll = (script: string): Promise<string[]> =>
    Promise.all(mortar.lab.servers.map((server) => server.sh(script)));
  const countHolders = async (): Promise<number> =>
    (await onAll('ip address')).filter((text) => text.includes(` ${address}/`)).length;

  beforeAll(async () => {
    const binds = [await provideOptional('bookworm', packages)];
    mortar = await startMortarLab({
      name: 'gateway-rules',
      distribution: 'bookworm',
      servers: 2,
      slots: ['/bricks/b1'],
      binds,
    });
    const { servers } = mortar.lab;
    const inNetwork = (end: string): string => mortar.lab.server(1).address.replace(/\d+$/, end);
    address = inNetwork('240');
    await Promise.all(servers.map((server) => installOptional(server, ['nfs-ganesha', 'keepalived'])));
    await applyToml(
      mortar,
      `${hostTables('servers', servers)}[[volumes]]\nname = "films"\ntype = "distribute"\nsubvolumes = 1\nallow = []
      [nfs]\ngateways = ["gluster1", "gluster2"]\naddress = "${address}/24"\n[s3]\ngateway = "gluster1"\n`,
    );
    await untilReported(mortar, 'films', 1);
    await typeMortar(
      mortar,
      `share create photos --volume films --size 32MiB --allow ${inNetwork('0/24')} --nfs --s3`,
    );
    await mortar.until('a gateway to have the address', async () => (await countHolders()) === 1);
  });
  afterAll(() => mortar?.stop());

  test('blocked services and the duplicate address are reported until the rules allow them', async () => {
    await onAll(`nft '${onlyGluster}'`);
    await untilFindings(mortar, 'gateway-blocked', [
      'gluster1/nfs',
      'gluster1/s3',
      'gluster1/vrrp',
      'gluster2/nfs',
      'gluster2/vrrp',
    ]);
    await untilFindings(mortar, 'nfs-address-duplicate', [address]);
    expect(await countHolders()).toBe(2);
    await untilFindings(mortar, 'firewall-drops', []);
    const doctor = await mortar.lab
      .server(1)
      .run(['/usr/lib/mortar/bin/node', '/usr/lib/mortar/agent.mjs', 'doctor']);
    expect(doctor.stdout).toContain('in inet own input drops traffic of NFS (port 2049)');

    await onAll(
      `nft 'add rule inet own input ip protocol 112 accept; add rule inet own input tcp dport { 2049, 7483 } accept'`,
    );
    for (const code of ['gateway-blocked', 'nfs-address-duplicate', 'nfs-address-missing'])
      await untilFindings(mortar, code, []);
    expect(await countHolders()).toBe(1);
  });

  test('an address that no gateway has is reported', async () => {
    await onAll('systemctl mask --now keepalived');
    await untilFindings(mortar, 'nfs-address-missing', [address]);
    expect(await countHolders()).toBe(0);
    await onAll('systemctl unmask keepalived');
    await untilFindings(mortar, 'nfs-address-missing', []);
  });
});
