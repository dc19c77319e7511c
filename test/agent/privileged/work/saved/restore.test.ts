// Saves entries of a scratch brick as a repair does, and restores them into a plain directory.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withEntry } from '../../../../../agent/privileged/brick/entries/open-entry.ts';
import { saveCopy } from '../../../../../agent/privileged/brick/entries/save-copy.ts';
import { asCopy } from '../../../../../agent/privileged/work/copies/executor/copy.ts';
import { createSavedLister, fitting } from '../../../../../agent/privileged/work/saved/list-parts.ts';
import { deleteParts } from '../../../../../agent/privileged/work/saved/saved.ts';
import { carryOut } from '../../../../../agent/privileged/work/saved/tasks.ts';
import type { ServerName, VolumeId, VolumeName } from '../../../../../shared/model/names.ts';
import { nameBeside } from '../../../../../shared/model/plan/saved-names.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import { systemClock } from '../../../../../shared/runtime/clock.ts';
import { statfs } from '../../../../../shared/runtime/file-calls.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { runTaskHere } from '../../../../support/agent/run-task.ts';
import { savedPart } from '../../../../support/reports/saved-parts.ts';
import { describeWithAttributes, oddName, scratchBrick } from '../../brick/entries/scratch-brick.ts';

const server = 'gluster1' as ServerName;
const of = { server, volume: 'films' as VolumeName, volumeId: '' as VolumeId, copy: '0123456789' };
const work = '../mount/.mortar-restore-0123456789';
const linkFile = (path: string) =>
  `: >${path}; chmod 1000 ${path}; setfattr -n trusted.glusterfs.dht.linkto -v other ${path}`;

async function saved(setup: string, ...paths: string[]) {
  const { brick, edges, sh } = scratchBrick(`mkdir ../mount\n${setup}`);
  const savedRoot = edges.savedRoot ?? '';
  const mount = join(brick, '../mount');
  const places = { mount, freshMount: mount, savedRoot };
  for (const path of paths) await withEntry(brick, path, (entry) => saveCopy(asCopy(entry), 'films', edges));
  const names = sh('cd ../saved/films; ls *.json').replaceAll('.json', '').split('\n');
  const restore = (more: Partial<StepOf<'restore-saved'>> = {}) =>
    carryOut(
      {
        ...{
          kind: 'restore-saved',
          ...of,
          parts: names.map((name) => ({ server, name })),
          destination: 'back',
        },
        ...{ contentOf: null, isReplacing: false, isPartial: false, ...more },
      },
      places,
    );
  return { sh, restore, places, names, savedRoot };
}

describeWithAttributes('a restore', () => {
  test('keeps all that a client sees, and no attribute of GlusterFS', async () => {
    const { sh, restore } = await saved(
      `mkdir d; cd d; long=$(printf 'n%.0s' $(seq 255)); mkdir "./$odd"; echo one >"$odd/$long"; ln "./$odd/$long" hard
      ln -s -- "$odd/$long" link; mkfifo "./$odd/$odd"; mknod null c 1 3; chown -h 3000000:5 hard link; chmod 6751 hard
      for at in $(seq 0 99); do echo $at | dd of=sparse bs=64k seek=$at status=none; done; truncate -s 20M sparse
      setfattr -n "user.$odd=%25" -v 0x000aff hard; setfattr -n user.empty .; setfattr -n trusted.own -v 1 .
      touch -d 2020-01-01 hard .; cd ..; cp -a d expected; adopt d 2; setfattr -n trusted.afr.dirty -v 0x00 d/sparse`,
      'd',
    );
    expect(await restore()).toBe('restored /back with 7 entries');
    const describe = (path: string) =>
      sh(`cd ${path}; find . -printf '%p %y %m %U:%G %n %Ts %l\\n' | sort; stat -c %t:%T null; cat hard sparse | md5sum
        getfattr -d -m - -e hex . hard sparse`);
    expect(describe('../mount/back')).toBe(describe('expected'));
    expect(Number(sh('du -k ../mount/back/sparse | cut -f 1'))).toBeLessThan(1_024);
  });

  test('merges subvolumes without their link files, and names what was only linked', async () => {
    const { sh, restore } = await saved(
      `mkdir -p 1/d 2/d; echo a >1/d/a; ${linkFile('2/d/a')}; echo b >2/d/b; ${linkFile('1/d/b')}; ${linkFile('1/d/c')}
      echo moved >1/d/m; chmod 3644 1/d/m; setfattr -n trusted.glusterfs.dht.linkto -v other 1/d/m; ${linkFile('2/d/m')}; echo mo >>2/d/m`,
      '1/d',
      '2/d',
    );
    expect(await restore()).toContain('left out c,');
    expect(sh('cd ../mount/back; cat *; stat -c %a m')).toBe('a\nb\nmoved\n644');
  });

  test('merges replicas that have missed different files and names', async () => {
    const { sh, restore } = await saved(
      `mkdir -p 1/d 2/d; echo one >1/d/one; echo two >2/d/two; echo new >1/d/m; echo old >2/d/m; ln 2/d/m 2/d/hard
      touch -d 2020-01-01 2/d/m; adopt 1/d/m 5; adopt 2/d/m 5`,
      '1/d',
      '2/d',
    );
    await restore();
    expect(sh('cd ../mount/back; cat one two m hard; stat -c %h m')).toBe('one\ntwo\nnew\nnew\n2');
  });

  test('keeps the hole at the end of a file within its first shard', async () => {
    const { sh, restore } = await saved(
      `echo a >f; setfattr -n trusted.glusterfs.shard.block-size -v 0x0000000000400000 f
      setfattr -n trusted.glusterfs.shard.file-size -v 0x0000000000001000 f`,
      'f',
    );
    await restore();
    expect(sh('stat -c %s ../mount/back')).toBe('4096');
  });

  test('does not write through a link of one archive into a directory of another', async () => {
    const { sh, restore } = await saved(
      'mkdir -p 1/d 2/d/x; ln -s "$PWD/../outside" 1/d/x; echo a >2/d/x/new',
      '1/d',
      '2/d',
    );
    await expect(restore()).rejects.toThrow(/x as a (symlink|directory) and as a/);
    expect(sh('ls ../outside ../mount | xargs')).toBe('../mount: ../outside: secret');
  });

  test('replaces a link and not its target, once', async () => {
    const { sh, restore } = await saved('echo a >f; ln -s ../outside/secret ../mount/back', 'f');
    await expect(restore()).rejects.toThrow('/back exists');
    expect(await restore({ isReplacing: true })).toContain('the former one is now /back.replaced-0123456789');
    // As after a lost outcome.
    expect(await restore({ isReplacing: true })).toBe('restored /back');
    expect(sh('cat ../outside/secret ../mount/back; ls ../mount | xargs')).toBe(
      'confidential\na\nback back.replaced-0123456789',
    );
  });

  test.each(['ln -s nowhere f', 'mkfifo f'])(
    'takes over its placeholder after %s, and no other link',
    async (setup) => {
      const { sh, restore } = await saved(
        `${setup}; ln -s 'being restored in .mortar-restore-0123456789' ../mount/back; ln -s mine ../mount/other`,
        'f',
      );
      await expect(restore({ destination: 'other' })).rejects.toThrow('/other exists');
      expect(await restore()).toBe('restored /back');
      expect(sh("find ../mount/back -printf '%y %l'")).toBe(sh("find f -printf '%y %l'"));
    },
  );

  test('starts again after an interruption, and its directory can be deleted', async () => {
    const { sh, restore, places } = await saved(
      `echo a >f; mkdir -m 700 ${work}; mkdir ${work}/entry; : >${work}/entry/half`,
      'f',
    );
    await restore({ destination: oddName });
    await carryOut({ kind: 'clear-restore', ...of }, places);
    expect(sh('cd ../mount; cat ./"$odd"; ls -Aq | wc -l')).toBe('a\n1');
  });

  test.each([`ln -s ../outside ${work}`, `mkdir ${work}; chown 1000 ${work}`])(
    'refuses its directory after %s',
    async (setup) => {
      const { restore } = await saved(`echo a >f; ${setup}`, 'f');
      await expect(restore()).rejects.toThrow('not a private directory');
    },
  );

  test('refuses a directory with a file whose shards were not saved', async () => {
    const { sh, restore } = await saved(
      `mkdir d; echo a >d/vm; setfattr -n trusted.glusterfs.shard.block-size -v 0x0000000000400000 d/vm
      setfattr -n trusted.glusterfs.shard.file-size -v 0x0000000000900000 d/vm`,
      'd',
    );
    await expect(restore()).rejects.toThrow('only a part was saved of vm');
    expect(sh('ls ../mount')).toBe('');
    await restore({ isPartial: true });
    expect(sh('stat -c %s ../mount/back/vm')).toBe(`${9 * 1024 ** 2}`);
  });

  test.each(['truncate -s 50000', 'truncate -s 0', 'sed -i 1s/0000644/0004777/'])(
    'refuses an archive after %s',
    async (damage) => {
      const { sh, restore } = await saved('seq 30000 >f', 'f');
      sh(`${damage} ../saved/films/*.tar`);
      await expect(restore()).rejects.toThrow('is damaged');
      expect(sh('ls ../mount')).toBe('');
    },
  );
});

describeWithAttributes('the list of saved parts', () => {
  const listerOf = (root: string, filesystem = systemFilesystem) =>
    createSavedLister({
      runTask: runTaskHere,
      filesystem,
      clock: { ...systemClock, now: () => Date.now() + 60_000 },
      root,
      statfs,
    });

  test('tells what archives of the first release hold', async () => {
    const link = '.glusterfs/00/00/00000000-0000-0000-0000-000000000002';
    const { sh, savedRoot } = await saved(
      `echo a >f; adopt f 2; ${linkFile('l')}; echo b >e; setfattr -n trusted.ec.size -v 0x0000000000000009 e`,
      ...[link, 'l', 'e'],
    );
    sh(`cd ../saved/films; sed -i -E '/^  "(volumePath|type|sizeBytes|holds|savedAt)"/d' *.json
      perl -0pi -e 's/,\\n}/}/' *.json; echo broken >z.json`);
    expect((await listerOf(savedRoot)()).parts.toSorted((a, b) => (a.name < b.name ? -1 : 1))).toMatchObject([
      { holds: 'content', type: 'file', sizeBytes: 2, volumePath: 'f' },
      { holds: 'fragment' },
      { holds: 'nothing' },
      { holds: 'nothing', source: null },
    ]);
  });

  test('opens no file while nothing changes', async () => {
    const { savedRoot } = await saved('echo a >f', 'f');
    const filesystem = { ...systemFilesystem };
    const list = listerOf(savedRoot, filesystem);
    const { parts } = await list();
    filesystem.open = () => Promise.reject(new Error('opened'));
    filesystem.opendir = (path) =>
      path === savedRoot ? systemFilesystem.opendir(path) : Promise.reject(new Error('listed'));
    expect((await list()).parts).toEqual(parts);
  });

  test('loses shards with their list, unless another list has them', async () => {
    const { sh, savedRoot } = await saved('echo a >f', 'f');
    const list = (...names: string[]) => {
      const archives = names.map((name, index) => ({ index, archive: `${name}.tar` }));
      return JSON.stringify({
        path: '/b',
        holds: 'shard-list',
        shards: { gfid: '00000000-0000-0000-0000-000000000002', archives },
      });
    };
    sh(
      `cd ../saved/films; rm *; touch {s1,s2}.{json,tar}; echo '${list('s1', 's2')}' >a.json; echo '${list('s2')}' >b.json`,
    );
    expect((await listerOf(savedRoot)()).parts.map(({ name }) => name).sort()).toEqual(['a', 'b']);
    const step = { kind: 'delete-saved' as const, server, parts: [{ folder: 'films', name: 'a' }] };
    for (const _ of ['first', 'repeated']) await deleteParts(step, savedRoot, systemFilesystem);
    expect(sh('ls ../saved/films | xargs')).toBe('b.json s2.json s2.tar');
  });
});

test('a long name is shortened for its ending', () => {
  expect(nameBeside(`a/${'ü'.repeat(127)}`, '.x')).toBe(`a/${'ü'.repeat(126)}\\303.x`);
});

test.each([10, 10_000])(
  'of too many parts with paths of %i characters, the oldest and newest are listed',
  (length) => {
    const all = Array.from({ length: 3_000 }, (_, savedAt) =>
      savedPart('a', { savedAt, source: 'x'.repeat(length) }),
    );
    const listed = fitting(all);
    expect([listed[0]?.savedAt, listed.at(-1)?.savedAt]).toEqual([0, 2_999]);
    expect(listed.length).toBeLessThanOrEqual(2_000);
    expect(JSON.stringify(listed).length).toBeLessThan(610_000);
  },
);
