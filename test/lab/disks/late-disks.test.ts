// Disks that are missing at the boot of real servers with systemd 252. Containers have no device units, so systemd gives up on them at once.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

const unit = 'bricks-b1.mount';
const mark = '# Written by Mortar, which formats this disk as a slot for bricks.';
const hidingUnit = `[Service]
ExecStartPre=/bin/sh -c 'cp -a /dev/vdb /run; umount /dev/vdb; rm /dev/vdb'
`;

describeLab('late disks', () => {
  let mortar: MortarLab;
  let servers: [Server, Server];
  beforeAll(async () => {
    mortar = await startMortarLab({
      name: 'late-disks',
      distribution: 'bookworm',
      servers: 2,
      slots: ['/bricks/b1'],
    });
    servers = [mortar.lab.server(1), mortar.lab.server(2)];
    await servers[0].sh(`gluster --mode=script volume create films replica 2 gluster1:/bricks/b1/films gluster2:/bricks/b1/films
      gluster volume start films`);
    await untilReported(mortar, 'films', 2);
  });
  afterAll(() => mortar?.stop());

  const succeeds = async (server: Server, script: string): Promise<boolean> =>
    (await server.run(['sh', '-c', script])).code === 0;
  const until = (server: Server, script: string): Promise<unknown> =>
    mortar.until(script, () => succeeds(server, script), 90_000);
  const untilBricks = (count: number): Promise<unknown> =>
    until(servers[0], `[ $(gluster volume status films | grep -c '^Brick.* Y ') = ${count} ]`);
  const plugIn = (server: Server): Promise<string> => server.sh('cp -a /run/vdb /dev; sh /etc/lab-disks');

  async function bootWithoutDisk(server: Server): Promise<void> {
    await server.writeFile('/etc/systemd/system/lab-disks.service.d/late.conf', hidingUnit);
    await server.sh('systemctl enable glusterd; sync -f /bricks/b1');
    await server.reboot();
    expect(await succeeds(server, 'mountpoint /bricks/b1')).toBe(false);
  }

  test('the unit of an earlier version learns to wait, and its disk stays mounted', async () => {
    for (const server of servers) {
      const state = `systemctl show -p ActiveState,ActiveEnterTimestampMonotonic ${unit}; pgrep -x glusterfsd`;
      const before = await server.sh(state);
      await server.sh(`sed -i '1i ${mark}' /etc/systemd/system/${unit}; systemctl restart mortar-privileged`);
      await until(server, `systemctl show -p Wants ${unit} | grep 'dev-disk-by.*device'`);
      expect(await server.sh(`systemctl daemon-reload; ${state}`)).toBe(before);
    }
  });

  test('disks that appear on all servers at once are mounted, and their bricks started', async () => {
    await Promise.all(servers.map(bootWithoutDisk));
    await until(servers[0], `[ $(gluster volume status films | grep -c '^Brick.* N ') = 2 ]`);
    await Promise.all(servers.map(plugIn));
    await untilBricks(2);
    expect(
      await servers[0].sh(
        'mount -t glusterfs gluster1:/films /mnt; echo back >/mnt/file; cat /bricks/b1/films/file',
      ),
    ).toBe('back\n');
  });

  test('a brick that an operator has stopped on another server stays down', async () => {
    const [first, second] = servers;
    // An agent may not have seen yet that the other one has started its brick.
    for (const server of servers) await server.sh('systemctl restart mortar-privileged');
    await second.sh('kill $(cat /run/gluster/vols/films/*.pid)');
    await bootWithoutDisk(first);
    await until(first, `[ $(gluster volume status films | grep -c '^Brick.* N ') = 2 ]`);
    await plugIn(first);
    await until(
      first,
      `journalctl -b -u mortar-privileged | grep 'would also start gluster2:/bricks/b1/films'`,
    );
    expect(await succeeds(second, 'pgrep -x glusterfsd')).toBe(false);
    await second.sh('systemctl restart glusterd');
    await untilBricks(2);
  });
});
