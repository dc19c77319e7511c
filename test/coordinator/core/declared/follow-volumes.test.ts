// When a volume counts as deleted, and what ends with it. test/simulation/same-name.test.ts has the whole course.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { type DeclaredCluster, emptyCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { VolumeId, VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import {
  alikeServers,
  buildState,
  morning,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { fillingCluster } from '../../../support/plans/plan-in-flight.ts';

const { servers } = fillingCluster;
const name = Object.keys(fillingCluster.volumes)[0] as VolumeName;
const policies = { [name]: { mode: 'off' } } as const;
const [first] = reconcile(buildState(fillingCluster, { rest: { knownVolumes: new Map() } }), morning)
  .volumes!;
const known = first!.known!;
const knownVolumes = new Map([[name, known]]);
const earlier = new Map([[name, { ...known, id: '00000000-0000-4000-8000-00000000dead' as VolumeId }]]);

const stateOf = (hasVolume: boolean, spec: StateSpec = {}): State =>
  buildState(hasVolume ? fillingCluster : { servers, volumes: {} }, {
    policies,
    ...spec,
    rest: { knownVolumes, ...spec.rest },
  });
const allButOne = Object.fromEntries(
  Object.keys(servers)
    .slice(1)
    .map((each) => [each, 60_000]),
);
const otherPool = buildState({
  servers: { other1: alikeServers(1, { b1: {} }).gluster1! },
  volumes: {},
}).servers;

test.each<[string, State]>([
  ['it is still there', stateOf(true)],
  ['it has not existed yet', stateOf(false, { rest: { knownVolumes: new Map() } })],
  ['it is the first of its name', stateOf(true, { rest: { knownVolumes: new Map() } })],
  ['no server has reported', stateOf(false, { rest: { servers: new Map() } })],
  ['only another pool has reported', stateOf(false, { rest: { servers: otherPool } })],
  ['the only online server has lost it', stateOf(false, { silentMs: allButOne })],
  [
    'the only online server has another of its name',
    stateOf(true, { silentMs: allButOne, rest: { knownVolumes: earlier } }),
  ],
  ['cached reports lack it', stateOf(false, { rest: { steadySince: morning + 1 } })],
  [
    'cached reports have another',
    stateOf(true, { rest: { steadySince: morning + 1, knownVolumes: earlier } }),
  ],
  [
    'a restored snapshot gave it other bricks',
    stateOf(true, { rest: { knownVolumes: new Map([[name, { ...known, bricks: [] }]]) } }),
  ],
])('a volume keeps what is set for it if %s', (_, state) => {
  expect(reconcile(state, morning + 1).ended).toBeUndefined();
});

test.each([
  ['deleted', false, knownVolumes],
  ['replaced', true, earlier],
])('the shares of a %s volume end in the same activation', (_, hasVolume, knownVolumes) => {
  const share = { name: 'photos', volume: name, size: 1e9, allow: ['10.0.5.1'], nfs: false } as Share;
  const other = { ...share, name: 'other', volume: `${name}2` } as Share;
  const result = reconcile(stateOf(hasVolume, { rest: { knownVolumes, shares: [other, share] } }), morning);
  expect(result).toMatchObject({ ended: [{ name }], sharing: { shares: [other] } });
  expect(result.plans.filter(({ plan }) => plan.goal.kind === 'set-shares')).toEqual([]);
});

test.each([{ allow: ['10.0.5.1'] }, { allow: ['*'] }, { options: { 'auth.allow': '10.0.5.1' } }])(
  'a volume that replaces one with %j does not get its declared clients',
  (clients) => {
    const bare = { name, type: 'replica 3', subvolumes: 1, tags: [], options: {} };
    const other = { ...bare, ...clients, name: 'other' as VolumeName };
    const cluster = { ...emptyCluster, volumes: [{ ...bare, ...clients }, other] } as DeclaredCluster;
    const declaration = { cluster, changedAt: 0, consents: [] };
    const result = reconcile(stateOf(true, { rest: { knownVolumes: earlier, declaration } }), morning);
    expect(result.declaration?.cluster.volumes).toEqual([bare, other]);
    expect(result.plans.filter(({ plan }) => plan.goal.kind === 'set-options')).toEqual([]);
  },
);

test('the policy of a deleted volume ends without a record of that volume too', () => {
  const plan = {
    id: 'p1',
    goal: { kind: 'delete-volume', volume: name, volumeId: known.id, bricks: [] },
    steps: [{ kind: 'delete-volume', server: 'gluster1' }],
  };
  const record = { plan, status: 'done', steps: [{ status: 'done' }], endedAt: 1 } as unknown as PlanRecord;
  const rest = { knownVolumes: new Map(), plans: new Map([[record.plan.id, record]]) };
  expect(reconcile(stateOf(false, { rest }), morning).ended).toMatchObject([{ name }]);
  expect(reconcile(stateOf(true, { rest }), morning).ended).toBeUndefined();
});
