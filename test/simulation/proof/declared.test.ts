// Tests one declaration in a world of bare servers where messages are lost, glusterd and all of Mortar's programs are killed, and power
// fails. In the end there is one pool with the declared volumes, started, and each created once.
import { expect, test } from 'vitest';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import type { DeclaredVolume } from '../../../shared/model/declared/declared-volumes.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import { writeFileDurably } from '../../../shared/runtime/files.ts';
import { morning } from '../../support/clusters/cluster-builder.ts';
import { declare } from '../../support/clusters/declare.ts';
import { createWorld } from '../create-world.ts';
import { createHistory, type Happening } from '../history.ts';
import { createRandom } from '../random.ts';
import type { Scenario } from '../scenario.ts';
import { createScheduler } from '../scheduler.ts';
import { signingKeys } from '../signing-keys.ts';
import { createSimulatedCluster } from '../simulated-cluster.ts';
import { publicKeyPath } from '../simulated-servers.ts';
import { writeScenario } from '../write-scenario.ts';

const silent = { debug() {}, info() {}, warn() {}, error() {} };
const names = ['g1', 'g2', 'g3'];

const volume = (name: string, type: string, subvolumes: number): DeclaredVolume => ({
  ...{ name: name as VolumeName, type, subvolumes, tags: [] },
  options: { 'performance.cache-size': '512MB' },
});
const declared: DeclaredCluster = {
  ...declare(Object.fromEntries(names.map((name, index) => [name, `10.0.0.${index + 1}`]))),
  volumes: [volume('vol1', 'replica 3 arbiter 1', 1), volume('vol2', 'distribute', 2)],
};

/** A minute of faults after the declaration, and then at most twenty quiet minutes. */
async function live(seed: number) {
  const random = createRandom(seed);
  const disks = ['d1', 'd2'].map((name) => ({ name, sizeBytes: 20 * 1024 ** 3 }));
  const scenario: Scenario = {
    ...writeScenario(random.stream('scenario')),
    servers: names.map((name) => ({ name, zone: null, disks })),
    ...{ volumes: [], glusterVersion: '10.3', isBare: true },
  };
  const scheduler = createScheduler(morning);
  const bugs: Happening[] = [];
  const onTell = (happening: Happening) => void (happening.kind === 'bug' && bugs.push(happening));
  const history = createHistory({ startMs: morning, now: scheduler.now, onLine: null, onTell });
  const world = createWorld(scenario, scheduler, random.stream('world'), {
    [publicKeyPath]: signingKeys.publicPem,
  });
  let isCalm = false;
  const cluster = createSimulatedCluster({
    ...{ scenario, world, scheduler, history, random, log: () => silent },
    fateOf: () => ({
      delaysMs: !isCalm && random.chance(0.2) ? [] : [random.between(1, 50)],
      isInOrder: true,
    }),
  });
  const run = async (ms: number) => {
    const until = scheduler.now() + ms;
    while (await scheduler.step(until));
  };
  for (const name of names) {
    const written = writeFileDurably(world.server(name).filesystem, '/etc/hosts', '127.0.0.1 localhost\n', {
      mode: 0o644,
    });
    await run(1_000);
    await written;
  }
  cluster.start();
  const apply = () =>
    cluster.api()?.coordination.declare({ cluster: declared, remove: [] }, 'a test') ?? null;
  await run(15_000);
  let applied = apply();
  for (let turn = 0; turn < 60 && applied?.refusals.length !== 0; turn += 1) {
    await run(2_000);
    applied = apply();
  }
  for (let turn = 0; turn < 12; turn += 1) {
    await run(random.between(500, 8_000));
    const name = random.pick(names);
    const supervisors = [cluster.coordinator, ...cluster.agents.values(), ...cluster.privileged.values()];
    for (const supervisor of supervisors) if (random.chance(0.2)) supervisor.kill('as it was asked to');
    if (random.chance(0.3)) {
      world.troubles.stopGlusterd(name);
      await run(random.between(100, 3_000));
      world.troubles.startGlusterd(name);
    }
  }
  isCalm = true;
  let left: string[] = [];
  for (let minute = 0; minute < 20; minute += 1) {
    await run(60_000);
    const preview = cluster.api()?.coordination.previewDeclaration({ cluster: declared, remove: [] });
    left = preview?.pieces.map(({ sentence }) => sentence) ?? ['no coordinator'];
    if (left.length === 0) break;
    // An operator must repeat the plans that failed during the faults.
    const plans = [...(cluster.api()?.coordination.current().state.plans.values() ?? [])];
    if (!plans.some(({ status }) => status === 'running')) apply();
  }
  const state = cluster.api()?.coordination.current().state;
  const unsound = [...(state?.plans.values() ?? [])].filter(
    ({ status, message }) => status === 'failed' && message === null,
  );
  const volumes = names.map((name) =>
    [...world.truth.volumesOf(name)].map(({ name: each, id, bricks, size }) => ({ each, id, bricks, size })),
  );
  cluster.close();
  return { bugs, left, unsound, volumes, members: world.truth.members() };
}

test('bare servers become what is declared, whatever was lost or killed', async () => {
  for (let seed = 1; seed <= 8; seed += 1) {
    const end = await live(seed);
    const where = `in seed ${seed}`;
    expect(end.bugs, where).toEqual([]);
    expect(end.left, where).toEqual([]);
    expect(end.unsound, where).toEqual([]);
    expect(end.members, where).toEqual(names);
    const [first] = end.volumes;
    expect(end.volumes, where).toEqual(names.map(() => first));
    expect(first?.map(({ each, bricks }) => [each, bricks.length]).sort(), where).toEqual([
      ['vol1', 3],
      ['vol2', 2],
    ]);
    for (const { bricks, size } of first ?? []) {
      expect(new Set(bricks.slice(0, size).map(({ host }) => host)).size, where).toBe(size);
    }
  }
});
