// Space that `du` does not show must not cause an expansion: XFS preallocation, and deleted files that are still open.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { makeVolume, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { type MortarLab, planLimitMs, startMortarLab, untilReported } from '../mortar.ts';

describeLab('a volume that only looks half full', () => {
  let mortar: MortarLab;
  const sh = (script: string) => mortar.lab.server(1).sh(script);
  const plans = async () => (await mortar.get('/v1/plans')).items;
  const untilJournaled = (words: string) =>
    mortar.until(words, async () => JSON.stringify(await mortar.get('/v1/journal')).includes(words));
  const freeShare = async () => {
    const { freeBytes, sizeBytes } = await spaceOf(mortar.lab.server(1), '/bricks/b1');
    return freeBytes / sizeBytes;
  };

  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'hidden-space', servers: 1, diskSizeBytes: 400 * 1024 ** 2 });
    await makeVolume(mortar.lab.servers, { name: 'films', shape: 'distribute', slot: '/bricks/b1' });
    await untilReported(mortar, 'films', 1);
    await mortar.send('PATCH', '/v1/volumes/films/policy', { mode: 'off' });
  });
  afterAll(() => mortar?.stop());

  test('gets its preallocated space back instead of new bricks', async () => {
    await sh(`cd /mnt/films; mkdir logs
      for bytes in 4M 64K 64K 64K; do for n in $(seq 25); do head -c $bytes /dev/urandom >>logs/$n; done; done; md5sum logs/* >~/sums`);
    expect(await freeShare()).toBeLessThan(0.5);
    await mortar.send('PUT', '/v1/volumes/films/policy', eagerPolicy(2));
    await untilJournaled('reclaimed the space that XFS had preallocated on /bricks/b1');
    expect(await freeShare()).toBeGreaterThan(0.55);
    expect(await plans()).toEqual([]);
    await expectIntact(() => sh('cd /bricks/b1/films-1; md5sum -c ~/sums'));
  });

  test('names a deleted file that is open, and is expanded without harm to it', async () => {
    await sh(`systemd-run --unit holder sh -ec 'exec 3>/mnt/films/tmp; head -c 8M /dev/zero >&3; rm /mnt/films/tmp
        touch /var/tmp/deleted; while sleep 0.2; do dd status=none conv=fsync if=/etc/hostname >&3; done'
      until [ -e /var/tmp/deleted ]; do sleep 0.1; done; fallocate -l 100M /mnt/films/large`);
    await mortar.until('the expansion', async () => (await plans())[0]?.status === 'done', planLimitMs);
    const { items } = await mortar.get('/v1/findings?code=deleted-open-files');
    expect(items).toMatchObject([
      { sentence: expect.stringMatching(/1 deleted file \(\d.* MiB\) that clients/) },
    ]);
    await expectIntact(() => sh('sleep 4; systemctl is-active holder'));
    const before = await freeShare();
    await sh('systemctl stop holder');
    await expect.poll(freeShare, { timeout: 20_000 }).toBeGreaterThan(before + 0.005);
  });
});
