// A frozen filesystem stops clients and a rebalance of GlusterFS, while GlusterFS shows its brick as online. Mortar must name the disk as the cause.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { whileFrozen } from '../machinery/faults/freeze-filesystem.ts';
import { slowMoves } from '../machinery/faults/kill-move.ts';
import { followRemedy, readHealth } from '../machinery/operator/follow-remedy.ts';
import { codeUnder } from '../machinery/operator/read-guide.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, planLimitMs, startMortarLab, untilReported } from '../mortar.ts';

const disk = 'gluster1:/bricks/b2';
const findingLimitMs = 300_000;

for (const distribution of triedDistributions()) {
  describeLab(`a hanging volume on ${distribution}`, () => {
    let mortar: MortarLab;

    beforeAll(async () => {
      mortar = await startMortarLab({ name: `hang-${distribution}`, distribution, servers: 1 });
    });
    afterAll(() => mortar?.stop());

    test('a rebalance waits for a frozen disk, and ends after the remedy', async () => {
      const server = mortar.lab.server(1);
      await server.sh(`gluster volume create films gluster1:/bricks/b1/films
        gluster volume set films ${slowMoves} storage.health-check-interval 2; gluster volume start films
        mkdir /mnt/films /run/films; mount -t glusterfs localhost:/films /mnt/films
        head -c 60M /dev/urandom | split -b 1M - /run/films/; cp -r /run/films /mnt/films/d
        gluster volume add-brick films ${disk}/films`);
      await untilReported(mortar, 'films', 2);
      await server.sh(
        'gluster volume set films cluster.lookup-optimize off; gluster volume rebalance films start force',
      );
      await server.sh('until find /bricks/b2/films/d -type f 2>&1 | grep -q ^/; do sleep 0.05; done');

      await whileFrozen(server, '/bricks/b2', async () => {
        const lines = await mortar.until(
          'the disk and its consequences to be named',
          async () => {
            const { firstLine, findings } = await readHealth(mortar);
            const own = findings.get(`disk-not-answering ${disk}`) ?? [];
            return firstLine.startsWith('CRITICAL') && own.join().includes('makes no progress') && own;
          },
          findingLimitMs,
        );
        expect(lines[0]).toBe(`writes to the filesystem ${disk} hang, which blocks the clients of films`);
        expect((await mortar.get('/v1/findings?code=disk-not-answering')).items).toHaveLength(1);
        expect(await server.sh(codeUnder('recovery.md', 'A rebalance that waits'))).toMatch(/^ *\d+ S/m);
        const pid = await server.sh('cat /run/gluster/vols/films/*b2*.pid');
        expect(lines.join(' ')).toContain(`(PID ${pid.trim()})`);
        await followRemedy(mortar, disk, lines);
        const isDone = async () =>
          (await server.sh('gluster volume rebalance films status')).includes('completed');
        await mortar.until('the rebalance to end', isDone, planLimitMs);
      });

      await mortar.until('all to be well', async () =>
        (await readHealth(mortar)).firstLine.startsWith('OK '),
      );
      await expectIntact(() => server.sh('diff -r /run/films /mnt/films/d'));
    });
  });
}
