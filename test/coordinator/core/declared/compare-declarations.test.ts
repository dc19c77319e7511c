// What another declaration changes, in the words that a person reads before it is applied.
import { expect, test } from 'vitest';
import { compareDeclarations, leftOut } from '../../../../coordinator/core/declared/compare-declarations.ts';
import type { ServerName, VolumeName, Zone } from '../../../../shared/model/names.ts';
import { declare } from '../../../support/clusters/declare.ts';

const two = declare({ alpha: '10.0.0.1 g1 old', beta: '10.0.0.2' });
const inRack = (rack: string | null) => ({
  ...two,
  servers: two.servers.map((server) => (rack === null ? server : { ...server, zone: rack as Zone })),
});

test('the same declaration changes nothing, in whatever order its machines stand', () => {
  expect(compareDeclarations(two, two)).toEqual([]);
  expect(compareDeclarations(two, { ...two, servers: [...two.servers].reverse() })).toEqual([]);
});

test('a volume whose type and size are only written in another way is unchanged', () => {
  const volume = { name: 'vol1' as VolumeName, tags: [], policy: {}, options: {} };
  const with1 = { ...two, volumes: [{ ...volume, type: 'replica 2', size: '1TiB' }] };
  const with2 = { ...two, volumes: [{ ...volume, type: 'distributed Replica 2 ', size: '1024 GB' }] };
  expect(compareDeclarations(with1, with2)).toEqual([]);
});

test('the first declaration adds all of its machines', () => {
  expect(compareDeclarations(null, declare({ beta: '10.0.0.2', 'client:web': '10.0.0.9' }))).toEqual([
    { kind: 'add', subject: 'beta', sentence: 'the server beta (10.0.0.2) is declared' },
    { kind: 'add', subject: 'web', sentence: 'the client web (10.0.0.9) is declared' },
  ]);
});

test.each([
  [
    'an address',
    declare({ alpha: '10.0.0.3 g1 old', beta: '10.0.0.2' }),
    'the server alpha: address 10.0.0.1 becomes 10.0.0.3',
  ],
  [
    'aliases',
    declare({ alpha: '10.0.0.1 g1 new', beta: '10.0.0.2' }),
    'the server alpha: new becomes an alias, old is no longer an alias',
  ],
  [
    'the order of aliases',
    declare({ alpha: '10.0.0.1 old g1', beta: '10.0.0.2' }),
    'the server alpha: aliases in the order old and g1',
  ],
  [
    'its part',
    declare({ alpha: '10.0.0.1 g1 old', 'client:beta': '10.0.0.2' }),
    'the client beta: becomes a client',
  ],
  [
    'what is done about drift',
    { ...two, configuration: { drift: 'report' as const } },
    'configuration.drift: "repair" becomes "report"',
  ],
])('%s that changes is told', (_, after, sentence) => {
  expect(compareDeclarations(two, after)).toMatchObject([{ kind: 'change', sentence }]);
});

test('a zone that is given, changed or taken away is told', () => {
  const zones = (before: string | null, after: string | null) =>
    compareDeclarations(inRack(before), inRack(after)).map(({ sentence }) => sentence);
  expect(zones(null, 'r1')[0]).toBe('the server alpha: zone none becomes r1');
  expect(zones('r1', null)[1]).toBe('the server beta: zone r1 becomes none');
});

test('what is left out is removed, and named', () => {
  const one = declare({ alpha: '10.0.0.1 g1 old' });
  expect(compareDeclarations(two, one)).toEqual([
    { kind: 'remove', subject: 'beta', sentence: 'the server beta (10.0.0.2) is removed' },
  ]);
  expect(leftOut(two, one)).toEqual(['beta']);
  expect(leftOut(null, one)).toEqual([]);
});

test('a firewall that comes, changes and goes is told in words', () => {
  const firewall = { manage: true, allow: ['10.9.0.0/16'], nats_on: [], nats_port: 4222 };
  const sentences = (before: typeof two, after: typeof two) =>
    compareDeclarations(before, after).map(({ kind, sentence }) => `${kind} ${sentence}`);
  const walled = { ...two, firewall };
  expect(sentences(two, walled)).toEqual([
    'add the firewall: Gluster’s ports are open only to the declared hosts and 10.9.0.0/16',
  ]);
  expect(sentences(walled, { ...two, firewall: { ...firewall, allow: ['10.8.0.0/16'] } })).toEqual([
    'change the firewall: 10.8.0.0/16 may reach Gluster’s ports, 10.9.0.0/16 may no longer',
  ]);
  const nats = { ...firewall, nats_on: ['alpha' as ServerName] };
  expect(sentences(walled, { ...two, firewall: nats })).toEqual([
    'change the firewall: NATS is protected on port 4222 of alpha instead of nowhere',
  ]);
  const gone = ['remove the firewall: Mortar’s rules are removed from all servers'];
  expect(sentences(walled, two)).toEqual(gone);
  expect(sentences(walled, { ...two, firewall: { ...firewall, manage: false } })).toEqual(gone);
  expect(sentences(two, { ...two, firewall: { ...firewall, manage: false } })).toEqual([]);
});
