// What a crashed replica says about the survivors, on a directory that looks like its mount.
import { expect, test } from 'vitest';
import { readBlames } from '../../../../../agent/privileged/work/crash/read-blames.ts';
import { canMakeBricks, makeBrick } from '../../../../support/agent/made-brick.ts';

const survivors = ['vol-client-1', 'vol-client-2'];
const counters = (data: number): string => `0x0000000${data}${'0'.repeat(16)}`;

test.runIf(canMakeBricks)(
  'only a counter against a survivor is a blame, and what cannot be read is not missing',
  () => {
    const { path: root, sh } = makeBrick();
    sh(`mkdir .gfid; cd .gfid; touch plain healed dirty other ahead; ln -s nowhere link
    setfattr -n trusted.afr.vol-client-1 -v ${counters(0)} healed
    setfattr -n trusted.afr.dirty -v ${counters(1)} dirty
    setfattr -n trusted.afr.vol-client-0 -v ${counters(1)} other
    setfattr -h -n trusted.afr.vol-client-2 -v ${counters(2)} ahead link`);
    const tooLong = 'x'.repeat(300);
    const gfids = ['plain', 'healed', 'dirty', 'other', 'ahead', 'link', 'gone', tooLong];
    expect(readBlames({ root, gfids, survivors })).toEqual({
      blaming: ['ahead', 'link'],
      missing: ['gone'],
      unreadable: [{ gfid: tooLong, error: expect.stringContaining('too long') }],
    });
  },
);

test.runIf(canMakeBricks)('a mount that has ended gives no answer', () => {
  expect(readBlames({ root: makeBrick().path, gfids: ['a'], survivors })).toBeNull();
});
