// All servers lose power under a writer that does not sync, each with another part of the changes on its disk. Only `mortar` commands
// follow. Then the copies must be equal, and every synced byte right.
import { afterAll, beforeAll, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { leaveFlags, syncDisks } from '../machinery/faults/power-cut.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';
import { createVolume, type FileVolume, filePrelude, mountAgain } from './file-volumes.ts';
import {
  awaitVerdict,
  brickDifferences,
  expectEqualBricks,
  mortarSays,
  triedVolumes,
  tryRepair,
} from './level-volume.ts';

const volumes = triedVolumes();
const mostRepairs = 8;

/** The first 20,000 bytes of each file never change. */
const synced = `mkdir d; cd d
  for n in 1 2 3; do
    mkdir dir$n; for file in log$n over$n gone$n old$n mode$n conf$n dir$n/inner; do fill \${file##*/} 20000 >$file; done
    fill more 20000 >>over$n; fill state$n 20000 >next; mv next state$n
  done
  for file in still always busy; do fill $file 20000 >$file; done
  [ $name != images ] || fill image 10M >image`;

const unsynced = `cd d
  fill tail 9000 >>log$n; fill tail$n 9000 >>always
  fill new 8192 | dd of=over$n bs=8192 seek=3 iflag=fullblock conv=notrunc status=none
  rm gone$n; mv old$n renamed$n; chmod 600 mode$n; mv dir$n moved$n; fill new 5000 >moved$n/new
  { fill conf$n 20000; echo new; } >conf.new; mv conf.new conf$n
  { fill state$n 20000; echo new; } >next; mv next state$n
  fill new 30000 >new$n; ln new$n hard$n; ln -s new$n link$n; mkdir -p tree$n/deep; fill new 100 >tree$n/deep/file
  [ $name != images ] || { fill new$n 3M >>image; fill new$n 1M | dd of=image bs=1M seek=$((3 + n)) iflag=fullblock conv=notrunc status=none; }`;

/** Prints what is wrong. A renamed file must have exactly one of its names. */
const check = `cd d
  starts() { fill $1 $3 | cmp -n $3 - $2 2>&1 || echo "$2 is wrong"; }
  one() { set -- $(ls -d "$@" 2>/dev/null || true); [ $# = 1 ] && echo $1 || echo "none-or-both"; }
  for n in 1 2 3; do
    for file in log$n over$n mode$n; do starts $file $file 20000; done
    for file in conf$n state$n; do echo "$unsaved" | grep -qw $file || starts $file $file 20000; done
    [ ! -e gone$n ] || starts gone$n gone$n 20000
    starts old$n $(one old$n renamed$n) 20000; starts inner $(one dir$n moved$n)/inner 20000
  done
  for file in still always busy; do starts $file $file 20000; done
  [ $name != images ] || { starts image image 4M; fill image 10M | cmp -i 7M -n 3M - image 2>&1 || echo "image is wrong"; }
  find . -type f -exec cat {} + 2>&1 >/dev/null || echo "not all can be read"`;

/**
 * XFS writes its log every 30 seconds, without the data. If that falls between two rounds, a file that was renamed over another one can have
 * a single fragment. No repair can restore it, so the plan must name it.
 */
function withOneFragment(before: string, plans: string): string[] {
  return [...before.matchAll(/(\w+): size is 0, [1-9]\d*, 0$/gm)]
    .map(([, name = '']) => name)
    .filter((name) => plans.includes(`/d/${name} keeps 0 of`));
}

for (const distribution of triedDistributions()) {
  describeLab(`a power cut of all servers on ${distribution}`, () => {
    let mortar: MortarLab;
    const inMount = ({ name }: FileVolume, script: string): Promise<string> =>
      mortar.lab
        .server(1)
        .sh(`${filePrelude}\nname=${name}; cd /mnt/${name}\n${script}`, { timeoutMs: 300_000 });
    const inAll = (script: string): Promise<unknown> =>
      Promise.all(volumes.map((volume) => inMount(volume, script)));

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `all-cut-${distribution}`,
        distribution,
        servers: 3,
        slots: ['/bricks/b1'],
      });
      const { lab } = mortar;
      for (const volume of volumes) await createVolume(mortar, volume);
      for (const volume of volumes) await lab.server(1).sh(mountAgain(volume));
      await inAll(`${synced}; find . -type f -exec sync {} +`);
      for (const { name, servers } of volumes) await untilReported(mortar, name, 2 * servers.length);
      await lab.server(1).sh(leaveFlags('/bricks/b1/*', 'd/over2'));
      await Promise.all(lab.servers.map((server) => server.sh(syncDisks)));
      for (const n of [1, 2, 3]) {
        await inAll(`n=${n}; ${unsynced}`);
        if (n === 2)
          await inAll(
            `systemd-run --quiet sh -c "exec 3>>$PWD/d/busy; while seq 500 >&3; do sleep 0.5; done"`,
          );
        // As the kernel does at any time.
        if (n < 3) await lab.server(n).sh(`sleep 2; ${syncDisks}`);
      }
      await Promise.all(lab.servers.map((server) => server.powerCut()));
      await Promise.all(lab.servers.map((server) => server.boot()));
      await lab.startGluster();
    }, 600_000);
    afterAll(() => mortar?.stop());

    test.concurrent.for(volumes)(
      'ends with equal copies of $name',
      { timeout: 720_000 },
      async (volume, { expect, onTestFailed }) => {
        const { name } = volume;
        const findings = async (): Promise<string[]> => {
          const { findings } = await mortar.get('/v1/health');
          return findings.flatMap((each: { code: string; subject: string }) =>
            each.subject === name ? each.code : [],
          );
        };
        const log = [`before: ${(await brickDifferences(mortar, volume)).join('\n')}`];
        onTestFailed(async () => {
          const { text } = await mortarSays(mortar, 'scrub', name, '--show');
          process.stderr.write(
            [name, ...log, text, ...(await brickDifferences(mortar, volume)), ''].join('\n'),
          );
        });
        await expect.poll(findings, { timeout: 300_000, interval: 2_000 }).toContain('copies-differ');
        // Only gluster2 has stored this write. GlusterFS would have undone it, because the copy of gluster1 has a flag.
        const stored = `cat /bricks/b1/${name}-?/d/over2 | grep -c new || true`;
        if (!volume.shape.startsWith('disperse'))
          expect(Number(await mortar.lab.server(2).sh(stored))).toBeGreaterThan(0);
        for (let count = 0; (await awaitVerdict(mortar, volume)).differing > 0; count += 1) {
          expect(count).toBeLessThan(mostRepairs);
          const options =
            count === 0 && name === 'three'
              ? []
              : ['--keep', 'newest,largest,majority,gluster1,gluster2', '--discard', '/'];
          const { preview, ending, isDone } = await tryRepair(mortar, volume, options);
          log.push(ending ?? preview);
          // The comparison after the last repair may end the finding first.
          const isNeedless = ending === null && (options.length === 0 || preview.includes('no finding'));
          expect(isDone || isNeedless, ending ?? preview).toBe(true);
        }
        await expect
          .poll(async () => (await findings()).join(), { timeout: 180_000, interval: 2_000 })
          .not.toMatch(/brick-crashed|copies-differ/);
        await expectEqualBricks(mortar, volume);
        await mortar.lab.server(1).sh(mountAgain(volume));
        const unsaved = withOneFragment(log[0] ?? '', log.slice(1).join()).join(' ');
        await expectIntact(async () =>
          expect(await inMount(volume, `unsaved='${unsaved}'; ${check}`)).toBe(''),
        );
      },
    );
  });
}
