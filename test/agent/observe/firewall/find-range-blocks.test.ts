// The rules are judged for every port that a brick may get.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findRangeBlocks, type RangeNeeds } from '../../../../agent/observe/firewall/find-range-blocks.ts';
import { type Json, parseRuleset, type Ruleset } from '../../../../agent/observe/firewall/ruleset.ts';

const range = { first: 49_152, last: 60_999 };
const own = ['10.0.0.1'];
const needs: RangeNeeds = { range, own, local: own, peers: ['10.0.0.2'], clients: [], targets: [] };

const lines = (ruleset: Ruleset, change: Partial<RangeNeeds> = {}): string[] =>
  findRangeBlocks(ruleset, { ...needs, ...change }).map(({ isCertain, way, ports, peers }) =>
    `${isCertain ? 'drops' : 'may drop'} ${way} ${ports.first}-${ports.last} ${peers}`.trim(),
  );

/** A chain that drops everything but the ports for which `op` and `right` hold. */
function allowing(right: Json, op = '==', hook = 'input'): Ruleset {
  const where = { family: 'inet', table: 'own' };
  const match = { op, left: { payload: { protocol: 'tcp', field: 'dport' } }, right };
  const nftables = [
    { chain: { ...where, name: 'wall', type: 'filter', hook, policy: 'drop' } },
    { set: { ...where, name: 'ports', elem: [{ range: [49_152, 55_000] }] } },
    { rule: { ...where, chain: 'wall', handle: 1, expr: [{ match }, { accept: null }] } },
  ];
  return parseRuleset(JSON.stringify({ nftables }), '')!;
}

test.each<[string, Ruleset, string | null]>([
  ['the whole range', allowing({ range: [49_152, 60_999] }), null],
  ['only the ports in use', allowing({ set: [24_007, 50_123] }), '49152-50122'],
  ['all but the last port', allowing({ range: [49_152, 60_998] }), '60999-60999'],
  ['all but one port', allowing(53_001, '!='), '53001-53001'],
  ['a named set', allowing('@ports'), '55001-60999'],
  ['the ports below a number', allowing(50_000, '<'), '50000-60999'],
])('a firewall that allows %s', (_, ruleset, closed) => {
  expect(lines(ruleset)).toEqual(
    closed === null ? [] : [`drops in ${closed} 10.0.0.2`, `drops loopback ${closed}`],
  );
});

test('a client judges its way out, for the range of each server', () => {
  const targets = [
    { host: 'narrow', address: '10.0.0.2', range: { first: 49_152, last: 49_200 } },
    { host: 'wide', address: '10.0.0.3', range },
  ];
  expect(lines(allowing('@ports', '==', 'output'), { range: null, targets })).toEqual([
    'drops out 55001-60999 wide',
  ]);
});

test.each(['bookworm', 'trixie'])('rules for single hosts, as nft of %s prints them', (name) => {
  const { rulesets } = JSON.parse(
    readFileSync(new URL(`../../../fixtures/nft/${name}.json`, import.meta.url), 'utf8'),
  );
  const of = (key: string) => parseRuleset(rulesets[key].json, rulesets[key].listing)!;
  expect(lines(of('one-side'), { peers: ['10.0.0.3'], clients: ['10.0.0.2'] })).toEqual([
    'drops in 49152-60999 10.0.0.2',
  ]);
  expect(lines(of('firewalld'), { peers: ['10.0.9.7'] })).toEqual([]);
  expect(lines(of('flags'), { peers: ['10.0.0.2', '10.0.0.3'] })).toEqual(['drops in 49152-60999 10.0.0.3']);
  expect(lines(of('notrack')).join()).not.toContain('drops');
  expect(lines(of('seed'))).toEqual(['drops loopback 49152-60999', 'may drop in 49152-60999 10.0.0.2']);
});
