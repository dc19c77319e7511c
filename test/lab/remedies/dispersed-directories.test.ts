// A power cut can stop the creation of a directory at another point on each brick of a dispersed set. Each pair of such points is planted
// on two bricks, and the third has everything.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { createVolume, mountAgain, dispersedVolume as volume } from './file-volumes.ts';
import { awaitVerdict, expectEqualBricks, expectProvedEqual, mortarSays, tryRepair } from './level-volume.ts';
import { plantingPrelude } from './plant-differences.ts';

/** What each point lacks of `$tree`, whose times are `$time`. */
const points = {
  missing: 'lose $tree',
  bare: 'lose $tree/deep; rewind $tree 0 0; setfattr -x trusted.glusterfs.dht $(on $tree)',
  empty: 'lose $tree/deep; rewind $tree 0 1',
  unfilled: 'lose $tree/deep/file; rewind $tree 0 1; rewind $tree/deep 0 1',
  uncounted: 'rewind $tree 0 1; rewind $tree/deep 0 1',
  whole: 'true',
};
const pairs = Object.entries(points).flatMap(([first, onFirst]) =>
  Object.entries(points).map(([third, onThird]) => ({ tree: `d/${first}-${third}`, onFirst, onThird })),
);

/** `retime PATH` sets the times `$time`, and `rewind PATH DATA METADATA` also the two counters of the version. */
const prelude = `${plantingPrelude(volume.name)}
retime() { setfattr -n trusted.glusterfs.mdata -v 0x010000000000000000$(printf %016x%016x $time 0 $time 0 $time 0) $(on $1); }
rewind() { setfattr -n trusted.ec.version -v $(printf 0x%016x%016x $2 $3) $(on $1); retime $1; }`;

for (const distribution of triedDistributions()) {
  describeLab(`half-made directories of a dispersed volume on ${distribution}`, () => {
    let mortar: MortarLab;
    const on = (server: number, script: string): Promise<string> =>
      mortar.lab.server(server).sh(`${prelude}\n${script}`, { timeoutMs: 300_000 });

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `half-made-${distribution}`,
        distribution,
        servers: 3,
        slots: ['/bricks/b1'],
      });
      await createVolume(mortar, volume);
    });
    afterAll(() => mortar?.stop());

    test('are completed by the repair', { timeout: 840_000 }, async () => {
      const made = pairs.map(({ tree }) => `mkdir -p ${tree}/deep; echo ${tree} >${tree}/deep/file`);
      await on(
        1,
        `${mountAgain(volume)}; ${made.join('\n')}; echo busy >d/busy; sleep 3; cd /; umount /mnt/${volume.name}`,
      );
      // A file whose copies all have other times, and of which one has missed a write.
      await on(1, 'time=1000000001; retime d/busy');
      await on(3, 'time=1000000003; rewind d/busy 0 0');
      await on(1, pairs.map(({ tree, onFirst }) => `time=1000000001; tree=${tree}; ${onFirst}`).join('\n'));
      await on(3, pairs.map(({ tree, onThird }) => `time=1000000003; tree=${tree}; ${onThird}`).join('\n'));
      await mortar.until(
        'a scrub',
        async () => expect((await mortarSays(mortar, 'scrub', volume.name)).text).toMatch(/\/d\//) ?? true,
        300_000,
      );

      for (let count = 0; (await awaitVerdict(mortar, volume)).differing > 0; count += 1) {
        expect(count).toBeLessThan(4);
        const { preview, ending, isDone } = await tryRepair(mortar, volume, ['--discard', '/']);
        expect(isDone || preview.includes('no finding'), ending ?? preview).toBe(true);
      }

      await expectProvedEqual(mortar, volume);
      await expectEqualBricks(mortar, volume);
      const readable = pairs.map(({ tree }) => `${tree}\n`).filter((tree) => /uncounted|whole/.test(tree));
      const read = await on(1, `${mountAgain(volume)}; find d -type f -exec cat {} + | LC_ALL=C sort`);
      await expectIntact(() => expect(read).toBe(['busy\n', ...readable].sort().join('')));
    });
  });
}
