// A cluster that is viewed again: servers without news are taken from the last view, and everything that can change a server is noticed.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Zone } from '../../../../shared/model/names.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { meshViews } from '../../../support/reports/mesh-views.ts';

const state = buildState({ servers: alikeServers(3, { b1: {} }), volumes: {} });
const servers = [...state.servers];
const declared = declare({ gluster1: '10.0.0.1' });
const inZone = declared.servers.map((server) => ({ ...server, zone: 'dc1' as Zone }));
const declaration = { cluster: { ...declared, servers: inZone }, changedAt: 0 };

test('servers without news are the same objects', () => {
  const [first] = viewCluster(state, morning).servers;
  expect(viewCluster({ ...state }, morning + 1_000).servers[0]).toBe(first);
});

test.each<[string, Partial<State>, number]>([
  ['the beats are too old', {}, 10_001],
  ['the clock was set back', {}, -1],
  [
    'a server has a new beat',
    { servers: new Map(servers.map(([name, each]) => [name, { ...each, beatAt: morning + 1 }])) },
    1,
  ],
  ['a server is removed', { servers: new Map(servers.slice(1)) }, 0],
  ['the servers have another order', { servers: new Map(servers.toReversed()) }, 0],
  ['some servers have views', { views: meshViews(['gluster3', 'gluster1']) }, 0],
  ['a zone is declared', { declaration }, 0],
])('the view is that of a copy if %s, and again after that', (_, change, laterMs) => {
  const changed = { ...state, ...change };
  const wanted = [viewCluster(structuredClone(changed), morning + laterMs), viewCluster(state, morning)];
  expect([viewCluster(changed, morning + laterMs), viewCluster(state, morning)]).toEqual(wanted);
});
