// `mortar volume scrub` on real servers while two clients write. It must find exactly the faults that are planted on the bricks.
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { ScrubView } from '../../../coordinator/api/views/scrub-view.ts';
import { mountCommand } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { typeMortar } from '../machinery/operator/terminal.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

const slot = '/bricks/b1';
const longestPauseMs = 120_000;

const fill = `mkdir quiet quiet/tree busy
  for name in byte short missing owner good tree/a tree/b; do head -c 5000 /dev/urandom >quiet/$name; done
  ln -s good quiet/link; ln quiet/good quiet/twin; mkfifo quiet/pipe; touch "quiet/$(printf 'odd\\377')"
  setfattr -n user.tag -v a quiet/good
  head -c 5000000 /dev/urandom >quiet/large; head -c 3M /dev/urandom >busy/image`;

/** Both write the same files. The image stays open, and its last MiB is never written. */
const writer = `exec 3<>image
  for n in $(seq 100000); do
    head -c 4096 /dev/urandom | dd of=/dev/fd/3 bs=4096 seek=$((n * 37 % 512)) conv=notrunc status=none
    head -c $((n % 9 * 700)) /dev/urandom >new$1; mv new$1 file$((n % 7)); chmod 6$((n % 8))0 file$((n % 5))
    echo line >>log; mkdir dir$1-$n; rmdir dir$1-$((n - 3)); rm -f file$((n % 11)); sleep 0.5
  done 2>/dev/null`;

const flip = (path: string, at: number): string =>
  `printf 'flipped!' | dd of=${path} bs=1 seek=${at} conv=notrunc status=none`;

/** The position of a brick, what is done in it, and the difference that this causes. */
type Fault = readonly [number, string, string];

const ofNames: Fault[] = [
  [0, 'rm quiet/missing', '/quiet/missing name [0]'],
  [2, 'echo text >quiet/extra', '/quiet/extra name [2]'],
  [1, 'rm -r quiet/tree', '/quiet/tree name [1]'],
  [2, 'chown 7 quiet/owner', '/quiet/owner metadata [2]'],
];
const short = (outliers: string): Fault => [
  1,
  'truncate -s 512 quiet/short',
  `/quiet/short size,content [${outliers}]`,
];
const byte = (outliers: string): Fault => [
  1,
  `printf x | cmp -s -n 1 - quiet/byte && x=y || x=x; printf $x | dd of=quiet/byte conv=notrunc status=none`,
  `/quiet/byte content [${outliers}]`,
];
const inUse: Fault = [2, flip('busy/image', 3_000_000), '/busy/image content [2]'];
const shard: Fault = [0, flip('$(echo .shard/*.1)', 9), 'shard of /quiet/large content [0]'];

const volumes: Record<string, { words: string; bricks: number; faults: Fault[] }> = {
  sharded: { words: 'replica 3', bricks: 3, faults: [byte('1'), short('1'), inUse, shard] },
  arbiter: { words: 'replica 3 arbiter 1', bricks: 3, faults: [byte(''), short('')] },
  narrow: { words: 'disperse 3 redundancy 1', bricks: 3, faults: [byte(''), short('1')] },
  wide: { words: 'disperse 6 redundancy 2', bricks: 6, faults: [byte('1'), short('1')] },
};

for (const distribution of triedDistributions())
  describeLab(`a scrub on ${distribution}`, () => {
    let mortar: MortarLab;
    const brickOf = (volume: string, at: number) => {
      const [server, path] = [mortar.lab.server((at % 3) + 1), `${slot}/${volume}-${at}`];
      return { server, path, spec: `${server.host}:${path}` };
    };
    const bricksOf = (volume: string) =>
      Array.from({ length: volumes[volume]?.bricks ?? 0 }, (_, at) => brickOf(volume, at));
    const ask = async (line: string): Promise<ScrubView> =>
      JSON.parse(await typeMortar(mortar, `scrub ${line} --json`));
    /** A scrub that does not end fails with what it waits for. */
    const scrub = async (volume: string, flags = '--content --no-wait'): Promise<ScrubView> => {
      await ask(`${volume} ${flags}`);
      let movedAt = Date.now();
      const ended = async () => {
        const shown = await ask(`${volume} --show`);
        if (!shown.running?.whyPaused) movedAt = Date.now();
        if (shown.running === null || Date.now() - movedAt > longestPauseMs) return shown;
        throw new Error(JSON.stringify(shown.running));
      };
      const shown = await vi.waitFor(ended, { timeout: 300_000, interval: 2_000 });
      expect(shown.running).toBeNull();
      expect(shown.verdict, shown.sentence).not.toBe('failed');
      return shown;
    };

    beforeAll(async () => {
      const name = `scrub-${distribution}`;
      mortar = await startMortarLab({ name, distribution, servers: 3, slots: [slot] });
      const [first, second] = [mortar.lab.server(1), mortar.lab.server(2)];
      for (const [name, { words, bricks }] of Object.entries(volumes)) {
        const specs = bricksOf(name).map(({ spec }) => spec);
        await first.sh(`gluster --mode=script volume create ${name} ${words} ${specs.join(' ')} force`);
        if (name === 'sharded')
          await first.sh('gluster volume set sharded features.shard on features.shard-block-size 4MB');
        await first.sh(`gluster volume start ${name}`);
        await untilReported(mortar, name, bricks);
        for (const server of [first, second])
          await server.sh(`mkdir /mnt/${name}; ${mountCommand(server, name, `/mnt/${name}`)}`);
        await first.sh(`cd /mnt/${name}; ${fill}`);
      }
      for (const server of [first, second]) await server.writeFile('/run/writer', writer);
    });
    afterAll(() => mortar?.stop());

    test.concurrent.each(Object.entries(volumes))('finds only the faults of %s', async (name, { faults }) => {
      const writers = [1, 2].map((number) => mortar.lab.server(number));
      const bricks = bricksOf(name);
      const linesOf = ({ differences }: ScrubView) =>
        differences.map(({ path, shardOf, aspects, outliers }) => {
          const positions = outliers.map((outlier) => bricks.findIndex(({ spec }) => spec === outlier));
          return `${shardOf ? `shard of ${shardOf}` : path} ${aspects} [${positions}]`;
        });
      const inodes = () =>
        Promise.all(
          bricks.map(({ server, path }) =>
            server.sh(`cd ${path}; find quiet -printf '%p %s %m %C@\\n' -type f -printf '%A@\\n'`),
          ),
        );

      // A new mount may have written before it reached all bricks.
      await mortar.until(`${name} to be healed`, async () => {
        const info = await mortar.lab.server(1).sh(`gluster volume heal ${name} info`);
        if (info.match(/entries: 0$/gm)?.length === bricks.length) return true;
        await mortar.lab.server(1).sh(`gluster volume heal ${name}`);
        throw new Error(info);
      });
      for (const { index, sh } of writers)
        await sh(
          `systemd-run --unit writer-${name} --working-directory /mnt/${name}/busy sh /run/writer ${index}`,
        );
      const clean = await scrub(name);
      expect(linesOf(clean)).toEqual([]);
      expect(clean.verdict, clean.sentence).toMatch(/^(equal|unproved)$/);

      const planted = [...ofNames, ...faults];
      for (const [at, script] of planted) {
        const { server, path } = brickOf(name, at);
        await server.sh(`cd ${path}; ${script}`);
      }
      const before = await inodes();
      const expected = planted.map(([, , line]) => line).sort();
      const found = await scrub(name);
      process.stderr.write(
        `${distribution}, ${name}: ${clean.sentence} | ${found.sentence} ${found.unknowns}\n`,
      );
      expect(linesOf(found).sort(), found.sentence).toEqual(expected);
      for (const { sh } of writers)
        await sh(`systemctl is-active writer-${name}; systemctl stop writer-${name}`);

      const quiet = await scrub(name);
      expect([linesOf(quiet).sort(), quiet.unjudged], `${quiet.unknowns}`).toEqual([expected, 0]);
      expect(await inodes()).toEqual(before);
      expect(await typeMortar(mortar, `findings copies-differ ${name}`)).toContain('/quiet/');

      // Without --content it only looks at the differences again.
      await mortar.lab.server(1).sh(`cd /mnt/${name}; mv quiet/byte busy/renamed; mv busy moved`);
      const followed = linesOf(await scrub(name, '--no-wait')).join('\n');
      expect(followed).toContain('/moved/renamed content');
      if (faults.includes(inUse)) expect(followed).toContain('/moved/image content');
    });

    test('goes on after a restart of an agent and of a server, and leaves no lists', async () => {
      const [first, second, third] = [mortar.lab.server(1), mortar.lab.server(2), mortar.lab.server(3)];
      const specs = mortar.lab.servers.map(({ host }) => `${host}:${slot}/slow`).join(' ');
      await first.sh(`gluster --mode=script volume create slow replica 3 ${specs}; gluster volume start slow
        mkdir /mnt/slow; ${mountCommand(first, 'slow', '/mnt/slow')}
        for n in $(seq 60); do head -c 1M /dev/urandom >/mnt/slow/$n; done; umount /mnt/slow`);
      await untilReported(mortar, 'slow', 3);
      await typeMortar(mortar, 'policy slow --set scrub.bytesPerSecond=256KiB');
      await ask('slow --content --no-wait');
      await mortar.until('some progress', async () => ((await ask('slow --show')).running?.names ?? 0) > 4);
      await second.sh('systemctl restart mortar-privileged mortar-agent');
      await third.reboot();
      await typeMortar(mortar, 'policy slow --set scrub.bytesPerSecond=none');
      const ended = await scrub('slow');
      expect(ended.verdict, ended.sentence).toBe('equal');
      expect(ended.sentence).toContain('61 names');
      await mortar.until('the lists to be deleted', async () => {
        const left = mortar.lab.servers.map((server) =>
          server.sh(
            `find ${slot}/slow/.glusterfs -name mortar-scrub -o -type f -size +0 -links 1 -name '*-*'`,
          ),
        );
        return (await Promise.all(left)).join('') === '';
      });
    });
  });
