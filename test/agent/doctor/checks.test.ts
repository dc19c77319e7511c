// What the doctor of a server says: nothing of one that is well, and of each trouble exactly that one, with what helps.
import { expect, test } from 'vitest';
import type { BusCall, JoinPortCall } from '../../../agent/doctor/call-coordinator.ts';
import { checks } from '../../../agent/doctor/checks.ts';
import type { Facts } from '../../../agent/doctor/look-around.ts';
import type { Identity } from '../../../agent/link/identity.ts';
import { examine } from '../../../shared/lib/diagnosis.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import type { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import type { NameResolution } from '../../../shared/model/report/network.ts';
import type { Sections } from '../../../shared/model/report/report.ts';
import type { FailedSection } from '../../../shared/model/report/section.ts';
import type { UnitState } from '../../../shared/runtime/unit-state.ts';
import { agentConfig } from '../../support/agent/agent-config.ts';
import { sampleGluster, sampleSections } from '../../support/reports/sample-sections.ts';

const now = 100 * dayMs;
const identity: Identity = {
  server: 'gluster1' as ServerName,
  seed: `SU${'A'.repeat(56)}`,
  jwt: 'jwt',
  renewedAt: now - dayMs,
  renewAt: now + 6 * dayMs,
  natsServers: ['tls://10.0.0.9:7482'],
  natsCertificate: null,
  door: { host: '10.0.0.9', port: 7481, fingerprint: 'a'.repeat(64) },
};
const unit: UnitState = { isInstalled: true, active: 'active', result: 'success', status: '' };
const name: NameResolution = {
  name: 'gluster1',
  addresses: ['10.0.0.1'],
  error: null,
  isLocal: true,
  isLoopback: false,
};
const joinPort: JoinPortCall = {
  host: '10.0.0.9',
  port: 7481,
  result: 'open',
  problem: null,
  clockAheadMs: 0,
};
const bus: BusCall = {
  place: 'tls://10.0.0.9:7482',
  result: 'open',
  refusal: null,
  answer: { reportAgeMs: 4_000 },
};

/** As if all were seen; only what the checks read has a value. */
function sectionsWith(values: Parameters<typeof sampleSections>[0] = {}): Sections {
  const known = sampleSections({
    names: [name],
    slots: [],
    gluster: sampleGluster(),
    firewall: { blocks: [], problem: null },
    ...values,
  });
  const sections = Object.entries(known).map(([key, section]) => [
    key,
    section.kind === 'seen' ? section : { kind: 'seen', seenAt: 1, value: [] },
  ]);
  return Object.fromEntries(sections);
}

const healthy: Facts = {
  config: agentConfig(),
  now,
  sections: sectionsWith(),
  ownPorts: [{ port: 24_007, result: 'open' }],
  units: {
    'mortar-agent': { value: { ...unit, status: 'beating' } },
    'mortar-privileged': { value: unit },
    glusterd: { value: unit },
  },
  identity: { value: identity },
  hasPool: { value: true },
  fences: [],
  hasOrderKey: true,
  joinPort,
  bus,
};

const failedSection = (code: string): FailedSection => ({
  ...{ kind: 'failed', failedAt: 1, code, message: 'why not', lastSeenAt: null },
});
const withUnit = (which: keyof Facts['units'], change: Partial<UnitState>): Partial<Facts> => ({
  units: { ...healthy.units, [which]: { value: { ...unit, ...change } } },
});
const withName = (change: Partial<NameResolution>): Partial<Facts> => ({
  sections: sectionsWith({ names: [{ ...name, ...change }] }),
});
const withIdentity = (change: Partial<Identity>): Partial<Facts> => ({
  identity: { value: { ...identity, ...change } },
});
const block = {
  ...{ table: 'inet filter', chain: 'input', rule: 'tcp dport 24007 drop', way: 'in' as const },
  ...{ ports: [24_007], peers: [] },
};
const unmounted = {
  ...{
    path: '/bricks/b1' as AbsolutePath,
    mountPoint: '/bricks/b1' as AbsolutePath,
    tags: [],
    entries: null,
  },
  problem: { code: 'unmounted' as const, sentence: 'nothing is mounted on /bricks/b1' },
};

test('of a server that is well, every check says so', () => {
  const examined = examine(healthy, checks);
  expect(examined.map(({ check }) => check)).toEqual(Object.keys(checks));
  expect(examined.filter(({ condition }) => condition !== 'ok')).toEqual([]);
});

test('a stopped glusterd is fine on a client, but not on a new server with slots', () => {
  const client = { ...healthy, ...withUnit('glusterd', { active: 'inactive' }), hasPool: { value: false } };
  const sections = { ...healthy.sections, bricks: failedSection('bad-output') };
  expect(examine({ ...client, sections }, checks).filter(({ condition }) => condition !== 'ok')).toEqual([]);
  expect(checks.glusterd?.({ ...client, sections: sectionsWith({ slots: [unmounted] }) })?.condition).toBe(
    'wrong',
  );
});

test('its own name on the loopback is no problem', () => {
  const facts = { ...healthy, ...withName({ isLoopback: true, addresses: ['127.0.1.1'] }) };
  expect(checks.name?.(facts)?.condition).toBe('ok');
});

const troubles: [what: string, change: Partial<Facts>, check: string, condition: string, said: RegExp][] = [
  ['a name without an address', withName({ addresses: [], isLocal: false }), 'name', 'wrong', /no address/],
  ['the name of another machine', withName({ isLocal: false }), 'name', 'wrong', /another host/],
  ['a resolver that hangs', withName({ error: 'no answer', addresses: [] }), 'name', 'unknown', /no answer/],
  [
    'a slot that is not mounted',
    { sections: sectionsWith({ slots: [unmounted] }) },
    'slots',
    'warning',
    /nothing is mounted/,
  ],
  ['glusterd that is stopped', withUnit('glusterd', { active: 'inactive' }), 'glusterd', 'wrong', /inactive/],
  [
    'its own address cut off',
    { ownPorts: [{ port: 24_007, result: 'timeout' }] },
    'firewall',
    'wrong',
    /port 24007/,
  ],
  [
    'a rule in the way',
    { sections: sectionsWith({ firewall: { blocks: [{ ...block, isCertain: true }], problem: null } }) },
    'firewall',
    'wrong',
    /dport 24007 drop/,
  ],
  [
    'a rule that may be in the way',
    { sections: sectionsWith({ firewall: { blocks: [{ ...block, isCertain: false }], problem: null } }) },
    'firewall',
    'warning',
    /may drop/,
  ],
  [
    'a coordinator behind a firewall',
    { joinPort: { ...joinPort, result: 'timeout', clockAheadMs: null } },
    'coordinator',
    'wrong',
    /10\.0\.0\.9:7481: no response/,
  ],
  [
    'another server in place of the coordinator',
    { joinPort: { ...joinPort, problem: 'another certificate', clockAheadMs: null } },
    'coordinator',
    'wrong',
    /another certificate/,
  ],
  [
    'a clock that is wrong',
    { joinPort: { ...joinPort, clockAheadMs: -90_000 } },
    'clock',
    'warning',
    /1m 30s behind/,
  ],
  [
    'the identity of the machine that it was copied from',
    withIdentity({ server: 'gluster7' as ServerName }),
    'membership',
    'wrong',
    /belongs to gluster7/,
  ],
  ['no key for orders', { hasOrderKey: false }, 'membership', 'wrong', /coordinator\.pub/],
  [
    'a credential that is not renewed',
    withIdentity({ renewedAt: now - 10 * dayMs, renewAt: now - 3 * dayMs }),
    'membership',
    'warning',
    /expires in 4d/,
  ],
  [
    'a credential that has ended',
    withIdentity({ renewedAt: now - 20 * dayMs, renewAt: now - 13 * dayMs }),
    'membership',
    'warning',
    /expired 6d ago/,
  ],
  [
    'an identity that only others may read',
    { identity: { problem: 'cannot read it' } },
    'membership',
    'unknown',
    /cannot read/,
  ],
  [
    'root’s process that is stopped',
    withUnit('mortar-privileged', { active: 'failed', result: 'exit-code' }),
    'mortar-privileged',
    'wrong',
    /failed \(exit-code\)/,
  ],
  [
    'an agent that is stopped',
    {
      ...withUnit('mortar-agent', { active: 'inactive' }),
      bus: { ...bus, answer: { reportAgeMs: 900_000 } },
    },
    'mortar-agent',
    'wrong',
    /inactive/,
  ],
  [
    'a disk that hangs',
    { sections: { ...healthy.sections, bricks: failedSection('timed-out') } },
    'sight',
    'warning',
    /bricks \(why not\)/,
  ],
  [
    'a user without access to the privileged socket',
    { sections: { ...healthy.sections, bricks: failedSection('privileged-unavailable') } },
    'sight',
    'unknown',
    /bricks \(why not\)/,
  ],
  [
    'a bus behind a firewall',
    { bus: { ...bus, result: 'timeout', answer: null } },
    'bus',
    'wrong',
    /10\.0\.0\.9:7482: no response/,
  ],
  [
    'a bus that refuses it',
    { bus: { ...bus, refusal: 'Authorization Violation', answer: null } },
    'bus',
    'wrong',
    /Authorization/,
  ],
  ['a coordinator that is silent', { bus: { ...bus, answer: null } }, 'bus', 'wrong', /does not respond/],
  [
    'reports that do not come',
    { bus: { ...bus, answer: { reportAgeMs: 600_000 } } },
    'bus',
    'wrong',
    /was 10m ago/,
  ],
];
test.each(troubles)('%s is all that is said', (_, change, check, condition, said) => {
  const ailing = examine({ ...healthy, ...change }, checks).filter((each) => each.condition !== 'ok');
  expect(ailing).toEqual([
    { check, condition, sentence: expect.stringMatching(said), remedy: expect.any(String) },
  ]);
});

test('before a server has joined only that is said, and what does not matter yet is left out', () => {
  const stopped = { value: { ...unit, active: 'inactive' } };
  const examined = examine(
    {
      ...healthy,
      ...{ identity: { value: null }, hasOrderKey: false, bus: null, joinPort: null },
      units: { 'mortar-agent': stopped, 'mortar-privileged': stopped, glusterd: { value: unit } },
      sections: { ...healthy.sections, gluster: failedSection('privileged-unavailable') },
    },
    checks,
  );
  expect(examined.map(({ check }) => check)).toEqual([
    'name',
    'slots',
    'glusterd',
    'firewall',
    'fstab',
    'membership',
  ]);
  expect(examined.filter(({ condition }) => condition !== 'ok')).toMatchObject([
    {
      check: 'membership',
      condition: 'warning',
      remedy: expect.stringContaining('mortar join-token create'),
    },
  ]);
});
