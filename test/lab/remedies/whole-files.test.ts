// One partition splits files that have several parts. Clients must then see gluster1's side once, and get gluster2's back from the saved copies.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeTree } from '../machinery/clients/saved-copies.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import {
  bricksOf,
  createVolume,
  expectAllRestored,
  type FileVolume,
  filePrelude,
  mountAgain,
  replicatedVolumes,
  untilShown,
} from './file-volumes.ts';
import { expectDone, startRepair } from './run-repair.ts';

interface SplitCase {
  /** Scripts in a mount. `apart` runs on both sides, with `$side` as 1 or 2. */
  readonly before?: string;
  readonly apart: string;
  readonly paths: readonly string[];
  /** Where each side writes what the file is expected to be, if that is not what it had itself. */
  readonly model?: string;
  readonly isSharded?: true;
  readonly preview: RegExp;
}

const documents = [1, 2, 3, 4, 5, 6].map((number) => `docs/${number}`);
/** `put TEXT SHARD FILE` */
const put = 'put() { echo $1 | dd of=$3 bs=4M seek=$2 conv=notrunc,fsync status=none; }';

const cases: Record<string, SplitCase> = {
  'content that a program keeps open': {
    before: 'seq 100 >log; own log',
    apart: 'seq "$side"000 "$side"100 >>log',
    paths: ['log'],
    preview: /changes of .* disappear from the volume/,
  },
  'content with two names': {
    before: 'echo old >linked; ln linked second',
    apart: 'echo side$side >>linked',
    paths: ['linked'],
    preview: /also named \/(second|linked)/,
  },
  'names that were renamed into place': {
    before: 'mkdir docs',
    apart: `for path in ${documents.join(' ')}; do fill side$side 100$side >$path-$side; own $path-$side; mv $path-$side $path; done`,
    paths: documents,
    preview: /link file +100[12] B/,
  },
  'a directory with only copies': {
    before: 'mkdir old; for n in 1 2 3 4; do echo report$n >old/$n; done; own old/?',
    apart: `mkdir archive; echo side$side >archive/note
      if [ $side = 2 ]; then mv old/? archive; fill large 9M >archive/large; own archive; fi`,
    paths: ['archive'],
    preview: /\/archive leaves the volume with 6 files \(9(\.0)? MiB\), such as \/archive\/1/,
  },
  'images of the same name': {
    apart: 'fill side$side "$side"0M >new.img; own new.img',
    paths: ['new.img'],
    isSharded: true,
    preview: /10485760 B.*20971520 B/s,
  },
  'an image whose shards differ': {
    before: 'fill old 18M >vm.img; sync vm.img; own vm.img',
    apart: `put side$side 0 vm.img; put side$side 1 vm.img; put side$side $((2 + side)) vm.img
      fill old 18M >/run/vm.img; for shard in 0 1; do put side$side $shard /run/vm.img; done
      put side1 3 /run/vm.img; put side2 4 /run/vm.img; cp /run/vm.img vm-$side.img; own vm-$side.img`,
    paths: ['vm.img'],
    model: 'vm-$side.img',
    isSharded: true,
    preview: /\/vm\.img can be a mixture/,
  },
};

const casesOf = ({ name }: FileVolume): [string, SplitCase][] =>
  Object.entries(cases).filter(([, { isSharded }]) => !isSharded || name === 'images');

for (const distribution of triedDistributions()) {
  describeLab(`whole files on ${distribution}`, () => {
    let mortar: MortarLab;
    /** By `SIDE VOLUME/PATH`. */
    const versions = new Map<string, string>();
    const plans = new Map<string, { preview: string; id: string }>();
    const on = (server: number, script: string): Promise<string> =>
      mortar.lab.server(server).sh(`${filePrelude}\n${put}\n${script}`, { timeoutMs: 300_000 });
    const keep = (name: string): string[] => ['split-brain', name, '--keep', 'gluster1'];
    const forAll = <T>(act: (volume: FileVolume) => Promise<T>): Promise<T[]> =>
      Promise.all(replicatedVolumes.map(act));

    const setRoutes = (change: 'add' | 'del'): Promise<string> =>
      on(
        1,
        [2, 3].map((other) => `ip route ${change} blackhole ${mortar.lab.server(other).address}`).join('\n'),
      );

    /** Opens `path` as a program that is still running after the partition. */
    const hold = (name: string, path: string): Promise<string> =>
      on(
        2,
        `systemd-run --quiet --unit=hold-${name}-${path} sh -c 'exec 3<>/mnt/${name}/${path}; printf 1 >&3; sync /dev/fd/3; touch /run/held-${name}-${path}; exec sleep 900'
        until [ -e /run/held-${name}-${path} ]; do sleep 0.1; done`,
      );

    const untilPlan = (id: string, pattern: RegExp): Promise<unknown> =>
      mortar.until(
        `${id} to match ${pattern}`,
        async () => {
          const { status, message, steps } = await mortar.get(`/v1/plans/${id}`);
          expect(
            `${status} ${message} ${steps.map((step: { progress: { message: string } }) => step.progress.message)}`,
          ).toMatch(pattern);
          return true;
        },
        300_000,
      );

    async function writeApart(volume: FileVolume, side: number): Promise<void> {
      const { name } = volume;
      const scripts = casesOf(volume).map(([, { apart }]) => apart);
      await on(side, `side=${side}; cd /mnt/${name}; ls -lR >/dev/null 2>&1 || true\n${scripts.join('\n')}`);
      if (name === 'pair') await on(side, `echo 1-side${side} >/mnt/${name}/last`);
      if (side === 2) for (const path of name === 'pair' ? ['log', 'last'] : ['log']) await hold(name, path);
    }

    async function noteVersions(volume: FileVolume, side: number): Promise<void> {
      const { name } = volume;
      for (const [, { paths, model }] of casesOf(volume))
        for (const path of paths) {
          const source = `/mnt/${name}/${model?.replace('$side', `${side}`) ?? path}`;
          versions.set(`${side} ${name}/${path}`, await describeTree(mortar.lab.server(side), source));
        }
    }

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `whole-${distribution}`,
        distribution,
        servers: 3,
        slots: ['/bricks/b1'],
      });
      for (const volume of replicatedVolumes) await createVolume(mortar, volume, 'cluster.quorum-type none');
      // Undisputed shards that the first heal misses would wait ten minutes for the next.
      await on(1, 'gluster volume set images cluster.heal-timeout 10');
      await forAll(async (volume) => {
        await on(
          1,
          [mountAgain(volume), ...casesOf(volume).flatMap(([, { before }]) => before ?? [])].join('\n'),
        );
        await on(2, `${mountAgain(volume)}; ls >/dev/null`);
      });
      await setRoutes('add');
      await forAll((volume) => Promise.all([1, 2].map((side) => writeApart(volume, side))));
      await Promise.all(
        [1, 2].map(async (side) => {
          for (const volume of replicatedVolumes) await noteVersions(volume, side);
        }),
      );
      await setRoutes('del');
    }, 600_000);
    afterAll(() => mortar?.stop());

    test('a directory with files only leaves the volume if it is named', async () => {
      const wanted = '/archive is skipped: 6 files of its losing copy would leave the volume';
      await forAll(({ name }) =>
        untilShown(mortar, [...keep(name), '--path', '/archive'], (text) => text.includes(wanted)),
      );
    }, 300_000);

    test('the last copy stays if the chosen one is deleted while the repair waits', async () => {
      const { id } = await startRepair(mortar, [...keep('pair'), '--path', '/last']);
      await untilPlan(id, /has last open/);
      await on(
        1,
        'for last in /bricks/b1/pair-?/last; do find $(dirname $last) -samefile $last -print0 >/run/names; xargs -0 rm </run/names; done',
      );
      await on(2, 'systemctl stop hold-pair-last');
      await untilPlan(id, /^failed .*to be kept on gluster1:\S+ is gone/);
      await expectIntact(async () => expect(await on(2, 'cat /mnt/pair/last')).toBe('1-side2\n'));
    }, 300_000);

    test('a repair waits for a writer, and names its client', async () => {
      await forAll(async (volume) => {
        const { name } = volume;
        const words = [...keep(name), '--discard', '/archive'];
        const paths = casesOf(volume).flatMap(([, each]) => each.paths);
        await untilShown(
          mortar,
          words,
          // A plan with /last, which the previous test has settled on the brick, would rightly be cancelled.
          (text) =>
            !/is skipped|this plan repairs|\/last/.test(text) &&
            paths.every((path) => text.includes(`/${path}`)),
        );
        const plan = await startRepair(mortar, words);
        plans.set(name, plan);
        await untilPlan(plan.id, /the client gluster2 \(sleep with PID \d+\) has log open/);
        await on(2, `systemctl stop hold-${name}-log`);
      });
    }, 600_000);

    describe.each(replicatedVolumes)('on $name, with $shape', (volume) => {
      const { name } = volume;

      test('the repair ends', async () => {
        await expectDone(mortar, plans.get(name)?.id ?? '');
        await on(1, mountAgain(volume));
      }, 300_000);

      test.for(casesOf(volume))('%s', { timeout: 300_000 }, async ([, { paths, preview }]) => {
        // In one of 4,000 runs, no name has a link file.
        expect(plans.get(name)?.preview).toMatch(preview);
        await expectIntact(async () => {
          expect(await on(1, `cd /mnt/${name}; find | sort | uniq -d`)).toBe('');
          for (const path of paths)
            expect(await describeTree(mortar.lab.server(1), `/mnt/${name}/${path}`)).toBe(
              versions.get(`1 ${name}/${path}`),
            );
        });
      });

      test('no shard is left without its file', async () => {
        const shards = bricksOf(volume).map((brick) => `${brick}/.shard`);
        const orphans = `for gfid in $(ls ${shards.join(' ')} 2>/dev/null | grep -o '^[0-9a-f-]*\\.' | tr -d . | sort -u); do
          ls /bricks/b1/${name}-?/.glusterfs/*/*/$gfid >/dev/null 2>&1 || echo $gfid; done`;
        for (const server of volume.servers) expect(await on(server, orphans)).toBe('');
      });
    });

    test('what was discarded can be restored', async () => {
      const wanted = replicatedVolumes.flatMap((volume) =>
        casesOf(volume).map(([, { paths }]) => ({ volume, path: paths[0] ?? '' })),
      );
      await expectAllRestored(mortar, wanted, (name) => versions.get(`2 ${name}`));
    }, 600_000);
  });
}
