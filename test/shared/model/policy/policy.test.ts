// What a policy may say: a misspelt limit would be no limit.
import { Value } from 'typebox/value';
import { describe, expect, test } from 'vitest';
import { completePolicy, defaultPolicy, Policy } from '../../../../shared/model/policy/policy.ts';
import {
  aimPercentOf,
  policyObstacles,
  policyProblems,
} from '../../../../shared/model/policy/policy-problems.ts';

const auto: Policy = { ...defaultPolicy, mode: 'auto', limits: { ...defaultPolicy.limits, maxBricks: 12 } };

describe('policyProblems', () => {
  test('the default policy has none, and lets nothing happen without approval', () => {
    expect(Value.Check(Policy, defaultPolicy)).toBe(true);
    expect(policyProblems(defaultPolicy)).toEqual([]);
    expect(defaultPolicy.mode).toBe('plan');
  });

  const cases: [string, Policy, RegExp[]][] = [
    ['auto with a number of bricks', auto, []],
    ['auto with a size', { ...auto, limits: { ...auto.limits, maxBricks: null, maxSizeBytes: 1 } }, []],
    [
      'auto without a limit',
      { ...auto, limits: { ...auto.limits, maxBricks: null } },
      [/"auto" needs a limit/],
    ],
    [
      'auto with a limit on growths alone',
      { ...auto, limits: { maxBricks: null, maxSizeBytes: null, maxGrowthsPerDay: 1 } },
      [/"auto" needs a limit/],
    ],
    [
      'a target at the level',
      { ...auto, target: { freePercent: 20 } },
      [/target\.freePercent \(20\) must be above/],
    ],
    ['the highest target', { ...auto, target: { freePercent: 95 } }, []],
    [
      'a target that cannot be reached',
      { ...auto, target: { freePercent: 100 } },
      [/target\.freePercent \(100\) must be at most 95: .* never has more free space/],
    ],
    [
      'a level that nothing stays above',
      { ...auto, level: { ...auto.level, freePercent: 97 } },
      [/^level\.freePercent \(97\) must be below 95: a volume with files never has more free space/],
    ],
    [
      'the same of inodes',
      { ...auto, level: { ...auto.level, freeInodesPercent: 95 } },
      [/^level\.freeInodesPercent \(95\) must be below 95/],
    ],
    [
      'both mistakes',
      { ...auto, limits: { ...auto.limits, maxBricks: null }, target: { freePercent: 1 } },
      [/needs a limit/, /must be above level\.freePercent \(20\)/],
    ],
    ['off without a limit', { ...defaultPolicy, mode: 'off' }, []],
  ];
  test.each(cases)('%s', (_, policy, problems) => {
    expect(policyProblems(policy)).toEqual(problems.map((problem) => expect.stringMatching(problem)));
  });
});

test('a target that was stored before it was out of reach stands in no growth’s way, and is aimed at as far as it can be', () => {
  const stored: Policy = { ...auto, target: { freePercent: 98 } };
  expect(policyProblems(stored)).toHaveLength(1);
  expect(policyObstacles(stored)).toEqual([]);
  expect([aimPercentOf(stored), aimPercentOf(auto)]).toEqual([95, 40]);
});

describe('the schema of a policy', () => {
  const wrong: [string, object][] = [
    ['an unknown field', { ...auto, maxBricks: 3 }],
    ['an unknown limit', { ...auto, limits: { ...auto.limits, maxBrick: 3 } }],
    ['a missing limit', { ...auto, limits: { maxBricks: 3 } }],
    ['an invalid mode', { ...auto, mode: 'on' }],
    ['more than all of it free', { ...auto, level: { freePercent: 101 } }],
    ['a negative hold', { ...auto, holdSeconds: -1 }],
    ['half a brick', { ...auto, limits: { ...auto.limits, maxBricks: 1.5 } }],
    ['a number as text', { ...auto, holdSeconds: '300' }],
  ];
  test.each(wrong)('%s does not fit', (_, policy) => {
    expect(Value.Check(Policy, policy)).toBe(false);
  });
});

describe('a policy that was stored before a field was known', () => {
  const older = {
    mode: 'auto',
    level: { freePercent: 15 },
    target: { freePercent: 30 },
    holdSeconds: 0,
    cooldownSeconds: 60,
    limits: { maxBricks: 12, maxSizeBytes: null, maxGrowthsPerDay: 4 },
    rebalance: 'none',
  };

  test('is read with the default of that field, and keeps what it said', () => {
    const read = completePolicy(older);
    expect(Value.Check(Policy, read)).toBe(true);
    expect(read).toEqual({
      ...defaultPolicy,
      ...older,
      balance: { ...defaultPolicy.balance, mode: 'plan' },
      level: { ...defaultPolicy.level, freePercent: 15 },
    });
  });

  test.each([
    ['auto', undefined, 'plan'],
    ['plan', undefined, 'plan'],
    ['plan', { mode: 'auto' }, 'auto'],
    ['auto', { mode: 'off' }, 'off'],
    ['auto', { mode: 'auto' }, 'auto'],
  ])(
    'moves no files without approval if it did not say so: mode %s, balance %j',
    (mode, balance, expected) => {
      expect(completePolicy({ ...older, mode, ...(balance && { balance }) })).toMatchObject({
        balance: { ...defaultPolicy.balance, mode: expected },
      });
    },
  );

  test.each<[string, unknown]>([
    ['an unknown field', { ...older, maxBrick: 3 }],
    ['a part that is not one', { ...older, level: 15 }],
    ['nothing', null],
  ])('%s is still refused', (_, stored) => {
    expect(Value.Check(Policy, completePolicy(stored))).toBe(false);
  });
});
