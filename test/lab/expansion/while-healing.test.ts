// An expansion does not wait for pending heals, which may need the new space. They end completely afterwards.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume, mountCommand } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { carryOut, type MortarLab, startMortarLab } from '../mortar.ts';

const volumes = [
  { name: 'judged', shape: 'arbiter', slot: '/bricks/b1' },
  { name: 'parts', shape: 'disperse 2+1', slot: '/bricks/b2' },
] as const;

const listing = `find . -mindepth 1 -printf '%p %U:%G %m\\n' | sort; find . -type f -exec md5sum {} + | sort`;

for (const distribution of triedDistributions()) {
  describeLab(`expansions with pending heals on ${distribution}`, () => {
    let mortar: MortarLab;
    const on = (server: number, script: string) =>
      mortar.lab.server(server).sh(script, { timeoutMs: 180_000 });

    beforeAll(async () => {
      const slots = [1, 2, 3, 4].map((number) => `/bricks/b${number}`);
      mortar = await startMortarLab({ name: `behind-${distribution}`, distribution, servers: 3, slots });
    });
    afterAll(() => mortar?.stop());

    test.for(volumes)('leave every file of $shape whole', async (volume) => {
      const { name, slot } = volume;
      const process = `'[b]rick-name ${slot}/${name}-1 '`;
      const stopBrick = `pkill -f ${process}; while pgrep -f ${process}; do sleep 0.2; done`;
      const start = `gluster volume start ${name} force; sleep 5`;
      const countPending = async () => {
        const count = `find /bricks/*/${name}-*/.glusterfs/indices/xattrop -type f ! -name 'xattrop*' | wc -l`;
        return Math.max(...(await Promise.all([1, 2, 3].map((server) => on(server, count)))).map(Number));
      };
      await makeVolume(mortar.lab.servers, volume);
      await on(2, stopBrick);
      await on(
        1,
        `mkdir /var/tmp/${name}; cd /var/tmp/${name}
        for top in $(seq 20); do
          install -d -m 750 -o $top $top/inner; for file in $(seq 10); do seq $top $((file * 99)) >$top/inner/$file; done
        done
        cp -a * /mnt/${name}; sleep 2; umount /mnt/${name}
        gluster volume heal ${name} disable; ${start}`,
      );
      expect(await countPending()).toBeGreaterThan(200);

      await carryOut(mortar, `/v1/volumes/${name}/plans`, { goal: 'grow' });
      expect(await countPending()).toBeGreaterThan(100);

      await on(1, `gluster volume heal ${name} enable; sleep 3`);
      await mortar.until(
        'the heals',
        async () => (await on(1, `gluster volume heal ${name}; sleep 3`)) && (await countPending()) === 0,
        180_000,
      );
      // The healed brick must serve the data.
      await on(1, stopBrick);
      const mount = mountCommand(mortar.lab.server(1), name, `/mnt/${name}`);
      const wanted = await on(1, `cd /var/tmp/${name}; ${listing}`);
      await expectIntact(async () =>
        expect(await on(1, `${mount}; cd /mnt/${name}; ${listing}`)).toBe(wanted),
      );
      await on(1, start);
    });
  });
}
