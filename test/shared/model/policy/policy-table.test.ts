// A policy as people write it into a file: read with the place of each mistake, and written so that it is read as the same.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { defaultPolicy, type Policy } from '../../../../shared/model/policy/policy.ts';
import { readPolicyTable, writePolicyTable } from '../../../../shared/model/policy/policy-table.ts';

test.each<[string, Record<string, unknown>, string, string]>([
  ['an unknown word', { mode: 'on' }, '/mode', 'mode must be "off", "plan" or "auto" (found "on")'],
  ['a number instead of a word', { mode: 5 }, '/mode', 'mode must be "off", "plan" or "auto" (found 5)'],
  [
    'a size without a unit',
    { limits: { maxSizeBytes: 40 } },
    '/limits/maxSizeBytes',
    'limits.maxSizeBytes must be a size, such as 10GiB (found "40": the unit is missing)',
  ],
  [
    'too much, in a table',
    { level: { freePercent: 500 } },
    '/level/freePercent',
    'level.freePercent must be a percentage from 0 to 100 (found 500)',
  ],
  [
    'too much, with dots',
    { 'level.freePercent': 500 },
    '/level.freePercent',
    'level.freePercent must be a percentage from 0 to 100 (found 500)',
  ],
  [
    'a part of what may be none',
    { forecast: { leadTimeHours: 0 } },
    '/forecast/leadTimeHours',
    'forecast.leadTimeHours must be a duration, such as 72h or 3d, at most 365d (found 0)',
  ],
])('%s is refused with its place', (_, table, pointer, sentence) => {
  expect(readPolicyTable(defaultPolicy, table)).toEqual({
    policy: defaultPolicy,
    problems: [{ pointer, sentence }],
  });
});

test.each<[table: object, meant: object]>([
  [{ window: [] }, { window: null }],
  [{ forecast: null }, { forecast: null }],
  [{ forecast: { leadTimeHours: 'none', minHistoryHours: 12 } }, { forecast: null }],
  [{ 'window.days': 'none', 'window.from': '22:00' }, { window: null }],
  [{ 'balance.window.to': '' }, { balance: { window: null } }],
  [{ 'placement.allowTags': null }, { placement: { allowTags: [] } }],
  [{ placement: { allowTags: [1, 2] } }, { placement: { allowTags: ['1', '2'] } }],
])('%j means %j', (table, meant) => {
  const { policy, problems } = readPolicyTable({ ...defaultPolicy, mode: 'off' }, table);
  expect(problems).toEqual([]);
  expect(policy).toMatchObject(meant);
});

test('a setting that only a newer program knows is kept', () => {
  const newer = { ...defaultPolicy, colour: 'red' };
  const { policy, problems } = readPolicyTable(defaultPolicy, { colour: 'blue' }, newer);
  expect([policy, problems]).toEqual([{ ...defaultPolicy, colour: 'blue' }, []]);
});

test('a small size is written with its unit, because it needs one', () => {
  const policy = { ...defaultPolicy, limits: { ...defaultPolicy.limits, maxSizeBytes: 4096 } };
  const table = writePolicyTable(policy);
  expect(table['limits.maxSizeBytes']).toBe('4096B');
  expect(readPolicyTable(defaultPolicy, table)).toEqual({ policy, problems: [] });
});

const policies: fc.Arbitrary<Policy> = fc.record({
  ...Object.fromEntries(Object.entries(defaultPolicy).map(([key, value]) => [key, fc.constant(value)])),
  mode: fc.constantFrom('off', 'plan', 'auto'),
  holdSeconds: fc.nat(604_800),
  forecast: fc.option(
    fc.record({ leadTimeHours: fc.integer({ min: 1, max: 8760 }), minHistoryHours: fc.constant(24) }),
  ),
  window: fc.option(
    fc.record({
      days: fc.subarray(['mon', 'tue', 'sun'], { minLength: 1 }),
      from: fc.constantFrom('00:00', '22:30'),
      to: fc.constant('06:00'),
    }),
  ),
  placement: fc.record({
    allowTags: fc.subarray(['ssd', 'rack-7']),
    excludeTags: fc.subarray(['rented']),
    excludeServers: fc.subarray(['gluster1', 'gluster2']),
  }),
}) as fc.Arbitrary<never>;

test('what is written of a policy is read as the same, whatever the policy is by then', async () => {
  await fc.assert(
    fc.property(policies, policies, (policy, present) => {
      expect(readPolicyTable(present, writePolicyTable(policy))).toEqual({ policy, problems: [] });
    }),
  );
});
