// The table agrees with the catalogue, and the repairs that run commands of GlusterFS have the right steps or a reason against them.
import { expect, test } from 'vitest';
import type { State } from '../../../../../coordinator/core/cluster/state.ts';
import { repairTable } from '../../../../../coordinator/core/goals/repairs/repair-table.ts';
import type { FindingKind } from '../../../../../shared/model/findings/catalogue/finding-kind.ts';
import { type FindingCode, findingCatalogue } from '../../../../../shared/model/findings/finding.ts';
import type { VolumeName } from '../../../../../shared/model/names.ts';
import { describeStep } from '../../../../../shared/model/plan/step.ts';
import type { BrickReplica } from '../../../../../shared/model/report/replication.ts';
import { buildState, GiB, morning, type VolumeSpec } from '../../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../../support/clusters/declare.ts';
import { approveRepair, previewRepair } from '../../../../support/plans/repairs.ts';
import { target, withWorkers } from '../../../../support/reports/geo-replicated.ts';
import { listsBricks } from '../../../../support/reports/section-changes.ts';
import { all, bricks, type Change } from '../../health/cause-states.ts';
import { clusterWith } from '../../health/finding-cases.ts';
import { limited, unlimited, withRoots } from '../../health/root-cases.ts';

test('a code has a row if, and only if, one of its remedies names the repair', () => {
  const named = Object.entries<FindingKind>(findingCatalogue).flatMap(([code, kind]) =>
    [kind, ...Object.values(kind.cases ?? {})].some(({ actions }) => actions?.includes('repair')) ? code : [],
  );
  expect(Object.keys(repairTable).sort()).toEqual(named.sort());
});

const { servers, volumes } = clusterWith();
const vol1 = volumes.vol1!;
const second = [1, 2, 3].map((at) => `gluster${at}:b2/vol1-2`);
const removal = { bricks: [...vol1.bricks, ...second], leaving: second };
const [two, three] = ['gluster2:/bricks/b1/vol1-1', 'gluster3:/bricks/b1/vol1-1'];
const down = bricks('gluster2', { isUp: false });
const pending = bricks('gluster1', { pendingHeals: 7, lingeringHeals: 7 });
const withoutDaemon = bricks('gluster1', { isHealDaemonDown: true });
const session = `vol1/${target}`;

function stateWith(volume: Partial<VolumeSpec>, ...changes: Change[]): State {
  return buildState({ servers, volumes: { vol1: { ...vol1, ...volume } } }, { change: all(...changes) });
}
const withSession = (worker: Partial<BrickReplica>) =>
  stateWith(
    {},
    withWorkers(() => worker),
  );

test.each<[string, FindingCode, string, State, RegExp[]]>([
  [
    'names every brick that starts',
    'brick-down',
    two,
    stateWith({}, down, bricks('gluster3', { isUp: false })),
    [new RegExp(`^start ${two}, ${three} and`)],
  ],
  [
    'needs no other server',
    'brick-down',
    two,
    buildState({ servers, volumes }, { change: down, silentMs: { gluster3: 90_000 } }),
    [new RegExp(`^start ${two} and`)],
  ],
  [
    'skips a brick without a directory',
    'brick-down',
    two,
    stateWith({}, down, bricks('gluster3', { isUp: false, mountPoint: null, hasVolumeId: null })),
    [new RegExp(`^start ${two} and`)],
  ],
  [
    'covers all volumes of the server',
    'heal-daemon-down',
    'vol1',
    buildState({ servers, volumes: { vol1, vol2: { ...vol1, bricks: second } } }, { change: withoutDaemon }),
    [/^start the stopped daemons of vol1/, /^start the stopped daemons of vol2/],
  ],
  [
    'starts the daemon first',
    'heals-waiting',
    'vol1',
    stateWith({}, pending, withoutDaemon),
    [/daemons/, /pending heals/],
  ],
  [
    'turns self-heal on first',
    'heals-waiting',
    'vol1',
    stateWith(
      { kind: 'disperse', redundancy: 1, options: { 'cluster.disperse-self-heal-daemon': 'off' } },
      pending,
    ),
    [/disperse-self-heal-daemon of vol1 to on/, /pending heals/],
  ],
  [
    'keeps the space of the system',
    'brick-on-root',
    two,
    buildState({
      servers: { gluster2: { b1: { isRoot: true } } },
      volumes: { vol1: { kind: 'distribute', bricks: ['gluster2:b1/vol1-1'] } },
    }),
    [/storage.reserve of vol1 to \d\d$/],
  ],
  [
    'keeps moved files visible',
    'removal-open',
    'vol1',
    stateWith({ ...removal, options: { 'cluster.lookup-optimize': 'on' } }),
    [/lookup-optimize of vol1 to off/, /^stop the removal/],
  ],
  ['starts a stopped session', 'replication-broken', session, withSession({ state: 'stopped' }), [/^start/]],
  ['resumes a paused session', 'replication-broken', session, withSession({ state: 'paused' }), [/^resume/]],
  [
    'restarts a late session',
    'replication-behind',
    session,
    withSession({ behindSince: morning - 600_000 }),
    [/^stop/, /^start/],
  ],
])('a repair %s (%s)', (_, code, subject, state, steps) => {
  const { plan } = approveRepair(state, previewRepair(state, code, subject));
  expect(plan.steps.map(describeStep)).toEqual(steps.map((step) => expect.stringMatching(step)));
});

test.each<[FindingCode, string, State, RegExp]>([
  [
    'brick-down',
    two,
    stateWith({}, bricks('gluster2', { isUp: false, isBlank: true })),
    /does not contain the brick/,
  ],
  ['brick-down', two, stateWith({}, bricks('gluster2', { isUp: false, mountPoint: null })), /is not mounted/],
  [
    'brick-down',
    two,
    stateWith({}, down, bricks('gluster3', { isUp: false, hasVolumeId: false })),
    /of gluster3:/,
  ],
  ['brick-down', two, stateWith({}, down, bricks('gluster3', { isDiskHanging: true })), /does not respond/],
  ['brick-down', two, stateWith({}, down, listsBricks('gluster3', 6)), /half/],
  [
    'removal-open',
    'vol1',
    stateWith({ ...removal, options: { 'features.shard': 'on' } }),
    /no repair .* corrupt/,
  ],
  ['heals-unknown', two, stateWith({}, bricks('gluster2', { pendingHeals: null })), /no repair/],
  ['replication-broken', session, withSession({ state: 'faulty' }), /no repair .* other cluster/],
])('%s is not repaired where that is unsafe or useless (%#)', (code, subject, state, why) => {
  expect(previewRepair(state, code, subject).decision).toMatchObject({
    kind: 'blocked',
    sentence: expect.stringMatching(why),
  });
});

test('a declared option is left to the declaration', () => {
  const options = { 'storage.reserve': '0' };
  const declared = { name: 'vol1' as VolumeName, type: 'replica 3', subvolumes: 1, tags: [], options };
  const declaration = { cluster: { ...declare({}), volumes: [declared] }, changedAt: morning };
  const { plan, decision } = previewRepair({ ...stateWith({ options }), declaration }, 'reserve-off', 'vol1');
  expect(plan).toBeNull();
  expect(decision.sentence).toContain('is declared as 0: change it to "1" in cluster.toml');
});

test.each([
  [40, 'blocked'],
  [56, 'blocked'],
  [57, 'proposed'],
])('a quota of %i GiB for 45 GiB of files is %s', (size, kind) => {
  const quota = { limitBytes: 50 * GiB, usedBytes: 45 * GiB };
  const state = stateWith({ options: { 'features.quota': 'on' }, quota });
  expect(previewRepair(state, 'quota-low', 'vol1', { sizeBytes: size * GiB }).decision.kind).toBe(kind);
});

test('the operator chooses between different limits of the root', () => {
  const state = withRoots(unlimited, limited, { last: { quota: { limitBytes: 2 * GiB, usedBytes: 0 } } });
  expect(previewRepair(state, 'root-quota-missing', 'vol1').decision.sentence).toContain('so choose one');
  expect(
    previewRepair(state, 'root-quota-missing', 'vol1', { sizeBytes: 2 * GiB }).plan?.steps,
  ).toMatchObject([{ kind: 'set-quota', limitBytes: 2 * GiB }]);
});
