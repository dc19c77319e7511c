// Tells old copies from files that have not moved, on real bricks. The test creates each state that a killed move can leave.
// remedies/half-moved.test.ts has a real kill.

import { mkdtemp, readFile, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runInUnit } from '../../../agent/privileged/host/run-in-unit.ts';
import type { Applied } from '../../../agent/privileged/work/verb.ts';
import { bundlePrograms } from '../../../packaging/bundle.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { createLab } from '../machinery/lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';

const volumes = [
  { name: 'plain-dht', words: '', size: 1, target: 'client-0' },
  { name: 'copies', words: 'replica 3 arbiter 1', size: 3, target: 'replicate-0' },
  { name: 'parts', words: 'disperse 3 redundancy 1', size: 3, target: 'disperse-0' },
];

const top = join(import.meta.dirname, '../../..');
const binds = await Promise.all(
  Object.entries({
    'bin/node': '.bin/node',
    'node_modules/koffi': 'koffi',
    'node_modules/@koromix': '@koromix',
  }).map(async ([inside, name]) => ({
    host: await realpath(join(top, 'node_modules', name)),
    server: `/opt/${inside}`,
    readOnly: true,
  })),
);

const allMoved = 'all-moved';
const oddName = `"$(printf 'a \\377\\n$b*')"`;
const createFiles = `
  for file in copied linked begun replaced unmarked chowned aimless ${oddName}; do echo text > "$file"; done
  ln -s nowhere symlink; mkfifo fifo; head -c 5M /dev/zero > sharded`;

for (const distribution of triedDistributions()) {
  describeLab(`old copies on ${distribution}`, () => {
    const lab = createLab({ name: `old-${distribution}`, distribution, servers: 1, disks: 1, binds });
    const sh = (script: string) => lab.server(1).sh(script);
    const runCommand: RunCommand = async ({ file, args }) => {
      const { code, stdout, stderr } = await lab.server(1).run([file, ...args]);
      return { code, stdout, stderr, signal: null, isTimedOut: false, durationMs: 0 };
    };
    beforeAll(async () => {
      await lab.start();
      await lab.server(1).formatDisk(1, '/bricks');
      await lab.startGluster();
      const directory = await mkdtemp(join(tmpdir(), 'mortar-inside-'));
      const [entryPoints, outfile] = [
        [join(import.meta.dirname, 'old-copies-inside.ts')],
        join(directory, 'inside.mjs'),
      ];
      await build({
        entryPoints,
        outfile,
        bundle: true,
        platform: 'node',
        format: 'esm',
        target: 'node26',
        logLevel: 'error',
      });
      await bundlePrograms(['reader'], directory);
      for (const name of ['inside.mjs', 'reader.mjs'])
        await lab.server(1).writeFile(`/opt/${name}`, await readFile(join(directory, name)));
      await rm(directory, { recursive: true });
    });
    afterAll(() => lab.stop());

    test.each([
      [
        'stopped',
        'systemctl stop --no-block "$(sed -n "s,^0::.*/,,p" /proc/self/cgroup)"; sleep 60',
        120_000,
      ],
      ['out of time', 'sleep 60', 200],
    ])('a unit that is %s has not succeeded', async (_, script, timeoutMs) => {
      const result = await runInUnit({ script, args: [], timeoutMs, maxOutputBytes: 1024 }, runCommand);
      expect(result.ok).toBe(false);
    });

    describe.each(volumes)('of the volume $name', ({ name, words, size, target }) => {
      const bricks = (side: string) => `$(seq -f gluster1:/bricks/${name}-${side}%g ${size})`;
      /** Runs `script` in each leaving brick. `$kept` is its counterpart, and `copy` leaves an old copy with a mode. */
      const inLeaving = (script: string) =>
        sh(`mark() { chmod "$1" "$2"; setfattr -n trusted.glusterfs.dht.linkto -v '"${name}-${target}\\000"' "$2"; }
          copy() { cp -a "$kept/$2" "$2"; mark "$@"; }
          for n in $(seq ${size}); do kept=/bricks/${name}-kept$n; cd /bricks/${name}-leaving$n; ${script}; done`);
      /** `stdout` is the file that has not moved, or `allMoved`. */
      async function search(change: { isRemoved?: true } = {}) {
        const path = `/bricks/${name}-leaving${size}`;
        const volumeId = (await sh(`sed -n 's/^volume-id=//p' /var/lib/glusterd/vols/${name}/info`)).trim();
        const input = JSON.stringify({ volume: name, volumeId, path, ...change });
        const answer = await lab.server(1).run(['/opt/bin/node', '/opt/inside.mjs'], { input });
        if (answer.code !== 0) throw new Error(answer.stderr);
        const { kind, message }: Applied = JSON.parse(answer.stdout);
        const stdout = kind === 'begun' ? allMoved : message.split(path)[1]?.replace(/\. Do not wipe.*/, '');
        return { ok: kind === 'begun' || kind === 'failed', stdout, said: message };
      }

      beforeAll(async () => {
        await sh(`gluster --mode=script volume create ${name} ${words} ${bricks('kept')} force
          gluster volume set ${name} features.shard on features.shard-block-size 4MB
          gluster volume start ${name}
          mount -t glusterfs localhost:/${name} /mnt; cd /mnt; ${createFiles}; cd /; umount /mnt
          gluster --mode=script volume add-brick ${name} ${bricks('leaving')} force
          gluster --mode=script volume remove-brick ${name} ${bricks('leaving')} start
          for n in $(seq 300); do gluster volume remove-brick ${name} ${bricks('leaving')} status | grep -q completed && exit; sleep 0.2; done; false`);
        await inLeaving(`copy 3644 copied; copy 1000 linked; copy 3644 ${oddName}; copy 3644 .shard/$(ls $kept/.shard)
          cp -a $kept/symlink $kept/fifo .`);
      });

      test('are skipped', async () => {
        expect(await search()).toMatchObject({ ok: true, stdout: allMoved });
      });

      test.each([
        [
          'begun',
          `copy 3644 begun; chmod 1000 $kept/begun
          setfattr -n trusted.glusterfs.dht.linkto -v '"${name}-${target.replace('0', '1')}\\000"' $kept/begun`,
        ],
        ['replaced', `copy 3644 replaced; setfattr -n trusted.gfid -v 0x${'7'.repeat(32)} replaced`],
        ['unmarked', 'copy 644 unmarked'],
        ['chowned', 'copy 1755 chowned'],
        ['aimless', 'copy 3644 aimless; setfattr -x trusted.glusterfs.dht.linkto aimless'],
        ['only', `echo text > only; mark 1000 only; setfattr -n trusted.gfid -v 0x${'9'.repeat(32)} only`],
        ['sticky', 'echo text > sticky; chmod 1000 sticky'],
        ['alone', `ln -s copied alone; setfattr -h -n trusted.gfid -v 0x${'8'.repeat(32)} alone`],
        ['direct', 'ln -s copied direct'],
      ])('do not include the file %s', async (file, script) => {
        await inLeaving(script);
        const result = await search();
        await inLeaving(`mv ${file} .glusterfs`);
        expect(result).toMatchObject({ ok: true, stdout: `/${file}` });
      });

      test('are skipped after the commit, unless the volume has only a link', async () => {
        await sh(`gluster --mode=script volume remove-brick ${name} ${bricks('leaving')} commit`);
        expect(await search({ isRemoved: true })).toMatchObject({ ok: true, stdout: allMoved });
        await inLeaving('mv .glusterfs/begun .');
        expect(await search({ isRemoved: true })).toMatchObject({ ok: true, stdout: '/begun' });
      });

      test('are not skipped before a commit if no subvolume is leaving', async () => {
        await inLeaving('rm begun');
        expect(await search()).toMatchObject({ ok: true, stdout: expect.stringMatching(/^\//) });
      });

      test('cannot be checked while the other subvolume is down', async () => {
        await sh(`gluster --mode=script volume stop ${name}`);
        const said = expect.stringContaining(`${name}-${target} cannot be mounted`);
        expect(await search({ isRemoved: true })).toMatchObject({ ok: false, said });
      });
    });
  });
}
