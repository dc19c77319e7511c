// The real coordinator and agents settle power cuts that the coordinator has not seen. Simulated bricks have no fences.
import { expect, test } from 'vitest';
import type { Coordination } from '../../coordinator/loop/coordination.ts';
import type { VolumeName } from '../../shared/model/names.ts';
import { defaultPolicy } from '../../shared/model/policy/policy.ts';
import { GiB } from '../support/clusters/cluster-builder.ts';
import { cutPower } from './disk-faults.ts';
import type { Scenario } from './scenario.ts';
import { createScriptedWorld } from './scripted-world.ts';

const servers = ['g1', 'g2', 'g3'];
const scenario: Scenario = {
  wish: 'rearrange',
  servers: servers.map((name) => ({ name, zone: null, disks: [{ name: 'd1', sizeBytes: 100 * GiB }] })),
  volumes: [
    {
      name: 'vol1' as VolumeName,
      ...{ kind: 'replicate', members: 3, redundancy: 0, fill: 0, fillPerSecond: 0 },
      bricks: servers.map((server) => ({ server, disk: 'd1' })),
      policy: defaultPolicy,
    },
  ],
  ...{
    hasBootIds: true,
    glusterVersion: '11.1',
    faults: [],
    faultEveryMs: 1000,
    stormMs: 0,
    operatorEveryMs: 0,
  },
};

const crashIn = (to: Coordination) => to.current().findings.find(({ code }) => code === 'brick-crashed');
const isAllKnown = (to: Coordination): boolean =>
  to.current().cluster.servers.filter(({ isFresh, bricks }) => isFresh && bricks[0]?.isUp).length === 3;

test.each([[['g2']], [servers]])('a power cut of %j is a finding until it is settled', async (names) => {
  const { world, cluster, pass, until } = createScriptedWorld(scenario, 'crashes', () => {});
  void world.setUp();
  await pass(20_000);
  cluster.start();
  await until('reports', isAllKnown);
  await pass(60_000);
  cluster.coordinator.stop('before the power cut');
  const restores = names.map((name) => cutPower({ world, cluster }, name));
  await pass(60_000);
  for (const restore of restores) restore();
  await pass(60_000);
  cluster.coordinator.start();
  await until('finding', (to) => /compar/.test(crashIn(to)?.remedy ?? ''), 20);
  await until('end of the finding', (to) => isAllKnown(to) && crashIn(to) === undefined);
  const { findings } = cluster.api()!.coordination.current();
  cluster.close();
  expect(findings.filter(({ severity }) => severity !== 'info')).toEqual([]);
});
