// The kernel's NFS client loses no write while its volume expands. The first server is a virtual machine, and the second the gateway.
import { expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { printedMount } from '../machinery/operator/printed-mount.ts';
import { applyToml, hostTables, typeMortar } from '../machinery/operator/terminal.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import { carryOut, planLimitMs, startMortarLab, untilReported } from '../mortar.ts';

describeLab('an expansion under an NFS client', () => {
  test('keeps a file that was just created writable', { timeout: 1_800_000 }, async ({ onTestFinished }) => {
    const mortar = await startMortarLab({
      ...{ name: 'nfs-expansion', servers: 2, virtualMachines: 1 },
      binds: [await provideOptional('bookworm', ['nfs-ganesha', 'nfs-ganesha-gluster'])],
    });
    onTestFinished(() => mortar.stop(), 120_000);
    const [guest, gateway] = [mortar.lab.server(1), mortar.lab.server(2)];
    await installOptional(gateway, ['nfs-ganesha']);
    await makeVolume([gateway], { name: 'films', shape: 'distribute', slot: '/bricks/b1' });
    await untilReported(mortar, 'films', 1);
    await applyToml(
      mortar,
      `${hostTables('servers', [guest, gateway])}[nfs]\ngateways = ["${gateway.name}"]\n`,
    );
    await typeMortar(
      mortar,
      `share create photos --volume=films --size=64MiB --allow=${guest.address} --nfs --yes`,
    );
    const { command } = printedMount(await typeMortar(mortar, 'shares photos'), 'nfs4');
    await mortar.until('the export', () => guest.sh(command));

    const upload = `until [ -e /run/enough ]; do seq 2000; sleep 0.2; done | tee /run/sent |
      dd of=/mnt/photos/upload bs=64K oflag=sync`;
    const writing = guest.run(['sh', '-c', upload], { timeoutMs: 2 * planLimitMs });
    const size = async () => Number(await gateway.sh('stat -c %s /bricks/b1/films-1/shares/photos/upload'));
    await mortar.until('the first write', async () => (await size()) > 0);
    await mortar.send('PATCH', '/v1/volumes/films/policy', { placement: { excludeServers: [guest.name] } });
    const { steps } = await carryOut(mortar, '/v1/volumes/films/plans', { goal: 'grow' });
    expect(JSON.stringify(steps)).toContain('clients were held');
    await guest.sh('sleep 20; touch /run/enough');

    const { code, stderr } = await writing;
    await expectIntact(() => expect(code, stderr).toBe(0));
    const sum = await guest.sh('md5sum </run/sent');
    await expectIntact(async () =>
      expect(await gateway.sh('md5sum </mnt/films/shares/photos/upload')).toBe(sum),
    );
  });
});
