// Volumes are created over the files of one brick, and others are written to a brick later. None leaves the volume unless it is named.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeTree } from '../machinery/clients/saved-copies.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import {
  bricksOf,
  createVolume,
  dispersedVolume,
  expectAllRestored,
  type FileVolume,
  filePrelude,
  mountAgain,
  replicatedVolumes,
  untilShown,
} from './file-volumes.ts';
import { quickScan } from './quick-scan.ts';
import { runRepair } from './run-repair.ts';

const volumes = [...replicatedVolumes, dispersedVolume];

/** Half of the names belong on the other subvolume. */
const existing = `mkdir -p img/old junk; for n in 1 2 3 4; do echo top$n >top$n; echo $n >img/$n; done
  fill large 9M >img/old/large; ln img/1 img/old/linked; ln -s ../top1 img/out; echo junk >junk/1; echo junk >junk/2
  own top1 img img/2 junk/1`;
const adopted = ['img', 'top1', 'top2', 'top3', 'top4'];

/** An arbiter cannot serve its files. */
const serverOf = ({ name }: FileVolume): number => (name === 'judged' ? 3 : 1);

for (const distribution of triedDistributions()) {
  describeLab(`only copies on ${distribution}`, () => {
    let mortar: MortarLab;
    /** By `VOLUME/PATH`. */
    const written = new Map<string, string>();
    const previews = new Map<string, string>();
    const on = (server: number, script: string): Promise<string> =>
      mortar.lab.server(server).sh(`${filePrelude}\n${script}`);

    async function note(volume: FileVolume, paths: readonly string[]): Promise<void> {
      const server = mortar.lab.server(serverOf(volume));
      for (const path of paths)
        written.set(`${volume.name}/${path}`, await describeTree(server, `${bricksOf(volume)[0]}/${path}`));
    }

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `only-${distribution}`,
        distribution,
        servers: 3,
        slots: ['/bricks/b1'],
        agentLines: quickScan,
      });
      for (const volume of volumes) {
        const [brick] = bricksOf(volume);
        await on(serverOf(volume), `mkdir ${brick}; cd ${brick}; ${existing}`);
        await createVolume(mortar, volume);
        // Its name must belong on the first subvolume, and no client may look up the others.
        await on(
          1,
          `${mountAgain(volume)}; mkdir d; n=0; until [ -e ${brick}/d/$n ]; do rm -f d/$n; n=$((n + 1)); echo good >d/$n; done; mv d/$n d/edited; cd /; umount /mnt/${volume.name}`,
        );
        await on(serverOf(volume), `cd ${brick}/d; echo mine >new; own new; mv new edited`);
        await note(volume, [...adopted, 'junk', 'd/edited']);
      }
    }, 600_000);
    afterAll(() => mortar?.stop());

    test('are repaired', async () => {
      await Promise.all(
        volumes.map(async (volume) => {
          const words = [
            'brick-tampered',
            `gluster${serverOf(volume)}:${bricksOf(volume)[0]}`,
            '--discard',
            'junk',
          ];
          await untilShown(
            mortar,
            words,
            (text) => /bring 5 files/.test(text) && /delete 3 files/.test(text),
          );
          previews.set(volume.name, await runRepair(mortar, words));
        }),
      );
    }, 600_000);

    test('what was deleted can be restored', async () => {
      const wanted = volumes.flatMap((volume) => ['junk', 'd/edited'].map((path) => ({ volume, path })));
      await expectAllRestored(mortar, wanted, (name) => written.get(name));
    }, 600_000);

    describe.each(volumes)('on $name, with $shape', (volume) => {
      const { name } = volume;

      test('the preview tells what comes, stays and goes', () => {
        const preview = previews.get(name);
        expect(preview).toMatch(/img +foreign +\d+ B in 7 files +only copy: bring into the volume/);
        expect(preview).toMatch(/d\/edited +foreign +5 B +save, and replace/);
        expect(preview).toContain('/junk leaves the volume with 2 files');
      });

      test('the other bricks serve the files', async () => {
        const number = serverOf(volume);
        await on(number, `kill $(cat /run/gluster/vols/${name}/gluster${number}-*-a.pid); sleep 1`);
        // Two replicas have no quorum without their first brick.
        if (volume.servers.length === 2) await on(2, `gluster volume set ${name} cluster.quorum-type none`);
        await on(2, mountAgain(volume));
        await expectIntact(async () => {
          expect(await on(2, `cd /mnt/${name}; ls -A -I '*.restored-*' | xargs; cat d/edited`)).toBe(
            `d ${adopted.join(' ')}\ngood\n`,
          );
          for (const path of adopted)
            expect(await describeTree(mortar.lab.server(2), `/mnt/${name}/${path}`)).toBe(
              written.get(`${name}/${path}`),
            );
        });
      });
    });
  });
}
