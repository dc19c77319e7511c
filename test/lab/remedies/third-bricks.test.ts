// Gives replica 2 volumes arbiters or third copies with `mortar repair` while a client writes.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { whileWriting } from '../machinery/clients/while-writing.ts';
import { mountCommand } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { unmount } from '../machinery/servers/unmount.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { runRepair } from './run-repair.ts';
import { mebibyte } from './trouble.ts';

const listOld = `find . old -maxdepth 0 -printf '%m %U:%G\\n'; getfattr -n user.label .; find old -printf '%p %m %U:%G\\n' | sort
  find old -type f | sort | xargs md5sum`;

for (const distribution of triedDistributions()) {
  describeLab(`a replica 2 volume on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `third-${distribution}`,
        distribution,
        servers: 3,
        diskSizeBytes: 400 * mebibyte,
      });
    });
    afterAll(() => mortar?.stop());

    test.each([
      { add: 'arbiter', disks: ['b1', 'b2'], shape: '2 x (2 + 1) = 6' },
      { add: 'copy', disks: ['b1'], shape: '1 x 3 = 3' },
    ])('becomes $shape, and then survives the loss of a server', async ({ add, disks, shape }) => {
      const [one, two, three] = [mortar.lab.server(1), mortar.lab.server(2), mortar.lab.server(3)];
      const name = `with-${add}`;
      const mountPoint = `/mnt/${name}`;
      const bricks = disks.flatMap((disk) => [one, two].map(({ host }) => `${host}:/bricks/${disk}/${name}`));
      await one.sh(`gluster --mode=script volume create ${name} replica 2 ${bricks.join(' ')}`);
      await one.sh(`gluster volume start ${name}`);
      const before =
        await one.sh(`mkdir ${mountPoint}; ${mountCommand(one, name, mountPoint)}; cd ${mountPoint}
        mkdir -p old/deep; for n in $(seq 30); do head -c 50000 /dev/urandom >old/deep/$n; done
        chown -R 1234:56 .; chmod 2750 . old; setfattr -n user.label -v kept .; ${listOld}`);

      await whileWriting(one, mountPoint, async () => {
        await runRepair(mortar, ['two-copies', name, '--add', add]);
        // The plan is done only when the new bricks are healed.
        const sizes = await three.sh(`stat -c %s /bricks/*/${name}-*/old/deep/*`);
        expect(sizes).toBe((add === 'arbiter' ? '0\n' : '50000\n').repeat(30));
      });

      expect(await one.sh(`gluster volume info ${name}`)).toContain(shape);
      await one.sh(`${unmount(mountPoint)}; kill -9 $(cat /run/gluster/vols/${name}/*.pid)
        ${mountCommand(two, name, mountPoint)}; echo new >${mountPoint}/new`);
      await expectIntact(async () => expect(await one.sh(`cd ${mountPoint}; ${listOld}`)).toBe(before));
    });
  });
}
