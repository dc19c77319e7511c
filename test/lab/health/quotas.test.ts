// Two faults of GlusterFS: a heal brings removed limits back, and the quota daemon of version 11 fails with a second volume.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { readHealth } from '../machinery/operator/follow-remedy.ts';
import { codeUnder } from '../machinery/operator/read-guide.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

const limitBytes = 8 * 1024 ** 2;

for (const distribution of triedDistributions()) {
  describeLab(`quotas on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = (script: string) => mortar.lab.server(1).sh(script);
    const share = (...words: string[]) => runMortar(['share', ...words], { url: mortar.url });
    const create = (name: string, volume: string) =>
      share('create', name, '--volume', volume, '--size', '8MiB');
    const sizeOf = async (path: string) =>
      (await spaceOf(mortar.lab.server(1), `/mnt/films${path}`)).sizeBytes;

    beforeAll(async () => {
      mortar = await startMortarLab({ name: `quotas-${distribution}`, distribution, servers: 1 });
      await sh(`gluster --mode=script volume create films replica 2 gluster1:/bricks/b1/f1 gluster1:/bricks/b2/f1 force
        gluster volume create music gluster1:/bricks/b1/music; gluster volume start music
        gluster volume start films; mkdir /mnt/films; mount -t glusterfs localhost:/films /mnt/films`);
      await untilReported(mortar, 'films', 2);
      await untilReported(mortar, 'music', 1);
      expect(await create('photos', 'films')).toMatchObject({ code: 0 });
    });
    afterAll(() => mortar?.stop());

    test('a replacement brings back a limit that was removed by hand, but not that of a deleted share', async () => {
      await sh(`mkdir /mnt/films/old; gluster volume quota films limit-usage /old ${limitBytes}
        gluster --mode=script volume add-brick films gluster1:/bricks/b1/f2 gluster1:/bricks/b2/f2 force`);
      const untilOn = (brick: string, name: string) =>
        mortar.until(`${name} on ${brick}`, () =>
          sh(`ls -lR /mnt/films; cd ${brick}; getfattr -n trusted.glusterfs.quota.${name} old shares/photos`),
        );
      await untilOn('/bricks/b1/f2', 'limit-set');
      await untilReported(mortar, 'films', 4);
      expect(await share('delete', 'photos', '--wait')).toMatchObject({ code: 0 });
      await sh('gluster volume quota films remove /old');
      for (const slot of ['/bricks/b1', '/bricks/b2']) {
        await sh(`gluster volume replace-brick films gluster1:${slot}/f2 gluster1:${slot}/f3 commit force`);
        await untilOn(`${slot}/f3`, 'limit-set.1');
      }
      await mortar.until('the old limit', async () => (await sizeOf('/old')) === limitBytes);
      expect(await sizeOf('/shares/photos')).toBeGreaterThan(limitBytes);

      await sh(codeUnder('recovery.md', 'A limit that comes back'));
      await mortar.until('its end', async () => (await sizeOf('/old')) > limitBytes);
    });

    if (distribution === 'bookworm') {
      test('a second volume can have shares', async () => {
        expect(await create('songs', 'music')).toMatchObject({ code: 0 });
      });
      return;
    }

    test('a second volume gets no share, and quotas that were turned on by hand are reported', async () => {
      expect((await create('songs', 'music')).stderr).toContain(
        'music cannot have shares while films has shares or quotas',
      );
      const isReported = async () => (await readHealth(mortar)).findings.has('quotas-unsafe servers');
      await sh('gluster volume quota music enable');
      await mortar.until('the finding', isReported);
      await sh(`gluster --mode=script volume quota music disable
        ${codeUnder('recovery.md', 'Quotas on several volumes')}`);
      await mortar.until('its end', async () => !(await isReported()));
      expect(await create('songs', 'films')).toMatchObject({ code: 0 });
      expect(await sizeOf('/shares/songs')).toBe(limitBytes);
    });
  });
}
