// Follows the guide's repairs for changes that one brick lost in a power cut, without Mortar. What is lost depends on when XFS writes its
// log, so the number of missing files is only printed.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab } from './describe-lab.ts';
import { createLab } from './lab.ts';
import { lookUpFilesOf } from './missing-copies.ts';
import { syncDisks } from './power-cut.ts';
import { codeUnder } from './read-guide.ts';
import { triedDistributions } from './tried-distributions.ts';
import { makeVolume } from './volume.ts';

const slot = '/bricks/b1';
const newFiles = ['new closed', 'new continued'];
/** The repairs are repeated, because a self-heal daemon may not have reached the failed brick yet. */
const patiently = { timeout: 120_000, interval: 1_000 };

for (const distribution of triedDistributions()) {
  describeLab(`a power failure after unsynced changes on ${distribution}`, () => {
    const lab = createLab({ name: `copies-${distribution}`, distribution, servers: 3, disks: 1 });
    const inBoth = (script: string) =>
      lab.server(1).sh(`for volume in films archive; do cd /mnt/$volume; ${script}; done`);
    const onFailedBrick = (volume: string, script: string) =>
      lab.server(3).sh(`cd ${slot}/${volume}-1/data; ${script}`);
    const healedBricks = async (volume: string) =>
      (await lab.server(1).sh(`gluster volume heal ${volume} info`)).match(/entries: 0$/gm)?.length;

    beforeAll(async () => {
      await lab.start();
      await Promise.all(lab.servers.map((server) => server.formatDisk(1, slot)));
      await lab.startGluster();
      await lab.formPool();
      await makeVolume(lab.servers, { name: 'films', shape: 'replica 3', slot });
      await makeVolume(lab.servers, { name: 'archive', shape: 'disperse 2+1', slot });
      await inBoth('gluster volume set $volume network.ping-timeout 5');
      await inBoth('mkdir data; echo old >data/changed; echo old >data/deleted');
      await lab.server(3).sh(syncDisks);
      await inBoth(`cd data; rm deleted; echo one | tee changed '${newFiles.join("' '")}'; sleep 1`);
      await lab.server(3).powerCut();
      await inBoth(`echo two >>'data/new continued'`);
      await lab.server(3).boot();
      await inBoth('until gluster volume heal $volume; do sleep 1; done');
    });
    afterAll(() => lab.stop());

    test('lookups restore the new files of a replicated volume, and end its heal', async () => {
      const before = await onFailedBrick('films', 'ls');
      const missing = newFiles.filter((name) => !before.includes(name));
      process.stderr.write(`${distribution}: ${missing.length} of ${newFiles.length} copies were missing\n`);
      const repair = () => lab.server(1).sh(lookUpFilesOf(`${slot}/films-1`));
      await expect.poll(() => repair().then(() => healedBricks('films')), patiently).toBe(3);
      for (const name of missing)
        expect(await onFailedBrick('films', `cat '${name}'`)).toBe(
          await lab.server(1).sh(`cat '${slot}/films-1/data/${name}'`),
        );
    });

    test('a full heal restores all changes of a dispersed volume', async () => {
      const versions = 'getfattr -e hex -n trusted.ec.version *';
      await expect
        .poll(async () => {
          await lab.server(1).sh(codeUnder('missing-copies.md', 'Dispersed volumes'));
          const intact = await lab.server(1).sh(`cd ${slot}/archive-1/data; ${versions}`);
          return intact === (await onFailedBrick('archive', versions));
        }, patiently)
        .toBe(true);
      expect(await onFailedBrick('archive', 'ls')).toBe(`changed\n${newFiles.join('\n')}\n`);
    });
  });
}
