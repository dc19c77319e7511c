// Which differences to the record are undone after an add-brick, and which belong to clients.
import { expect, test } from 'vitest';
import {
  busiestOf,
  compare,
  type Directory,
  mostBusy,
} from '../../../../../agent/privileged/work/directories/directory.ts';

const plain = { uid: 0, gid: 0, mode: 0o755 };
const shared = { uid: 0, gid: 900, mode: 0o2775 };
const team: Directory = {
  ...{ gfid: 'a', uid: 12, gid: 34, mode: 0o2770, ctime: '1', mtime: '0' },
  ...{ isMarked: true, parent: plain },
};
const reset = { uid: 0, gid: 0, mode: 0 };
const byClient = { ctime: '2' };
const withNewEntries = { ctime: '2', mtime: '2' };
const withoutTimes = { ctime: null, mtime: null };

test.each<[string, Partial<Directory>]>([
  ['a lost setgid bit', { mode: 0o770 }],
  ['the same in a directory that gets new files', { mode: 0o770, ...withNewEntries }],
  ['the same without features.ctime', { mode: 0o770, ...withoutTimes }],
  ['a reset', reset],
  ['a reset after a change by a client', { ...reset, ...byClient }],
  ['the group of the parent', { gid: 900, parent: shared, ...withNewEntries }],
  ['the owner of the client that looked it up', { uid: 1000 }],
])('undoes %s', (_, change) => {
  const record = new Map([['a', team]]);
  expect(compare(record, [{ ...team, ...change }])).toEqual([team]);
  expect(record.get('a')).toBe(team);
});

test.each<[string, Partial<Directory>]>([
  ['an unchanged directory', {}],
  ['chmod g-s', { mode: 0o770, ...byClient }],
  ['chmod 000', { mode: 0, ...byClient }],
  ['chown', { uid: 1000, ...byClient }],
  ['chown and then new files', { uid: 1000, ...withNewEntries }],
  ['a narrower mask of its ACL', { mode: 0o2750 }],
  ['chmod without features.ctime', { mode: 0o700, ...withoutTimes }],
  ['chmod by a client whose clock is behind', { mode: 0o2700 }],
])('keeps and records %s', (_, change) => {
  const record = new Map([['a', team]]);
  expect(compare(record, [{ ...team, ...change }])).toEqual([]);
  expect(record.get('a')).toEqual({ ...team, ...change });
});

test('records a new directory, unless it is already reset', () => {
  const record = new Map();
  compare(record, [team, { ...team, gfid: 'b', ...reset }]);
  expect([...record.keys()]).toEqual(['a']);
});

test('keeps the directories that have changed last, each once', () => {
  const old = Array.from({ length: 2 * mostBusy }, (_, at) => ({ gfid: `old${at}`, changedAt: at }));
  const busiest = busiestOf([...old, { gfid: 'old0', changedAt: 9_999 }]);
  expect(busiest).toHaveLength(mostBusy);
  expect(busiest.slice(0, 2).map(({ gfid }) => gfid)).toEqual(['old0', `old${2 * mostBusy - 1}`]);
});
