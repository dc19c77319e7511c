// What Gluster makes shows no sign, and each way of writing past it shows its own.
import { expect, test } from 'vitest';
import { type Entry, type Identity, judgeEntry } from '../../../../agent/privileged/brick/judge-entry.ts';

const day = 86_400_000;
const at = 1_700_000_000_000;
const known: Identity = { gfid: 'g', link: 'same', notedAt: at, isPointer: false };
const file = {
  path: 'd/f',
  type: 'file',
  hasMoveBits: false,
  inode: 7,
  links: 2,
  holeBytes: 0,
  diskBytes: 4_096,
  shownBytes: 512,
  modifiedAt: at,
} as const;
const named = (
  identity: Partial<Identity> | null,
  over: Partial<Pick<Entry, 'type' | 'hasMoveBits' | 'links' | 'modifiedAt'>> = {},
) => ({ ...file, ...over, place: 'names', identity: identity && { ...known, ...identity } }) satisfies Entry;
const link = (over: Partial<Pick<Entry, 'type' | 'links'>>) =>
  ({ ...file, ...over, place: 'links' }) satisfies Entry;

test.each<[string, Entry, string | null]>([
  ['a file of Gluster', named({}), null],
  ['one with a second name', named({}, { links: 3 }), null],
  [
    'a directory, whose time is that of its newest entry',
    named({}, { type: 'directory', modifiedAt: at + 9 * day }),
    null,
  ],
  [
    'a directory too deep for its link to be followed',
    named({ link: 'unknown' }, { type: 'directory' }),
    null,
  ],
  ['a symbolic link', named({}, { type: 'other' }), null],
  [
    'a pointer to another subvolume, or a file that is being moved',
    named({ isPointer: true }, { modifiedAt: at + 9 * day }),
    null,
  ],
  ['a file of before Gluster noted times', named({ notedAt: null }, { modifiedAt: at + 9 * day }), null],
  ['a file of a client whose clock is wrong by hours', named({}, { modifiedAt: at + 14 * 3_600_000 }), null],
  ['a file whose owner has set the bits of a move', named({}, { hasMoveBits: true }), null],
  ['a file whose move has not ended', named({ isPointer: true }, { hasMoveBits: true }), 'half-moved'],
  ['a new file', named(null, { links: 1 }), 'foreign'],
  ['a new directory', named(null, { type: 'directory' }), 'foreign'],
  ['a new file with two names', named(null), 'foreign'],
  ['a copy with its attributes', named({ link: 'absent' }, { links: 1 }), 'unlinked'],
  ['a copy with its attributes instead of the original', named({ link: 'other' }, { links: 1 }), 'replaced'],
  ['a directory that was moved', named({ link: 'other' }, { type: 'directory' }), 'replaced'],
  ['a file that was written in place', named({}, { modifiedAt: at + 2 * day }), 'changed'],
  ['one that was then given an old time', named({}, { modifiedAt: at - 2 * day }), 'changed'],
  ['the link of a file', link({}), null],
  ['the link of a directory', link({ type: 'other', links: 1 }), null],
  ['the link of a file that was removed', link({ links: 1 }), 'removed'],
])('%s', (_, entry, sign) => {
  expect(judgeEntry(entry, true)).toBe(sign);
});

test('where the volume notes no times, none is compared', () => {
  expect(judgeEntry(named({}, { modifiedAt: at + 2 * day }), false)).toBeNull();
  expect(judgeEntry(named(null), false)).toBe('foreign');
});
