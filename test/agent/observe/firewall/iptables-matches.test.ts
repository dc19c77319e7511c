// A condition of iptables is only translated if all of it is understood.
import { expect, test } from 'vitest';
import { translateMatch } from '../../../../agent/observe/firewall/iptables-matches.ts';

test.each([
  ['conntrack', 'ct state != related,established drop', { op: '!=', right: ['related', 'established'] }],
  ['multiport', 'tcp dport { 111, 2049-2050 } accept', { op: '==', right: [111, { range: [2049, 2050] }] }],
])('%s: %s', (name, rule, expected) => {
  expect(translateMatch(name, rule)).toMatchObject(expected);
});

test.each([
  ['conntrack', 'ct state new ct original saddr 10.0.0.9 drop'],
  ['conntrack', 'xt match "conntrack" drop comment "ct state new"'],
  ['multiport', 'tcp sport . tcp dport { 0-65535 . 80, 80 . 0-65535 } drop'],
  ['addrtype', 'fib saddr type local drop'],
  ['recent', 'ct state new xt match "recent" drop'],
])('%s stays unknown in: %s', (name, rule) => {
  expect(translateMatch(name, rule)).toBeNull();
});
