// The clients of shares: which are refused, and how GlusterFS is told about networks.
import { describe, expect, test } from 'vitest';
import { clientProblems, patternsOf, sortedClients } from '../../../../shared/model/share/share-clients.ts';

test('clients are sorted and written in one way', () => {
  expect(sortedClients(['10.0.6.0/24', '10.0.5.7/32', 'FD00:0::1', '10.0.5.7'])).toEqual([
    '10.0.5.7',
    '10.0.6.0/24',
    'fd00::1',
  ]);
});

describe('a network as patterns of auth.allow', () => {
  test.each([
    ['10.0.5.7', ['10.0.5.7']],
    ['10.0.5.0/24', ['10.0.5.*']],
    ['10.0.0.0/8', ['10.*']],
    ['0.0.0.0/0', ['*']],
    ['10.0.5.4/30', ['10.0.5.4', '10.0.5.5', '10.0.5.6', '10.0.5.7']],
    ['10.0.2.0/23', ['10.0.2.*', '10.0.3.*']],
    ['fd00::1', ['fd00::1']],
  ])('%s', (client, patterns) => {
    expect(patternsOf(client)).toEqual(patterns);
  });

  test('has at most 128 of them', () => {
    const patterns = patternsOf('10.0.5.128/25');
    expect(patterns).toHaveLength(128);
    expect(patterns.at(-1)).toBe('10.0.5.255');
  });
});

test.each([[['10.0.5.0/24', '10.0.6.1']], [[]]])('%j is accepted', (allow) => {
  expect(clientProblems(allow)).toEqual([]);
});

test.each([
  [['web1'], 'web1 is neither an address nor a network, such as 10.0.5.0/24'],
  [['10.0.5.7/24'], '10.0.5.7/24 has bits beyond its prefix; the network is 10.0.5.0/24'],
  [['fd00::/64'], 'fd00::/64: GlusterFS does not accept IPv6 networks; list the addresses'],
  [['10.0.5.7', '10.0.5.0/24'], '10.0.5.7 is part of 10.0.5.0/24: leave one of the two out'],
  [['10.0.5.7', '10.0.5.7'], '10.0.5.7 is listed twice'],
  [['10.0.5.7', '10.0.5.7/32'], '10.0.5.7/32 is part of 10.0.5.7: leave one of the two out'],
])('%j is refused', (allow, sentence) => {
  expect(clientProblems(allow).map((problem) => problem.sentence)).toEqual([sentence]);
});
