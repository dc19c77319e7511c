// Disks with larger sectors would break the direct writes of virtual machines. The way out that the refusal names must keep them working.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab } from '../machinery/describe-lab.ts';
import { diskPath } from '../machinery/servers/disks.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { carryOut, type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

for (const distribution of triedDistributions()) {
  describeLab(`new disks with larger sectors on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({
        ...{ name: `sectors-${distribution}`, distribution, servers: 2 },
        ...{ slots: ['/bricks/b1'], blankSlots: ['/bricks/b2'] },
      });
    });
    afterAll(() => mortar?.stop());

    test('are used only without direct I/O, and not right after a restart of glusterd', async () => {
      const [first, second] = [mortar.lab.server(1), mortar.lab.server(2)];
      for (const server of [first, second]) await server.sh(`losetup --sector-size 4096 ${diskPath(2)}`);
      await first.sh(`gluster --mode=script volume create vms replica 2 gluster1:/bricks/b1/vms-1 gluster2:/bricks/b1/vms-1
        gluster volume set vms performance.strict-o-direct on; gluster volume start vms
        mkdir /mnt/vms; mount -t glusterfs gluster1:vms /mnt/vms`);
      await untilReported(mortar, 'vms', 2);
      await mortar.until('the refusal of both disks', async () => {
        const { body } = await mortar.send('POST', '/v1/volumes/vms/plans', { goal: 'grow' });
        const reasons: string[] = body.decision.candidates.map(({ reason }: { reason: string }) => reason);
        return reasons.filter((reason) => /sectors of 4096.*network.remote-dio=on/.test(reason)).length === 2;
      });

      await first.sh('gluster volume set vms network.remote-dio on');
      const restartedAt = Date.now();
      await second.sh('systemctl restart glusterd');
      await carryOut(mortar, '/v1/volumes/vms/plans', { goal: 'grow' });
      const addedAt = await first.sh(
        `date +%s%3N -ud "$(head -1 /var/log/glusterfs/bricks/bricks-b2-*.log | cut -c2-24)"`,
      );
      expect(Number(addedAt) - restartedAt).toBeGreaterThan(28_000);

      const countFailed = (name: string) =>
        first.sh(`for n in $(seq 20); do
          dd if=/dev/zero of=/mnt/vms/${name}$n bs=512 count=1 seek=1 oflag=direct conv=fsync 2>/dev/null || echo; done | wc -l`);
      expect(Number(await countFailed('buffered'))).toBe(0);
      await first.sh('gluster volume set vms network.remote-dio off');
      await expect
        .poll(async () => Number(await countFailed('direct')), { timeout: 20_000 })
        .toBeGreaterThan(0);
    });
  });
}
