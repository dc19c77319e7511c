// A file that is written continuously has a mark on every brick of a dispersed volume, healed or not. Mortar must tell the two apart. Each
// case has its own volume, so that their marks age at the same time.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { carryOut, type MortarLab, startMortarLab } from '../mortar.ts';

const writeOnceThenRead = `
import mmap, os, sys, time
file, block = os.open(sys.argv[1], os.O_RDWR | os.O_CREAT | os.O_DIRECT), mmap.mmap(-1, 4096)
os.write(file, block)
while os.preadv(file, [block], 0): time.sleep(0.2)`;

describeLab('a busy file on a dispersed volume', () => {
  let mortar: MortarLab;
  const sh = (script: string, server = 1) => mortar.lab.server(server).sh(script);
  const obstacles = async () => (await mortar.get('/v1/servers/gluster2/outage')).obstacles;

  /** Returns when the file has a mark on the third brick. */
  async function startWriting(name: string, slot: string): Promise<void> {
    await makeVolume(mortar.lab.servers, { name, shape: 'disperse 2+1', slot });
    await mortar.until('the mount to reach all bricks', () =>
      sh(`grep 'childs_up = 3' /mnt/${name}/.meta/graphs/active/*-disperse-0/private`),
    );
    // The client then keeps its lock even if the writer pauses on a busy machine.
    await sh(`gluster volume set ${name} disperse.eager-lock-timeout 30
      systemd-run -u write-${name} sh -c 'while echo line; do sleep 0.2; done | dd of=/mnt/${name}/log bs=5 oflag=sync'`);
    await mortar.until('the first write', () => sh(`find ${slot}/${name}-1/log -size +0 | grep .`, 3));
  }

  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'busy-dispersed', servers: 4 });
    await startWriting('moved', '/bricks/b1');
    // Reads keep the mark of a single write.
    await sh(`systemd-run -u read-moved python3 -c '${writeOnceThenRead}' /mnt/moved/table`);
    await startWriting('stale', '/bricks/b2');
    await sh('gluster volume heal stale disable; gluster volume set stale disperse.background-heals 0');
    await sh(
      'kill -9 $(cat /run/gluster/vols/stale/*stale-1.pid); sleep 3; gluster volume start stale force',
      3,
    );
  });
  afterAll(() => mortar?.stop());

  test('prevents a shutdown only until it is healed', async () => {
    await mortar.until('a lingering mark for each file on each brick', async () => {
      const { items } = await mortar.get('/v1/bricks');
      return (
        items
          .map((brick: { lingeringHeals: number }) => brick.lingeringHeals)
          .sort()
          .join('') === '111222'
      );
    });
    expect(await obstacles()).toContainEqual(expect.stringContaining('of stale has pending heals'));
    await sh('gluster volume heal stale enable');
    await mortar.until('the heal', async () => {
      const info = await sh('gluster volume heal stale; gluster volume heal stale info');
      return info.match(/entries: 0$/gm)?.length === 3;
    });
    await expect.poll(obstacles, { timeout: 150_000, interval: 500 }).toEqual([]);
    await sh('systemctl is-active write-stale; systemctl is-active read-moved; systemctl stop read-moved');
  });

  test('does not keep a replacement from ending', async () => {
    const brick = { host: 'gluster3', path: '/bricks/b1/moved-1' };
    await sh(`gluster --mode=script volume reset-brick moved gluster3:${brick.path} start`);
    const plan = await carryOut(mortar, '/v1/volumes/moved/plans', { goal: 'replace-brick', brick });
    expect(plan).toMatchObject({ status: 'done' });
    await sh('gluster --mode=script volume reset-brick moved gluster2:/bricks/b1/moved-1 start', 2);
    await expectIntact(async () =>
      expect(await sh('dd if=/mnt/moved/log iflag=direct bs=1M count=1 | sort -u')).toBe('line\n'),
    );
    await sh('systemctl is-active write-moved');
  });
});
