// Which copy of a half-moved file survives its repair, on real directories. lab/remedies/half-moved.test.ts has a real move.
import { expect, onTestFinished, test } from 'vitest';
import { gfidOf } from '../../../../support/reports/inspected-state.ts';
import { describeWithAttributes } from '../../brick/entries/scratch-brick.ts';
import { beforeSync, scratchSet } from './scratch-set.ts';

const file = (text: string, time = 100, gfid = 3): string =>
  `mkdir d; adopt d 2; printf '${text}' >d/f; adopt d/f ${gfid} 2; chmod 644 d/f; touch -d @${time} d/f`;
/** What a move does to a copy. */
const mark = (mode: string): string =>
  `chmod ${mode} d/f; setfattr -n trusted.glusterfs.dht.linkto -v other d/f`;
const old = `${file('text')}; ${mark('3644')}`;
const nothing = 'mkdir d; adopt d 2';
/** Its mode, its content, and whether it points to another subvolume. */
const show = `stat -c %a d/f; cat d/f; getfattr -m linkto d/f | grep -o linkto || true`;
const untouched = '3644\ntextlinkto';

/** The first brick has the old copy. The directory that stands for the whole volume shows the repaired file. */
function volumeWith(...setups: string[]) {
  const set = scratchSet('distributed', ...setups);
  // Another hard link would count as another name.
  set.onAll('mount --bind .glusterfs/00/00 .gfid');
  onTestFinished(() => void set.onAll('umount .gfid'));
  const own = set.brickAt(0);
  own.sh('mkdir -p ../mount/d ../mount/.gfid; touch ../mount/d/f ../mount/.gfid/$(gfid 3)');
  const files = [{ sign: 'half-moved', path: 'd/f', gfid: gfidOf(3) }];
  return { ...set, own, settle: () => set.run(0, { kind: 'repair-files', stage: 'settle', files }) };
}

describeWithAttributes('a half-moved file', () => {
  test.each([
    ['has no other copy', nothing],
    ['has only a link elsewhere', `${file('')}; ${mark('1000')}`],
    ['was copied in part', `${file('te', 200)}; ${mark('1000')}`],
    ['was copied in full, but not released', `${file('text', 200)}; ${mark('1000')}`],
  ])('is kept and loses its marks if it %s', async (_, other) => {
    const volume = volumeWith(old, other, nothing);
    expect(await volume.settle()).toMatchObject({ kind: 'done' });
    expect(volume.own.sh(show)).toBe('644\ntext');
  });

  test.each([
    ['the next', [file('newer', 200), nothing]],
    ['the last', [nothing, file('newer', 200)]],
  ])('is saved and deleted if %s subvolume has the complete copy', async (_, others) => {
    const volume = volumeWith(old, ...others);
    expect(await volume.settle()).toMatchObject({ kind: 'done' });
    expect(volume.onAll('find d -type f -exec cat {} +').join('')).toBe('newer');
    expect(volume.own.sh('ls d; tar -xOf ../saved/vol1/*.tar')).toBe('text');
  });

  test.each([
    ['another file has the same name', file('else', 200, 4)],
    ['the old copy was written last', file('stale', 50)],
    ['the same time and different sizes', file('te')],
    ['both copies have marks', `${file('text', 200)}; ${mark('3644')}`],
  ])('is left alone if %s', async (doubt, other) => {
    const volume = volumeWith(old, other);
    expect(await volume.settle()).toEqual({ kind: 'failed', message: expect.stringContaining(doubt) });
    expect(volume.own.sh(show)).toBe(untouched);
  });

  test('is left alone if it has another name', async () => {
    const volume = volumeWith(`${old}; ln d/f d/second`, file('newer', 200));
    expect(await volume.settle()).toEqual({ kind: 'failed', message: expect.stringContaining('hard link') });
    expect(volume.own.sh(show)).toBe(untouched);
  });

  test('is left alone if a subvolume is down', async () => {
    const volume = volumeWith(old, file('newer', 200));
    volume.down.add('vol1-client-1');
    expect(await volume.settle()).toEqual({
      kind: 'busy',
      message: expect.stringContaining('cannot be mounted'),
    });
    expect(volume.own.sh(show)).toBe(untouched);
  });

  test('is left alone if it cannot be saved', async () => {
    const volume = volumeWith(`${old}; touch ../saved`, file('newer', 200));
    expect(await volume.settle()).toMatchObject({ kind: 'failed' });
    expect(volume.own.sh(show)).toBe(untouched);
  });

  test.each([
    ['it is written', 0, 'printf more >>d/f', 'just changed'],
    ['the new copy is deleted', 1, 'rm d/f .gfid/$(gfid 3)', 'its new copy has just changed'],
  ])('is left alone if %s after the comparison', async (_, position, change, why) => {
    const volume = volumeWith(old, file('newer', 200));
    volume.events.afterArchive = () => void volume.brickAt(position).sh(change);
    expect(await volume.settle()).toEqual({ kind: 'failed', message: expect.stringContaining(why) });
    expect(volume.own.sh('cat d/f')).toMatch(/^text/);
  });

  test('is left alone if it is written after it was saved', async () => {
    const volume = volumeWith(old, file('newer', 200));
    using hooks = new DisposableStack();
    volume.events.afterArchive = () =>
      void hooks.use(beforeSync(1, () => volume.own.sh('printf more >>d/f')));
    expect(await volume.settle()).toEqual({
      kind: 'failed',
      message: expect.stringContaining('it has just changed'),
    });
    expect(volume.own.sh('cat d/f')).toBe('textmore');
  });
});
