// Which copies of a dispersed directory get other times.
import { expect, test } from 'vitest';
import { chooseTimes, levelTimes } from '../../../../../agent/privileged/work/heals/level-times.ts';
import { gfidOf } from '../../../../support/reports/inspected-state.ts';
import { describeWithAttributes, scratchBrick } from '../../brick/entries/scratch-brick.ts';

/** Each copy is its version, and one digit for each of its three times. The result names the changed copies by their position. */
function changes(needed: number, ...copies: [string, string | null][]): string[] {
  const timed = copies.map(([version, digits], at) => {
    const [ctime = '', mtime = '', atime = ''] = digits ?? '';
    return {
      root: `${at}`,
      version: BigInt(version),
      times: digits === null ? null : { ctime, mtime, atime },
    };
  });
  return chooseTimes(timed, needed).map(({ root, times }) => `${root}=${Object.values(times).join('')}`);
}

test('the newest copies get the latest of each time, and an outdated one keeps its own', () => {
  expect(changes(2, ['5', '551'], ['5', '552'], ['3', '339'])).toEqual(['0=552']);
  expect(changes(2, ['3', '999'], ['5', null], ['6', '552'])).toEqual(['1=552']);
  expect(changes(2, ['6', '611'], ['5', '551'], ['3', '331'])).toEqual(['0=651', '1=651']);
  const [current, old]: [string, string][] = [
    ['5', '551'],
    ['1', '111'],
  ];
  expect(changes(4, old!, current!, current!, ['5', '541'], ['4', '441'], old!)).toEqual(['3=551', '4=551']);
});

test('nothing changes if GlusterFS can heal, or too few copies exist', () => {
  expect(changes(2, ['5', '551'], ['5', '551'], ['3', '331'])).toEqual([]);
  expect(changes(2, ['5', '551'], ['4', '441'], ['3', '551'])).toEqual([]);
  expect(changes(2, ['5', null], ['4', null], ['3', '331'])).toEqual([]);
  expect(changes(2, ['5', '551'])).toEqual([]);
});

describeWithAttributes('on directories that stand in for the mounts', () => {
  function setWith(more = '') {
    const { brick, sh } = scratchBrick(`for n in 1 2 3; do
        mkdir -p $n/.gfid/$(gfid 2)
        setfattr -n trusted.ec.version -v $(printf 0x%032d $n) $n/.gfid/*
        setfattr -n trusted.glusterfs.mdata -v $(printf 0x01%016d%032d%032d%032d 0 $n $n $n) $n/.gfid/*
      done; ${more}`);
    const set = { roots: [1, 2, 3].map((n) => `${brick}/${n}`), gfids: [gfidOf(2), gfidOf(3)], needed: 2 };
    return {
      set,
      times: () =>
        sh('getfattr -e hex -n trusted.glusterfs.mdata ?/.gfid/* | grep -o "=.*" | tr -d 0=x | xargs'),
    };
  }

  test('the second newest copy gets the times of the newest', () => {
    const { set, times } = setWith();
    expect([levelTimes(set), times()]).toEqual([{ count: 1, problems: [] }, '1111 1333 1333']);
  });

  test('nothing changes if a mount has ended, because its copy may be the newest', () => {
    const { set, times } = setWith('rm -r 3/.gfid');
    expect(() => levelTimes(set)).toThrow('ENOENT');
    expect(times()).toBe('1111 1222');
  });
});
