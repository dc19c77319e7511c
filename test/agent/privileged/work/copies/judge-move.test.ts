// An old copy is only deleted if the new one has all its data.
import { expect, test } from 'vitest';
import {
  judgeMove,
  type MovedCopy,
} from '../../../../../agent/privileged/work/copies/executor/judge-move.ts';

const old: MovedCopy = { gfid: 'a', mode: 0o3644, sizeBytes: 5, modifiedAt: 100, acl: 'none' };

test.each<[string, Partial<MovedCopy>[], string]>([
  ['no other copy', [], 'keep'],
  ['an incomplete copy', [{ mode: 0o1000 }], 'keep'],
  ['a complete copy and a link', [{ mode: 0o1000 }, {}], 'delete'],
  ['a copy that was changed later', [{ modifiedAt: 101, sizeBytes: 1 }], 'delete'],
  ['an older copy', [{ modifiedAt: 99 }], 'written last'],
  ['a shorter copy', [{ sizeBytes: 4 }], 'different sizes'],
  ['a copy with another ACL', [{ acl: 'other' }], 'different ACLs'],
  ['a marked copy', [{ mode: 0o3644 }], 'have marks'],
  ['two copies', [{}, {}], 'more than two'],
])('a half-moved file with %s', (_, changes, verdict) => {
  const others = changes.map((change) => ({ ...old, mode: 0o644, ...change }));
  expect(JSON.stringify(judgeMove(old, others, others))).toContain(verdict);
});

test('a file that a client has replaced is left', () => {
  expect(judgeMove(old, [], [{ ...old, gfid: 'b' }])).toEqual({ doubt: 'another file has the same name' });
});
