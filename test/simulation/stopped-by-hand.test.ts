// An operator removes the mark of a leaving subvolume while Mortar's plan empties it. The plan must fail, and the bricks must stay.

import { expect, test } from 'vitest';
import type { Coordination } from '../../coordinator/loop/coordination.ts';
import type { VolumeName } from '../../shared/model/names.ts';
import { defaultPolicy } from '../../shared/model/policy/policy.ts';
import { leavingOption } from '../../shared/model/volume/volume.ts';
import { GiB } from '../support/clusters/cluster-builder.ts';
import type { Scenario } from './scenario.ts';
import { createScriptedWorld } from './scripted-world.ts';

const volume = 'vol1' as VolumeName;
const scenario: Scenario = {
  wish: 'rearrange',
  servers: ['g1', 'g2'].map((name) => ({
    name,
    zone: null,
    disks: ['d1', 'd2'].map((disk) => ({ name: disk, sizeBytes: 100 * GiB })),
  })),
  volumes: [
    {
      name: volume,
      ...{ kind: 'replicate', members: 2, redundancy: 0, fill: 0, fillPerSecond: 0 },
      bricks: ['d1', 'd2'].flatMap((disk) => ['g1', 'g2'].map((server) => ({ server, disk }))),
      policy: { ...defaultPolicy, mode: 'off' },
    },
  ],
  ...{ glusterVersion: '11.1', faults: [], faultEveryMs: 1000, stormMs: 0, operatorEveryMs: 0 },
};

test('a shrink whose mark an operator removes ends, and keeps the bricks', async () => {
  const removed: string[] = [];
  const { world, cluster, pass, until } = createScriptedWorld(scenario, 'stopped by hand', (happening) => {
    if (happening.kind !== 'command-ended' || happening.answer !== 'success') return;
    if (/remove-brick .* force$/.test(happening.args)) removed.push(happening.args);
  });
  const planIn = (to: Coordination) => [...to.current().state.plans.values()][0];

  void world.setUp();
  await pass(20_000);
  for (let file = 0; file < 300; file += 1) world.write(volume, 0.001);
  cluster.start();
  await until('approved plan', (to) => {
    if (to.current().cluster.volumes.length === 0) return false;
    const answer = to.propose(to.preview({ kind: 'shrink', volume, subvolume: null }), 'ann');
    if (answer.kind !== 'accepted') return false;
    const { id, hash } = answer.record.plan;
    return to.approve(id, hash, 'ann').kind === 'accepted';
  });
  await until(
    'move of files',
    (to) => planIn(to)?.steps.some(({ message }) => /so far/.test(message ?? '')) === true,
  );
  const words = ['volume', 'set', volume, leavingOption, 'none'];
  void world.server('g1').runCommand({
    ...{ file: 'gluster', args: ['--mode=script', ...words], timeoutMs: 120_000, maxOutputBytes: 1_000_000 },
  });
  await until('end of the plan', (to) => planIn(to)?.endedAt != null);
  const record = planIn(cluster.api()!.coordination);
  cluster.close();
  expect(record).toMatchObject({
    status: 'failed',
    message: expect.stringMatching(/^the subvolume is no longer marked as leaving vol1: [^;]+$/),
  });
  expect(removed).toEqual([]);
});
