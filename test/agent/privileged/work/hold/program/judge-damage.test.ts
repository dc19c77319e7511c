// Which differences to the record are undone after a failed hold, and which belong to clients.
import { expect, test } from 'vitest';
import { isDamaged, type Seen } from '../../../../../../agent/privileged/work/hold/program/judge-damage.ts';

const plain = { uid: 0, gid: 0, mode: 0o755 };
const team: Seen = { uid: 12, gid: 34, mode: 0o2770, times: { ctimeMs: 1, mtimeMs: 0 } };
const reset = { uid: 0, gid: 0, mode: 0 };
const byClient = { times: { ctimeMs: 2, mtimeMs: 0 } };
const withNewEntries = { times: { ctimeMs: 2, mtimeMs: 2 } };

test.each<[string, Partial<Seen>]>([
  ['a lost setgid bit', { mode: 0o770 }],
  ['the same in a directory that gets new files', { mode: 0o770, ...withNewEntries }],
  ['the same without features.ctime', { mode: 0o770, times: null }],
  ['a reset', reset],
  ['a reset after a change by a client', { ...reset, ...byClient }],
  ['the owner of the client that looked it up', { uid: 1000 }],
])('undoes %s', (_, change) => {
  expect(isDamaged(team, { ...team, ...change }, plain)).toBe(true);
});

test('undoes the group of the parent', () => {
  expect(isDamaged(team, { ...team, gid: 900, ...withNewEntries }, { uid: 0, gid: 900, mode: 0o2775 })).toBe(
    true,
  );
});

test.each<[string, Partial<Seen>]>([
  ['an unchanged directory', {}],
  ['chmod g-s', { mode: 0o770, ...byClient }],
  ['chmod 000', { mode: 0, ...byClient }],
  ['chown', { uid: 1000, ...byClient }],
  ['chown and then new files', { uid: 1000, ...withNewEntries }],
  ['a narrower mask of its ACL', { mode: 0o2750 }],
  ['chmod without features.ctime', { mode: 0o700, times: null }],
  ['chmod by a client whose clock is behind', { mode: 0o2700 }],
])('keeps %s', (_, change) => {
  expect(isDamaged(team, { ...team, ...change }, plain)).toBe(false);
});
