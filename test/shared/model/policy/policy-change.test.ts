// Changes of a policy, as people type them and as programs send them.
import { Value } from 'typebox/value';
import { describe, expect, test } from 'vitest';
import { defaultPolicy, Policy } from '../../../../shared/model/policy/policy.ts';
import { changedPolicy, changeIn, PolicyChange } from '../../../../shared/model/policy/policy-change.ts';
import { settingsOf } from '../../../../shared/model/policy/policy-settings.ts';

describe('a setting', () => {
  test.each([
    ['mode=auto', { mode: 'auto' }],
    ['level.freePercent=12.5', { level: { freePercent: 12.5 } }],
    ['holdSeconds=90', { holdSeconds: 90 }],
    ['holdSeconds=1h 30m', { holdSeconds: 5400 }],
    ['limits.maxBricks=none', { limits: { maxBricks: null } }],
    ['limits.maxSizeBytes=1.5TiB', { limits: { maxSizeBytes: 1.5 * 1024 ** 4 } }],
    ['limits.maxSizeBytes=4398046511104', { limits: { maxSizeBytes: 4_398_046_511_104 } }],
    ['placement.allowTags=ssd, nvme', { placement: { allowTags: ['ssd', 'nvme'] } }],
    ['placement.allowTags=ssd;nvme', { placement: { allowTags: ['ssd', 'nvme'] } }],
    ['placement.excludeTags=none', { placement: { excludeTags: [] } }],
    ['placement.excludeServers=gluster1', { placement: { excludeServers: ['gluster1'] } }],
    ['thinPools.allow=vg/a,/dev/vg/b', { thinPools: { allow: ['vg/a', 'vg/b'] } }],
    ['rebalance=none', { rebalance: 'none' }],
    ['forecast=none', { forecast: null }],
    ['longWork.throttle=none', { longWork: { throttle: null } }],
    ['window.days=sat,sun', { window: { days: ['sat', 'sun'] } }],
    ['balance.window.from=22:00', { balance: { window: { from: '22:00' } } }],
    ['balance.window=none', { balance: { window: null } }],
    ['balance.intervalSeconds=30d', { balance: { intervalSeconds: 2_592_000 } }],
  ])('%s is a change of that alone', (setting, expected) => {
    const change = changeIn(defaultPolicy, [setting]);
    expect(change).toEqual(expected);
    expect(Value.Check(PolicyChange, change)).toBe(true);
    const changed = changedPolicy(defaultPolicy, change);
    expect(changed).toMatchObject(expected);
    expect(Value.Check(Policy, changed)).toBe(true);
  });

  test.each([
    ['level=5', /^level cannot be "5"; its settings are level\.freePercent, level\.freeBytes, level\.free/],
    ['limits=none', /^limits cannot be "none"; its settings are limits\.maxBricks, limits\.maxSizeBytes, /],
    [
      'window=always',
      /^window cannot be "always", only "none"; its settings are window\.days, window\.from, /,
    ],
    ['balance=off', /^balance cannot be "off"; its settings are balance\.mode, /],
    ['levle=5', /^unknown setting "levle"; did you mean level\.freePercent, level\.freeBytes, level\.free/],
    ['level.freePercent.x=5', /unknown setting/],
    ['constructor=5', /unknown setting/],
    ['=5', /is not a valid setting/],
  ])('%s is refused', (setting, message) => {
    expect(() => changeIn(defaultPolicy, [setting])).toThrow(message);
  });

  test('of a part that is "none" begins it, and leaves one that is there as it is', () => {
    const change = changeIn(defaultPolicy, ['window.from=22:00']);
    const night = changedPolicy(defaultPolicy, change);
    expect(night.window).toEqual({ days: expect.any(Array), from: '22:00', to: '06:00' });
    const later = changedPolicy(night, changeIn(night, ['window.to=04:00']));
    expect(later.window).toMatchObject({ from: '22:00', to: '04:00' });
  });

  test('that this program does not know is sent as it was typed where the coordinator has it', () => {
    const newer = { ...defaultPolicy, colour: 'red' };
    expect(changeIn(newer, ['colour=blue'])).toEqual({ colour: 'blue' });
  });
});

test('two changes of different settings are both kept, whichever comes first', () => {
  const [one, other] = [{ level: { freePercent: 15 } }, { level: { freeInodesPercent: 5 }, window: null }];
  const both = changedPolicy(changedPolicy(defaultPolicy, one), other);
  expect(both).toEqual(changedPolicy(changedPolicy(defaultPolicy, other), one));
  expect(both.level).toMatchObject({ freePercent: 15, freeInodesPercent: 5 });
});

test('every setting that a policy shows can be set to what it shows', () => {
  for (const [key = '', value = ''] of settingsOf(defaultPolicy))
    expect(changedPolicy(defaultPolicy, changeIn(defaultPolicy, [`${key}=${value}`]))).toEqual(defaultPolicy);
});
