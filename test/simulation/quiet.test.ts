// The real coordinator with real agents that have become quiet: nothing relies on their old sections.
import { expect, onTestFinished, test } from 'vitest';
import { quietServers } from '../../coordinator/core/cluster/quiet-servers.ts';
import { changesSeenAt } from '../../coordinator/core/cluster/server-clock.ts';
import { findObstacles } from '../../coordinator/core/maintenance/foresee-outage.ts';
import type { VolumeName } from '../../shared/model/names.ts';
import { defaultPolicy } from '../../shared/model/policy/policy.ts';
import { GiB, morning } from '../support/clusters/cluster-builder.ts';
import { createWorld } from './create-world.ts';
import { createHistory } from './history.ts';
import { createRandom } from './random.ts';
import type { Scenario } from './scenario.ts';
import { createScheduler } from './scheduler.ts';
import { signingKeys } from './signing-keys.ts';
import { createSimulatedCluster } from './simulated-cluster.ts';
import { publicKeyPath } from './simulated-servers.ts';

const volume = 'vol1' as VolumeName;
const servers = ['g1', 'g2', 'g3'];
const disks = ['d1', 'd2'].map((name) => ({ name, sizeBytes: 100 * GiB }));
const scenario: Scenario = {
  wish: 'rearrange',
  servers: servers.map((name) => ({ name, zone: null, disks })),
  volumes: [
    {
      ...{ name: volume, kind: 'replicate', members: 3, redundancy: 0, fill: 0, fillPerSecond: 0 },
      bricks: disks.flatMap(({ name }) => servers.map((server) => ({ server, disk: name }))),
      policy: { ...defaultPolicy, mode: 'off' },
    },
  ],
  ...{ glusterVersion: '11.1', faults: [], faultEveryMs: 1000, stormMs: 0, operatorEveryMs: 0 },
};

async function quietCluster() {
  const scheduler = createScheduler(morning);
  const random = createRandom('quiet');
  const history = createHistory({ startMs: morning, now: scheduler.now, onLine: null, onTell() {} });
  const world = createWorld(scenario, scheduler, random.stream('world'), {
    [publicKeyPath]: signingKeys.publicPem,
  });
  const log = { debug() {}, info() {}, warn() {}, error() {} };
  const bus = { delaysMs: [10], isInOrder: true };
  const cluster = createSimulatedCluster({
    scenario,
    world,
    scheduler,
    history,
    random,
    log: () => log,
    fateOf: () => bus,
  });
  onTestFinished(cluster.close);
  async function pass(ms: number): Promise<void> {
    const until = scheduler.now() + ms;
    while (await scheduler.step(until));
  }
  void world.setUp();
  await pass(20_000);
  cluster.start();
  await pass(240_000);
  const { coordination } = cluster.api()!;
  const quiet = () => quietServers(coordination.current().cluster).map(({ name }) => name);
  expect(quiet()).toEqual(servers);
  return { world, bus, coordination, pass, quiet };
}

test('a plan gives its first order after all servers have looked again, even if the first call is lost', async () => {
  const { bus, coordination, pass } = await quietCluster();
  const answer = coordination.propose(
    coordination.preview({ kind: 'shrink', volume, subvolume: null }),
    'ann',
  );
  if (answer.kind !== 'accepted') throw new Error(answer.reasons.join('; '));
  const { id, hash } = answer.record.plan;
  const hasOrdered = () =>
    coordination
      .current()
      .state.plans.get(id)
      ?.steps.some(({ attempts }) => attempts > 0);
  const approvedAt = coordination.current().now;
  bus.delaysMs = [];
  coordination.approve(id, hash, 'ann');
  await pass(1_000);
  expect(hasOrdered()).toBe(false);
  bus.delaysMs = [10];
  await pass(4_000);
  expect(hasOrdered()).toBe(true);
  for (const { state } of coordination.current().cluster.servers)
    expect(changesSeenAt(state)).toBeGreaterThan(approvedAt);
});

test('a server may go offline only by renewed reports', async () => {
  const { coordination, pass } = await quietCluster();
  function obstacles(): string[] {
    const { state, cluster } = coordination.current();
    return findObstacles(state, cluster, cluster.servers[0]!);
  }
  expect(obstacles()).toEqual(['no current data from g1, g2 and g3 yet']);
  const answers = [1, 2].map(() => coordination.renewReports().then(obstacles));
  await pass(3_000);
  expect(await Promise.all(answers)).toEqual([[], []]);
});

test('agents that are awake report their clients on request', async () => {
  const { coordination, pass } = await quietCluster();
  void coordination.renewReports();
  await pass(5_000);
  const reportTimes = () => coordination.current().cluster.servers.map(({ state }) => state.reportAt);
  const last = Math.max(...reportTimes());
  let times: number[] = [];
  void coordination.renewClients().then(() => {
    times = reportTimes();
  });
  await pass(1_500);
  expect(times.map((time) => time > last)).toEqual([true, true, true]);
});

test('a fault of one server wakes the others', async () => {
  const { world, pass, quiet } = await quietCluster();
  world.troubles.fillDisk('g1', 'd1', 0.99);
  await pass(10_000);
  expect(quiet()).toEqual([]);
});
