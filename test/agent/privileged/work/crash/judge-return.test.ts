// What the stamp of a brick shows, and whether the other bricks can serve without it.
import { expect, test } from 'vitest';
import type { GraphBrick } from '../../../../../agent/privileged/gluster/parse-client-graph.ts';
import { hasQuorum, judgeStamp } from '../../../../../agent/privileged/work/crash/judge-return.ts';

const stamp = {
  volumeId: 'id',
  place: 'v-client-1',
  birth: '7',
  presentBirth: '7',
  generation: 5_000,
  peers: {},
};

test.each([
  ['as it has stopped', {}, [5_000, 4_000], null],
  ['ahead of what is remembered', {}, [0], null],
  ['behind it', {}, [4_000, 5_001], { cause: 'outdated', since: 4_900 }],
  ['copied', { presentBirth: '8' }, [5_000], { cause: 'outdated', since: 0 }],
  ['of another brick', { place: 'v-client-4' }, [5_000], { cause: 'misplaced', since: 0 }],
  ['marked before its start', { unprovedSince: 300 }, [6_000], { cause: 'outdated', since: 300 }],
])('a stamp that is %s', (_, change, remembered, doubt) => {
  expect(
    judgeStamp({ stamp: { ...stamp, ...change }, place: stamp.place, remembered, marginMs: 100 }),
  ).toEqual(doubt);
});

test.each([
  // Bricks that are up are capitals, and `a` is an arbiter.
  ['xXX', {}, true],
  ['xxX', {}, false],
  ['xXA', {}, true],
  ['xxA', { type: 'none' }, false],
  ['xX', {}, true],
  ['xx', {}, false],
  ['xX', { type: 'auto' }, false],
  ['Xx', { type: 'auto' }, true],
  ['xXX', { type: 'fixed', count: 3 }, false],
  ['xXX', { dataBricks: 2 }, true],
  ['xXX', { dataBricks: 2, count: 3 }, false],
  ['xxxXXX', { dataBricks: 4 }, false],
])('the quorum of %s with %j', (letters, rule, expected) => {
  const set = [...letters].map((letter) => ({ isArbiter: /a/i.test(letter) }) as GraphBrick);
  const up = set.filter((_, at) => /[A-Z]/.test(letters[at] ?? ''));
  expect(hasQuorum(set, up, { dataBricks: 0, type: undefined, count: 0, ...rule })).toBe(expected);
});
