// Which glusterd a repair starts or restarts, and when it must not.
import { describe, expect, test } from 'vitest';
import { recountBricks } from '../../../../../coordinator/core/goals/repairs/glusterd-repairs.ts';
import { rejoinPool } from '../../../../../coordinator/core/goals/repairs/rejoin-pool.ts';
import type { PlanFor } from '../../../../../coordinator/core/plans/goal-rule.ts';
import { reconcile } from '../../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { Gluster } from '../../../../../shared/model/report/gluster.ts';
import type { Report } from '../../../../../shared/model/report/report.ts';
import type { Volume } from '../../../../../shared/model/volume/volume.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  seenValue,
  type VolumeSpec,
} from '../../../../support/clusters/cluster-builder.ts';
import { approveRepair, previewRepair } from '../../../../support/plans/repairs.ts';
import { data, quiet, replica } from '../../../../support/plans/replacement-cases.ts';
import { listsBricks } from '../../../../support/reports/section-changes.ts';

type Change = (report: Report) => Report;

const three = replica(alikeServers(3, data));
const two = replica(alikeServers(2, data), 2);
const withVolume = (cluster: ClusterSpec, name: string, spec: VolumeSpec): ClusterSpec => ({
  ...cluster,
  volumes: { ...cluster.volumes, [name]: spec },
});
const lone: VolumeSpec = { kind: 'distribute', bricks: ['gluster2:b2/lone'] };
const serverQuorum = { options: { 'cluster.server-quorum-type': 'server' } };

const stateOf = (cluster: ClusterSpec, ...changes: Change[]) =>
  buildState(cluster, {
    ...quiet,
    change: (report) => changes.reduce((last, change) => change(last), report),
  });
const seen = <T>(value: T) => ({ kind: 'seen', seenAt: morning, value }) as const;
const failed = (code: string, message: string) =>
  ({ kind: 'failed', failedAt: morning, lastSeenAt: null, code, message }) as const;
const glusterd = (server: string, change: (gluster: Gluster) => object): Change =>
  onServer(server, ({ gluster }) => ({
    gluster: seen({ ...seenValue(gluster), ...change(seenValue(gluster)) }),
  }));
const volumes = (server: string, change: (volume: Volume) => Partial<Volume>): Change =>
  glusterd(server, (gluster) => ({
    volumes: gluster.volumes.map((volume) => ({ ...volume, ...change(volume) })),
  }));
const bricks = (server: string, values: object): Change =>
  onServer(server, (sections) => ({
    bricks: seen(seenValue(sections.bricks).map((brick) => ({ ...brick, ...values }))),
  }));
const down = (server: string, message = 'Connection failed'): Change =>
  onServer(server, () => ({ gluster: failed('command-failed', message) }));

describe('glusterd-down', () => {
  const preview = (cluster: ClusterSpec, ...changes: Change[]) =>
    previewRepair(stateOf(cluster, ...changes), 'glusterd-down', 'gluster2');
  const damaged = onServer('gluster2', () => ({
    gluster: failed('bad-peer-files', 'peer files are lost or damaged: /var/lib/glusterd/peers/x'),
  }));

  test('starts one, even if all are down', () => {
    const { plan, decision } = preview(two, down('gluster1'), down('gluster2'));
    expect([decision.kind, plan?.steps]).toEqual([
      'proposed',
      [{ kind: 'start-glusterd', server: 'gluster2' }],
    ]);
  });

  test.each([
    [three, ['gluster1', 'gluster3']],
    [two, ['gluster1']],
  ])('first restores its peers from the others', (cluster, names) => {
    expect(preview(cluster, damaged).plan?.steps).toMatchObject([
      { kind: 'restore-peers', peers: names.map((name) => ({ hostNames: [name] })) },
      { kind: 'start-glusterd' },
    ]);
  });

  test('does not retry with the peers of a pool that has changed', () => {
    const record = approveRepair(stateOf(three, damaged), preview(three, damaged));
    const steps = record.steps.map((step, index) => ({ ...step, attempts: index === 0 ? 1 : 0 }));
    const plans = new Map([[record.plan.id, { ...record, steps }]]);
    const retry = (cluster: ClusterSpec) => reconcile({ ...stateOf(cluster, damaged), plans }, morning);
    expect(retry(three).orders).toHaveLength(1);
    for (const changed of [two, replica(alikeServers(4, data))])
      expect(retry(changed)).toMatchObject({ orders: [], plans: [{ status: 'failed' }] });
  });

  test.each([
    ['first start that of another server', down('gluster1')],
    ['contains no UUID', onServer('gluster2', () => ({ bricks: failed('bad-output', 'contains no UUID') }))],
  ])('is refused with "%s"', (words, change) => {
    expect(preview(two, damaged, change).decision.reasons.join()).toContain(words);
  });
});

describe('volume-diverged', () => {
  const differs = volumes('gluster2', ({ options }) => ({
    checksum: 1,
    options: { ...options, 'a.b': 'on' },
  }));
  const lacks = (server: string) => glusterd(server, () => ({ volumes: [] }));
  const reordered = volumes('gluster2', (volume) => ({ bricks: volume.bricks.toReversed() }));
  const unsaved = (version: number): Change[] => [
    volumes('gluster2', (volume) => ({ bricks: volume.bricks.slice(0, 1), version })),
    listsBricks('gluster2', 3),
  ];
  const preview = (cluster: ClusterSpec, changes: Change[], keep?: string) =>
    previewRepair(stateOf(cluster, ...changes), 'volume-diverged', 'vol1', keep ? { keep } : {});

  test.each<[string, ClusterSpec, Change[], string?]>([
    ['has another option', three, [differs]],
    ['lacks the volume', three, [lacks('gluster2')]],
    ['has missed a change of bricks', three, [reordered, volumes('gluster2', () => ({ version: 0 }))]],
    ['could not save new bricks', three, unsaved(0)],
    ['is not the one of two to keep', two, [differs], 'gluster1'],
  ])('restarts the server that %s', (_, cluster, changes, keep) => {
    const { plan, decision } = preview(cluster, changes, keep);
    expect(decision).toMatchObject({ kind: 'proposed' });
    expect(plan?.steps).toMatchObject([
      { server: 'gluster2', copied: [{ volume: 'vol1' }] },
      { server: 'gluster2', recounted: ['vol1'] },
    ]);
  });

  test('shows the differences before the choice', () => {
    expect(preview(two, [differs]).guidance?.details[0]?.rows).toContainEqual(['a.b', '-', 'on']);
  });

  const moving = volumes('gluster1', ({ rebalance }) => ({ rebalance: { ...rebalance, status: 'started' } }));
  const interrupted = glusterd('gluster3', ({ volumes: [volume] }) => ({
    interruptedMoves: [{ volumeId: volume?.id, path: '/b', halfMoved: null, problem: null }],
  }));
  const obstacles: [string, Change][] = [
    ['its quorum needs 2', bricks('gluster1', { isUp: false })],
    ['has pending heals', bricks('gluster2', { pendingHeals: 9, lingeringHeals: 9 })],
    ['are being moved', moving],
    ['half-moved files', interrupted],
    ['different versions', glusterd('gluster3', () => ({ opVersion: 90000 }))],
  ];

  test.each<[string, ClusterSpec, Change[], string?]>([
    ['two servers have no majority', two, [differs]],
    ['must name a server of the pool', two, [differs], 'gluster9'],
    ['all other servers differ from gluster2', three, [differs], 'gluster2'],
    ['no repair for this case', three, [differs, volumes('gluster3', () => ({ checksum: 2 }))]],
    ['could hide files', three, [reordered]],
    ['has half-added bricks on gluster2', three, unsaved(99)],
    [
      'could hide files',
      three,
      [volumes('gluster2', () => ({ checksum: 1, options: { 'features.shard': 'on' } }))],
    ],
    ['only gluster2 has vol1', three, [lacks('gluster1'), lacks('gluster3')]],
    ['lone would become unreadable', withVolume(three, 'lone', lone), [differs]],
    ...obstacles.map(([words, change]): [string, ClusterSpec, Change[]] => [words, three, [differs, change]]),
  ])('is refused with "%s"', (words, cluster, changes, keep) => {
    const { decision } = preview(cluster, changes, keep);
    expect([decision.kind, decision.reasons.join()]).toEqual(['blocked', expect.stringContaining(words)]);
  });

  test.each(obstacles)('gives no order after its approval with "%s"', (_, change) => {
    const record = approveRepair(stateOf(three, differs), preview(three, [differs]));
    const plans = new Map([[record.plan.id, record]]);
    const orders = (...changes: Change[]) =>
      reconcile({ ...stateOf(three, ...changes), plans }, morning).orders;
    expect([orders(differs).length, orders(differs, change).length]).toEqual([1, 0]);
  });

  test.each<[string, Change]>([
    ['a lost quorum', bricks('gluster1', { isUp: false })],
    ['a rebalance', moving],
    ['half-moved files', interrupted],
    ['an unknown peer', down('gluster3')],
    ['another configuration', volumes('gluster3', () => ({ checksum: 2 }))],
  ])('does not retry on a stopped glusterd with %s', (_, change) => {
    const record = approveRepair(stateOf(three, differs), preview(three, [differs]));
    const steps = record.steps.map((step, index) => ({ ...step, attempts: index === 0 ? 1 : 0 }));
    const plans = new Map([[record.plan.id, { ...record, steps }]]);
    const orders = (...changes: Change[]) =>
      reconcile({ ...stateOf(three, down('gluster2'), ...changes), plans }, morning).orders;
    expect([orders().length, orders(change).length]).toEqual([1, 0]);
  });

  test('restarts glusterd again only when it is back and has copied the volume', () => {
    const record = approveRepair(stateOf(three, differs), preview(three, [differs]));
    const steps = record.steps.map((step, index) =>
      index === 0 ? { ...step, status: 'done' as const } : step,
    );
    const plans = new Map([[record.plan.id, { ...record, steps }]]);
    const count = (...changes: Change[]) =>
      reconcile({ ...stateOf(three, ...changes), plans }, morning).orders.length;
    expect([count(down('gluster2')), count(differs), count()]).toEqual([0, 0, 1]);
  });
});

test('a rejection restarts the server that all others reject, whichever finding is named', () => {
  const rejections = Object.keys(three.servers).map((name) =>
    glusterd(name, ({ peers }) => ({
      peers: peers.map((peer) =>
        [name, ...peer.hostNames].includes('gluster3')
          ? { ...peer, isMember: false, state: 'Peer Rejected' }
          : peer,
      ),
    })),
  );
  const { plan, decision } = previewRepair(stateOf(three, ...rejections), 'peer-disconnected', 'gluster1');
  expect([decision.kind, plan?.steps]).toMatchObject(['proposed', [{ server: 'gluster3', copied: [] }]]);
});

test.each([
  ['can be repaired', withVolume(three, 'lone', lone)],
  ['lone would become unreadable', withVolume(three, 'lone', { ...lone, ...serverQuorum })],
  ['the server quorum needs 2', withVolume(two, 'vol1', { ...two.volumes.vol1, ...serverQuorum })],
])('df-too-small stops bricks only with a server quorum: %s', (words, cluster) => {
  const state = stateOf(cluster, bricks('gluster2', { sharers: 2 }));
  expect(previewRepair(state, 'df-too-small', 'gluster2:/bricks/b1/vol1-1').decision.sentence).toContain(
    words,
  );
});

test.each([
  ['volume-diverged', 'vol1', rejoinPool, volumes('gluster2', () => ({ checksum: 1 }))],
  ['df-too-small', 'gluster2:/bricks/b1/vol1-1', recountBricks, bricks('gluster2', { sharers: 2 })],
] as const)(
  'the repair of %s ends only with the self-heal daemon of its server',
  (code, subject, repair, fault) => {
    const plan = previewRepair(stateOf(three, fault), code, subject).plan as PlanFor<'repair'>;
    const reasons = ['gluster1', 'gluster2'].map((server) => {
      const state = stateOf(three, bricks(server, { isHealDaemonDown: true }));
      return repair.whyNotEnded(plan, viewCluster(state, morning), state);
    });
    expect(reasons).toEqual([null, 'the self-heal daemon of vol1 is down on gluster2']);
  },
);
