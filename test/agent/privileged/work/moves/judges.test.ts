// The pure decisions of a move: what the watcher has seen, how an interrupted move ends, and whether a file fits.
import { describe, expect, test } from 'vitest';
import { closedAcl } from '../../../../../agent/privileged/work/moves/program/file-state.ts';
import { judgeCopies, judgePin } from '../../../../../agent/privileged/work/moves/program/judge-copies.ts';
import { fits, needOf } from '../../../../../agent/privileged/work/moves/program/judge-room.ts';
import { judgeWatch, type Sample } from '../../../../../agent/privileged/work/moves/program/judge-watch.ts';

const before = { mode: 0o644, uid: 7, gid: 8, ctime: '1', mtime: '1', attributes: 'a', onDisk: '9 1 2' };
const [marked, link] = [{ mode: 0o3644 }, { mode: 0o1000 }];
const written = { ctime: '2', mtime: '2' };

describe('the watcher', () => {
  /** Each change is added to the sample before it. */
  const seen = (...changes: Partial<Sample>[]) =>
    [before, ...changes].map((_, at): Sample => Object.assign({}, before, ...changes.slice(0, at)));

  test.for<[string, Sample[], boolean, boolean, number | null]>([
    ['an undisturbed move', seen(marked, link, { onDisk: '0 2 0' }), false, false, null],
    ['a move that fails without a veto', seen(marked, { mode: 0o644 }), false, false, null],
    ['a write that is vetoed', seen(marked, written, { mode: 0o644 }), true, false, null],
    [
      'a write of a client whose clock is behind',
      seen(marked, { onDisk: '12 2 2' }, { mode: 0o644 }),
      true,
      false,
      null,
    ],
    ['a write that is too late', seen(marked, written, link), true, true, null],
    ['a change after the switch', seen(marked, link, { ctime: '2' }), true, true, null],
    ['a chmod during the copy', seen(marked, { mode: 0o600, ctime: '2' }), true, false, 0o600],
    [
      'a chmod that the marks overwrite',
      seen({ mode: 0o600, ctime: '2' }, marked, { mode: 0o644 }),
      true,
      false,
      0o600,
    ],
    ['a chmod that gets the marks', seen({ mode: 0o600, ctime: '2' }, { mode: 0o3600 }), true, true, 0o600],
    ['a change that the marks may hide', seen({ ...marked, ctime: '2' }, { mode: 0o644 }), true, true, null],
    ['a change in a move that it has missed', seen({ ctime: '2' }), true, true, null],
  ])('judges %s', ([, samples, isTouched, isDoubtful, chosenMode]) => {
    expect(judgeWatch(samples)).toEqual({ isTouched, isDoubtful, chosenMode });
  });

  test('has no doubt if the veto has kept the move from starting', () => {
    expect(judgeWatch(seen(written), true)).toMatchObject({ isTouched: true, isDoubtful: false });
  });
});

describe('the copies after an interruption', () => {
  const states = {
    '=': before,
    m: { ...before, ...marked },
    l: { ...before, ...link },
    w: { ...before, ...written },
    '-': null,
  };
  const copies = (letters: string) => [...letters].map((letter) => states[letter as keyof typeof states]);

  test.for([
    ['mmm', 'lll', true, 'undo'],
    ['===', '---', false, 'undo'],
    ['---', '===', true, 'finish'],
    ['=m-', 'll=', true, 'finish'],
    ['===', 'www', true, 'finish'],
    ['===', '===', false, 'finish'],
    ['---', 'lll', false, 'check-pin'],
    ['m--', 'lll', true, 'check-pin'],
    ['ww-', 'lll', true, 'undo'],
    ['www', '===', true, 'undo'],
    ['ww-', '===', true, 'keep-both'],
    ['www', 'www', true, 'keep-both'],
    ['www', '===', false, 'keep-both'],
  ] as const)('old %s, new %s, named %s: %s', ([old, moved, isNamed, ending]) => {
    expect(judgeCopies({ before, old: copies(old), moved: copies(moved), isNamed })).toBe(ending);
  });

  test.for([
    ['9 1', '---', true, 'finish', null],
    ['9 1', '---', false, 'finish', 'restored'],
    ['12 7', '---', true, 'finish', 'differs'],
    ['9 7', 'lll', false, 'finish', 'differs'],
    ['9 7', '-mm', true, 'undo', null],
    ['0 0', '---', false, 'undo', null],
    [null, '---', false, 'undo', null],
  ] as const)('pin %s, old %s, named %s: %s, %s', ([pin, old, isNamed, ending, doubt]) => {
    expect(judgePin({ pin, recorded: '9 1', old: copies(old), isNamed })).toEqual({ ending, doubt });
  });
});

describe('the room', () => {
  const room = (freeBytes: number, sizeBytes = 100, freeInodes = 100) => ({
    sizeBytes,
    freeBytes,
    inodes: 100,
    freeInodes,
  });

  test('is enough when the subvolume is as empty as the volume, in space and in inodes', () => {
    const needs = [room(10), room(49.5), room(50, 100, 80), room(50, 100, 95)].map((own) =>
      needOf(own, [own, room(50)]),
    );
    expect(needs).toEqual(['space', null, 'inodes', null]);
  });

  test.for([
    [30, room(20), room(80), [true, true]],
    [40, room(20), room(80), [false, true]],
    [50, room(20), room(80), [false, false]],
    [1, room(0), room(1.2), [false, false]],
    [1, room(20), room(20), [false, false]],
    [50, room(0), room(900, 1000), [true, true]],
  ] as const)('for %i bytes from %o to %o', ([bytes, from, to, expected]) => {
    expect([false, true].map((isLenient) => fits(bytes, from, to, { need: 'space', isLenient }))).toEqual(
      expected,
    );
  });

  test('of a nearly full subvolume is not given to files that move for their inodes', () => {
    const rule = { need: 'inodes', isLenient: false } as const;
    expect([room(30), room(5)].map((to) => fits(1, room(50, 100, 5), to, rule))).toEqual([true, false]);
  });
});

test('a closed ACL keeps the rights of named users and of the group, and gives none through the mode', () => {
  const acl = (owner: number, mask: number, others: number) =>
    `0200000001000${owner}00ffffffff020004006300000004000500ffffffff10000${mask}00ffffffff20000${others}00ffffffff`;
  expect(closedAcl(acl(7, 5, 4))).toBe(acl(0, 0, 0));
});
