// Volumes are created over several copies of the same data, which differ in some files. Every version ends up in the volume.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeTree } from '../machinery/clients/saved-copies.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import {
  createVolume,
  expectAllRestored,
  type FileVolume,
  filePrelude,
  mountAgain,
  untilShown,
} from './file-volumes.ts';
import { quickScan } from './quick-scan.ts';
import { runRepair } from './run-repair.ts';

const options = 'features.shard on features.shard-block-size 4MB';
const sharded = { name: 'images', shape: 'replica 2', servers: [1, 2], options };
/** `copies` are the numbers of the bricks that have data. */
const volumes: (FileVolume & { readonly copies: readonly number[] })[] = [
  { ...sharded, copies: [1, 2, 4] },
  { name: 'three', shape: 'replica 3', servers: [1, 2, 3], copies: [1, 2] },
  { name: 'judged', shape: 'replica 3 arbiter 1', servers: [1, 2, 3], copies: [1, 2] },
];

const same = `mkdir -p d/deep; fill same 5M >d/deep/same; own d/deep d/deep/same; echo twin >twin; ln -s ../twin d/link
  mkfifo d/pipe; echo hard >d/hard1; ln d/hard1 d/hard2`;
/** `d/clash` has one size everywhere, and `top` is smallest on the first brick. */
const different = (n: number): string => `echo ${n} >d/clash; seq ${n} | xargs >top; echo ${n} >d/only${n}
  ${n === 2 ? 'mkdir d/kind; echo 2 >d/kind/in' : `echo ${n} >d/kind`}
  mkdir -m 7${n}0 d/private; chown 100${n} d/private; echo ${n} >d/private/in`;
const listing = `find . -type f -size -9 -exec grep -H . {} + | sort; find . ! -type d ! -type f | sort`;

function expectedOf(copies: readonly number[]): string[] {
  const own = copies.flatMap((n) => {
    const suffix = n === 1 ? '' : `.from-brick-${n}`;
    const top = Array.from({ length: n }, (_, at) => at + 1).join(' ');
    const kind = `d/kind${suffix}${n === 2 ? '/in' : ''}`;
    return [
      `d/clash${suffix}:${n}`,
      `d/only${n}:${n}`,
      `${kind}:${n}`,
      `top${suffix}:${top}`,
      `d/private${suffix}/in:${n}`,
    ];
  });
  return [...own, 'd/hard1:hard', 'd/hard2:hard', 'd/link', 'd/pipe', 'twin:twin'].map((line) => `./${line}`);
}

for (const distribution of triedDistributions()) {
  describeLab(`merged bricks on ${distribution}`, () => {
    let mortar: MortarLab;
    const written = new Map<string, string>();
    const on = (server: number, script: string): Promise<string> =>
      mortar.lab.server(server).sh(`${filePrelude}\n${script}`);

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `merged-${distribution}`,
        distribution,
        servers: 3,
        slots: ['/bricks/b1'],
        agentLines: quickScan,
      });
      for (const volume of volumes) {
        const { name, servers, copies } = volume;
        for (const n of copies) {
          const brick = `/bricks/b1/${name}-${n > servers.length ? 'b' : 'a'}`;
          await on(((n - 1) % servers.length) + 1, `mkdir ${brick}; cd ${brick}; ${same}; ${different(n)}`);
        }
        await createVolume(mortar, volume);
      }
      for (const path of ['d/link', 'd/pipe', 'd/deep/same'])
        written.set(path, await describeTree(mortar.lab.server(1), `/bricks/b1/images-a/${path}`));
    }, 400_000);
    afterAll(() => mortar?.stop());

    test.concurrent.each(volumes)(
      '$name has every version once, on all bricks of a set',
      async (volume) => {
        const { name, copies } = volume;
        const words = ['brick-tampered', `gluster1:/bricks/b1/${name}-a`];
        await untilShown(mortar, words, (text) => text.match(/merge with/g)?.length === 3);
        await runRepair(mortar, words);
        if (name === 'three') {
          const empty = await on(3, `cd /bricks/b1/three-a; cat d/hard2 d/only2 twin`);
          expect(empty).toBe('hard\n2\ntwin\n');
        }
        const server = volumes.indexOf(volume) + 1;
        await expectIntact(async () => {
          const found = await on(server, `${mountAgain(volume)}; ${listing}`);
          expect(found.trim().split('\n').sort()).toEqual(expectedOf(copies).sort());
          const access = await on(server, `stat -c '%a %u' /mnt/${name}/d/private*`);
          expect(access).toBe(copies.map((n) => `7${n}0 100${n}\n`).join(''));
          expect(await describeTree(mortar.lab.server(server), `/mnt/${name}/d/deep/same`)).toBe(
            written.get('d/deep/same'),
          );
        });
      },
      300_000,
    );

    test('a link and a pipe are restored on a sharded volume', async () => {
      const wanted = ['d/link', 'd/pipe'].map((path) => ({ volume: sharded, path }));
      await expectAllRestored(mortar, wanted, (name) => written.get(name.replace('images/', '')));
    }, 200_000);

    test(
      'no brick is reported any more',
      () =>
        mortar.until(
          'the end of the findings',
          async () => {
            const { stdout } = await runMortar(['health'], { url: mortar.url });
            expect(stdout).toContain('images');
            expect(stdout).not.toMatch(/brick-tampered|split-brain of/);
            return true;
          },
          40_000,
        ),
      60_000,
    );
  });
}
