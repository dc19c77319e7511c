// Counts and deletes waste on a real directory. Another directory stands in for the mount of the second brick: it has the named gfids.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import {
  deleteTrash,
  deleteWaste,
  listWaste,
  type WasteWork,
} from '../../../../../agent/privileged/work/waste/judge-waste.ts';
import { partsOf } from '../../../../../agent/privileged/work/waste/waste-list.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { runTaskHere } from '../../../../support/agent/run-task.ts';
import { describeWithAttributes, scratchBrick } from '../../brick/entries/scratch-brick.ts';
import { canMakeLoopDisks } from '../../disks/loop-disk.ts';

const gfid = (number: number): string => `00000000-0000-0000-0000-${`${number}`.padStart(12, '0')}`;

const limits = { timeoutMs: 60_000 };

function brickWith(setup: string) {
  const { brick, sh } =
    scratchBrick(`mkdir -p ../proc ../other/.gfid .shard/.remove_me .glusterfs/{unlink,landfill}
    ln -s ../../.. .glusterfs/00/00/$(gfid 1)
    setfattr -n trusted.glusterfs.volume-id -v $(printf 0x%032d 1) .
    file() { head -c \${3:-4096} /dev/urandom >"$1"; adopt "$1" $2; }
    ${setup}`);
  const bricks = ['own', 'other'].map((client) => ({ client, subvolume: 'set', spec: '', isArbiter: false }));
  const work: WasteWork = {
    ...{ position: 0, runCommand, runTask: runTaskHere },
    place: { brick, volumeId: gfid(1), procDirectory: `${brick}/../proc` },
    graph: { path: '', top: 'set', distribute: 'set', bricks },
    rootOf: async (part) => `${brick}/../${part}`,
  };
  const links = (): number[] =>
    sh('ls .glusterfs/00/00')
      .split('\n')
      .map((name) => Number(name.slice(-12)));
  const kinds = async () => partsOf(await listWaste(work)).map(({ kind, inodes }) => `${inodes} ${kind}`);
  return { brick, sh, work, links, kinds };
}

describeWithAttributes('the waste of a brick', () => {
  test('is found in every place, and all of it is deleted', async () => {
    const { sh, work, links, kinds } =
      brickWith(`file kept 2; file .shard/$(gfid 2).1 3; mkdir here; adopt here 4
      file "$odd" 10; ln -s /nowhere link; adopt link 11; rm -- "$odd" link
      mkdir -p a/b; adopt a 12; adopt a/b 13 12; rm -r a
      file .shard/$(gfid 99).1 14; file .shard/.remove_me/$(gfid 99) 15
      mkdir .glusterfs/landfill/tree; file .glusterfs/landfill/tree/file 16; echo closed >.glusterfs/unlink/$(gfid 17)`);
    expect(await kinds()).toEqual(['2 orphans', '2 shards', '1 deleted', '2 landfill', '2 links']);
    await deleteWaste((await listWaste(work)).entries, [], work);
    expect([await kinds(), links()]).toEqual([[], [1, 2, 3, 4]]);
    expect(sh('find .shard .glusterfs/landfill .glusterfs/unlink -type f')).toBe(`.shard/${gfid(2)}.1`);
  });

  test('is not what belongs to a file with a name anywhere', async () => {
    const { kinds } =
      brickWith(`file remains 2; file .shard/$(gfid 3).1 4; touch ../other/.gfid/{$(gfid 2),$(gfid 3)}
      file image 5; file .shard/$(gfid 5).1 6; rm remains .shard/$(gfid 5).1
      file copied 9; cp -a copied new; mv new copied
      mkdir -p a/b; adopt a 7; adopt a/b 8 7; rm .glusterfs/00/00/$(gfid 7)`);
    expect(await kinds()).toEqual([]);
  });

  test('is not the shards of a file with two names on a brick that was restored without its links', async () => {
    const { kinds } = brickWith(
      'file image 2; ln image second; file .shard/$(gfid 2).1 3; rm .glusterfs/00/00/{$(gfid 2),$(gfid 3)}',
    );
    expect(await kinds()).toEqual([]);
  });

  test('is not the handle of a replaced file, or of a directory, at any depth', async () => {
    const { kinds } = brickWith(`path=d; mkdir d; adopt d 2
      for n in $(seq 3 50); do path=$path/d; mkdir $path; adopt $path $n $((n - 1)); done
      echo data >$path/f; adopt $path/f 60 50; cp -a $path/f new; mv new $path/f`);
    expect(await kinds()).toEqual([]);
  });

  test('includes any name in the landfill', async () => {
    const { sh, work } = brickWith(`cd .glusterfs/landfill
      for n in $(seq 20); do mkdir $(printf %0250d 0); cd $_; touch "./$odd"; done`);
    expect((await deleteWaste((await listWaste(work)).entries, [], work)).inodes).toBe(40);
    expect(sh('ls -A .glusterfs/landfill')).toBe('');
  });

  test('is not a shard whose file has got a name on this brick', async () => {
    const { sh, work, links } = brickWith('file .shard/$(gfid 2).1 3');
    const { entries } = await listWaste(work);
    sh('touch restored; adopt restored 2');
    await deleteWaste(entries, [], work);
    expect([entries.length, links()]).toEqual([1, [1, 2, 3]]);
  });

  test('stays if the directory is no longer the brick', async () => {
    const { sh, work, links } = brickWith('file f 2; rm f');
    const { entries } = await listWaste(work);
    sh('setfattr -x trusted.glusterfs.volume-id .');
    await expect(deleteWaste(entries, [], work)).rejects.toThrow('is not mounted');
    expect(links()).toEqual([1, 2]);
  });

  test('is judged again before its deletion', async () => {
    const { brick, sh, work, links } = brickWith(
      'for n in 2 3 4 5 6 7; do file f $n; rm f; done; file later 8',
    );
    const { entries } = await listWaste(work);
    sh(`touch ../other/.gfid/$(gfid 2); ln .glusterfs/00/00/$(gfid 3) named; head -c 1M /dev/zero >>.glusterfs/00/00/$(gfid 4)
      rm later; cp /bin/sleep ../glusterfsd`);
    const script = `exec 3<.glusterfs/00/00/${gfid(5)}; exec ../glusterfsd 60`;
    const holder = spawn('sh', ['-c', script], { cwd: brick, stdio: 'ignore' });
    onTestFinished(() => void holder.kill());
    await once(holder, 'spawn');
    await expect.poll(() => sh(`cat /proc/${holder.pid}/comm`)).toBe('glusterfsd');
    sh(`ln -s /proc/${holder.pid} ../proc`);
    await deleteWaste(entries, [gfid(6)], work);
    expect(links()).toEqual([1, 2, 3, 4, 5, 6, 8]);
  });

  test('stays if another brick does not respond', async () => {
    const { sh, work, links } = brickWith('file f 2; rm f');
    const { entries } = await listWaste(work);
    sh('rm -r ../other');
    await expect(deleteWaste(entries, [], work)).rejects.toThrow();
    expect(links()).toEqual([1, 2]);
  });

  test('that does not fit in the list is still counted', async () => {
    const { work } = brickWith('for n in 2 3 4 5 6; do file f$n $n $((n * 8192)); rm f$n; done');
    const { entries, unlisted } = await listWaste(work, 2);
    expect([entries.map(({ name }) => name), unlisted.inodes]).toEqual([['f6', 'f5'], 3]);
  });

  test('includes only the empty directories of the second level', async () => {
    const { sh, work } = brickWith('mkdir -p .glusterfs/{00/01,ab/cd,ef,indices/ab} empty');
    expect(await runTaskHere('waste-directories', work.place, limits)).toBe(2);
    expect(sh('echo .glusterfs/?? .glusterfs/*/?? empty*')).toBe(
      '.glusterfs/00 .glusterfs/ab .glusterfs/ef .glusterfs/00/00 .glusterfs/indices/ab empty',
    );
  });

  test('does not include the shards of a file without its link', async () => {
    const { work } =
      brickWith(`file kept 2; file restored 3; rm .glusterfs/00/00/$(gfid 3); file f 4; rm f; touch foreign
      mkdir .glusterfs-anonymous-inode-1; file $_/parked 5; rm .glusterfs/00/00/$(gfid 5)`);
    const query = { ...work.place, remains: [], isSmall: false };
    expect((await runTaskHere('waste-spared', query, limits)).sort()).toEqual([gfid(3), gfid(5)]);
  });
});

describeWithAttributes('the trash of a brick', () => {
  const stamp = '_2027-01-05-112820';
  /** The brick stands in for its own mount. */
  const brickWithTrash = () =>
    brickWith(`ln -s brick ../own; ln -s brick ../set; mkdir -p bin/deep; adopt bin 5; adopt bin/deep 6 5; ln -s ../../outside bin/link
      file bin/deep/a_2027-01-05_222804_+0000 10 8192; file "bin/$odd"${stamp} 11; file bin/restored${stamp} 12
      file bin/notes 13; file live${stamp} 14; touch ../outside/b${stamp}; sleep 0.05`);

  test('is counted under any name, and is no waste', async () => {
    const list = await listWaste(brickWithTrash().work);
    expect([list.trash, partsOf(list)]).toMatchObject([{ inodes: 3, bytes: 16_384, shardedBytes: 0 }, []]);
  });

  test('loses only the counted files that are still in it', async () => {
    const { sh, work } = brickWithTrash();
    const { trash } = await listWaste(work);
    sh(`sleep 0.05; mv bin/restored${stamp} restored; mv live${stamp} bin/later${stamp}`);
    expect(await deleteTrash(trash, work)).toBe(0);
    expect(sh('find -L bin restored -type f | sort').split('\n')).toEqual([
      `bin/later${stamp}`,
      `bin/link/b${stamp}`,
      'bin/link/secret',
      'bin/notes',
      'restored',
    ]);
  });

  test('loses a counted file whose attributes change just after its deletion', async () => {
    const { sh, work } = brickWithTrash();
    sh('name=bin/new_$(date -u -d "-1 second" +%F-%H%M%S); touch $name; adopt $name 15; sleep 0.05');
    const { trash } = await listWaste(work);
    sh('sleep 0.05; setfattr -n trusted.ec.dirty -v 0x00 bin/new_*');
    await deleteTrash(trash, work);
    expect(sh('ls bin')).not.toContain('new_');
  });

  test.skipIf(!canMakeLoopDisks())('does not include a filesystem that is mounted in it', async () => {
    const { sh, work } = brickWithTrash();
    sh(`mkdir bin/mounted; mount -t tmpfs none bin/mounted; touch bin/mounted/c${stamp}; sleep 0.05`);
    onTestFinished(() => void sh('umount bin/mounted'));
    const { trash } = await listWaste(work);
    expect([trash.inodes, await deleteTrash(trash, work), sh('ls bin/mounted')]).toEqual([3, 0, `c${stamp}`]);
  });

  test('stays after the order is withdrawn', async () => {
    const { work } = brickWithTrash();
    const { trash } = await listWaste(work);
    await expect(deleteTrash(trash, { ...work, signal: AbortSignal.abort() })).rejects.toThrow('stopped');
    expect((await listWaste(work)).trash.inodes).toBe(3);
  });

  test('keeps the files of a directory to which the volume has given no gfid', async () => {
    const { sh, work } = brickWithTrash();
    sh('setfattr -x trusted.gfid bin/deep');
    expect([await deleteTrash((await listWaste(work)).trash, work), sh('ls bin/deep | wc -l')]).toEqual([
      1,
      '1',
    ]);
  });

  test('loses only the name of a link', async () => {
    const { sh, work } = brickWithTrash();
    sh(`ln live${stamp} bin/hard${stamp}; ln -s ../../outside bin/soft${stamp}; sleep 0.05`);
    expect(await deleteTrash((await listWaste(work)).trash, work)).toBe(0);
    expect(sh(`ls bin; ls live${stamp} ../outside/b${stamp} | wc -l`)).toBe('deep\nlink\nnotes\n2');
  });

  test('stays if it has more files than were approved, or if the directory is no longer the brick', async () => {
    const { sh, work } = brickWithTrash();
    const { trash } = await listWaste(work);
    expect(await deleteTrash({ ...trash, inodes: 2 }, work)).toBeNull();
    sh('setfattr -x trusted.glusterfs.volume-id .');
    await expect(deleteTrash(trash, work)).rejects.toThrow('is not mounted');
    expect(sh(`find bin -name '*_2027*' -printf x`)).toBe('xxx');
  });
});
