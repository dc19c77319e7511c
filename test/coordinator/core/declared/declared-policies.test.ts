// What a declaration sets of policies, beside what an operator has set before.

import { expect, test } from 'vitest';
import { declaredPolicies } from '../../../../coordinator/core/declared/declared-policies.ts';
import { atOnce } from '../../../../shared/lib/in-parts.ts';
import type { ServerName, VolumeName } from '../../../../shared/model/names.ts';
import { buildState, type PolicyChange, policyWith } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';

const found = (policy: Record<string, unknown>, before?: PolicyChange) => {
  const volume = { name: 'vol1' as VolumeName, type: 'distribute', subvolumes: 1, tags: [], options: {} };
  const state = buildState(
    { servers: {}, volumes: {} },
    before === undefined ? {} : { policies: { vol1: before } },
  );
  return atOnce(
    declaredPolicies(state, {
      ...declare({ a: '10.0.0.1 alias-of-a' }),
      volumes: [{ ...volume, policy }],
    }),
  );
};

test('settings that are not declared stay as an operator has set them', () => {
  const before = { mode: 'off' as const, level: { freePercent: 12 } };
  const { policies, changes, problems } = found({ 'level.freePercent': 15 }, before);
  expect(policies).toEqual([
    { volume: 'vol1', policy: policyWith({ mode: 'off', level: { freePercent: 15 } }) },
  ]);
  expect(changes).toMatchObject([{ sentence: 'the policy of vol1: level.freePercent: 12 → 15' }]);
  expect(problems).toEqual([]);
});

test('what holds already is no change', () => {
  expect(found({ mode: 'plan', level: { freePercent: 20 } })).toEqual({
    ...{ policies: [], changes: [], problems: [] },
  });
});

test('settings that do not go together with what is set are refused', () => {
  const { problems } = found({ mode: 'auto' });
  expect(problems).toEqual([
    { pointer: '/volumes/0/policy', sentence: expect.stringMatching(/^mode "auto" needs a limit/) },
  ]);
  const limits = { maxBricks: 9, maxSizeBytes: null, maxGrowthsPerDay: 4 };
  expect(found({ mode: 'auto' }, { limits }).problems).toEqual([]);
});

test('an excluded server that is not declared is refused, unless it was excluded before', () => {
  const policy = { 'placement.excludeServers': ['a', 'b'] };
  const sentence = 'placement.excludeServers: no server called b is declared; available: a';
  expect(found(policy).problems).toEqual([{ pointer: '/volumes/0/policy', sentence }]);
  const alias = found({ 'placement.excludeServers': ['alias-of-a'] }).problems[0]?.sentence;
  expect(alias).toBe('placement.excludeServers: alias-of-a is an alias of a: use that name');
  const placement = { allowTags: [], excludeTags: [], excludeServers: ['b' as ServerName] };
  expect(found(policy, { placement }).problems).toEqual([]);
});
