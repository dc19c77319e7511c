// A share with objects and files on one gateway, used with the real s3cmd and swift, GlusterFS and NFS: by its clients alone, full at its size,
// and with keys that end when they are revoked.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import type { Answer } from '../../support/runtime/coordinator-process.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { gatewayPackages } from '../machinery/clients/s3-gateway.ts';
import { writeOverNfs } from '../machinery/clients/write-over-nfs.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { printedMount } from '../machinery/operator/printed-mount.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import type { Server } from '../machinery/servers/server.ts';
import { unmount } from '../machinery/servers/unmount.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

const MiB = 1024 ** 2;
/** Only servers may mount the whole volume. */
const films = '[[volumes]]\nname = "films"\ntype = "distribute"\nsubvolumes = 1\nallow = []\n';
/** Makes all lists and objects unreadable, or readable again. */
const damage = `
import os, sys
top = '/srv/mortar-s3/films/shares/backups/objects/swift'
for directory, _, names in os.walk(top):
    for path in [os.path.join(directory, name) for name in names]:
        if sys.argv[1] == 'damage' and path.endswith('.db'):
            os.rename(path, path + '.kept')
            open(path, 'wb').write(os.urandom(8192))
            os.chown(path, 65530, 65530)
        elif sys.argv[1] == 'repair' and path.endswith('.kept'):
            os.rename(path, path[:-5])
        elif path.endswith('.data'):
            a, b = 'user.swift.metadata', 'user.kept'
            old, new = (a, b) if sys.argv[1] == 'damage' else (b, a)
            os.setxattr(path, new, os.getxattr(path, old))
            os.removexattr(path, old)
`;
const gateways = '[firewall]\n[nfs]\ngateways = ["gluster1"]\n[s3]\ngateway = "gluster1"\n';

for (const distribution of triedDistributions()) {
  describeLab(`S3 and Swift on ${distribution}`, () => {
    let mortar: MortarLab;
    let gateway: Server;
    let client: Server;
    beforeAll(async () => {
      const bind = await provideOptional(distribution, gatewayPackages);
      mortar = await startMortarLab({
        ...{ name: `s3-${distribution}`, distribution, servers: 2, clients: 1, binds: [bind] },
        ...{ diskSizeBytes: 1024 * MiB, slots: ['/bricks/b1'] },
      });
      [gateway, client] = [mortar.lab.server(1), mortar.lab.server(2)];
      await gateway.sh('gluster --mode=script volume create films gluster1:/bricks/b1/films');
      await gateway.sh('gluster --mode=script volume start films');
      await installOptional(client);
      await untilReported(mortar, 'films', 1);
    });
    afterAll(() => mortar?.stop());

    const run = async (...words: string[]): Promise<string> => {
      const { code, stdout, stderr } = await runMortar(words, { url: mortar.url });
      expect(code, stderr).toBe(0);
      return stdout;
    };
    async function declare(tables: string, ...options: string[]) {
      const machine = (kind: string, { name, address }: Server) =>
        `[[${kind}]]\nname = "${name}"\naddress = "${address}"\n`;
      const path = join(mortar.directory, 'cluster.toml');
      await writeFile(path, [machine('servers', gateway), machine('clients', client), tables].join(''));
      await run('apply', '-f', path, ...options);
    }
    /** The commands for s3cmd and swift, as they are printed. */
    async function createKey(name: string) {
      const text = await run('share', 'key', 'create', 'backups', '--name', name);
      const [, certificate = '', s3cmd = '', swift = ''] = text.split(
        /^(?:On a client,|To use it with) .*\n\n/m,
      );
      return { s3cmd: `${certificate}${s3cmd}`, swift };
    }
    const s3 = (server: Server, words: string, key = 'laptop') =>
      server.run(['sh', '-c', `s3cmd -c ~/backups-${key}.s3cfg ${words}`]);
    const nfs = (words: string) =>
      client.run(['sh', '-c', `timeout 10 ${words.replace('SHARE', `nfs://${gateway.address}/backups`)}`]);
    const usable = () =>
      mortar.until('the gateway', async () => {
        const { s3: objects, nfsProblem } = await mortar.get('/v1/shares/backups');
        return objects.problem === null && nfsProblem === null;
      });
    let swift: string;

    test('a share in a volume that all hosts can mount is refused, and possible as soon as only servers can', async () => {
      const size = ['--size', '96MiB', '--allow', client.address];
      const create = ['share', 'create', 'backups', '--volume', 'films', ...size, '--s3', '--nfs'];
      const refused = await runMortar(create, { url: mortar.url });
      expect(refused).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('all hosts can mount the whole volume films'),
      });
      await declare(films);
      const created = await run(...create);
      expect(created).toContain('there is no S3 gateway: name one under [s3] in cluster.toml');
      expect(created).toContain('there is no NFS gateway: name one under [nfs] in cluster.toml');
      expect(created).toContain('Objects are not visible as files, and files are not visible as objects.');
      await client.run(['sh', '-c', 'mkdir /mnt/films; mount -t glusterfs gluster1:/films /mnt/films']);
      expect((await client.run(['mountpoint', '/mnt/films'])).code).not.toBe(0);
    });

    test('a gateway without the packages names the command that installs them', async () => {
      await declare(`${films}${gateways}`);
      await mortar.until('the findings', async () => {
        const { items } = await mortar.get('/v1/findings?code=configuration-refused');
        return ['python3-swift openssl', 'nfs-ganesha nfs-ganesha-gluster'].every((names) =>
          items.some(({ sentence }: Answer) => sentence.endsWith(`not installed: apt install ${names}`)),
        );
      });
      await installOptional(gateway, ['nfs-ganesha']);
      await usable();
    });

    test('the printed commands work, and others are refused', async () => {
      const commands = await createKey('laptop');
      swift = commands.swift;
      await client.sh(commands.s3cmd);
      expect(await client.sh(swift)).toContain('Account: AUTH_backups');
      await client.sh('head -c 20M /dev/urandom >/tmp/file; cd /tmp; sha256sum file >sum');
      await client.sh('s3cmd -c ~/backups-laptop.s3cfg mb s3://photos');
      await client.sh('s3cmd -c ~/backups-laptop.s3cfg put /tmp/file s3://photos/summer/file');
      await client.sh(`${swift} cd /tmp && rm file && swift download photos summer/file -o file`);
      await expectIntact(() => client.sh('cd /tmp; sha256sum -c sum'));
      await client.sh(`${swift} cd /tmp && swift upload letters sum`);
      expect((await s3(client, 'get --force s3://letters/sum /tmp/again')).code).toBe(0);
      await expectIntact(async () =>
        expect(await client.sh('cmp /tmp/again /tmp/sum && echo same')).toBe('same\n'),
      );
      // The gateway itself is not among the clients.
      await gateway.sh(commands.s3cmd.replace(/^s3cmd .*$/m, ''));
      expect((await s3(gateway, 'ls s3://photos')).stderr).toMatch(/403/);
      expect(
        (await client.run(['sh', '-c', `${swift.replace(/ST_KEY=\S+/, 'ST_KEY=wrong')}`])).code,
      ).not.toBe(0);
    });

    test('lists and objects that cannot be read for a time are not lost', async () => {
      const tried = async () => {
        const list = await client.run([
          'sh',
          '-c',
          `${swift.replace('swift stat', 'swift --retries=0 list letters')}`,
        ]);
        const get = `swift --retries=0 download letters sum -o /tmp/again`;
        const object = await client.run(['sh', '-c', `${swift.replace('swift stat', get)}`]);
        return [list, object].map(({ code, stderr }) => (code === 0 ? 'read' : stderr));
      };
      await gateway.run(['python3', '-c', damage, 'damage']);
      const problems = await tried();
      await gateway.run(['python3', '-c', damage, 'repair']);
      for (const problem of problems) expect(problem).toMatch(/50\d/);
      expect(await tried()).toEqual(['read', 'read']);
    });

    test('a bucket is not reported as missing while its share is not available', async () => {
      const directory = '/srv/mortar-s3/films/shares/backups';
      // The restart empties the cache of accounts.
      await gateway.sh(`chmod 0 ${directory}; systemctl restart mortar-s3`);
      const list = swift.replace('swift stat', 'swift --retries=0 list letters');
      const { stderr } = await client.run(['sh', '-c', list]);
      await gateway.sh(`chmod 755 ${directory}`);
      expect(stderr).toContain('503');
    });

    test('its files are the same with GlusterFS and NFS, apart from the objects, and share their size', async () => {
      const { command } = printedMount(await run('shares', 'backups'), 'glusterfs');
      await client.sh(`${command}; mountpoint /mnt/backups; echo hello >/mnt/backups/hello`);
      // After its start, the gateway refuses new files for some seconds.
      await mortar.until(
        'a file over NFS',
        async () => (await nfs("nfs-cp /tmp/sum 'SHARE/sum?version=4'")).code === 0,
      );
      await expectIntact(async () =>
        expect(await client.sh('cmp /mnt/backups/sum /tmp/sum; ls /mnt/backups')).toBe('hello\nsum\n'),
      );
      await expectIntact(async () =>
        expect((await nfs("nfs-cat 'SHARE/hello?version=4'")).stdout).toBe('hello\n'),
      );
      const { items: warnings } = await mortar.get('/v1/findings?code=nfs-gateway-unstable');
      expect(warnings).toHaveLength(distribution === 'trixie' ? 1 : 0);
      if (warnings.length === 0) {
        const { stdout } = await nfs("nfs-ls 'SHARE?version=4'");
        expect(stdout.match(/\S+$/gm)?.toSorted()).toEqual(['hello', 'sum']);
      }
      expect((await s3(client, 'ls')).stdout.match(/s3:.*/g)).toEqual(['s3://letters', 's3://photos']);
      await mortar.until('the use of both', async () => {
        const { usedBytes } = await mortar.get('/v1/shares/backups');
        return usedBytes > 20 * MiB;
      });
    });

    test('it is full at its size, and has more room when it is larger', async () => {
      for (const option of ['hard-timeout', 'soft-timeout'])
        await gateway.sh(`gluster --mode=script volume set films features.${option} 0`);
      // 20 MiB of the 96 MiB are objects, and the file `base` leaves 8 MiB for the slow NFS client.
      await client.sh('dd if=/dev/zero of=/mnt/backups/base bs=1M count=68 conv=fsync');
      const full = await writeOverNfs(client, gateway.address, 'backups', 'large', 16 * MiB);
      expect(full.error).toContain('NFS4ERR_DQUOT');
      expect(full.bytes).toBeGreaterThan(2 * MiB);
      expect(full.bytes).toBeLessThan(14 * MiB);
      expect((await s3(client, 'put /tmp/sum s3://letters/refused')).stderr).toMatch(/EntityTooLarge/);
      await client.sh('rm /mnt/backups/base /mnt/backups/large');
      await client.sh('head -c 90M /dev/zero >/tmp/large');
      const put = () => s3(client, '--multipart-chunk-size-mb=15 put /tmp/large s3://photos/large');
      expect((await put()).stderr).toMatch(/EntityTooLarge/);
      expect((await s3(client, 'del s3://photos/summer/file')).code).toBe(0);
      await run('share', 'resize', 'backups', '240MiB');
      expect(await put()).toMatchObject({ code: 0 });
      expect(await run('shares')).toMatch(/backups +films/);
    });

    test('a revoked key ends within seconds, and others continue', async () => {
      const { s3cmd } = await createKey('desktop');
      await client.sh(s3cmd);
      const token = await client.sh(swift.replace('swift stat', 'swift auth'));
      const withToken = () =>
        client.run(['sh', '-c', `${token}export OS_CACERT=$HOME/backups-laptop.pem; swift stat`]);
      expect(await withToken()).toMatchObject({ code: 0 });
      await run('share', 'key', 'revoke', 'backups', 'laptop');
      expect((await s3(client, 'ls')).code).not.toBe(0);
      expect((await withToken()).stderr).toContain('401');
      expect((await s3(client, 'ls', 'desktop')).code).toBe(0);
      const { stdout } = await runMortar(['config', 'gluster1', '--json'], { url: mortar.url });
      expect(stdout).not.toContain(/secret_key = (\S+)/.exec(s3cmd)?.[1]);
    });

    test('the gateway returns after a power cut, and lists the last object', async () => {
      await client.sh(unmount('/mnt/backups'));
      const checksum = '--add-header=x-amz-checksum-sha1:$(openssl sha1 -binary /tmp/sum | base64)';
      expect((await s3(client, `${checksum} put /tmp/sum s3://letters/last`, 'desktop')).code).toBe(0);
      await gateway.powerCut();
      await gateway.boot();
      await mortar.until(
        'the objects',
        async () => (await s3(client, 'ls s3://letters', 'desktop')).code === 0,
      );
      expect((await s3(client, 'ls s3://letters', 'desktop')).stdout).toContain('s3://letters/last');
    });

    test('deleting it ends all ways to it, and a new share can have its files and objects', async () => {
      const { command } = printedMount(await run('shares', 'backups'), 'glusterfs');
      const ways = async () => {
        await client.run(['sh', '-c', command]);
        const answers = [
          await client.run(['mountpoint', '/mnt/backups']),
          await nfs("nfs-cat 'SHARE/hello?version=4'"),
          // Without shares, the firewall drops the connection.
          await client.run(['sh', '-c', 'timeout 10 s3cmd -c ~/backups-desktop.s3cfg ls s3://letters']),
        ];
        await client.run(['umount', '/mnt/backups']);
        return answers.map(({ code }) => code === 0);
      };
      await mortar.until('all ways to be open', async () => (await ways()).every(Boolean));
      await run('share', 'delete', 'backups', '--wait', '--yes');
      await mortar.until('all ways to be closed', async () => !(await ways()).some(Boolean));

      const again = ['--volume', 'films', '--size', '240MiB', '--allow', client.address, '--use-files'];
      // The reports may still have the limit of the deleted share.
      await mortar.until('a new share', () => run('share', 'create', 'backups', ...again, '--s3', '--nfs'));
      await client.sh((await createKey('desktop')).s3cmd);
      await mortar.until('all ways to be open again', async () => (await ways()).every(Boolean));
    });

    test('a missing certificate is reported, and not created', async () => {
      const own = 'host = "s3.example.com"\ncertificate = "/etc/s3.pem"\n';
      await declare(`${films}${gateways}${own}`);
      await mortar.until('the finding', async () => {
        const { items } = await mortar.get('/v1/findings?code=configuration-refused');
        return items[0]?.sentence.endsWith('there is no certificate /etc/s3.pem');
      });
      await mortar.until('the service to look for it', async () =>
        (await gateway.sh('journalctl --unit mortar-s3')).includes(
          "No such file or directory: '/etc/s3.pem'",
        ),
      );
      expect((await gateway.run(['test', '-e', '/etc/s3.pem'])).code).toBe(1);
    });

    test('without a gateway, nothing of it is left', async () => {
      await declare('', '--remove', 'nfs', 's3', 'firewall', '--yes');
      await mortar.until('the service to end', async () => {
        const left = await gateway.sh(
          'systemctl is-active mortar-s3 || true; ls -d /var/lib/mortar/s3 /run/mortar-s3 2>/dev/null || true',
        );
        return left === 'inactive\n';
      });
    });
  });
}
