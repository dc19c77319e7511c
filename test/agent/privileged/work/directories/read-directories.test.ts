// The tasks that read directories, on a scratch brick.
import { expect, test } from 'vitest';
import { copyRootAttributes } from '../../../../../agent/privileged/work/directories/change-directories.ts';
import { allGfids } from '../../../../../agent/privileged/work/directories/directory.ts';
import {
  listDirectories,
  listFamilies,
  readRootShare,
} from '../../../../../agent/privileged/work/directories/read-directories.ts';
import { describeWithAttributes, scratchBrick } from '../../brick/entries/scratch-brick.ts';

const gfidOf = (number: number): string => `00000001-0000-0000-0000-${`${number}`.padStart(12, '0')}`;
const rootGfid = '00000000-0000-0000-0000-000000000001';
const volumeId = 'e'.repeat(32);

/** `make PATH NUMBER [NUMBER OF THE PARENT]` creates a directory as a brick does. Gfids that begin with eight zeros belong to GlusterFS. */
const prelude = `setfattr -n trusted.glusterfs.volume-id -v 0x${volumeId} .; setfattr -n trusted.gfid -v $(printf 0x%032d 1) .
  top=$PWD; chmod 755 .; uuid() { if [ $1 = 1 ]; then gfid 1; else gfid $1 | sed s/0-/1-/; fi; }
  make() {
    set -- "$@" 1; mkdir -m 755 -- "$1"; setfattr -n trusted.gfid -v 0x$(uuid $2 | tr -d -) -- "$1"
    ln -s "../../00/00/$(uuid $3)/$(basename -- "$1")" "$top/.glusterfs/00/00/$(uuid $2)"
  }`;

function brickWith(setup: string) {
  const { brick, sh } = scratchBrick(`${prelude}\n${setup}`);
  const own = { volumeId, paths: ['/of/another/server', brick] };
  return { own, sh, list: (since = 0) => listDirectories({ ...own, ...allGfids, since, hasTimes: true }) };
}

describeWithAttributes('the directories of a brick', () => {
  test('have their owners, modes, times, marks and layouts', async () => {
    const [ctime, mtime] = ['1', '2'].map((digit) => digit.padStart(32, '0'));
    const { list, own } =
      brickWith(`make team 2; make "team/$odd" 3 2; chown 12:34 team; chmod 2770 team; touch -d @7 "team/$odd"
      set_on() { setfattr -n trusted.glusterfs.$1 -v 0x$2 "team/$odd"; }
      set_on mdata 01${'0'.repeat(16)}${ctime}${mtime}${mtime}; set_on dht.mds 00000000; set_on dht ${'0'.repeat(24)}33333333`);
    const found = (await list()).sort((a, b) => a.gfid.localeCompare(b.gfid));
    const team = { uid: 12, gid: 34, mode: 0o2770 };
    expect(found).toMatchObject([
      { gfid: gfidOf(2), ...team, ctime: null, isMarked: false, share: 1, parent: { mode: 0o755 } },
      { gfid: gfidOf(3), ctime, mtime, isMarked: true, share: 0.2, changedAt: 7, parent: team },
    ]);
    expect(readRootShare(own)).toBeNull();
  });

  test("leave out clients' links, those of GlusterFS, stale handles and older ones", async () => {
    const { list } =
      brickWith(`make new 2; make old 3; touch -h -d @1000 .glusterfs/00/00/$(uuid 3); make gone 4; rmdir gone
      make .glusterfs-anonymous-inode-x 5; mkdir .trashcan; adopt .trashcan 6
      ln -s ../../00/00/$(gfid 1)/new link; ln -P link .glusterfs/00/00/$(uuid 7)`);
    const gfidsSince = async (since: number) => (await list(since)).map(({ gfid }) => gfid).sort();
    expect(await gfidsSince(0)).toEqual([gfidOf(2), gfidOf(3)]);
    expect(await gfidsSince(2_000_000)).toEqual([gfidOf(2)]);
  });

  test('are found at any depth and length of their path', async () => {
    const { list } = brickWith(`name=$(printf 'n%.0s' $(seq 200))
      for at in $(seq 2 46); do make $name $at $((at - 1)); cd $name; done`);
    expect(await list()).toHaveLength(45);
  });

  test('are not read from a directory that is not their brick', async () => {
    const { list } = brickWith('make team 2; setfattr -x trusted.glusterfs.volume-id .');
    await expect(list()).rejects.toThrow('this server has none of its bricks');
  });

  test('are not taken for complete if their disk goes away meanwhile', async () => {
    const { list, sh } = brickWith('make team 2; make gone 3; rmdir gone');
    const listing = list();
    sh('setfattr -x trusted.glusterfs.volume-id .');
    await expect(listing).rejects.toThrow('is not mounted');
  });

  test('have a root whose attributes count as unknown without its brick', async () => {
    const input = { volume: 'films', storeDirectory: '', volumeId, paths: ['/nonexistent'] };
    await expect(copyRootAttributes(input)).rejects.toThrow('this server has none of its bricks');
  });

  test('form only whole families, the busiest first', () => {
    const { own } =
      brickWith(`make team 2; make "team/$odd" 3 2; make other 4; mkdir other/without-gfid; touch team/file
      touch -d @1 team; touch -d @2 .; touch -d @3 "team/$odd"`);
    const families = listFamilies({ ...own, gfids: [2, 3, 4, 5].map(gfidOf) });
    expect(families.map(([parent, ...children]) => [parent, ...children.sort()])).toEqual([
      [gfidOf(3)],
      [rootGfid, gfidOf(2), gfidOf(4)],
      [gfidOf(2), gfidOf(3)],
    ]);
  });
});
