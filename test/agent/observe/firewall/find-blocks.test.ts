// Whose rules are in Gluster's way, on what real nft of two versions prints (test/fixtures/nft): found by name where it is sure,
// and only said to be possible where a condition cannot be judged.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { findBlocks, findGatewayBlocks, type Needs } from '../../../../agent/observe/firewall/find-blocks.ts';
import { parseRuleset } from '../../../../agent/observe/firewall/ruleset.ts';
import type { GatewayNeed } from '../../../../shared/model/report/firewall.ts';

const usual: Needs = { own: ['10.0.0.1'], peers: ['10.0.0.2', '10.0.0.3'], brickPorts: [50_000] };

/** A block in one line: way, ports, peers, chain, rule. */
function lines(json: string, listing: string, needs: Needs): string[] | undefined {
  const blocks = findBlocks(parseRuleset(json, listing)!, needs);
  return blocks.map(({ way, ports, peers, table, chain, rule, isCertain }) =>
    [
      isCertain ? 'drops' : 'may drop',
      way,
      ports.join('+'),
      peers.join('+') || '-',
      `${table} ${chain}:`,
      rule,
    ].join(' '),
  );
}

const policyDrop = 'type filter hook input priority filter; policy drop;';
const cases: [string, string, Needs, string[]][] = [
  [
    'a firewall that takes a server’s own address for a forgery over lo, and lets in by an interface whose name is all it knows',
    'seed',
    usual,
    [
      `drops loopback 24007+50000 - inet filter input: ${policyDrop}`,
      `may drop in 24007+50000 10.0.0.2+10.0.0.3 inet filter input: ${policyDrop}`,
    ],
  ],
  [
    'a brick port that is closed to one server, and a way out that is closed to another',
    'one-side',
    usual,
    [
      'drops in 50000 10.0.0.2 inet trouble input: ip saddr 10.0.0.2 tcp dport 49152-60999 tcp flags syn drop',
      'drops out 24007 10.0.0.3 inet trouble output: ip daddr 10.0.0.3 tcp dport { 24007, 24008 } counter reject with tcp reset',
    ],
  ],
  [
    'traffic to the own address that is dropped on lo',
    'loopback',
    usual,
    ['drops loopback 24007 - inet trouble input: iif "lo" ip daddr 10.0.0.1 tcp dport 24007 drop'],
  ],
  [
    'zones as firewalld makes them',
    'firewalld',
    { ...usual, peers: ['10.0.0.2', '10.0.0.3', '10.0.8.7', '10.0.9.7'] },
    [
      'drops in 50000 10.0.0.2 inet firewalld filter_INPUT: reject with icmpx admin-prohibited',
      'drops in 24007+50000 10.0.0.3 inet firewalld filter_INPUT: reject with icmpx admin-prohibited',
      'drops in 24007+50000 10.0.8.7 inet firewalld filter_INPUT_ZONES: ip saddr vmap { 10.0.8.0/24 : drop, 10.0.9.0/24 : goto filter_IN_trusted }',
    ],
  ],
  [
    'sets of addresses and ports, and a limit that may let some through',
    'sets',
    { ...usual, peers: ['10.0.0.2', '10.0.0.3', '10.0.4.9'] },
    [`may drop in 24007+50000 10.0.0.3 ip guard input: ${policyDrop}`],
  ],
  [
    'a port that is in no set',
    'sets',
    { ...usual, peers: ['10.0.0.2'], brickPorts: [61_000] },
    ['drops in 61000 10.0.0.2 ip guard input: iif != "lo" tcp dport != @ports drop'],
  ],
  [
    'servers of IPv6, about whom a table for IPv4 says nothing',
    'sets',
    { own: ['fd00::1'], peers: ['fd00::2'], brickPorts: [] },
    [],
  ],
  [
    'ports that are not tracked, beside one that is',
    'notrack',
    { ...usual, peers: ['10.0.0.2'] },
    [
      `drops in 24007 10.0.0.2 inet own input: ${policyDrop}`,
      `drops loopback 24007 - inet own input: ${policyDrop}`,
      `may drop in 50000 10.0.0.2 inet own input: ${policyDrop}`,
      `may drop loopback 50000 - inet own input: ${policyDrop}`,
    ],
  ],
  ['a dormant table', 'dormant', usual, []],
  ['ufw with the ports of Gluster', 'ufw', usual, []],
  [
    'ufw without the port of a brick',
    'ufw',
    { ...usual, brickPorts: [61_000] },
    [`drops in 61000 10.0.0.2+10.0.0.3 ip filter INPUT: ${policyDrop}`],
  ],
];

const nfs: GatewayNeed = { service: 'nfs', port: 2049, own: null, peers: [] };
const vrrp: GatewayNeed = { service: 'vrrp', port: null, own: '10.0.0.1', peers: ['10.0.0.2'] };
/** ufw lets only 10.0.5.7 use NFS, and firewalld trusts 10.0.9.0/24. */
const gatewayCases: [string, string, GatewayNeed, string[]][] = [
  ['an allowed client of NFS', 'ufw', { ...nfs, peers: ['10.0.5.7'] }, []],
  ['other clients', 'ufw', { ...nfs, peers: ['10.0.5.8', '10.1.0.0/16'] }, ['drops in 10.0.5.8,10.1.0.0/16']],
  [
    'a network of which a part is allowed',
    'ufw',
    { ...nfs, peers: ['10.0.5.0/24'] },
    ['may drop in 10.0.5.0/24'],
  ],
  [
    'an IPv6 client of an IPv4 gateway',
    'ufw',
    { ...nfs, own: '10.0.0.1', peers: ['fd00::7'] },
    ['drops in fd00::7'],
  ],
  ['S3', 'ufw', { ...nfs, service: 's3', port: 7483, peers: ['0.0.0.0/0'] }, ['drops in 0.0.0.0/0']],
  ['VRRP under ufw', 'ufw', vrrp, ['drops in 10.0.0.2']],
  ['VRRP under firewalld', 'firewalld', { ...vrrp, peers: ['10.0.0.2', '10.0.9.7'] }, ['drops in 10.0.0.2']],
  ['VRRP beside rules for TCP', 'one-side', { ...vrrp, peers: ['10.0.0.2', '10.0.0.3'] }, []],
];

for (const name of ['bookworm', 'trixie']) {
  const { nft, rulesets } = JSON.parse(
    readFileSync(new URL(`../../../fixtures/nft/${name}.json`, import.meta.url), 'utf8'),
  ) as { nft: string; rulesets: Record<string, { json: string; listing: string }> };
  describe(`as nft ${nft} prints it`, () => {
    test.each(cases)('%s', (_, key, needs, expected) => {
      const { json, listing } = rulesets[key] ?? { json: '', listing: '' };
      expect(lines(json, listing, needs)?.sort()).toEqual(expected.toSorted());
    });
    test.each(gatewayCases)('%s', (_, key, need, expected) => {
      const { json, listing } = rulesets[key]!;
      const blocks = findGatewayBlocks(parseRuleset(json, listing)!, [need]);
      expect(
        blocks.map(({ isCertain, way, peers }) => `${isCertain ? 'drops' : 'may drop'} ${way} ${peers}`),
      ).toEqual(expected);
    });
  });
}

/** A ruleset of one chain for what comes in, with these rules and policy. */
function ruleset(policy: string, ...rules: object[][]): string {
  const chain = { family: 'ip', table: 'filter', name: 'INPUT' };
  return JSON.stringify({
    nftables: [
      { table: { family: 'ip', name: 'filter' } },
      { chain: { ...chain, type: 'filter', hook: 'input', policy } },
      ...rules.map((expr, handle) => ({
        rule: { family: 'ip', table: 'filter', chain: 'INPUT', handle, expr },
      })),
    ],
  });
}

const from = (address: string) => ({
  match: { op: '==', left: { payload: { protocol: 'ip', field: 'saddr' } }, right: address },
});
const one = { ...usual, peers: ['10.0.0.2'], brickPorts: [] };

describe('rules of iptables that nft can name and not read', () => {
  const tcpMatch = { xt: { type: 'match', name: 'tcp' } };
  test.each<[string, string, string[]]>([
    [
      'an accept under such a condition leaves the policy open',
      ruleset('drop', [tcpMatch, { accept: null }]),
      [
        'may drop in 24007 10.0.0.2 ip filter INPUT: policy drop',
        'may drop loopback 24007 - ip filter INPUT: policy drop',
      ],
    ],
    [
      'a REJECT is one',
      ruleset('accept', [from('10.0.0.2'), { counter: {} }, { xt: { type: 'target', name: 'REJECT' } }]),
      ['drops in 24007 10.0.0.2 ip filter INPUT: handle 0'],
    ],
    ['a LOG is none', ruleset('accept', [from('10.0.0.2'), { xt: { type: 'target', name: 'LOG' } }]), []],
    [
      'what an old nft does not even name may be anything',
      ruleset('drop', [from('10.0.0.2'), { xt: null }]),
      [
        'drops loopback 24007 - ip filter INPUT: policy drop',
        'may drop in 24007 10.0.0.2 ip filter INPUT: policy drop',
      ],
    ],
    [
      'a drop under such a condition only may drop',
      ruleset('accept', [from('10.0.0.2'), tcpMatch, { drop: null }]),
      ['may drop in 24007 10.0.0.2 ip filter INPUT: handle 0'],
    ],
  ])('%s', (_, json, expected) => {
    expect(lines(json, '', one)?.sort()).toEqual(expected.toSorted());
  });
});

test.each([
  ['udp', 'dport', 53],
  ['ip6', 'saddr', 'fd00::2'],
])(
  'a drop of all but one value of a %s field drops nothing that has no such field',
  (protocol, field, right) => {
    const match = { match: { op: '!=', left: { payload: { protocol, field } }, right } };
    expect(lines(ruleset('accept', [match, { drop: null }]), '', one)).toEqual([]);
  },
);

test('a chain that jumps to itself ends', () => {
  const jump = { jump: { target: 'INPUT' } };
  expect(lines(ruleset('accept', [jump], [jump]), '', one)).toEqual([]);
});

test.each(['', '{', '[]', '{"nftables": 3}'])('what is no ruleset (%j) is told as that', (json) => {
  expect(parseRuleset(json, '')).toBeNull();
});

test('peers are found in a long block list by address, timed address, prefix and range', () => {
  const where = { family: 'inet', table: 'bans' };
  const elem = [
    ...Array.from({ length: 5_000 }, (_, at) => `172.16.${at >> 8}.${at & 255}`),
    '10.0.0.2',
    { elem: { val: '10.0.0.4', timeout: 600, expires: 17 } },
    { prefix: { addr: '10.0.0.6', len: 31 } },
    { range: ['10.0.0.9', '10.0.0.10'] },
  ];
  const match = { op: '==', left: { payload: { protocol: 'ip', field: 'saddr' } }, right: '@banned' };
  const nftables = [
    { set: { ...where, name: 'banned', elem } },
    { chain: { ...where, name: 'input', type: 'filter', hook: 'input' } },
    { rule: { ...where, chain: 'input', handle: 3, expr: [{ match }, { drop: null }] } },
  ];
  const peers = Array.from({ length: 10 }, (_, at) => `10.0.0.${at + 2}`);
  expect(findBlocks(parseRuleset(JSON.stringify({ nftables }), '')!, { ...usual, peers })).toMatchObject([
    { isCertain: true, ports: [24_007, 50_000], peers: [2, 4, 6, 7, 9, 10].map((last) => `10.0.0.${last}`) },
  ]);
});

test.each([
  ['drop', true],
  ['accept', false],
  ['return', false],
])(
  'with %s in the zone of an interface, the drop of all other traffic is certain: %s',
  (verdict, isCertain) => {
    const where = { family: 'inet', table: 'zones' };
    const match = { op: '==', left: { meta: { key: 'iifname' } }, right: 'eth0' };
    const nftables = [
      { chain: { ...where, name: 'input', type: 'filter', hook: 'input' } },
      { chain: { ...where, name: 'zone' } },
      { rule: { ...where, chain: 'input', handle: 1, expr: [{ match }, { goto: { target: 'zone' } }] } },
      { rule: { ...where, chain: 'input', handle: 2, expr: [{ drop: null }] } },
      { rule: { ...where, chain: 'zone', handle: 3, expr: [{ [verdict]: null }] } },
    ];
    expect(findGatewayBlocks(parseRuleset(JSON.stringify({ nftables }), '')!, [vrrp])).toMatchObject([
      { isCertain },
    ]);
  },
);
