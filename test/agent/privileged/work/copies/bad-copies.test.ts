// What keeps a bad copy from being deleted, on a real directory. lab/remedies/bad-copies.test.ts has the whole repair.
import { expect, test } from 'vitest';
import {
  checkCopies,
  discardBadCopies,
  discardShards,
  healBadCopies,
  saveBadCopies,
} from '../../../../../agent/privileged/work/copies/bad-copies.ts';
import type { Work } from '../../../../../agent/privileged/work/copies/executor/work.ts';
import type { RepairFiles } from '../../../../../shared/model/plan/repair-files.ts';
import type { DamagedFile } from '../../../../../shared/model/report/damaged-files.ts';
import {
  describeWithAttributes,
  holdOpen,
  type ScratchBrick,
  scratchBrick,
} from '../../brick/entries/scratch-brick.ts';
import { workOn } from './scratch-set.ts';

const gfid = '00000000-0000-0000-0000-000000000003';
const corrupt: DamagedFile = { sign: 'corrupt', path: 'd/f', gfid };
const good = 'mkdir d; adopt d 2; echo text >d/f; adopt d/f 3 2';
const bad = `${good}; setfattr -n trusted.bit-rot.bad-file -v 1 d/f; install -D /dev/null .glusterfs/quarantine/${gfid}`;
const blame = (client: string, path: string): string => `setfattr -n trusted.afr.${client} -v 0x01 ${path}`;

/** The directory `other` beside the brick stands for its partner, which has the file with `gfid`. */
function stepOn(on: ScratchBrick, ...files: DamagedFile[]): [RepairFiles, Work] {
  on.sh(`[ -e ../other ] || install -D /dev/null ../other/.gfid/${gfid}`);
  return [{ files, lost: [{ path: 'stray', files: 1, bytes: 6 }] } as RepairFiles, workOn(on)];
}

describeWithAttributes('bad copies', () => {
  test.each<[string, string, DamagedFile, string]>([
    ['a good copy', good, corrupt, 'begun'],
    ['a corrupt copy', bad, corrupt, 'failed'],
    ['a removed copy', `${good}; rm d/f`, corrupt, 'failed'],
    ['no copy', '', corrupt, 'failed'],
    ['no copy of a foreign file', '', { sign: 'foreign', path: 'f' }, 'begun'],
    ['the same foreign file', 'touch f', { sign: 'foreign', path: 'f' }, 'failed'],
  ])('are checked on another brick with %s', async (_, setup, file, kind) => {
    expect(await checkCopies(...stepOn(scratchBrick(setup), file))).toMatchObject({ kind });
  });

  test('leave the quarantine, even if they have missed writes, and the step can be repeated', async () => {
    const on = scratchBrick(`${bad}; ${blame('own', 'd/f')}`);
    expect((await discardBadCopies(...stepOn(on, corrupt))).message).toMatch(
      /^deleted 1 file; saved d\/f as /,
    );
    expect(await discardBadCopies(...stepOn(on, corrupt))).toEqual({
      kind: 'begun',
      message: 'deleted 0 files',
    });
    expect(on.sh('find -type f; tar -xOf ../saved/films/*.tar')).toBe('text');
  });

  test.each<[string, string, DamagedFile]>([
    ['deleted 1 file;', good, corrupt],
    ['another brick may lack', `${bad}; ${blame('other', 'd/f')}`, corrupt],
    ['directory has a pending heal', `${bad}; ${blame('other', 'd')}`, corrupt],
    ['may be its only copy', `${bad}; mkdir ../other`, corrupt],
    ['may be its only copy', 'mkdir d; echo text >d/f', { sign: 'foreign', path: 'd/f' }],
    ['may be its only copy', 'mkdir -p d ../other/d; echo text >d/f', { sign: 'foreign', path: 'd' }],
    [
      'may be its only copy',
      'mkdir d; echo text >d/f; install -D -m 1000 /dev/null ../other/d/f; setfattr -n trusted.glusterfs.dht.linkto -v set ../other/d/f',
      { sign: 'foreign', path: 'd/f' },
    ],
    ['was moved or copied', `${good}; mv d moved`, { sign: 'replaced', path: 'moved' }],
    ['new/f was moved', `${good}; mkdir new; mv d/f new`, { sign: 'foreign', path: 'new' }],
  ])('stay while others are deleted: %s', async (why, setup, file) => {
    const on = scratchBrick(`${setup}; mkdir stray; echo stray >stray/f`);
    expect(
      (await discardBadCopies(...stepOn(on, file, { sign: 'foreign', path: 'stray' }))).message,
    ).toContain(why);
    expect(on.sh('cat */f')).toBe('text');
  });

  test('are saved in the group of their shards, which go when no brick has the file', async () => {
    const on = scratchBrick(`${bad}; mkdir -p .shard ../own; echo more >.shard/${gfid}.1`);
    const group = '0123456789abcdef';
    const [plain, work] = stepOn(on, corrupt);
    const step = { ...plain, sharded: [{ path: 'd/f', gfid, group }] };
    await saveBadCopies(step, work);
    await discardBadCopies(step, work);
    await discardShards(step, work);
    expect(on.sh('cat .shard/*; rm ../other/.gfid/*')).toBe('more');
    expect(await discardShards(step, work)).toMatchObject({ kind: 'begun' });
    expect(on.sh(`ls .shard; grep -l ${group} ../saved/films/*.json | wc -l`)).toBe('2');
  });

  test('that were saved first outlast a heal that comes before their discard', async () => {
    const on = scratchBrick(bad);
    expect(await saveBadCopies(...stepOn(on, corrupt))).toEqual({ kind: 'begun', message: 'saved 1 file' });
    on.sh('echo healed >d/f; setfattr -x trusted.bit-rot.bad-file d/f');
    await saveBadCopies(...stepOn(on, corrupt));
    await discardBadCopies(...stepOn(on, corrupt));
    expect(on.sh('cat d/f; tar -xOf ../saved/films/*.tar')).toBe('healed\ntext');
  });

  test('stay if more would leave the volume than was approved', async () => {
    const on = scratchBrick('mkdir stray; touch stray/a stray/b');
    expect((await discardBadCopies(...stepOn(on, { sign: 'foreign', path: 'stray' }))).message).toContain(
      'has grown',
    );
    expect(on.sh('echo stray/*')).toBe('stray/a stray/b');
  });

  test('are not looked up below a foreign directory', async () => {
    const [step, work] = stepOn(
      scratchBrick(`${good}; setfattr -n trusted.gfid -v $(printf 0x%032d 1) .; setfattr -x trusted.gfid d`),
      corrupt,
    );
    const partner = { ...step, position: 1 };
    await expect(healBadCopies({ ...step, partner }, work)).rejects.toThrow('d has no gfid');
  });

  test('stay while a brick has them open', async () => {
    const on = scratchBrick(bad);
    holdOpen(on, 'd/f');
    for (const stage of [saveBadCopies, discardBadCopies])
      expect(await stage(...stepOn(on, corrupt))).toEqual({
        kind: 'busy',
        message: expect.stringContaining('open; stop the programs'),
      });
    expect(on.sh('cat d/f')).toBe('text');
  });
});
