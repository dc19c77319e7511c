// A server is retired while it is unreachable, and returns with its old glusterd, bricks and mounts. They would form a second volume with
// old files, whose writes other clients never see.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { carryOut, type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

const volumes = [
  { name: 'copies', shape: 'replica 3', slot: '/bricks/b1' },
  { name: 'judged', shape: 'arbiter', slot: '/bricks/b2' },
  { name: 'coded', shape: 'disperse 2+1', slot: '/bricks/b3' },
] as const;
const names = volumes.map(({ name }) => name);

/** Runs `script` for each file, with the volume in $v and the number of the file in $i. */
const forFiles = (script: string) =>
  `for v in ${names.join(' ')}; do for i in $(seq 5); do ${script}; done; done`;
const mountAll = (from: string, at: string) =>
  `for v in ${names.join(' ')}; do mkdir -p ${at}/$v; mount -t glusterfs ${from}:/$v ${at}/$v; done`;
const lines = (text: string) => text.split('\n').filter(Boolean);
const succeeds = async (server: Server, script: string) =>
  (await server.run(['sh', '-c', script])).code === 0;
const refuses = (server: Server) => succeeds(server, 'nft list table inet mortar_retired');
const runsGluster = (server: Server) => succeeds(server, "pgrep -x 'gluster(d|fs|fsd)'");

for (const distribution of triedDistributions()) {
  describeLab(`a server on ${distribution} that is retired while it is unreachable`, () => {
    let mortar: MortarLab;
    let one: Server;
    let retired: Server;
    let client: Server;
    let others: Server[];
    /** The files whose synced writes have succeeded through old mounts. */
    const written: string[] = [];

    async function expectOneVolume(at: string): Promise<void> {
      for (const host of [mortar.lab.server(4), client]) {
        await host.sh(mountAll('gluster2', at));
        await expectIntact(async () => {
          expect(lines(await host.sh(forFiles(`cat ${at}/$v/file-$i`)))).toEqual(Array(15).fill('new'));
          for (const path of written) expect(await host.sh(`cat ${at}/${path}`)).toBe('late\n');
        });
      }
    }

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `returns-${distribution}`,
        distribution,
        servers: 5,
        clients: 1,
        slots: volumes.map(({ slot }) => slot),
        diskSizeBytes: 400 * 1024 ** 2,
      });
      [one, retired, client] = [mortar.lab.server(1), mortar.lab.server(3), mortar.lab.server(5)];
      others = mortar.lab.servers.filter((server) => server !== retired);
      for (const volume of volumes) await makeVolume([one, retired, mortar.lab.server(2)], volume);
      await one.sh(forFiles('echo old >/mnt/$v/file-$i'));
      await Promise.all([retired, client].map((host) => host.sh(mountAll('gluster3', '/mnt'))));
      for (const name of names) await untilReported(mortar, name, 3);
    });
    afterAll(() => mortar?.stop());

    test('is refused when it returns, so old mounts give errors or current files', async () => {
      retired.cutNetwork();
      // Its agent would end the old volume within seconds of the return.
      await retired.sh('systemctl stop mortar-agent');
      // Until then, a retirement would be planned for a server that runs.
      await mortar.until('its bricks to count as down', async () =>
        (await mortar.get('/v1/health')).findings.some(({ code }: { code: string }) => code === 'brick-down'),
      );
      await carryOut(mortar, '/v1/servers/gluster3/plans', { goal: 'retire' });
      await one.sh(forFiles('echo new | dd of=/mnt/$v/file-$i conv=fsync status=none'));
      for (const host of others) await mortar.until(`the rules of ${host.name}`, () => refuses(host));
      retired.healNetwork();
      await mortar.until('its return', () =>
        succeeds(retired, `timeout 2 bash -c ': </dev/tcp/${mortar.lab.hostAddress}/4222'`),
      );
      // Clients connect again every three seconds.
      await retired.sh('sleep 7');
      expect(await runsGluster(retired)).toBe(true);

      for (const host of [retired, client]) {
        const late = `$v/${host.name}-$i`;
        const write = `if echo late | dd of=/mnt/${late} conv=fsync status=none; then echo ${late}; fi`;
        const read = lines(await host.sh(forFiles('cat /mnt/$v/file-$i || echo error')));
        await expectIntact(async () => expect(read).not.toContain('old'));
        expect(read).toEqual(Array(15).fill(host === retired ? 'error' : 'new'));
        written.push(...lines(await host.sh(forFiles(write))));
      }
      expect(written).toHaveLength(15);
      expect(await succeeds(client, 'mkdir /run/old; mount -t glusterfs gluster3:/copies /run/old')).toBe(
        false,
      );
      await expectOneVolume('/run/first');
    });

    test('still reaches other services of the servers, from ports in the range of bricks', async () => {
      const serve = 'require("net").createServer((s) => s.end("hello")).listen(7481)';
      const call =
        'require("net").connect({ host: "gluster1", port: 7481, localPort: 50000 }).pipe(process.stdout)';
      await one.sh(`systemd-run --quiet /usr/lib/mortar/bin/node -e '${serve}'`);
      await mortar.until('the service', () => succeeds(one, "bash -c ': </dev/tcp/localhost/7481'"));
      expect(await retired.sh(`/usr/lib/mortar/bin/node -e '${call}'`)).toBe('hello');
    });

    test('is refused by a host that boots, before its agent has started', async () => {
      await client.sh(`mkdir /etc/systemd/system/mortar-privileged.service.d
        printf '[Service]\\nExecStartPre=/usr/sbin/nft list table inet mortar_retired\\n' >/etc/systemd/system/mortar-privileged.service.d/test.conf`);
      await client.reboot();
      await mortar.until('the agent', () => succeeds(client, 'systemctl is-active mortar-privileged'));
      expect(await refuses(client)).toBe(true);
    });

    test('stops glusterd, its bricks and its mounts as soon as its agent runs, and is no longer refused', async () => {
      await retired.sh('systemctl start mortar-agent');
      for (const host of others)
        await mortar.until(`the end of the rules of ${host.name}`, async () => !(await refuses(host)));
      expect(await runsGluster(retired)).toBe(false);
      const writes = forFiles('if touch /mnt/$v/local-$i; then echo $v; fi');
      expect(await retired.sh(writes)).toBe('');

      await retired.reboot();
      expect(await succeeds(retired, 'systemctl is-enabled glusterd')).toBe(false);
      expect(await retired.sh(writes)).toBe('');
      await retired.sh('systemctl start glusterd');
      expect(await retired.sh('gluster volume list 2>&1')).toContain('No volumes');
      await expectOneVolume('/run/second');
    });
  });
}
