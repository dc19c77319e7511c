// A volume from its creation to its purge. After each plan the coordinator restarts, and must neither undo nor report the change.

import { expect, onTestFinished, test } from 'vitest';
import { viewExport } from '../../coordinator/api/views/declaration-view.ts';
import { volumeByName } from '../../coordinator/core/cluster/cluster.ts';
import { deletedVolumes } from '../../coordinator/core/cluster/deleted-volumes.ts';
import type { VolumeName } from '../../shared/model/names.ts';
import type { PlanRequest } from '../../shared/model/plan/goal.ts';
import { defaultPolicy } from '../../shared/model/policy/policy.ts';
import { readClusterFile, writeClusterToml } from '../../shared/runtime/cluster-toml.ts';
import { parseToml } from '../../shared/runtime/config-file.ts';
import { GiB } from '../support/clusters/cluster-builder.ts';
import type { Scenario } from './scenario.ts';
import { createScriptedWorld } from './scripted-world.ts';

const volume = 'home' as VolumeName;
const option = 'performance.cache-size';
const requested = { name: volume, type: 'replica 3', size: '1GiB', tags: [], options: { [option]: '64MB' } };
const names = ['g1', 'g2', 'g3'];
const scenario: Scenario = {
  wish: 'rearrange',
  servers: names.map((name) => ({ name, zone: null, disks: [{ name: 'd1', sizeBytes: 100 * GiB }] })),
  volumes: [
    {
      ...{ name: 'vol1', kind: 'replicate', members: 3, redundancy: 0, fill: 0, fillPerSecond: 0 },
      bricks: names.map((server) => ({ server, disk: 'd1' })),
      policy: defaultPolicy,
    },
  ],
  ...{ glusterVersion: '11.1', faults: [], faultEveryMs: 1000, stormMs: 0, operatorEveryMs: 0 },
};

test.each([true, false])(
  'the life of a volume, with a declaration: %s',
  { timeout: 120_000 },
  async (isDeclared) => {
    const { world, cluster, pass, until } = createScriptedWorld(scenario, 'life', (happening) => {
      if (happening.kind === 'bug') throw happening.error;
    });
    onTestFinished(cluster.close);
    const api = () => cluster.api()!.coordination;
    const file = () =>
      readClusterFile(parseToml('cluster.toml', writeClusterToml(viewExport(api().current()).cluster, [])))
        .cluster;
    const exported = () => file().volumes.find(({ name }) => name === volume);
    const real = () => volumeByName(api().current().cluster, volume)?.volume;
    const deleted = () => deletedVolumes(api().current().state, api().current().cluster);
    const directories = () => world.server('g2').filesystem.readdir('/bricks/d1');

    async function carryOut(request: PlanRequest): Promise<void> {
      void api().renewReports();
      await pass(5_000);
      const preview = api().preview(request);
      expect(preview.decision.kind, preview.decision.sentence).toBe('proposed');
      const { id, hash } = preview.plan!;
      api().propose(preview, 'ann');
      expect(api().approve(id, hash, 'ann')).toMatchObject({ kind: 'accepted' });
      await until(`end of ${id}`, (to) => to.current().state.plans.get(id)?.endedAt != null);
      cluster.coordinator.kill('to load what it has saved');
      await pass(70_000);
      const { state, findings } = api().current();
      expect(state.plans.get(id)).toMatchObject({ status: 'done', message: null });
      expect(findings.filter(({ sentence }) => sentence.includes(volume))).toEqual([]);
      if (isDeclared)
        expect(api().previewDeclaration({ cluster: file(), remove: [] })).toMatchObject({
          changes: [],
          pieces: [],
          refusals: [],
        });
      else expect(state.declaration).toBeNull();
    }

    void world.setUp();
    await pass(20_000);
    cluster.start();
    await pass(40_000);
    if (isDeclared) expect(api().declare({ cluster: file(), remove: [] }, 'ann').refusals).toEqual([]);
    await pass(10_000);

    await carryOut({ kind: 'create-volume', volume, requested });
    expect(real()).toMatchObject({ status: 'started', options: requested.options });
    await carryOut({ kind: 'change-options', volume, options: { [option]: '1GB' } });
    expect([real()?.options[option], exported()?.options[option]]).toEqual(['1GB', '1GB']);
    await carryOut({ kind: 'stop-volume', volume });
    expect([real()?.status, exported()?.stopped]).toEqual(['stopped', true]);
    await carryOut({ kind: 'start-volume', volume });
    expect([real()?.status, exported()?.stopped]).toEqual(['started', undefined]);
    await carryOut({ kind: 'delete-volume', volume });
    expect([real(), exported(), deleted()[0]?.bricks.length]).toEqual([undefined, undefined, 3]);

    await carryOut({ kind: 'create-volume', volume, requested });
    expect((await directories()).sort()).toEqual(['home-1', 'home-2', 'vol1']);
    await carryOut({ kind: 'purge-volume', volume, formerId: null });
    expect((await directories()).sort()).toEqual(['home-2', 'vol1']);
    expect([real()?.status, deleted()]).toEqual(['started', []]);
  },
);
