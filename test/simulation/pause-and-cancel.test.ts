// A pause and a cancellation say what is true, also of the work that GlusterFS does itself.
import { expect, onTestFinished, test } from 'vitest';
import { unstoppedWork } from '../../coordinator/core/execution/unstopped-work.ts';
import type { VolumeName } from '../../shared/model/names.ts';
import { defaultPolicy } from '../../shared/model/policy/policy.ts';
import { GiB } from '../support/clusters/cluster-builder.ts';
import type { Scenario } from './scenario.ts';
import { createScriptedWorld } from './scripted-world.ts';

const volume = 'films' as VolumeName;
const names = ['g1', 'g2', 'g3'];
const disks = ['d1', 'd2'].map((name) => ({ name, sizeBytes: 100 * GiB }));
const scenario: Scenario = {
  wish: 'rearrange',
  servers: names.map((name) => ({ name, zone: null, disks })),
  volumes: [
    {
      ...{ name: volume, kind: 'replicate', members: 3, redundancy: 0, fill: 0, fillPerSecond: 0, files: 50 },
      bricks: names.map((server) => ({ server, disk: 'd1' })),
      policy: defaultPolicy,
    },
  ],
  byHand: [`add-brick ${volume} ${names.map((name) => `${name}:/bricks/d2/films`).join(' ')}`],
  ...{ glusterVersion: '11.1', faults: [], faultEveryMs: 1000, stormMs: 0, operatorEveryMs: 0 },
};
const limit = { timeout: 120_000 };

/** Returns once the work of the step of that kind is under way. */
async function rebalanceUntil(kind: 'fix-layout' | 'rebalance') {
  const { world, cluster, pass, until } = createScriptedWorld(scenario, 'pause', (happening) => {
    if (happening.kind === 'bug') throw happening.error;
  });
  onTestFinished(cluster.close);
  const api = () => cluster.api()!.coordination;
  void world.setUp();
  await pass(20_000);
  for (const name of names) world.troubles.slowTasks(name, 120_000);
  cluster.start();
  await pass(70_000);
  const preview = api().preview({ kind: 'rebalance', volume, isLayoutOnly: false, throttle: null });
  const { id, hash, steps } = preview.plan!;
  api().propose(preview, 'ann');
  expect(api().approve(id, hash, 'ann')).toMatchObject({ kind: 'accepted' });
  const record = () => api().current().state.plans.get(id)!;
  const at = steps.findIndex((step) => step.kind === kind);
  await until(`start of the ${kind}`, () => /runs on|so far/.test(record().steps[at]?.message ?? ''));
  const work = () => unstoppedWork(api().current().state, api().current().cluster, record());
  return { api, id, record, work, pass, until };
}

test.each([
  ['fix-layout', /cannot be paused.*layout/],
  ['rebalance', /still moving on g\d/],
] as const)('a pause names the %s until it has stopped', limit, async (kind, words) => {
  const { api, id, record, work, pass, until } = await rebalanceUntil(kind);
  api().pause(id, 'ann');
  expect(work()).toMatch(words);
  await until('end of the work', () => work() === null);
  const moved = () =>
    api()
      .current()
      .cluster.servers.map(({ gluster }) => gluster?.moves);
  const before = moved();
  await pass(60_000);
  expect([record().status, work(), moved()]).toEqual(['paused', null, before]);
});

test.each(['fix-layout', 'rebalance'] as const)('a cancelled %s has not failed', limit, async (kind) => {
  const { api, id, record, pass, until } = await rebalanceUntil(kind);
  api().cancel(id, 'ann');
  await until('end of the plan', () => record().endedAt !== null);
  await pass(60_000);
  expect(record().status).toBe('cancelled');
  expect(
    api()
      .current()
      .findings.filter(({ code }) => code.endsWith('-failed')),
  ).toEqual([]);
});
