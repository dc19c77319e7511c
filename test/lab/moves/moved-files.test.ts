// What a power failure does to files that GlusterFS has just moved, without Mortar. The warning of plans and the guide's advice rest on this.
// Without `wsync`, a loss depends on when XFS writes its log, so the number of such files is only printed.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { syncDisks } from '../machinery/faults/power-cut.ts';
import { createLab } from '../machinery/lab.ts';
import { codeUnder } from '../machinery/operator/read-guide.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { withRetries } from '../machinery/wait.ts';

const files = 40;
const mountFilms = 'mount -t glusterfs gluster1:/films /mnt/films';

const numbersIn = (text: string): ReadonlySet<string> => new Set(text.match(/\d+/g));

for (const distribution of triedDistributions()) {
  describeLab(`a power failure after a rebalance on ${distribution}`, () => {
    const lab = createLab({ name: `moved-${distribution}`, distribution, servers: 2, disks: 2 });
    beforeAll(async () => {
      await lab.start();
      await lab.server(1).formatDisk(1, '/old');
      await lab.server(2).formatDisk(1, '/plain');
      await lab.server(2).formatDisk(2, '/bricks/wsync');
      await lab.server(2).sh(codeUnder('risks.md', 'Protect moves against power failures'));
      await lab.server(2).sh('systemctl restart bricks-wsync.mount');
      await lab.startGluster();
      await lab.formPool();
    });
    afterAll(() => lab.stop());

    test('loses no file on a disk with the option wsync, and the log shows the lost ones of another disk', async () => {
      const [first, second] = [lab.server(1), lab.server(2)];
      await makeVolume([first], { name: 'films', shape: 'distribute', slot: '/old' });
      await first.sh(`for n in $(seq ${files}); do echo $n >/mnt/films/$n; done; umount /mnt/films
        gluster volume set films cluster.lookup-optimize off
        gluster volume add-brick films gluster2:/plain/films gluster2:/bricks/wsync/films`);
      await second.sh(syncDisks);
      await first.sh(`gluster volume rebalance films start force
        until [ "$(gluster volume rebalance films status | grep -c completed)" = 2 ]; do sleep 0.3; done`);
      expect(await second.sh('ls /bricks/wsync/films')).not.toBe('');
      const atRisk = numbersIn(await second.sh('ls /plain/films'));

      await second.powerCut();
      await second.boot();
      await first.sh(withRetries('[ "$(gluster volume status films | grep -c "^Brick .* Y ")" = 3 ]'));
      const lost = numbersIn(
        await first.sh(
          `${mountFilms}; for n in $(seq ${files}); do [ "$(cat /mnt/films/$n)" = $n ] || echo $n; done`,
        ),
      );
      await expectIntact(() => expect([...lost.difference(atRisk)]).toEqual([]));
      expect(numbersIn(await first.sh(codeUnder('recovery.md', 'Files lost in a move')))).toEqual(lost);
      process.stderr.write(
        `${distribution}: ${lost.size} of ${atRisk.size} moved files lost without wsync\n`,
      );
    });
  });
}
