// Quotas that were set by hand, and two faults of GlusterFS: a heal brings removed limits back, and the quota daemon of version 11 fails
// with a second volume.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { readHealth } from '../machinery/operator/follow-remedy.ts';
import { codeUnder } from '../machinery/operator/read-guide.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';
import { runRepair } from '../remedies/run-repair.ts';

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
      expect(await share('delete', 'photos', '--wait', '--yes')).toMatchObject({ code: 0 });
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

    test('quotas that were set by hand are listed as GlusterFS counts them, reported when full, and raised', async () => {
      const team = '/groups/the tëam';
      await sh(`cd /mnt/films; mkdir -p '.${team}' mail/new gone
        gluster volume quota films soft-timeout 0; gluster volume quota films hard-timeout 0
        gluster volume quota films limit-usage '${team}' ${limitBytes} 60%
        gluster volume quota films limit-usage /gone ${limitBytes}; rmdir gone
        gluster volume quota films limit-objects /mail 12`);
      const write = `dd if=/dev/zero of='/mnt/films${team}'/$n bs=128K count=2 conv=fsync`;
      const create = 'touch /mnt/films/mail/new/$n';
      for (const command of [write, create])
        expect(await sh(`for n in $(seq 80); do ${command} 2>&1 || break; done`)).toContain('quota exceeded');

      const ofGluster = async (list: string) => {
        const xml = await sh(`gluster volume quota films ${list} --xml`);
        return (tag: string) => Number(new RegExp(`<${tag}>(\\d+)`).exec(xml)?.[1]);
      };
      const [bytes, files] = [await ofGluster(`list '${team}'`), await ofGluster('list-objects /mail')];
      const expected = [
        { path: team, unit: 'bytes', limit: bytes('hard_limit'), used: bytes('used_space'), fullAt: null },
        {
          path: '/mail',
          unit: 'files',
          limit: files('hard_limit'),
          used: files('file_count') + files('dir_count'),
          fullAt: null,
        },
      ];
      const quotas = async () => (await mortar.get('/v1/volumes/films')).directoryQuotas;
      await expect.poll(quotas, { timeout: 90_000, interval: 1_000 }).toEqual(expected);
      const { stdout } = await runMortar(['volumes', 'films'], { url: mortar.url });
      expect(stdout).toMatch(/\/mail\s+12 files\s+12 files/);

      await runRepair(mortar, ['directory-quota-full', `films${team}`, '--size', '16MiB']);
      await runRepair(mortar, ['file-quota-full', 'films/mail', '--files', '100']);
      await sh(`n=more; ${write}; ${create}`);
      expect((await ofGluster(`list '${team}'`))('soft_limit_percent')).toBe(60);
      expect([await sizeOf(team), (await ofGluster('list-objects /mail'))('hard_limit')]).toEqual([
        2 * limitBytes,
        100,
      ]);
    }, 400_000);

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
