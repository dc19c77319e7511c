// Clients without a glusterd of the pool, connections that merely look like that, and what plans do about them.
import { expect, test } from 'vitest';
import { whyStranded } from '../../../../coordinator/core/clients/stranded-clients.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { assessSteps } from '../../../../coordinator/core/plans/risks/step-hazards.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { mostConnected } from '../../../../shared/model/report/network.ts';
import { buildState, morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import {
  addBrick,
  fillingCluster,
  fixLayout,
  policies,
  poolAt,
} from '../../../support/plans/plan-in-flight.ts';
import { wide } from '../../../support/plans/removal-in-flight.ts';
import { healthy } from '../../../support/plans/replacement-cases.ts';
import { withClients, withMount } from '../../../support/reports/pool-clients.ts';
import { failed, ports } from '../../../support/reports/section-changes.ts';
import { all, type Change } from '../health/cause-states.ts';
import { seen } from '../health/finding-cases.ts';

const [one, near, far] = ['192.0.2.1', '192.0.2.2', '198.51.100.1'];
const many = Array.from({ length: mostConnected }, (_, at) => `192.0.2.${at + 100}`);
const stranded = withClients([one]);
const mount = 'gluster2:/mnt/films';
const local = { glusterd: '10.0.0.2', brick: '10.0.0.2' };
const mountedFrom = (glusterd: string | null, brick = '10.0.0.1') =>
  all(withClients([]), withMount({ glusterd, brick }));

test.each<[string, Change, string | undefined]>([
  ['a client is on all bricks and no glusterd', stranded, one],
  ['it is on a glusterd', withClients([one], [one]), undefined],
  ['another client of the volume is', withClients([one, far], [far]), one],
  ['a client of another volume in the same network is', withClients([one], [near]), one],
  ['an address in another network may be its own', withClients([one], [far]), undefined],
  ['a retired server in another network is still connected', withClients([one], [], [far]), one],
  ['a list was cut short', withClients([one], many), undefined],
  [
    'it misses a brick',
    all(
      stranded,
      onServer(
        'gluster3',
        ports(() => ({ connected: [] })),
      ),
    ),
    undefined,
  ],
  [
    'a glusterd is stopped',
    all(
      stranded,
      onServer('gluster4', () => ({ ports: seen([]) })),
    ),
    undefined,
  ],
  [
    'the ports of a server are unknown',
    all(
      stranded,
      onServer('gluster4', () => ({ ports: failed })),
    ),
    undefined,
  ],
  ['a mount has no glusterd', mountedFrom(null), mount],
  [
    'the same while ports are unknown',
    all(
      mountedFrom(null),
      onServer('gluster4', () => ({ ports: failed })),
    ),
    mount,
  ],
  [
    'it may wait for a stopped glusterd',
    all(
      mountedFrom(null),
      onServer('gluster4', () => ({ gluster: failed })),
    ),
    undefined,
  ],
  [
    'a program still uses an earlier mount without one',
    all(withClients([]), withMount({ ...local, earlier: [{ ...local, glusterd: null }] })),
    mount,
  ],
  ['its glusterd is outside the pool', mountedFrom('10.0.0.9'), mount],
  ['the same with a local brick', mountedFrom('10.0.0.9', '127.0.1.1'), mount],
  ['its glusterd has no brick', mountedFrom('10.0.0.4'), undefined],
  ['its glusterd is the local one', mountedFrom('127.0.0.1'), undefined],
  ['its volume is in another pool', mountedFrom('10.0.0.9', '10.0.0.9'), undefined],
])('%s', (_, change, client) => {
  const cluster = viewCluster(buildState(healthy, { change }), morning);
  expect(whyStranded(cluster, cluster.volumes[0]!)?.split(' is not connected')[0]).toBe(client);
});

test('an option of the volume turns the check off', () => {
  const volumes = { vol1: { ...healthy.volumes.vol1!, options: { 'user.mortar-check-clients': 'off' } } };
  const cluster = viewCluster(buildState({ ...healthy, volumes }, { change: stranded }), morning);
  expect(whyStranded(cluster, cluster.volumes[0]!)).toBeNull();
});

test('an automatic expansion waits for a stranded client', () => {
  const decide = (change: Change) => reconcile(buildState(fillingCluster, { policies, change }), morning);
  expect(decide(withClients([one], [one])).decisions).toMatchObject([{ kind: 'growing' }]);
  expect(decide(stranded)).toMatchObject({
    decisions: [{ kind: 'blocked', plan: null, sentence: expect.stringContaining(one) }],
    orders: [],
  });
});

test.each([{ kind: 'grow' }, { kind: 'rebalance', isLayoutOnly: true }, { kind: 'shrink', subvolume: null }])(
  'so does the request %j',
  (request) => {
    expect(
      previewRequest(
        buildState(wide, { change: stranded }),
        { ...request, volume: 'vol1' } as never,
        morning,
      ),
    ).toMatchObject({
      decision: { kind: 'blocked', sentence: expect.stringContaining(one) },
    });
  },
);

test.each([addBrick, fixLayout])('so does step %i of an approved expansion', (index) => {
  const { step } = poolAt(index).order;
  const state = buildState(fillingCluster, { change: stranded });
  expect(assessSteps([step], { state, cluster: viewCluster(state, morning) }).waits()[0]).toContain(one);
});

test('a retirement by replacement only warns of the client', () => {
  const state = buildState(healthy, { change: stranded });
  expect(previewRequest(state, { kind: 'retire', server: 'gluster3' } as never, morning)).toMatchObject({
    plan: {
      risks: expect.arrayContaining([
        {
          code: 'clients-stranded',
          sentence: expect.stringContaining(`${one} is not connected to any glusterd`),
        },
      ]),
    },
  });
});

test('a retirement names the mounts that it ends', () => {
  const state = buildState(healthy, { change: withMount(local) });
  expect(previewRequest(state, { kind: 'retire', server: 'gluster2' } as never, morning)).toMatchObject({
    plan: {
      risks: expect.arrayContaining([
        { code: 'mounts-ended', sentence: expect.stringContaining('unmount /mnt/films on gluster2') },
      ]),
    },
  });
});
