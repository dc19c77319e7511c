// Law 20 for names: what was set for a volume ends with it, however it is deleted.
import { expect, onTestFinished, test } from 'vitest';
import { viewExport } from '../../coordinator/api/views/declaration-view.ts';
import { volumeByName } from '../../coordinator/core/cluster/cluster.ts';
import { dayMs } from '../../shared/lib/time.ts';
import type { VolumeName } from '../../shared/model/names.ts';
import type { PlanRequest } from '../../shared/model/plan/goal.ts';
import { defaultPolicy } from '../../shared/model/policy/policy.ts';
import { readClusterFile, writeClusterToml } from '../../shared/runtime/cluster-toml.ts';
import { parseToml } from '../../shared/runtime/config-file.ts';
import { GiB } from '../support/clusters/cluster-builder.ts';
import type { Scenario } from './scenario.ts';
import { createScriptedWorld } from './scripted-world.ts';

const volume = 'home' as VolumeName;
const names = ['g1', 'g2', 'g3'];
const scenario: Scenario = {
  wish: 'rearrange',
  servers: names.map((name) => ({ name, zone: null, disks: [{ name: 'd1', sizeBytes: 100 * GiB }] })),
  volumes: ['home', 'home2'].map((name) => ({
    ...{ name, kind: 'replicate', members: 3, redundancy: 0, fill: 0, fillPerSecond: 0 },
    bricks: names.map((server) => ({ server, disk: 'd1' })),
    policy: defaultPolicy,
  })),
  ...{ glusterVersion: '11.1', faults: [], faultEveryMs: 1000, stormMs: 0, operatorEveryMs: 0 },
};
const limit = { timeout: 120_000 };

async function startWorld() {
  const { world, cluster, pass, until } = createScriptedWorld(scenario, 'same name', (happening) => {
    if (happening.kind === 'bug') throw happening.error;
  });
  onTestFinished(cluster.close);
  const api = () => cluster.api()!.coordination;
  const real = () => volumeByName(api().current().cluster, volume)?.volume;
  void world.setUp();
  await pass(20_000);
  cluster.start();
  await pass(40_000);
  const first = real()!;
  for (const name of ['home', 'home2'])
    api().setPolicy(name as VolumeName, { ...defaultPolicy, holdSeconds: 77 }, 'ann');
  for (const subject of ['home', 'home/0', `g1:${first.bricks[0]!.path}`, 'home2', null])
    api().muting.mute({ code: 'brick-down', subject, reason: null, forMs: dayMs }, 'ann');

  async function gluster(words: string): Promise<void> {
    const args = ['--mode=script', 'volume', ...words.split(' ')];
    const running = world
      .server('g1')
      .runCommand({ file: 'gluster', args, timeoutMs: 150_000, maxOutputBytes: 1e6 });
    await pass(15_000);
    expect(await running).toMatchObject({ code: 0 });
  }

  return {
    ...{ api, cluster, pass, until, real, first },
    async carryOut(request: PlanRequest): Promise<void> {
      void api().renewReports();
      await pass(5_000);
      const preview = api().preview(request);
      const { id, hash } = preview.plan!;
      api().propose(preview, 'ann');
      api().approve(id, hash, 'ann');
      await until(`end of ${id}`, (to) => to.current().state.plans.get(id)?.status === 'done');
    },
    async recreateByHand(): Promise<void> {
      const bricks = names.map((name) => `${name}:/bricks/d1/again`).join(' ');
      for (const words of ['stop home', 'delete home', `create home replica 3 ${bricks}`, 'start home'])
        await gluster(words);
    },
    async expectNothingInherited(): Promise<void> {
      await until('the new volume', () => ![undefined, first.id].includes(real()?.id));
      for (const _ of ['in memory', 'as it is saved']) {
        await pass(5_000);
        expect([...api().current().state.policies.keys()]).toEqual(['home2']);
        expect(
          api()
            .muting.mutes()
            .map(({ subject }) => subject),
        ).toEqual([null, 'home2']);
        cluster.coordinator.kill('to load what it has saved');
        await pass(30_000);
      }
    },
  };
}

test('a volume that Mortar creates again inherits nothing', limit, async () => {
  const { api, carryOut, expectNothingInherited } = await startWorld();
  await carryOut({ kind: 'delete-volume', volume });
  const requested = { name: volume, type: 'replica 3', size: '1GiB', tags: [], options: {} };
  await carryOut({ kind: 'create-volume', volume, requested });
  await expectNothingInherited();
  const { items } = api().journal({ volume, event: 'policy-set', limit: 1, from: null });
  expect(items).toMatchObject([{ message: 'home was deleted, so its policy has ended' }]);
});

test('nor one that is created again by hand', limit, async () => {
  const { recreateByHand, expectNothingInherited } = await startWorld();
  await recreateByHand();
  await expectNothingInherited();
});

test('nor one that was replaced while the coordinator was off', limit, async () => {
  const { cluster, recreateByHand, expectNothingInherited } = await startWorld();
  cluster.coordinator.stop('until the volume is replaced');
  await recreateByHand();
  cluster.coordinator.start();
  await expectNothingInherited();
});

test('a policy that is declared after the deletion reaches the next volume', limit, async () => {
  const { api, carryOut, until, real, pass } = await startWorld();
  await carryOut({ kind: 'delete-volume', volume });
  await pass(5_000);
  const text = `${writeClusterToml(viewExport(api().current()).cluster, [])}
[[volumes]]
name = "home"
type = "replica 3"
size = "1GiB"
policy = { mode = "off" }
`;
  const { cluster } = readClusterFile(parseToml('cluster.toml', text));
  void api().renewReports();
  await pass(5_000);
  expect(api().declare({ cluster, remove: [] }, 'ann').refusals).toEqual([]);
  await until('the new volume', () => real()?.status === 'started');
  await pass(60_000);
  expect(api().current().state.policies.get(volume)).toEqual({ ...defaultPolicy, mode: 'off' });
});
