// The commands with which clients mount a share.
import { expect, test } from 'vitest';
import { viewShares } from '../../../../coordinator/api/views/share-view.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Current } from '../../../../coordinator/loop/current.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';

test('a share has a command for each protocol that it can be mounted with', () => {
  const volumes = {
    films: { kind: 'replicate' as const, members: 2, bricks: ['gluster1:b1/f', 'gluster2:b1/f'] },
  };
  const state = buildState({ servers: alikeServers(2, { b1: {} }), volumes });
  const machines = declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' });
  const commands = (nfs: boolean, cluster: object) => {
    const shares = [{ name: 'photos', volume: 'films', size: 1, allow: [], nfs } as unknown as Share];
    const current = { state: { ...state, shares, declaration: { cluster } }, findings: [] };
    const all = { ...current, cluster: viewCluster(state, morning) } as unknown as Current;
    return viewShares(all)[0]?.mounts.map(({ command }) => command.split(' && ')[2]);
  };
  const native =
    'mount -t glusterfs -o backup-volfile-servers=gluster2 gluster1:/films/shares/photos /mnt/photos';
  const withNfs = { ...machines, nfs: { gateways: ['gluster2'] } };
  expect(commands(true, withNfs)).toEqual([native, 'mount -t nfs4 10.0.0.2:/photos /mnt/photos']);
  expect([commands(false, withNfs), commands(true, machines)]).toEqual([[native], [native]]);
});
