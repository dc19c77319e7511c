// Which hosts may join a group, and which members may leave it.
import { expect, test } from 'vitest';
import { CoordinatorConfig } from '../../../../coordinator/config.ts';
import { commonSettings } from '../../../../coordinator/standby/common-settings.ts';
import { requireEtcd } from '../../../../coordinator/standby/etcd-version.ts';
import { requireWatchedDirectory } from '../../../../coordinator/standby/group-programs.ts';
import { describeMembers } from '../../../../coordinator/standby/group-rules.ts';
import {
  isValidFor,
  whyNotAdded,
  whyNotAddedYet,
  whyNotRemoved,
} from '../../../../coordinator/standby/members/member-rules.ts';
import type { Coordinator } from '../../../../coordinator/store/group.ts';
import { version } from '../../../../shared/lib/version.ts';
import { parseConfig } from '../../../../shared/runtime/config-file.ts';

const configOf = (text: string) => parseConfig('coordinator.toml', text, CoordinatorConfig);
const settings = commonSettings(configOf(''));
const withChat = commonSettings(configOf('notify.webhooks.chat.url = "https://chat.example"'));
const member = (name: string): Coordinator => ({
  ...{ name, host: `${name}.example`, fingerprint: name, status: 'member' },
  ...{ joinPort: 1, natsPort: 2, peerPort: 3, routePort: 4, etcdPort: 5 },
});
/** One letter for each member, a capital one if it is online. */
function groupOf(letters: string) {
  const voters = [...letters.toLowerCase()].map(member);
  const seen = voters.map(({ name }) => ({
    name,
    isOnline: !letters.includes(name),
    lag: 0,
    version,
    problem: null,
  }));
  return { voters, seen, settings };
}

test.each([
  ['allowed', 'AB', {}],
  ['allowed', 'AB', { settings: commonSettings(configOf('notify.page = "https://z.example"')) }],
  ['in [notify]:', 'AB', { settings: withChat }],
  ['install the same version', 'AB', { version: '0.0.1' }],
  ['already a coordinator b', 'AB', { place: member('b') }],
  ['already a coordinator b', 'AB', { place: { ...member('b'), name: 'z' } }],
  ['cannot reach each other', 'AB', { place: { ...member('z'), host: '127.0.0.1' } }],
  ['allowed', 'ABc', {}],
  ['at most 7', 'ABCDEFG', {}],
])('adding: "%s" in %s (case %#)', (expected, letters, changes) => {
  expect(
    whyNotAdded({ place: member('z'), version, settings, ...changes }, groupOf(letters)) ?? 'allowed',
  ).toContain(expected);
});

test('a host needs the series of etcd that the leader has, or 3.5 beside 3.4', () => {
  const allowedBy = (leader: number) =>
    [4, 5, 6].filter(
      (etcdSeries) =>
        whyNotAdded(
          { place: member('z'), version, settings, etcdSeries },
          { ...groupOf('AB'), etcdSeries: leader },
        ) === null,
    );
  expect([4, 5, 6].map(allowedBy)).toEqual([[4, 5], [5], [6]]);
});

test.each([
  ['AB', 'member', 'now'],
  ['Ab', 'member', 'b is offline'],
  ['AB', 'joining', 'b is still joining'],
  ['Ab', 'leaving', 'b is still leaving'],
] as const)('an addition to %s, where b is %s, waits: "%s"', (letters, status, expected) => {
  const others = [member('a'), { ...member('b'), status }];
  expect(whyNotAddedYet(others, groupOf(letters).seen) ?? 'now').toContain(expected);
});

test.each([
  ['AB', true],
  ['ABC', true],
  ['aBC', true],
  ['ABCd', true],
  ['A', false],
  ['ABc', false],
  ['ABCde', false],
])('the first of %s may be removed: %s', (letters, expected) => {
  const { voters, seen } = groupOf(letters);
  expect(whyNotRemoved(member('a'), voters, seen) === null).toBe(expected);
});

test('a token expires, even for the host that has begun to use it', () => {
  const token = { hash: '', expiresAt: 10, madeBy: 'alice', usedBy: member('a') };
  expect([9, 10].map((now) => isValidFor(token, member('a'), now))).toEqual([true, false]);
});

test('a host without etcd is told the package', async () => {
  await expect(requireEtcd(configOf('group.etcd_binary = "/none"'), 'b')).rejects.toThrow(
    'b has no /none: install the package etcd-server',
  );
});

test('under the packaged unit, a member needs the default state directory', () => {
  const usual = configOf('').state_directory;
  expect(() => requireWatchedDirectory('/srv/mortar', usual, 'b')).toThrow('default state_directory: on b');
  expect(() => requireWatchedDirectory(`${usual}/`, usual, 'b')).not.toThrow();
  expect(() => requireWatchedDirectory('/srv/mortar', undefined, 'b')).not.toThrow();
});

test('settings that differ from those of the leader later are named', () => {
  const progress = { version, format: 1, applied: 0, problem: null, isOnline: true };
  const members = new Map([
    ['a', { ...progress, settings: withChat }],
    ['b', { ...progress, settings }],
  ]);
  const described = describeMembers({ identity: '', head: 0, leader: 'a', members }, ['a', 'b']);
  expect(described.map(({ otherSettings }) => otherSettings)).toEqual([undefined, ['[notify]']]);
});
