// Shares exported by two gateways to a client without GlusterFS. A share is full at its size. Exports return after restarts, and a writing
// client continues while the volume expands and every server, also the gateway with the address, loses power once.

import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import type { Answer } from '../../support/runtime/coordinator-process.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { exportManager, watchGateways } from '../machinery/clients/nfs-gateways.ts';
import { writeOverNfs, writeSteadily } from '../machinery/clients/write-over-nfs.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { untilHealed } from '../machinery/operator/missing-copies.ts';
import { printedMount } from '../machinery/operator/printed-mount.ts';
import { storeClients } from '../machinery/operator/store-clients.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import type { Server } from '../machinery/servers/server.ts';
import { unmount } from '../machinery/servers/unmount.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { carryOut, type MortarLab, planLimitMs, startMortarLab, untilReported } from '../mortar.ts';

const MiB = 1024 ** 2;
/** The servers have the kernel of this machine, which may lack an NFS client. */
const mountTypes = (['glusterfs', 'nfs4'] as const).filter(
  (type) => type === 'glusterfs' || /\tnfs4$/m.test(readFileSync('/proc/filesystems', 'utf8')),
);
const packages = ['nfs-ganesha', 'nfs-ganesha-gluster', 'keepalived', 'libnfs-utils'];

for (const distribution of triedDistributions()) {
  describeLab(`NFS gateways on ${distribution}`, () => {
    let mortar: MortarLab;
    let gateways: Server[];
    let other: Server;
    let client: Server;
    let address: string;

    beforeAll(async () => {
      const bind = await provideOptional(distribution, packages);
      mortar = await startMortarLab({
        ...{ name: `nfs-${distribution}`, distribution, servers: 4, clients: 1, binds: [bind] },
        ...{ diskSizeBytes: 512 * MiB, slots: ['/bricks/b1', '/bricks/b2'] },
      });
      gateways = [mortar.lab.server(1), mortar.lab.server(2)];
      [other, client] = [mortar.lab.server(3), mortar.lab.server(4)];
      address = client.address.replace(/\d+$/, '240');
      const bricks = [...gateways, other].map(({ name }) => `${name}:/bricks/b1/films`).join(' ');
      await other.sh(`gluster --mode=script volume create films replica 3 ${bricks}`);
      // By default, what one pass of the heal misses waits ten minutes for the next.
      await other.sh('gluster --mode=script volume set films cluster.heal-timeout 5');
      await other.sh('gluster --mode=script volume start films');
      await Promise.all([other, client].map((server) => installOptional(server)));
      await untilReported(mortar, 'films', 3);
    });
    afterAll(() => mortar?.stop());

    async function declare(tables: string, ...options: string[]) {
      const machine = (kind: string, { name, address }: Server) =>
        `[[${kind}]]\nname = "${name}"\naddress = "${address}"\n`;
      const text = [
        ...[...gateways, other].map((each) => machine('servers', each)),
        machine('clients', client),
      ];
      const path = join(mortar.directory, 'cluster.toml');
      await writeFile(path, [...text, tables].join(''));
      const applied = await runMortar(['apply', '-f', path, ...options], { url: mortar.url });
      expect(applied, applied.stderr).toMatchObject({ code: 0 });
    }
    async function share(...words: string[]) {
      const done = await runMortar(['share', ...words], { url: mortar.url });
      expect(done, done.stderr).toMatchObject({ code: 0 });
    }
    const nfs = () => `[nfs]\ngateways = ["gluster1", "gluster2"]\naddress = "${address}/24"\n`;
    const copy = (from: Server, share: string, file: string, to = address) =>
      from.run([
        'sh',
        '-c',
        `echo ${file} >/tmp/${file}; timeout 5 nfs-cp /tmp/${file} 'nfs://${to}/${share}/${file}?version=4'`,
      ]);
    const writes = (from: Server, share: string, to = address) =>
      mortar.until(
        `a file on ${share}`,
        async () => (await copy(from, share, `${from.name}-${Date.now()}`, to)).code === 0,
      );
    const seconds = async (what: string, work: Promise<unknown>) => {
      const startedAt = performance.now();
      await work;
      const passed = (performance.now() - startedAt) / 1000;
      process.stderr.write(`${distribution}: ${what} took ${passed.toFixed(1)} s\n`);
      return passed;
    };
    const watch = () => watchGateways(mortar, gateways, address, ['mail', 'photos']);
    const exported = (server: Server) => watch().exported(server);

    test('a gateway without the packages names the command that installs them', async () => {
      for (const [name, server] of Object.entries({ mail: other, photos: client })) {
        const options = ['--volume', 'films', '--size', '64MiB', '--allow', server.address, '--nfs', '--yes'];
        await share('create', name, ...options);
      }
      await declare(nfs());
      await mortar.until('the finding', async () => {
        const { items } = await mortar.get('/v1/findings?code=configuration-refused');
        return (
          items.filter(({ sentence }: { sentence: string }) =>
            sentence.endsWith('NFS-Ganesha is not installed: apt install nfs-ganesha nfs-ganesha-gluster'),
          ).length === 2
        );
      });
    });

    test('a client writes and reads under the common address, and others are refused', async () => {
      await Promise.all(gateways.map((server) => installOptional(server, ['nfs-ganesha', 'keepalived'])));
      await seconds('exporting after the installation', Promise.all(gateways.map(exported)));
      await writes(client, 'photos');
      await copy(client, 'photos', 'hello');
      await expectIntact(async () =>
        expect(await client.sh(`nfs-cat 'nfs://${address}/photos/hello?version=4'`)).toBe('hello\n'),
      );
      const onBrick = 'cd /bricks/b1/films/shares/photos; cat hello; stat -c %u:%g hello';
      await expectIntact(async () => expect(await other.sh(onBrick)).toBe('hello\n65534:65534\n'));
      expect((await copy(client, 'mail', 'no')).stderr).toContain('NFS4ERR_NOENT');
      expect((await copy(other, 'photos', 'no')).stderr).toContain('NFS4ERR_NOENT');
      await mortar.until('no differences', async () => {
        const { stdout } = await runMortar(['diff'], { url: mortar.url });
        if (stdout !== 'No differences.\n') throw new Error(stdout);
        return true;
      });
    });

    test('root cannot read or write the files of the owner, unless an operator allows it', async () => {
      const options = `--volume films --size 8MiB --allow ${client.address} --nfs --owner 1000:100`;
      await share('create', 'home', ...options.split(' '));
      const url = `'nfs://${address}/home/key?version=4'`;
      const asOwner = `setpriv --reuid 1000 --regid 100 --clear-groups nfs-cp /tmp/hello ${url}`;
      await mortar.until('the owner to write', () => client.sh(asOwner));
      await expect(client.sh(`nfs-cat ${url}`)).rejects.toThrow('NFS4ERR_ACCESS');
      expect((await copy(client, 'home', 'no')).stderr).toContain('NFS4ERR_ACCESS');
      await share('allow', 'home', '--no-root-squash');
      expect(await mortar.until('root to read', () => client.sh(`nfs-cat ${url}`))).toBe('hello\n');
      await share('allow', 'home', '--root-squash');
      await mortar.until(
        'root to be refused',
        async () => (await copy(client, 'home', `${Date.now()}`)).code !== 0,
      );
      await share('delete', 'home', '--wait', '--yes');
    });

    test('0.0.0.0/0 admits all clients, and a stored 0.0.0.0 or :: admits none', async () => {
      const allow = (...words: string[]) =>
        runMortar(['share', 'allow', 'mail', '--only', '--yes', ...words], { url: mortar.url });
      const refuses = (from: Server) =>
        mortar.until(`${from.name} to be refused`, async () =>
          /NFS4ERR_(NOENT|ACCESS)/.test((await copy(from, 'mail', `no-${Date.now()}`)).stderr),
        );
      for (const each of ['0.0.0.0', '0.0.0.0/32', '::', '::/0'])
        expect((await allow(each)).code, each).toBe(1);
      for (const stored of [['0.0.0.0'], ['0.0.0.0/8', other.address, '::']]) {
        expect(await allow('0.0.0.0/0')).toMatchObject({ code: 0 });
        await Promise.all([writes(client, 'mail'), writes(other, 'mail')]);
        await storeClients(mortar, 'mail', stored);
        await refuses(client);
        await (stored.includes(other.address) ? writes(other, 'mail') : refuses(other));
      }
      expect(await allow(other.address)).toMatchObject({ code: 0 });
    });

    test('a preview names a client that is connected to a gateway', async () => {
      await client.sh(`systemd-run --unit=connected bash -c 'exec sleep 300 3<>/dev/tcp/${address}/2049'`);
      await mortar.until('the client to be named', async () => {
        const { stdout } = await runMortar(['share', 'delete', 'photos', '--dry-run'], { url: mortar.url });
        return stdout.includes(`${client.address} is connected with NFS`);
      });
      await client.sh('systemctl stop connected');
    });

    test.each(mountTypes)('the printed commands mount a share with %s, also after a reboot', async (type) => {
      const { stdout } = await runMortar(['shares', 'photos'], { url: mortar.url });
      const { command, fstab } = printedMount(stdout, type);
      const read = 'mountpoint /mnt/photos && cat /mnt/photos/hello';
      await client.sh(
        `${command}; ${read}; ${unmount('/mnt/photos')}; chattr -i /mnt/photos; rmdir /mnt/photos`,
      );
      await client.sh(`echo '${fstab}' >>/etc/fstab; mount -a; ${read}`);
      await client.powerCut();
      await client.boot();
      await mortar.until('the share to be mounted', () => client.sh(read));
      await client.sh(`${unmount('/mnt/photos')}; sed -i '/photos/d' /etc/fstab`);
    });

    test('a share is full at its size, and has more room when it is larger', async () => {
      for (const option of ['features.hard-timeout', 'features.soft-timeout'])
        await other.sh(`gluster --mode=script volume set films ${option} 0`);
      const options = ['--volume', 'films', '--size', '8MiB', '--allow', client.address, '--nfs'];
      await share('create', 'scans', ...options);
      await writes(client, 'scans');
      const full = await writeOverNfs(client, address, 'scans', 'too-large', 16 * MiB);
      process.stderr.write(`${distribution}: a share of 8 MiB accepted ${full.bytes} bytes\n`);
      expect(full.error).toContain('NFS4ERR_DQUOT');
      const answer = await mortar.until('the gateway to answer', async () => {
        const { code, stderr } = await copy(client, 'scans', 'one-more');
        return code === 0 ? 'accepted' : (/NFS4ERR_\w+/.exec(stderr)?.[0] ?? null);
      });
      expect(answer).toBe('NFS4ERR_DQUOT');
      expect(full.bytes).toBeGreaterThan(6 * MiB);
      expect(full.bytes).toBeLessThan(12 * MiB);
      await mortar.until('its use to be listed', async () => {
        const { items } = await mortar.get('/v1/shares');
        return items.some(({ name, usedBytes }: Answer) => name === 'scans' && usedBytes > 6 * MiB);
      });
      await share('resize', 'scans', '32MiB');
      const { bytes, error } = await writeOverNfs(client, address, 'scans', 'large', 4 * MiB);
      expect(error).toBe('');
      expect(bytes).toBeGreaterThanOrEqual(4 * MiB);
      await share('delete', 'scans', '--delete-files', '--wait', '--yes');
    });

    test('the firewall opens the port for clients of shares alone', async () => {
      const [first] = gateways as [Server];
      const knock = (from: Server) =>
        from
          .run(['timeout', '2', 'bash', '-c', `exec 3<>/dev/tcp/${first.address}/2049`])
          .then(({ code }) => code);
      const second = mortar.lab.server(2);
      // Ganesha 6 can crash after the deletion of a share. Mortar then starts it again.
      await exported(first);
      expect(await knock(second)).toBe(0);
      await declare(`[firewall]\n${nfs()}`);
      await mortar.until('the port to be closed', async () => (await knock(second)) !== 0);
      expect([await knock(client), await knock(other)]).toEqual([0, 0]);
      await writes(client, 'photos');
    });

    test('exports return after a restart of the service and of the server', async () => {
      const [first] = gateways as [Server];
      const id = /Export_Id = (\d+)/.exec(await first.readFile('/etc/ganesha/mortar.conf'))?.[1] ?? '';
      await first.sh(`busctl call ${exportManager.join(' ')} RemoveExport q ${id}`);
      expect(await seconds('restoring a removed export', exported(first))).toBeLessThan(30);
      await first.sh('systemctl restart nfs-ganesha');
      expect(await seconds('exporting after a restart of the service', exported(first))).toBeLessThan(30);
      await first.powerCut();
      const booted = first.boot().then(() => exported(first));
      // Most of it is the boot, which takes long on a busy machine.
      expect(await seconds('exporting after power-on', booted)).toBeLessThan(60);
      await seconds('writing after that', writes(client, 'photos', first.address));
    });

    test('a client continues while the volume expands and every server loses power, one after the other', async () => {
      const held = await watch().holder();
      await writes(client, 'photos');
      const stopWriting = await writeSteadily(client, address, 'photos');
      const expansion = carryOut(mortar, '/v1/volumes/films/plans', { goal: 'grow' }, 2 * planLimitMs);
      // A power cut in the middle of add-brick can leave half of the bricks.
      for (const server of [held, ...[...gateways, other].filter((each) => each !== held)]) {
        await untilHealed(mortar, 'films', 6);
        await server.powerCut();
        // The other gateway takes over while this one is off.
        if (server === held) expect((await watch().holder()).name).not.toBe(held.name);
        await server.boot();
        if (server !== other)
          expect(await seconds(`exporting after the boot of ${server.name}`, exported(server))).toBeLessThan(
            30,
          );
      }
      // If a power cut leaves the result of a step unknown, Mortar waits three minutes before it repeats it.
      expect(await expansion).toMatchObject({ status: 'done' });
      const names = await stopWriting();
      const times = [...names.map(Number), Date.now() / 1000];
      const pauses = times.map((time, index) => time - (times[index - 1] ?? time));
      process.stderr.write(
        `${distribution}: a client was interrupted for ${Math.max(...pauses).toFixed(1)} s\n`,
      );
      expect(Math.max(...pauses)).toBeLessThan(60);

      // GlusterFS refuses to mount a share while a running brick lacks its directory.
      await untilHealed(mortar, 'films', 6);
      // Unlike a mount of the whole volume, that of a share does not know that the volume was expanded.
      const { stdout } = await runMortar(['shares', 'photos'], { url: mortar.url });
      await client.sh(printedMount(stdout, 'glusterfs').command);
      const lost = `for name in hello ${names.join(' ')}; do
        content=$(cat $name 2>&1); [ "$content" = $name ] || echo "$name has: $content"
      done`;
      await expectIntact(async () => expect(await client.sh(`cd /mnt/photos; ${lost}`)).toBe(''));
      await client.sh(unmount('/mnt/photos'));
    });

    test('without gateways, nothing of Mortar is left', async () => {
      await declare('', '--remove', 'nfs', 'firewall', '--yes');
      await mortar.until('the exports to be gone', async () => {
        const found = await Promise.all(
          gateways.map((server) =>
            server.sh('cat /etc/ganesha/* /etc/keepalived/*.conf 2>/dev/null | grep -c Mortar || true'),
          ),
        );
        return found.every((count) => count === '0\n') && (await watch().holders()).length === 0;
      });
    });
  });
}
