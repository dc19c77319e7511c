// Two losses at once: what of it keeps a brick from being replaced, and what does not.
import { expect, test } from 'vitest';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  type ClusterSpec,
  type StateSpec,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import {
  brick,
  bricksOn,
  dead,
  healthy,
  preview,
  quiet,
  third,
  withDeadDisk,
} from '../../../support/plans/replacement-cases.ts';
import { activate, createPool, stateOf } from '../../../support/plans/simulated-pool.ts';
import { withUnfilled } from '../../../support/reports/section-changes.ts';
import { all } from '../health/cause-states.ts';

const disks: Record<string, DiskSpec> = { b1: { freePercent: 60 }, b2: {} };

/** Sets of three on gluster1 to gluster3, gluster4 to gluster6, …; where the set is not the first, each brick is `vol1-1` too. */
function sets(count: number, members = 3): ClusterSpec {
  const servers = alikeServers(count * members, disks);
  const bricks = Object.keys(servers).map((name) => `${name}:b1/vol1-1`);
  return { servers, volumes: { vol1: { kind: 'replicate', members, bricks } } };
}

/** These servers are silent, and no server sees their glusterds. */
function without(...names: string[]): StateSpec {
  const change = (report: Report): Report => {
    const { gluster } = report.sections;
    const value = seenValue(gluster);
    const peers = value.peers.map((peer) => ({
      ...peer,
      isConnected: !names.some((name) => peer.hostNames.includes(name)),
    }));
    const changed = { ...gluster, value: { ...value, peers } } as never;
    return { ...report, sections: { ...report.sections, gluster: changed } };
  };
  return { change, silentMs: Object.fromEntries(names.map((name) => [name, 600_000])) };
}

const onTwoVolumes: ClusterSpec = {
  servers: alikeServers(7, disks),
  volumes: {
    vol1: { kind: 'replicate', members: 3, bricks: [1, 2, 3].map((n) => `gluster${n}:b1/vol1-1`) },
    vol2: { kind: 'replicate', members: 3, bricks: [5, 6, 7].map((n) => `gluster${n}:b1/vol2-1`) },
  },
};
const withDisks = (spec: ClusterSpec, ...names: string[]): ClusterSpec => ({
  ...spec,
  servers: { ...spec.servers, ...Object.fromEntries(names.map((name) => [name, dead])) },
});

test.each<[string, ClusterSpec, StateSpec, string]>([
  ['another set has lost one to another dead server', sets(2), without('gluster3', 'gluster6'), 'gluster3'],
  ['the other one is to be replaced first', sets(2), without('gluster3', 'gluster6'), 'gluster6'],
  ['another set has lost a disk', withDisks(sets(2), 'gluster3', 'gluster6'), {}, 'gluster3'],
  ['the dead server has no brick of the volume', onTwoVolumes, without('gluster3', 'gluster7'), 'gluster3'],
])('a dead brick may be replaced although %s', (_, cluster, spec, host) => {
  const { decision, plan } = preview(cluster, brick(host), spec);
  expect(decision.reasons).toEqual(plan?.reasons);
  expect(decision.kind).toBe('proposed');
});

test.each<[string, ClusterSpec, StateSpec, RegExp]>([
  [
    'another of its own set is dead too',
    sets(2),
    without('gluster2', 'gluster3'),
    /gluster2:\S+ of the same subvolume is down, too, and GlusterFS heals a new brick only if the others are up/,
  ],
  [
    'another set has nothing left',
    sets(4, 2),
    without('gluster3', 'gluster5', 'gluster6'),
    /no recent data from gluster5 and gluster6/,
  ],
  [
    'half of the pool is silent, which may be cut off',
    sets(2, 2),
    without('gluster1', 'gluster3'),
    /only 2 of the 4 servers of the pool are online/,
  ],
  [
    'another server is silent, but its glusterd is seen',
    sets(2),
    { ...without('gluster3'), silentMs: { gluster3: 600_000, gluster6: 600_000 } },
    /no recent data from gluster6/,
  ],
])('a dead brick must not be replaced when %s', (_, cluster, spec, sentence) => {
  const { decision } = preview(cluster, brick('gluster3'), spec);
  expect(decision.kind).toBe('blocked');
  expect(decision.reasons.join('\n')).toMatch(sentence);
});

test('a live brick is not moved while another server is dead', () => {
  const { decision } = preview(sets(2), brick('gluster1'), without('gluster6'));
  expect(decision.kind).toBe('blocked');
  expect(decision.reasons.join('\n')).toMatch(/no recent data from gluster6/);
});

test('with two dead servers the replacement is carried out to its end', () => {
  const spec = { ...quiet, ...without('gluster3', 'gluster6') };
  const pool = createPool(sets(2));
  const { plan } = preview(pool.cluster, brick('gluster3'), spec);
  pool.memory = { ...pool.memory, plans: new Map([[plan!.id, proposePlan(plan!)]]) };
  const change = approvePlan(stateOf(pool, spec), { id: plan!.id, hash: plan!.hash, who: 'ann' }, pool.now);
  if (!change.ok) throw new Error(change.sentence);
  pool.memory = { ...pool.memory, plans: new Map([[plan!.id, change.record]]) };
  for (let turn = 0; turn < 10; turn += 1) {
    activate(pool, spec);
    pool.now += 1000;
  }
  expect([...pool.memory.plans.values()][0]).toMatchObject({ status: 'done' });
});

test('a dead brick is replaced while clients create files, although the servers count them at different times', () => {
  const marks = (count: number) => ({ pendingHeals: count, lingeringHeals: count });
  const [one, other] = [bricksOn('gluster1', marks(361)), bricksOn('gluster2', marks(360))];
  const change = (report: Report): Report => other.change?.(one.change?.(report) ?? report) ?? report;
  expect(preview(withDeadDisk, third, { ...one, change }).decision.kind).toBe('proposed');
});

const daemonDown = bricksOn('gluster1', { isHealDaemonDown: true });
const healOff = { vol1: { ...healthy.volumes.vol1, options: { 'cluster.self-heal-daemon': 'disable' } } };

test.each<[string, ClusterSpec, StateSpec, RegExp]>([
  [
    'a self-heal daemon is down',
    healthy,
    daemonDown,
    /is down on gluster1, .* repair heal-daemon-down vol1$/,
  ],
  [
    'another one has corrupt files',
    healthy,
    bricksOn('gluster1', { hasCorruptFiles: true }),
    /^files on gluster1:\S+ are corrupt/,
  ],
  [
    'the disk of another one hangs',
    healthy,
    bricksOn('gluster1', { isDiskHanging: true }),
    /without gluster1:/,
  ],
  ['self-heal is off', { ...healthy, volumes: healOff }, {}, /heal vol1 enable$/],
  [
    'another one is down',
    healthy,
    bricksOn('gluster1', { isUp: false }),
    /cannot spare it without gluster1:/,
  ],
])('a live brick is not replaced while %s', (_, cluster, spec, why) => {
  const { decision } = preview(cluster, third, spec);
  expect([decision.kind, decision.reasons[0]]).toEqual(['blocked', expect.stringMatching(why)]);
});

test('a dead brick is replaced although a self-heal daemon is down', () => {
  expect(preview(withDeadDisk, third, daemonDown).decision.kind).toBe('proposed');
});

test.each([
  ['proposed', 'is up', ['gluster3'], healthy, true],
  ['proposed', 'is down', ['gluster1'], healthy, false],
  ['blocked', 'is down', ['gluster1', 'gluster2'], healthy, false],
  ['proposed', 'has no disk', ['gluster1', 'gluster2'], withDeadDisk, false],
])('the replacement is %s if the brick %s, with corrupt files on %j', (kind, _, corrupt, cluster, isUp) => {
  const specs = [
    bricksOn('gluster3', { isUp }),
    ...corrupt.map((name) => bricksOn(name, { hasCorruptFiles: true })),
  ];
  const change = (report: Report) =>
    specs.reduce((changed, spec) => spec.change?.(changed) ?? changed, report);
  expect(preview(cluster, third, { ...specs[0], change }).decision.kind).toBe(kind);
});

test.each([
  ['the third copy is not healed', withUnfilled('gluster2'), {}],
  [
    'its volume ID is unknown',
    bricksOn('gluster2', { hasCorruptFiles: true }).change!,
    { hasVolumeId: null },
  ],
])('a stopped brick beside a corrupt one is kept if %s', (_, second, own) => {
  const [first, last] = [
    bricksOn('gluster1', { hasCorruptFiles: true }),
    bricksOn('gluster3', { isUp: false, ...own }),
  ];
  const change = all(first.change!, second, last.change!);
  expect(preview(healthy, third, { ...first, change }).decision.reasons).toContainEqual(
    expect.stringMatching(/are corrupt.*unmount its disk$/),
  );
});

test('a killed brick is replaced, but not on its hanging disk', () => {
  const { plan } = preview(healthy, third, bricksOn('gluster3', { isUp: false, isDiskHanging: true }));
  expect(JSON.stringify(plan?.candidates)).toContain('writes to its filesystem hang');
});
