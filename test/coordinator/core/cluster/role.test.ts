// What tells a client from a server, and what is different for a client: nothing of Gluster is missed there.
import { describe, expect, test } from 'vitest';
import { viewHealth } from '../../../../coordinator/api/views/health-view.ts';
import { roleOf } from '../../../../coordinator/core/cluster/role.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { exportCluster } from '../../../../coordinator/core/declared/export-cluster.ts';
import { makeRoster } from '../../../../coordinator/core/pool/mesh/make-roster.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Sections } from '../../../../shared/model/report/report.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { withClient } from '../../../support/reports/client-machine.ts';

const pool = buildState({
  servers: alikeServers(2, { b1: {} }),
  volumes: { vol1: { kind: 'distribute', bricks: ['gluster1:b1/v', 'gluster2:b1/v'] } },
});
const withGamma = withClient(pool, 'gamma');
const failed = (code: string) => ({
  ...{ kind: 'failed' as const, failedAt: morning, lastSeenAt: null },
  ...{ code, message: 'Connection failed' },
});
const asServer = declare({ gamma: '10.0.0.9' });
const asClient = declare({ gluster1: '10.0.0.1', 'client:gamma': '10.0.0.9' });
const slots = [...pool.servers.values()][0]!.report.sections.slots;

describe('the role of a machine', () => {
  const cases: [string, Partial<Sections>, typeof asServer | null, 'server' | 'client'][] = [
    ['without glusterd and slots, and not declared', {}, null, 'client'],
    [
      'of which glusterd cannot be asked, and not declared',
      { gluster: failed('bad-output') },
      null,
      'server',
    ],
    ['without glusterd, but declared as a server', {}, asServer, 'server'],
    [
      'with an idle glusterd, declared as a client',
      { gluster: failed('command-failed') },
      asClient,
      'client',
    ],
    ['with slots, declared as a client', { slots }, asClient, 'server'],
    ['with slots and without glusterd', { slots }, null, 'server'],
  ];
  test.each(cases)('%s', (_, sections, declared, role) => {
    const { report } = withClient(pool, 'gamma', { sections }).servers.get('gamma' as ServerName)!;
    expect(roleOf(report, declared)).toBe(role);
  });
});

const findingsOf = (state: State) =>
  reconcile(state, morning).findings.map(({ code, subject }) => `${code} ${subject}`);

test('of a client no glusterd, brick or slot is missed', () => {
  expect(findingsOf(withGamma)).toEqual(findingsOf(pool));
  const idle = { gluster: failed('command-failed'), bricks: failed('bad-output') };
  const declared = { cluster: asClient, changedAt: 0 };
  const codes = (sections: object) =>
    findingsOf({ ...withClient(pool, 'gamma', { sections }), declaration: declared });
  expect(codes(idle)).toEqual(codes({}));
  expect(
    findingsOf(withClient(pool, 'gamma', { sections: { gluster: failed('command-failed') } })),
  ).toContain('glusterd-down gamma');
});

test('a client that falls silent is worth a warning, and is not taken for a dead server', () => {
  expect(findingsOf(withClient(pool, 'gamma', { silentMs: 90_000 }))).toContain('client-silent gamma');
});

test('no server is asked to watch a client, and it is counted and exported as one', () => {
  const cluster = viewCluster(withGamma, morning);
  expect(makeRoster(cluster, 1)).toEqual(makeRoster(viewCluster(pool, morning), 1));
  const { findings } = reconcile(withGamma, morning);
  const health = viewHealth({ state: withGamma, cluster, findings, now: morning } as never);
  expect(health.counts).toMatchObject({
    servers: { total: 2, fresh: 2 },
    clients: { total: 1, fresh: 1 },
  });
  const { clients, servers } = exportCluster(asClient, cluster).cluster;
  expect([clients.map(({ name }) => name), servers.map(({ name }) => name)]).toEqual([
    ['gamma'],
    ['gluster1', 'gluster2'],
  ]);
});
