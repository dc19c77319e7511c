// Networks as texts: one text for each, and what lies in what.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  callerNetwork,
  formatNetwork,
  isWithinNetwork,
  networkAround,
  parseNetwork,
} from '../../../shared/lib/ip-network.ts';

const present = <T>(value: T | null): T => {
  if (value === null) throw new Error('no network');
  return value;
};
const network = (text: string) => present(parseNetwork(text));

test.each([
  ['10.0.0.7', '10.0.0.7'],
  ['10.0.0.7/32', '10.0.0.7'],
  ['10.0.0.0/24', '10.0.0.0/24'],
  ['0.0.0.0/0', '0.0.0.0/0'],
  ['fd00:0:0::1', 'fd00::1'],
  ['fd00::/64', 'fd00::/64'],
  ['::/0', '::/0'],
  ['fd00:1:2:3:4:5:6:7', 'fd00:1:2:3:4:5:6:7'],
])('%s is written %s', (text, written) => {
  expect(formatNetwork(network(text))).toBe(written);
});

test.each([
  '10.0.0.7/24',
  '10.0.0.0/33',
  '10.0.0.0/',
  '10.0.0.0/08',
  '10.0.0/24',
  'fd00::1/64',
  'fd00::/129',
  'alpha',
  '',
  '/',
  '1.2.3.4/5/6',
])('%j is no network', (text) => {
  expect(parseNetwork(text)).toBeNull();
});

test.each([
  ['10.0.0.7', '10.0.0.0/24', true],
  ['10.0.1.7', '10.0.0.0/24', false],
  ['10.0.0.0/24', '10.0.0.0/24', true],
  ['10.0.0.0/16', '10.0.0.0/24', false],
  ['fd00::7', 'fd00::/64', true],
  ['10.0.0.1', '::/0', false],
])('%s in %s: %s', (inner, outer, isIn) => {
  expect(isWithinNetwork(network(inner), network(outer))).toBe(isIn);
});

test('each address lies in the networks around it, whose texts are read as they are written', async () => {
  const of = (family: 4 | 6, bits: number) =>
    fc
      .tuple(fc.bigInt({ min: 0n, max: (1n << BigInt(bits)) - 1n }), fc.integer({ min: 0, max: bits }))
      .map(([first, length]) => ({ address: { family, first, length: bits }, length }));
  await fc.assert(
    fc.property(fc.oneof(of(4, 32), of(6, 128)), ({ address, length }) => {
      const around = networkAround(address, length);
      expect(isWithinNetwork(address, around)).toBe(true);
      // An IPv4 address within IPv6 is written in another way, and no server is reached by one.
      const text = formatNetwork(around);
      if (!/^::/.test(text) || around.family === 4) expect(parseNetwork(text)).toEqual(around);
    }),
  );
});

test.each([
  ['192.0.2.7', '192.0.2.7'],
  ['::ffff:192.0.2.7', '192.0.2.7'],
  ['2001:db8::1', '2001:db8::/64'],
  ['2001:db8:0:1::1', '2001:db8:0:1::/64'],
  ['fe80::1%eth0', 'fe80::1%eth0'],
  ['', ''],
])('what comes from %s is counted for %s', (address, caller) => {
  expect(callerNetwork(address)).toBe(caller);
});
