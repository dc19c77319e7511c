// GlusterFS in a network of its own, on servers that resolve only their own name, by Debian's line with 127.0.1.1.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume, mountCommand } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { scriptsUnder } from '../machinery/operator/read-guide.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

const layout = { hosts: 'addresses', networks: 'two' } as const;
const patiently = { timeout: 180_000, interval: 1_000 };

let mortar: MortarLab;
const server = (index: number) => mortar.lab.server(index);
const run = (...words: string[]) => runMortar(words, { url: mortar.url });
const check = async (name: string) => (await run('maintenance', name, '--check')).stdout;

/** The problems that do not follow from another one. */
async function causes(): Promise<string[]> {
  const findings: Finding[] = (await mortar.get('/v1/findings')).items;
  return findings
    .filter(({ severity, causedBy }) => severity !== 'info' && causedBy === undefined)
    .map(({ code, sentence }) => `${code}: ${sentence}`);
}

async function untilHealthy(): Promise<void> {
  await expect
    .poll(async () => (await run('mesh')).stdout, patiently)
    .toContain('All probed servers respond');
  await expect.poll(causes, patiently).toEqual([]);
}

async function apply(text: string, option: string) {
  const path = join(mortar.directory, 'cluster.toml');
  await writeFile(path, text);
  return run('apply', '-f', path, option);
}

describeLab('a pool by bare addresses, whose firewall admits only the storage network', () => {
  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'storage-net', slots: ['/bricks/b1'], layout });
    for (const each of mortar.lab.servers) {
      await each.sh(`nft add table inet own
        nft add chain inet own input '{ type filter hook input priority 0; }'
        nft add rule inet own input ip daddr ${each.address} tcp dport 24007 drop`);
    }
    await makeVolume(mortar.lab.servers, { name: 'vm', shape: 'replica 3', slot: '/bricks/b1' });
    await server(1).sh('head -c 1M /dev/urandom >/mnt/vm/disk; md5sum /mnt/vm/disk >~/sums');
    await untilReported(mortar, 'vm', 3);
  });
  afterAll(() => mortar?.stop());

  test('is healthy, and its export plans nothing', async () => {
    await expect.poll(() => check('gluster2'), patiently).toContain('can go offline now');
    await untilHealthy();
    const { stdout } = await run('export');
    expect(stdout).toContain(`address = "${server(3).address}"\nstorage_address = "${server(3).host}"`);
    expect(await apply(stdout, '--dry-run')).toMatchObject({
      stderr: '',
      stdout: expect.not.stringContaining('peer probe'),
    });
  });

  test('does not count a brick whose cable is pulled', async () => {
    await server(3).cutNetwork('storage');
    await expect
      .poll(causes, patiently)
      .toEqual([expect.stringMatching(/^network-split: gluster3 is cut off/)]);
    expect(await check('gluster2')).toMatch(
      new RegExp(
        `must not go offline now:\n.*(gluster1 cannot reach ${server(3).host}:|1 of 3 bricks would be up)`,
      ),
    );
    // The brick counts as down only when both partners have confirmed the failure.
    await expect
      .poll(() => mortar.get('/v1/volumes/vm'), { timeout: 30_000 })
      .toMatchObject({ bricksUp: { up: 2 }, condition: { kind: 'degraded' } });
    await server(3).healNetwork();
    await untilHealthy();
  });

  test('has one problem after a reboot with another address, and the guide leads forward', async () => {
    const { host: old, address } = server(3);
    const changed = `${old}3`;
    await server(3).sh(
      `sed -i 's,${old}/,${changed}/,' /etc/lab-address; systemctl enable -q glusterd; sync -f /bricks/b1`,
    );
    await server(3).reboot();
    const isDisconnected = async () =>
      (await mortar.get('/v1/findings?code=peer-disconnected')).items.some(
        ({ severity }: Finding) => severity === 'critical',
      );
    await expect.poll(isDisconnected, patiently).toBe(true);
    expect(await causes()).toEqual([
      `address-changed: gluster3 now has ${address} and ${changed}, but its peers and bricks use ${old}`,
    ]);
    expect(await check('gluster2')).not.toContain('can go offline now');

    await server(1).sh('umount /mnt/vm');
    for (const script of scriptsUnder('recovery.md', 'A changed address')) {
      const typed = script.replace(/^old=.*/, `old=${old} new=${changed}`);
      await Promise.all(mortar.lab.servers.map((each) => each.sh(typed)));
    }
    await untilHealthy();
    await expect.poll(() => check('gluster2'), patiently).toContain('can go offline now');
    await server(1).sh(mountCommand(server(1), 'vm', '/mnt/vm'));
    await server(2).sh('kill $(cat /run/gluster/vols/vm/*.pid)');
    await expectIntact(() =>
      server(1).sh('cp /mnt/vm/disk /mnt/vm/copy; cmp /mnt/vm/disk /mnt/vm/copy; md5sum -c ~/sums'),
    );
  });
});

describeLab('two new servers with a declared storage network', () => {
  beforeAll(async () => {
    mortar = await startMortarLab({
      name: 'storage-new',
      servers: 2,
      isBare: true,
      slots: [],
      blankSlots: ['/bricks/b1'],
      layout,
    });
  });
  afterAll(() => mortar?.stop());

  test('get their pool, volume and mounts in it', async () => {
    const [one, two] = [server(1), server(2)];
    const file = `servers = [
        { name = "gluster1", address = "${one.address}", storage_address = "${one.host}" },
        { name = "gluster2", address = "${two.address}", storage_address = "${two.host}", storage_name = "san2" },
      ]
      volumes = [{ name = "vm", type = "distribute", subvolumes = 2, allow = [] }]
      mounts = [{ volume = "vm", on = ["gluster1", "gluster2"], at = "/mnt/vm" }]
      [firewall]`;
    expect(await apply(file, '--wait')).toMatchObject({ code: 0 });
    await one.sh('for n in $(seq 9); do echo $n >/mnt/vm/$n; done');
    await expectIntact(() => two.sh('test "$(cat /mnt/vm/?)" = "$(seq 9)"'));
    const connections = await two.sh('ss -Htnp | grep gluster');
    expect(connections).toContain(`${one.host}:`);
    expect(connections).not.toContain(`${one.address}:`);
    await untilHealthy();
    expect(await apply((await run('export')).stdout, '--dry-run')).toMatchObject({ stdout: 'No changes.\n' });
  });
});
