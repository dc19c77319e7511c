// What a declared server has from its agent.toml belongs into an export, but a slot that was just withdrawn does not.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { withOwnSettings } from '../../../../coordinator/core/declared/own-settings.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';

const declared = declare({ gluster1: '10.0.0.1' });
const built = buildState({ servers: alikeServers(1, { b1: {}, b2: {} }), volumes: {} });
const state: State = { ...built, declaration: { cluster: declared, changedAt: 0 } };
const cluster = viewCluster(state, morning);

test('a file is compared only with the offered slots that it declares', () => {
  const slots = ['/bricks/b2', '/bricks/new'] as AbsolutePath[];
  const file = { ...declared, servers: declared.servers.map((server) => ({ ...server, slots })) };
  expect(withOwnSettings(state, cluster).declared?.servers[0]?.slots).toEqual(['/bricks/b1', '/bricks/b2']);
  expect(withOwnSettings(state, cluster, file).declared?.servers[0]?.slots).toEqual(['/bricks/b2']);
});

test('the slots of a server that is behind its configuration are left out, and that is said', () => {
  const configurations = new Map([['gluster1', { generation: 2, hash: 'new' }]]) as never;
  expect(withOwnSettings({ ...state, configurations }, cluster)).toEqual({
    declared,
    omissions: ['the undeclared slots of gluster1 are left out until it has applied its configuration'],
  });
});
