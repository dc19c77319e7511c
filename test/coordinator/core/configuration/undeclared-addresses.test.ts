// Declared addresses beside those that the machines report as their own.
import { expect, test } from 'vitest';
import { undeclaredAddresses } from '../../../../coordinator/core/configuration/undeclared-addresses.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';

const own: Record<string, string[]> = {
  gluster1: ['10.0.0.1', '192.168.1.1'],
  gluster2: ['10.0.0.2', 'fd00::2'],
};

const found = (machines: Record<string, string>, silentMs = 0) => {
  const state = buildState(
    { servers: alikeServers(3, { b1: {} }), volumes: {} },
    {
      silentMs: { gluster1: silentMs },
      change: (report) => {
        const value = own[report.server];
        const failed = {
          kind: 'failed',
          failedAt: morning,
          code: 'internal',
          message: '',
          lastSeenAt: null,
        } as const;
        const addresses = value === undefined ? failed : { kind: 'seen' as const, seenAt: morning, value };
        return { ...report, sections: { ...report.sections, addresses } };
      },
    },
  );
  return undeclaredAddresses(declare(machines), viewCluster(state, morning)).map(
    ({ pointer, sentence }) => `${pointer}: ${sentence}`,
  );
};

test.each<[string, Record<string, string>, string[]]>([
  ['their own', { gluster1: '192.168.1.1', gluster2: 'fd00:0::2' }, []],
  [
    'those of two servers, mixed up',
    { gluster1: '10.0.0.2', gluster2: '10.0.0.1' },
    [
      '/servers/0/address: gluster1 does not have the address 10.0.0.2, which is that of gluster2; it has 10.0.0.1 and 192.168.1.1',
      '/servers/1/address: gluster2 does not have the address 10.0.0.1, which is that of gluster1; it has 10.0.0.2 and fd00::2',
    ],
  ],
  [
    'one that no server has',
    { gluster1: '10.0.0.11' },
    ['/servers/0/address: gluster1 does not have the address 10.0.0.11; it has 10.0.0.1 and 192.168.1.1'],
  ],
  ['one of a server whose agent cannot read its own', { gluster3: '10.0.0.9' }, []],
  ['one of a machine without an agent', { gluster9: '10.0.0.9' }, []],
  ['that of a router before a client', { 'client:gluster1': '10.0.0.254' }, []],
  [
    'that of a server for a client',
    { 'client:gluster1': '10.0.0.2' },
    [
      '/clients/0/address: gluster1 does not have the address 10.0.0.2, which is that of gluster2; it has 10.0.0.1 and 192.168.1.1',
    ],
  ],
])('%s', (_, machines, sentences) => expect(found(machines)).toEqual(sentences));

test('of a server that is not heard nothing is said', () => {
  expect(found({ gluster1: '10.0.0.11' }, 3_600_000)).toEqual([]);
});
