// Replaces bricks on real servers while a client keeps writing: one whose disk is gone, and a running one that is moved. All written data
// must be there at the end. Also covers a volume that was rebalanced before, for which Gluster reports less data, which Mortar must cope
// with.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact, expectVerified } from '../machinery/clients/expect-intact.ts';
import { makeVolume, type Shape } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { distributions } from '../machinery/host/lab-record.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { carryOut, type MortarLab, startMortarLab, startPlan, writerProgram } from '../mortar.ts';
import { runRepair } from '../remedies/run-repair.ts';

const mebibyte = 1024 ** 2;

for (const distribution of distributions) {
  describeLab(`a brick on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `replace-${distribution}`,
        distribution,
        servers: 4,
        diskSizeBytes: 400 * mebibyte,
      });
    });
    afterAll(() => mortar?.stop());

    test('is replaced after its volume was expanded and rebalanced, which every server sees throughout', async () => {
      const { servers } = mortar.lab;
      const first = mortar.lab.server(1);
      const gluster = (words: string) => first.sh(`gluster --mode=script volume ${words}`);
      const list = `/root/${distribution}.jsonl`;
      const { mountPoint } = await makeVolume(servers, {
        name: 'grown',
        shape: 'replica 3',
        slot: '/bricks/b1',
      });
      await first.sh(`${writerProgram} write ${mountPoint} ${list} ${20 * mebibyte} 1e9`);
      const added = servers.slice(0, 3).map(({ name }) => `${name}:/bricks/b2/grown-1`);
      await gluster(`add-brick grown ${added.join(' ')}`);
      await gluster('rebalance grown start');
      await mortar.until('the rebalance to be over', async () => {
        const status = await gluster('rebalance grown status');
        // On a busy machine a server may lose the connection to its bricks for a moment.
        if (status.includes('failed')) await gluster('rebalance grown start');
        return status.includes('completed') && !status.includes('in progress');
      });
      // Missed writes are healed within ten minutes, or at once on request.
      await first.sh(
        `while gluster volume heal grown info summary | grep -Eq 'entries: [1-9]'; do gluster volume heal grown; sleep 1; done`,
      );

      // By default, a paused heal waits for a reminder or for ten minutes, and may do so at every level.
      await gluster('set grown cluster.heal-timeout 5');
      // The heal takes about a second for each level. After 10 s, Mortar requests it again.
      const deep = `${'d/'.repeat(15)}files`;
      await first.sh(
        `mkdir -p ${mountPoint}/${deep}; for n in $(seq 30); do echo new >${mountPoint}/${deep}/$n; done; sleep 1`,
      );
      // As after a power cut, one brick of the other subvolume has the old, longer content of some files.
      await mortar.lab.server(3).sh(`echo old and longer | tee /bricks/b2/grown-1/${deep}/*`);

      const lost: string[] = [];
      let isOver = false;
      const watching = (async () => {
        while (!isOver) {
          const seen = await mortar.get('/v1/servers');
          for (const { name, glusterVersion, peers } of seen.items)
            if (glusterVersion === null || peers?.connected !== 3)
              lost.push(`${name} ${JSON.stringify(peers)}`);
          const volumes = await mortar.get('/v1/volumes');
          if (!volumes.items.some(({ name }: { name: string }) => name === 'grown')) lost.push('grown');
          await new Promise((resolve) => setTimeout(resolve, 500));
        }
      })();
      const brick = { host: 'gluster3', path: '/bricks/b1/grown-1' };
      try {
        const plan = await carryOut(mortar, '/v1/volumes/grown/plans', { goal: 'replace-brick', brick });
        expect(plan).toMatchObject({ status: 'done' });
      } finally {
        isOver = true;
        await watching;
      }
      expect(lost).toEqual([]);
      expect(await first.sh(`sort -u /bricks/b2/grown-1/${deep}/*`)).toBe('new\n');
      expect(await mortar.lab.server(4).sh(`cd /bricks/*/grown*/${deep}; head *`)).toBe(
        await first.sh(`cd /bricks/b1/grown-1/${deep}; head *`),
      );

      await runRepair(mortar, ['get-state-fails', 'grown']);
      await expectVerified(first.sh(`${writerProgram} verify ${mountPoint} ${list}`));
      await first.sh(`umount -l ${mountPoint}`);
      await gluster('stop grown force');
      await gluster('delete grown');
    });

    // The expensive cases.
    if (!triedDistributions().includes(distribution)) return;
    test('that has the only current copy keeps it when its paused replacement is resumed', async () => {
      const first = mortar.lab.server(1);
      const gluster = (words: string) => first.sh(`gluster --mode=script volume ${words}`);
      const { mountPoint } = await makeVolume(mortar.lab.servers, {
        name: 'late',
        shape: 'replica 2',
        slot: '/bricks/b1',
      });
      const path = '/bricks/b1/late-1';
      await first.sh(`echo old >${mountPoint}/file`);
      await gluster('heal late disable');
      await gluster(`reset-brick late gluster2:${path} start`);
      const wanted = { goal: 'replace-brick', brick: { host: 'gluster2', path } };
      const plan = `/v1/plans/${await startPlan(mortar, '/v1/volumes/late/plans', wanted)}`;
      const { server, brick } = await mortar.until('the plan to ask for self-heal', async () => {
        const { progress, step } = (await mortar.get(plan)).steps.at(-1);
        return progress.message?.includes('heal late enable') ? step : null;
      });
      const holder = mortar.lab.servers.find(({ name }) => name === server)!;
      await mortar.send('POST', `${plan}/pause`, {});
      await gluster('heal late enable');
      await mortar.until('the heal', () =>
        holder.sh(`gluster volume heal late && grep old ${brick.path}/file`),
      );
      await gluster(`reset-brick late gluster1:${path} start`);
      await first.sh(`cd ${mountPoint}; echo new >next; mv next file`);
      await gluster('start late force');
      await mortar.send('POST', `${plan}/resume`, {});

      await mortar.until('the end of the plan', async () => (await mortar.get(plan)).status === 'done');
      expect(await gluster('heal late info')).not.toContain('split-brain');
      await expectIntact(async () =>
        expect(await first.sh(`cat ${path}/file; umount -l ${mountPoint}`)).toBe('new\n'),
      );
      await gluster('stop late force');
      await gluster('delete late');
    });

    test.each<{ what: string; shape: Shape; slot: string; isDead: boolean }>([
      { what: 'whose disk is gone', shape: 'replica 3', slot: '/bricks/b1', isDead: true },
      { what: 'whose disk is gone', shape: 'disperse 2+1', slot: '/bricks/b2', isDead: true },
      { what: 'that is moved', shape: 'replica 3', slot: '/bricks/b2', isDead: false },
    ])('$what of a $shape volume is replaced while it is written to', async ({ shape, slot, isDead }) => {
      const name = `${shape.replaceAll(/[^a-z0-9]+/g, '-')}-${isDead ? 'dead' : 'moved'}`;
      const [first, , third] = mortar.lab.servers;
      if (first === undefined || third === undefined) throw new Error('the lab has four servers');
      const { mountPoint } = await makeVolume(mortar.lab.servers, { name, shape, slot });
      const list = `/root/${name}.jsonl`;
      const write = (bytes: number, bytesPerSecond: number) =>
        first.sh(`${writerProgram} write ${mountPoint} ${list} ${bytes} ${bytesPerSecond}`);
      await write(20 * mebibyte, 1e9);
      const brick = { host: third.name, path: `${slot}/${name}-1` };
      if (isDead) {
        await third.sh(
          `kill -9 "$(cat /run/gluster/vols/${name}/${third.name}-${brick.path.slice(1).replaceAll('/', '-')}.pid)"; rm -rf ${brick.path}`,
        );
      }
      await mortar.until('the brick to be seen as it is', async () => {
        const { items } = await mortar.get(`/v1/bricks?volume=${name}`);
        return items.length === 3 && items[2].isUp === !isDead && items[0].pendingHeals !== null;
      });

      const during = write(15 * mebibyte, 2 * mebibyte);
      const plan = await carryOut(mortar, `/v1/volumes/${name}/plans`, { goal: 'replace-brick', brick });
      expect(JSON.parse(await during)).toMatchObject({ error: null });
      expect(plan).toMatchObject({ status: 'done', goal: 'replace-brick' });

      const { subvolumes } = await mortar.get(`/v1/volumes/${name}`);
      const [, , replaced] = subvolumes[0].bricks;
      expect(replaced).toMatchObject({ isUp: true });
      expect(`${replaced.host}:${replaced.path}`).not.toBe(`${brick.host}:${brick.path}`);
      // The new brick must serve with as few other bricks as the volume needs.
      const others = shape === 'disperse 2+1' ? [1] : [0, 1];
      for (const index of others) {
        const pid = `/run/gluster/vols/${name}/${mortar.lab.servers[index]?.name}-${slot.slice(1).replaceAll('/', '-')}-${name}-1.pid`;
        await mortar.lab.servers[index]?.sh(`kill -9 "$(cat ${pid})"`);
      }
      if (shape === 'replica 3')
        await first.sh(`gluster --mode=script volume set ${name} cluster.quorum-type none`);
      await expectVerified(
        first.sh(
          `umount -l ${mountPoint}; mount -t glusterfs ${first.name}:/${name} ${mountPoint}; ${writerProgram} verify ${mountPoint} ${list}`,
        ),
      );
      await first.sh(
        `umount -l ${mountPoint}; gluster --mode=script volume stop ${name} force; gluster --mode=script volume delete ${name}`,
      );
    });
  });
}
