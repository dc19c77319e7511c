// What differs from a declaration beside the findings: machines that are not there, or call themselves otherwise.
import { expect, test } from 'vitest';
import { compareWithReality } from '../../../../coordinator/core/declared/compare-with-reality.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { MountsState } from '../../../../shared/model/configuration/configuration-state.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { alikeServers, buildState, morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';

function differences(machines: Record<string, string>, silentMs = {}): string[] {
  const rest = { declaration: { cluster: declare(machines), changedAt: 0 } };
  const state = buildState({ servers: alikeServers(2, { b1: {} }), volumes: {} }, { rest, silentMs });
  return compareWithReality(state, viewCluster(state, morning), []).map(({ sentence }) => sentence);
}

test('machines that are heard, and clients without an agent, are no difference', () => {
  expect(differences({ gluster1: '10.0.0.1', gluster2: '10.0.0.2', 'client:web': '10.0.0.9' })).toEqual([]);
});

test('a server without an agent is one, and one whose agent has the name of an alias is told how to mend that', () => {
  expect(differences({ gluster1: '10.0.0.1', main: '10.0.0.2 gluster2', other: '10.0.0.3' })).toEqual([
    'main is declared, and no agent has ever reported from it; one calls itself gluster2: set name = "main" in its agent.toml',
    'other is declared, and no agent has ever reported from it',
  ]);
});

test('a server that is silent now is one, and while nothing is declared there is none', () => {
  expect(differences({ gluster1: '10.0.0.1' }, { gluster1: 90_000 })).toEqual([
    'gluster1 is declared, but is offline',
  ]);
  const state = buildState({ servers: alikeServers(1, {}), volumes: {} });
  expect(compareWithReality(state, viewCluster(state, morning), [])).toEqual([]);
});

test.each([
  ['starting', ['films on gluster1:/mnt/films is being mounted']],
  ['mounted', []],
] as const)('a declared mount that is %s', (mountState, expected) => {
  const mount = { at: '/mnt/films', volume: 'films', state: mountState, reason: null };
  const part = { state: 'applied', problem: null, difference: [], repaired: null, mounts: [mount] };
  const value = { generation: 1, hash: 'a', parts: { mounts: part as unknown as MountsState } };
  const name = 'gluster1' as ServerName;
  const state = buildState(
    { servers: alikeServers(1, { b1: {} }), volumes: {} },
    {
      change: onServer(name, () => ({ configuration: { kind: 'seen', seenAt: morning, value } })),
      rest: {
        declaration: { cluster: declare({ gluster1: '10.0.0.1' }), changedAt: 0 },
        configurations: new Map([[name, { server: name, generation: 1, hash: 'a' }]]),
      },
    },
  );
  const found = compareWithReality(state, viewCluster(state, morning), []);
  expect(found.map(({ sentence }) => sentence)).toEqual(expected);
});
