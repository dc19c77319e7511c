// Differences are planted on the bricks of gluster2. After the repair, clients and all bricks must have the right files, and the saved
// copies must give back what gluster2 had.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeTree, restoreSaved } from '../machinery/clients/saved-copies.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { createVolume, dispersedVolume, type FileVolume, mountAgain } from './file-volumes.ts';
import {
  awaitVerdict,
  expectEqualBricks,
  expectProvedEqual,
  mortarSays,
  triedVolumes,
  tryRepair,
} from './level-volume.ts';
import { plantingPrelude } from './plant-differences.ts';

const volumes = triedVolumes();

const files = `mkdir -p d/tree/deep; cd d; odd=$(printf 'odd\\377')
  for file in byte short missing owner linked triple only unwanted busy tree/1 tree/deep/2 $odd; do fill $file 20000 >$file; own $file; done
  ln linked second; ln -s byte link`;

for (const distribution of triedDistributions()) {
  describeLab(`differing copies on ${distribution}`, () => {
    let mortar: MortarLab;
    const on = (server: number, { name }: FileVolume, script: string): Promise<string> =>
      mortar.lab.server(server).sh(`${plantingPrelude(name)}\n${script}`, { timeoutMs: 300_000 });
    const seen = ({ name }: FileVolume, path: string): Promise<string> =>
      describeTree(mortar.lab.server(1), `/mnt/${name}/${path}`);

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `differ-${distribution}`,
        distribution,
        servers: 3,
        slots: ['/bricks/b1'],
      });
      for (const volume of volumes) await createVolume(mortar, volume);
    }, 600_000);
    afterAll(() => mortar?.stop());

    /** One at a time, because each is a plan. */
    let lastRestore: Promise<string> = Promise.resolve('');
    function restore(volume: string, path: string): Promise<string> {
      lastRestore = lastRestore.catch(() => '').then(() => restoreSaved(mortar, { volume, path }));
      return lastRestore;
    }

    async function plant(volume: FileVolume): Promise<void> {
      const { name, servers } = volume;
      await on(
        2,
        volume,
        `spoil d/byte X; spoil d/linked X; spoil d/triple X; spoil d/odd? X; truncate -s 4096 $(on d/short)
        chown 1:2 $(on d/owner); lose d/missing; lose d/link; lose d/tree`,
      );
      for (const server of servers.filter((number) => number !== 2))
        await on(server, volume, `lose d/unwanted; ${volume === dispersedVolume ? '' : 'lose d/only'}`);
      if (name === 'three') await on(3, volume, 'spoil d/triple Y');
      if (name === 'pair') await on(2, volume, 'spoil d/busy X');
      if (name === 'images') await on(2, volume, `spoil '.shard/*.2' X`);
    }

    async function repair(volume: FileVolume, ...options: string[]): Promise<string> {
      await awaitVerdict(mortar, volume);
      const { preview, ending, isDone } = await tryRepair(mortar, volume, options);
      expect(isDone, `${preview}\n${ending}`).toBe(true);
      return preview;
    }

    /** The plan names the program, repairs the other files, and fails. */
    async function repairBesideWriter(volume: FileVolume, options: string[]): Promise<void> {
      await on(
        2,
        volume,
        `${mountAgain(volume)}
        systemd-run --quiet --unit=hold sh -c 'exec 3<>/mnt/pair/d/busy; cat <&3 >/dev/null; sync /dev/fd/3; touch /run/held; exec sleep 900'
        until [ -e /run/held ]; do sleep 0.1; done`,
      );
      await awaitVerdict(mortar, volume);
      const { ending, isDone } = await tryRepair(mortar, volume, options);
      expect(ending).toMatch(/gluster2 \(sleep with PID \d+\) has d\/busy open/);
      expect(isDone).toBe(false);
      await on(2, volume, 'systemctl stop hold');
    }

    test.concurrent.for(volumes)(
      'are repaired on $name, and can be restored',
      { timeout: 840_000 },
      async (volume) => {
        const { name } = volume;
        const isDispersed = volume === dispersedVolume;
        await on(
          1,
          volume,
          `${mountAgain(volume)}; ${files}; ${name === 'images' ? 'fill disk 14M >vm.img; own vm.img' : ''}`,
        );
        const right = (await seen(volume, 'd')).replace(/^\/unwanted .*\n/m, '');
        await on(1, volume, `umount /mnt/${name}`);
        await plant(volume);
        const losing = new Map<string, string>();
        for (const path of isDispersed ? [] : ['d/byte', 'd/unwanted'])
          losing.set(
            path,
            await describeTree(mortar.lab.server(2), (await on(2, volume, `on ${path}`)).trim()),
          );

        await mortar.until(
          `a scrub of ${name}`,
          async () => {
            const { text } = await mortarSays(mortar, 'scrub', name, '--content');
            expect(text).toMatch(/\/d\//);
            return true;
          },
          300_000,
        );
        if (!isDispersed)
          expect((await mortarSays(mortar, 'repair', 'copies-differ', name, '--dry-run')).text).toMatch(
            /only gluster2:\S+ has [^;]*\/d\/unwanted/,
          );
        const first = await repair(volume, '--discard', '/d/unwanted');
        expect(first).toMatch(
          isDispersed ? /loses what is left of \/d\/unwanted/ : /\/d\/unwanted leaves the volume/,
        );
        expect(first).toMatch(
          isDispersed
            ? /\/d\/byte .*skip: the bad fragment cannot be named/
            : /\/d\/triple .*skip: no version has a majority/,
        );
        if (name === 'three') expect(first).toMatch(/\/d\/byte .*keep that of gluster1/);
        const keep = ['--keep', isDispersed ? 'gluster1,gluster3' : 'gluster1'];
        if (name === 'pair') await repairBesideWriter(volume, keep);
        await repair(volume, ...keep);
        await expectProvedEqual(mortar, volume);

        await expectEqualBricks(mortar, volume);
        await on(1, volume, mountAgain(volume));
        await expectIntact(async () => expect(await seen(volume, 'd')).toBe(right));
        for (const [path, expected] of losing) {
          const restored = await restore(name, path);
          await expectIntact(async () => expect(await seen(volume, restored)).toBe(expected));
        }
        // One byte of a shard, and for a fragment what its eight bits decode to.
        const [path, counts] = isDispersed ? ['d/byte', /^([1-9]|1[0-6])\n$/] : ['d/vm.img', /^1\n$/];
        if (!isDispersed && name !== 'images') return;
        const restored = await restore(name, path);
        const count = await on(1, volume, `cd /mnt/${name}; cmp -l ${path} ${restored} 2>&1 | wc -l`);
        await expectIntact(() => expect(count).toMatch(counts));
      },
    );
  });
}
