// New bricks prefer the type of filesystem that their volume has, and a plan that mixes types says so. io-limits.test.ts has the refusals.
import { expect, test } from 'vitest';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import { policies } from '../../../support/plans/plan-in-flight.ts';
import { wide } from '../../../support/plans/removal-in-flight.ts';
import { newBrickOf, planFor, quiet, replica, third } from '../../../support/plans/replacement-cases.ts';
import { riskSentences } from '../../../support/plans/risk-sentences.ts';
import { activate, createPool } from '../../../support/plans/simulated-pool.ts';

const warning = 'vol1 uses xfs and zfs during this plan';
const isMixed = (plan: Plan) => riskSentences(plan).join().includes(warning);
const used = { freePercent: 90 };

test.each<[string, DiskSpec, DiskSpec, string, boolean]>([
  ['a fuller slot of the same type', used, { freePercent: 70 }, 'gluster5', false],
  ['another type instead of an almost full slot', used, { freePercent: 15 }, 'gluster4', true],
  ['the type of the other copies', { ...used, type: 'zfs' }, { freePercent: 70 }, 'gluster5', false],
])('a replacement takes %s', (_, old, alike, host, isWarned) => {
  const spare = { gluster4: { b1: { type: 'zfs' } }, gluster5: { b1: alike } };
  const plan = planFor(replica({ ...alikeServers(2, { b1: used }), gluster3: { b1: old }, ...spare }), third);
  expect([newBrickOf(plan)[0]?.host, isMixed(plan)]).toEqual([host, isWarned]);
});

test.each<[string, DiskSpec, string, boolean]>([
  ['a fuller slot of the same type', { freePercent: 90 }, '/bricks/b3', false],
  ['another type if there is no choice', { isReadOnly: true }, '/bricks/b2', true],
])('an expansion takes %s', (_, b3, mountPoint, isWarned) => {
  const pool = createPool(replica(alikeServers(3, { b1: { freePercent: 12 }, b2: { type: 'zfs' }, b3 })));
  activate(pool, { policies });
  const [record] = pool.memory.plans.values();
  expect(record?.plan.steps[0]).toMatchObject({ mountPoint });
  expect(isMixed(record!.plan)).toBe(isWarned);
});

test('a removal from a mixed volume warns too', () => {
  const servers = alikeServers(2, { b1: used, b2: { ...used, type: 'zfs' } });
  const request = { kind: 'shrink', volume: 'vol1' as VolumeName, subvolume: null } as const;
  const preview = previewRequest(buildState({ ...wide, servers }, quiet), request, morning);
  expect(JSON.stringify(preview)).toContain(warning);
});
