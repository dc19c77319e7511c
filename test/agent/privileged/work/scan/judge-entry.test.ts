// What Gluster makes shows no sign, and each way of writing past it shows its own.
import { expect, test } from 'vitest';
import { attribute, timeOfNs, timesAttribute } from '../../../../../agent/privileged/brick/attributes.ts';
import {
  judgeHandle,
  judgeName,
  type LinkState,
} from '../../../../../agent/privileged/work/scan/judge-entry.ts';

const [day, at] = [86_400_000, 1_700_000_000_000];
const [file, directory, symlink] = [0o100644, 0o40755, 0o120777];
const timeOf = (ms: number): string => timeOfNs(BigInt(ms) * 1_000_000n);
const gfid = { [attribute.gfid]: '1'.repeat(32) };
const noted = (mtime: number) => ({
  ...gfid,
  [attribute.times]: timesAttribute({ ctime: timeOf(at), mtime: timeOf(mtime), atime: timeOf(at) }),
});
const pointer = { ...noted(at), [attribute.linkTo]: '7600' };

interface Case {
  mode?: number;
  mtimeMs?: number;
  attributes?: Record<string, string>;
  link?: LinkState;
  hasTimes?: boolean;
}

test.each<[string, Case, string | null]>([
  ['a file of Gluster', {}, null],
  ['a directory, whose time is that of its newest entry', { mode: directory, mtimeMs: at + 9 * day }, null],
  ['a directory too deep for its link to be followed', { mode: directory, link: 'unknown' }, null],
  ['a symbolic link', { mode: symlink }, null],
  ['a pointer to another subvolume', { attributes: pointer, mtimeMs: at + 9 * day }, null],
  ['a file of before Gluster noted times', { attributes: gfid, mtimeMs: at + 9 * day }, null],
  ['a file of a volume that notes no times', { hasTimes: false, mtimeMs: at + 9 * day }, null],
  ['a file of a client whose clock is wrong by hours', { mtimeMs: at + 14 * 3_600_000 }, null],
  ['a file that was dated in the future, and then written', { attributes: noted(at + 99 * day) }, null],
  ['a file whose owner has set the bits of a move', { mode: file | 0o3000 }, null],
  ['a file whose move has not ended', { mode: file | 0o3000, attributes: pointer }, 'half-moved'],
  ['a new file', { attributes: {} }, 'foreign'],
  ['a new directory', { attributes: {}, mode: directory, hasTimes: false }, 'foreign'],
  ['a copy with its attributes', { link: 'absent' }, 'unlinked'],
  ['a copy with its attributes instead of the original', { link: 'other' }, 'replaced'],
  ['a directory that was moved', { link: 'other', mode: directory }, 'replaced'],
  ['a file that was written in place', { mtimeMs: at + 2 * day }, 'changed'],
  ['one that was then given an old time', { mtimeMs: at - 2 * day }, 'changed'],
])('%s', (_, { mode = file, mtimeMs = at, attributes = noted(at), link = 'same', hasTimes = true }, sign) => {
  expect(judgeName({ status: { mode, mtimeMs, size: 0 }, attributes }, link, hasTimes)).toBe(sign);
});

test.each([
  ['a file', file, 2, null],
  ['a directory', symlink, 1, null],
  ['a file that was removed', file, 1, 'removed'],
])('the handle of %s', (_, mode, links, sign) => {
  expect(judgeHandle({ status: { mode, links } })).toBe(sign);
});
