// The real coordinator and agents carry out a scrub, although the coordinator is killed in it.
import { expect, test } from 'vitest';
import { viewScrubs } from '../../coordinator/api/views/scrub-view.ts';
import type { Coordination } from '../../coordinator/loop/coordination.ts';
import type { VolumeName } from '../../shared/model/names.ts';
import { defaultPolicy } from '../../shared/model/policy/policy.ts';
import { GiB } from '../support/clusters/cluster-builder.ts';
import type { Scenario } from './scenario.ts';
import { createScriptedWorld } from './scripted-world.ts';

const servers = ['g1', 'g2'];
const scenario: Scenario = {
  wish: 'rearrange',
  servers: servers.map((name) => ({ name, zone: null, disks: [{ name: 'd1', sizeBytes: 100 * GiB }] })),
  volumes: [
    {
      name: 'vol1' as VolumeName,
      ...{ kind: 'replicate', members: 2, redundancy: 0, fill: 0, fillPerSecond: 0 },
      bricks: servers.map((server) => ({ server, disk: 'd1' })),
      policy: { ...defaultPolicy, mode: 'off' },
    },
  ],
  ...{ glusterVersion: '11.1', faults: [], faultEveryMs: 1000, stormMs: 0, operatorEveryMs: 0 },
};

function scrubIn(to: Coordination) {
  const current = to.current();
  const [volume] = current.cluster.volumes;
  return volume && viewScrubs(current, volume);
}

const partsIn = (to: Coordination) =>
  to.current().cluster.servers.flatMap(({ gluster }) => gluster?.scrubs ?? []);

test('a scrub and its proof survive the coordinator', async () => {
  const { world, cluster, pass, until } = createScriptedWorld(scenario, 'scrub', () => {});
  void world.setUp();
  await pass(20_000);
  cluster.start();
  await until('request', (to) => {
    if (scrubIn(to)?.obstacle !== null) return false;
    to.startScrub(to.current().cluster.volumes[0]!, true, 'ann');
    return true;
  });
  cluster.coordinator.kill('during the scrub');
  await until('proof', (to) => scrubIn(to)?.verdict === 'equal');
  await until('end of the lists', (to) => partsIn(to).length === 0);
  cluster.coordinator.kill('after the scrub');
  await until('restart', (to) => scrubIn(to) !== undefined);
  const scrub = scrubIn(cluster.api()!.coordination);
  cluster.close();
  expect(scrub).toMatchObject({ running: null, proved: { contentAt: expect.any(Number) } });
});
