// Follows the guide's repairs for changes that one brick lost in a power cut. What is lost depends on when XFS writes its
// log, so the number of missing files is only printed.
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { syncDisks } from '../machinery/faults/power-cut.ts';
import type { Lab } from '../machinery/lab.ts';
import { lookupScript } from '../machinery/operator/missing-copies.ts';
import { codeUnder } from '../machinery/operator/read-guide.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { withRetries } from '../machinery/wait.ts';
import { carryOut, type MortarLab, startMortarLab } from '../mortar.ts';

const slot = '/bricks/b1';
const newFiles = ['new closed', 'new continued'];
/** The repairs are repeated, because a self-heal daemon may not have reached the failed brick yet. */
const patiently = { timeout: 120_000, interval: 1_000 };

for (const distribution of triedDistributions()) {
  describeLab(`a power failure after unsynced changes on ${distribution}`, () => {
    let mortar: MortarLab;
    let lab: Lab;
    const inBoth = (script: string) =>
      lab.server(1).sh(`for volume in films archive; do export volume; cd /mnt/$volume; ${script}; done`);
    const onFailedBrick = (volume: string, script: string) =>
      lab.server(3).sh(`cd ${slot}/${volume}-1/data; ${script}`);
    const countHealedBricks = async (volume: string) =>
      (await lab.server(1).sh(`gluster volume heal ${volume} info`)).match(/entries: 0$/gm)?.length;

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `copies-${distribution}`,
        distribution,
        servers: 3,
        diskSizeBytes: 400 * 1024 ** 2,
      });
      lab = mortar.lab;
      await makeVolume(lab.servers, { name: 'films', shape: 'replica 3', slot });
      await makeVolume(lab.servers, { name: 'archive', shape: 'disperse 2+1', slot });
      await inBoth('gluster volume set $volume network.ping-timeout 5');
      await inBoth('mkdir data; echo old and longer >data/changed; echo old >data/deleted');
      await lab.server(3).sh(syncDisks);
      await inBoth(`cd data; rm deleted; echo one | tee changed '${newFiles.join("' '")}'; sleep 1`);
      await lab.server(3).powerCut();
      await inBoth(`echo two >>'data/new continued'`);
      await lab.server(3).boot();
      await inBoth(withRetries('gluster volume heal $volume'));
    });
    afterAll(() => mortar?.stop());

    test('lookups restore the new files of a replicated volume, and end its heal', async () => {
      const before = await onFailedBrick('films', 'ls');
      const missing = newFiles.filter((name) => !before.includes(name));
      process.stderr.write(`${distribution}: ${missing.length} of ${newFiles.length} copies were missing\n`);
      const heal = async () => {
        await lab.server(1).sh(lookupScript(`${slot}/films-1/`));
        expect(await countHealedBricks('films')).toBe(3);
      };
      await vi.waitFor(heal, patiently);
      await expectIntact(() =>
        vi.waitFor(async () => {
          await heal();
          expect(await onFailedBrick('films', "cat 'new continued'")).toBe('one\ntwo\n');
          // If XFS has kept the name without the data, lookups do not help.
          if (missing.includes('new closed'))
            expect(await onFailedBrick('films', "cat 'new closed'")).toBe('one\n');
        }, patiently),
      );
    });

    test('a full heal restores all changes of a dispersed volume', async () => {
      const versions = 'getfattr -e hex -n trusted.ec.version *';
      await vi.waitFor(async () => {
        await lab.server(1).sh(codeUnder('recovery.md', 'Dispersed volumes'));
        const intact = await lab.server(1).sh(`cd ${slot}/archive-1/data; ${versions}`);
        expect(await onFailedBrick('archive', versions)).toBe(intact);
        const logs = lab.servers.map((server) => server.sh('cat /var/log/glusterfs/glustershd.log'));
        expect((await Promise.all(logs)).join('')).toMatch(/starting full sweep.*finished full sweep/s);
      }, patiently);
      await expectIntact(async () =>
        expect(await onFailedBrick('archive', 'ls')).toBe(`changed\n${newFiles.join('\n')}\n`),
      );
    });

    test('replacing the failed brick of a replicated volume keeps the changes', async () => {
      await lab.server(1).sh(codeUnder('recovery.md', 'Replicated volumes'));
      const brick = { host: 'gluster3', path: `${slot}/films-1` };
      const plan = await carryOut(mortar, '/v1/volumes/films/plans', { goal: 'replace-brick', brick });
      expect(plan).toMatchObject({ status: 'done' });
      const { items } = await mortar.get('/v1/bricks?volume=films');
      for (const [index, server] of lab.servers.entries())
        await expectIntact(async () =>
          expect(await server.sh(`cd ${items[index].path}/data; grep -H . changed new*`)).toBe(
            'changed:one\nnew closed:one\nnew continued:one\nnew continued:two\n',
          ),
        );
    });
  });
}
