// Every way in which two machines may get in each other's way.
import { expect, test } from 'vitest';
import { declarationProblems } from '../../../../shared/model/declared/declaration-problems.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { declare } from '../../../support/clusters/declare.ts';

const cases: [string, Record<string, string>, [string, RegExp][]][] = [
  ['machines that keep apart', { alpha: '10.0.0.1 g1', beta: '10.0.0.2 g2', 'client:web': '10.0.0.9' }, []],
  [
    'one address for two servers',
    { alpha: '10.0.0.1', beta: '10.0.0.1' },
    [['/servers/1/address', /^the address 10\.0\.0\.1 is that of alpha already$/]],
  ],
  [
    'one address for a server and a client, written in two ways',
    { alpha: 'fd00::1', 'client:web': 'fd00:0::1' },
    [['/clients/0/address', /is that of alpha already/]],
  ],
  [
    'a client with the name of a server',
    { alpha: '10.0.0.1', 'client:alpha': '10.0.0.2' },
    [['/clients/0/name', /^the name alpha is that of servers\[0\] already$/]],
  ],
  [
    'an alias that is another server’s name',
    { alpha: '10.0.0.1 beta', beta: '10.0.0.2' },
    [['/servers/0/aliases/0', /^the name beta is that of servers\[1\] already$/]],
  ],
  [
    'an alias that is another server’s alias',
    { alpha: '10.0.0.1 g1', beta: '10.0.0.2 g2 g1' },
    [['/servers/1/aliases/1', /^the name g1 is an alias of alpha already$/]],
  ],
  [
    'an alias that is the server’s own name, and one twice',
    { alpha: '10.0.0.1 alpha g1 g1' },
    [
      ['/servers/0/aliases/0', /the name alpha is that of servers\[0\] already/],
      ['/servers/0/aliases/2', /the name g1 is an alias of alpha already/],
    ],
  ],
  ['a loopback address', { alpha: '127.0.1.1' }, [['/servers/0/address', /is the loopback/]]],
  ['an invalid address', { alpha: '10.0.0.300' }, [['/servers/0/address', /is no IP address/]]],
  [
    'two addresses that are none, but not the same none',
    { alpha: 'cafe', beta: 'cafe' },
    [
      ['/servers/0/address', /is no IP address/],
      ['/servers/1/address', /is no IP address/],
    ],
  ],
  [
    'a name that every machine has for itself',
    { 'localhost.lab': '10.0.0.1' },
    [['/servers/0/name', /^every host uses \S+ for itself/]],
  ],
  [
    'an alias that is an address',
    { alpha: '10.0.0.1 10.0.0.2' },
    [['/servers/0/aliases/0', /an address, not a name/]],
  ],
];

test.each(cases)('%s', (_, machines, expected) => {
  const problems = declarationProblems(declare(machines));
  expect(problems.map(({ pointer }) => pointer)).toEqual(expected.map(([pointer]) => pointer));
  for (const [index, [, sentence]] of expected.entries()) expect(problems[index]?.sentence).toMatch(sentence);
});

test('one server twice is told twice: the name, and the address', () => {
  const { servers, ...rest } = declare({ alpha: '10.0.0.1' });
  const problems = declarationProblems({ ...rest, servers: [...servers, ...servers] });
  expect(problems.map(({ pointer }) => pointer)).toEqual(['/servers/1/name', '/servers/1/address']);
});

test('a firewall that allows what is no network, or is on a machine that was not declared, is told where', () => {
  const firewall = {
    ...{ manage: true, nats_port: 4222, nats_on: ['alpha', 'gamma'] as ServerName[] },
    allow: ['10.0.0.0/24', '10.0.0.7/24', '10.0.0.0/33', 'fd00::1', 'cafe'],
  };
  expect(declarationProblems({ ...declare({ alpha: '10.0.0.1' }), firewall })).toEqual([
    {
      pointer: '/firewall/allow/1',
      sentence: '10.0.0.7/24 has bits beyond its prefix; the network is 10.0.0.0/24',
    },
    {
      pointer: '/firewall/allow/2',
      sentence: '10.0.0.0/33 is neither an address nor a network, such as 10.0.5.0/24',
    },
    {
      pointer: '/firewall/allow/4',
      sentence: 'cafe is neither an address nor a network, such as 10.0.5.0/24',
    },
    { pointer: '/firewall/nats_on/1', sentence: 'no host called gamma is declared; available: alpha' },
  ]);
});
