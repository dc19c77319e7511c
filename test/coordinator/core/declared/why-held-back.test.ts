// When a failed piece of the declaration is tried again.
import { expect, test } from 'vitest';
import { dayMs } from '../../../../shared/lib/time.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { alikeServers, morning } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { activate, createPool } from '../../../support/plans/simulated-pool.ts';

test('a plan that fails is tried again only when the declaration is applied again, also after the clock was ahead', () => {
  const vol1 = { name: 'vol1' as VolumeName, type: 'replica 3', subvolumes: 1, tags: [], options: {} };
  const machines = { gluster1: '10.0.0.1', gluster2: '10.0.0.2', gluster3: '10.0.0.3' };
  const declared = { ...declare(machines), volumes: [vol1] };
  const servers = alikeServers(3, { b1: {} });
  const pool = createPool({ servers, volumes: {}, pools: [Object.keys(servers)] });
  pool.interfere = () => 'failed';
  let steadySince = 0;
  const failedPlans = (changedAt: number) => {
    for (let turn = 0; turn < 60; turn += 1) {
      const { rest, ...spec } = declaring(declared, changedAt);
      activate(pool, { ...spec, rest: { ...rest, steadySince } });
      pool.now += 1000;
    }
    return pool.memory.plans.size;
  };
  const monthMs = 30 * dayMs;
  pool.now = morning + monthMs;
  expect(failedPlans(pool.now)).toBe(1);
  pool.now = morning;
  steadySince = morning;
  expect(failedPlans(morning + monthMs)).toBe(1);
  // Declared before the clock jumped ahead.
  expect(failedPlans(morning - 1000)).toBe(1);
  expect(failedPlans(pool.now)).toBe(2);
  expect(failedPlans(pool.now - 60_000)).toBe(2);
});
