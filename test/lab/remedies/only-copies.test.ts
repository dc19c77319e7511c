// Volumes are created over the files of one brick, and others are written to a brick later. None leaves the volume unless it is named.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { present } from '../../../shared/lib/assert.ts';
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
const images = present(
  volumes.find(({ name }) => name === 'images'),
  'the sharded volume',
);

/** Half of the names belong on the other subvolume. Hard links join three of the top entries. */
const existing = `mkdir -p img/old junk; for n in 1 2 3 4; do echo top$n >top$n; echo $n >img/$n; done
  fill large 9M >img/old/large; ln img/1 img/old/linked; ln -s ../top1 img/out; echo junk >junk/1; echo junk >junk/2
  ln -f img/2 top2; ln -f top3 top4
  own top1 img img/2 junk/1`;
const adopted = ['img', 'top1', 'top2', 'top3', 'top4'];

/**
 * `here NAME SIZE` creates a file whose first shard is on `$brick`. `shardOf FILE` prints another shard on the brick of FILE. `spoil FILE`
 * writes to it as a program would have long ago, and `model NAME SIZE SHARD` creates the result in /run.
 */
const tools = String.raw`here() {
  n=0; until : >d/$n; [ -e $brick/d/$n ]; do rm d/$n; n=$((n + 1)); done
  fill good $2 >d/$n; own d/$n; sync d/$n; mv d/$n d/$1
  # An unmount before the client has cleared its marks leaves a pending heal.
  [ $2 = 5 ] || sleep 2
}
shardOf() { ls ../.shard/$(getfattr -e hex -n trusted.gfid $1 | sed -nE 's/^trusted.gfid=0x(.{8}).*/\1/p')-* | tail -1; }
spoil() { printf mine | dd of=$1 conv=notrunc,fsync status=none; touch -d '5 days ago' $1; }
model() { fill good $2 >/run/$1; own /run/$1; printf mine | dd of=/run/$1 bs=4M seek=$3 conv=notrunc status=none; }`;

/** A first and a later shard, and a file with a hole at its end. */
const spoilImages = `spoil first.img; model first.img 18M 0
  shard=$(shardOf later.img); spoil $shard; model later.img 62M \${shard##*.}
  spoil holey; model holey 5 0; truncate -s 1M /run/holey`;
const spoiled = ['first.img', 'later.img', 'holey'];

/** The other files of some volumes. In one of 30,000 runs, later.img has no shard on the first subvolume. */
const more: Record<string, string> = {
  images: 'here first.img 18M; here later.img 62M; here holey 5; truncate -s 1M d/holey',
  three: 'here changed 5000',
  'acme-client': 'here changed 5000',
};
const deletedOf = ({ name }: FileVolume): number =>
  (name === 'images' ? spoiled.length : name in more ? 1 : 0) + 3;

/** An arbiter cannot serve its files. */
const serverOf = ({ name }: FileVolume): number => (name === 'judged' ? 3 : 1);

for (const distribution of triedDistributions()) {
  describeLab(`only copies on ${distribution}`, () => {
    let mortar: MortarLab;
    /** By `VOLUME/PATH`. */
    const written = new Map<string, string>();
    const previews = new Map<string, string>();
    const on = (server: number, script: string): Promise<string> =>
      mortar.lab.server(server).sh(`${filePrelude}\n${tools}\n${script}`);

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
          `${mountAgain(volume)}; mkdir d; brick=${brick}; here edited 5; ${more[volume.name] ?? ''}
          cd /; umount /mnt/${volume.name}`,
        );
        await on(serverOf(volume), `cd ${brick}/d; echo mine >new; own new; mv new edited`);
        await note(volume, [...adopted, 'junk', 'd/edited']);
      }
      await on(1, `cd /bricks/b1/images-a/d; ${spoilImages}`);
      await on(1, 'spoil /bricks/b1/three-a/d/changed; spoil /bricks/b1/acme-client-a/d/changed');
      const first = mortar.lab.server(1);
      for (const name of spoiled) written.set(`images/d/${name}`, await describeTree(first, `/run/${name}`));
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
            (text) =>
              /bring 5 files/.test(text) &&
              text.includes(`delete ${deletedOf(volume)} files`) &&
              !/is skipped|not known yet/.test(text),
          );
          previews.set(volume.name, await runRepair(mortar, words));
        }),
      );
    }, 600_000);

    test('what was deleted can be restored', async () => {
      const wanted = volumes.flatMap((volume) => ['junk', 'd/edited'].map((path) => ({ volume, path })));
      await expectAllRestored(mortar, wanted, (name) => written.get(name));
    }, 600_000);

    test('changed images are saved whole', async () => {
      const wanted = spoiled.map((name) => ({ volume: images, path: `d/${name}` }));
      await expectAllRestored(mortar, wanted, (name) => written.get(name));
    }, 400_000);

    test('an image with a corrupt shard is saved whole', async () => {
      // Shards can stay without a checksum for minutes, so this sets the marks of the scrubber. bad-copies.test.ts has real ones.
      await on(
        1,
        `${mountAgain(images)}; brick=/bricks/b1/images-a; here rotten.img 62M; cd $brick/d; umount /mnt/images
        shard=$(shardOf rotten.img); printf mine | dd of=$shard conv=notrunc,fsync; model rotten.img 62M \${shard##*.}
        setfattr -n trusted.bit-rot.bad-file -v 0x3100 $shard
        install -D /dev/null ../.glusterfs/quarantine/$(find ../.glusterfs -samefile $shard -printf %f)`,
      );
      const preview = await runRepair(mortar, ['files-corrupt', 'gluster1:/bricks/b1/images-a']);
      expect(preview).toMatch(/\(\/d\/rotten\.img, shard \d+\) +corrupt +65011712 B/);
      const model = await describeTree(mortar.lab.server(1), '/run/rotten.img');
      await expectAllRestored(mortar, [{ volume: images, path: 'd/rotten.img' }], () => model);
    }, 400_000);

    test('the preview has the sizes that clients see', () => {
      expect(previews.get('images')).toMatch(/d\/first\.img +changed +18874368 B/);
      expect(previews.get('images')).toMatch(/\(\/d\/later\.img, shard \d+\) +changed +65011712 B/);
      expect(previews.get('images')).toMatch(/d\/holey +changed +1048576 B/);
      for (const name of ['three', 'acme-client'])
        expect(previews.get(name)).toMatch(/d\/changed +changed +5000 B/);
    });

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
          const inodes = await on(2, `cd /mnt/${name}; stat -c '%i %h' img/2 top2 top3 top4 | uniq -c`);
          expect(inodes).toMatch(/^( +2 \d+ 2\n){2}$/);
          expect(await on(2, `cd /mnt/${name}/d; cat $(ls -I '*.restored-*') | tr -d 'good\\n\\0'`)).toBe('');
          for (const path of adopted)
            expect(await describeTree(mortar.lab.server(2), `/mnt/${name}/${path}`)).toBe(
              written.get(`${name}/${path}`),
            );
        });
      });
    });
  });
}
