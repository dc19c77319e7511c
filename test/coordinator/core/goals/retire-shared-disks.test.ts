// Volumes share filesystems, so each of their bricks seems to hold the files of all.
import { expect, test } from 'vitest';
import { checkPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { plannedPlaces } from '../../../../coordinator/core/placement/reservations.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';

/** Ten volumes take turns on two disks, and each new copy has one disk. With two copies, the whole subvolume moves. */
function retire(members: number, freePercent: number) {
  const old = alikeServers(members, { b0: { freePercent }, b1: { freePercent } });
  const spare = { gluster4: { b1: {} }, ...(members === 2 && { gluster3: { b1: {} } }) };
  const volumes = Array.from({ length: 10 }, (_, at) => {
    const bricks = Object.keys(old).map((server) => `${server}:b${at % 2}/v${at}`);
    return [`v${at}`, { kind: 'replicate', members, bricks }] as const;
  });
  const placement = { ...defaultPolicy.placement, excludeServers: Object.keys(old) as ServerName[] };
  const policies = Object.fromEntries(volumes.map(([name]) => [name, { placement }]));
  const state = buildState(
    { servers: { ...old, ...spare }, volumes: Object.fromEntries(volumes) },
    { policies },
  );
  const preview = previewRequest(state, { kind: 'retire', server: 'gluster1' as ServerName }, morning);
  if ('notFound' in preview) throw new Error(preview.notFound);
  return { ...preview, cluster: viewCluster(state, morning) };
}

test.each([
  [3, 60, 'proposed'],
  [3, 45, 'no-room'],
  [2, 60, 'proposed'],
  [2, 45, 'no-room'],
])('with %i copies and %i percent free, the retirement is %s', (members, freePercent, kind) => {
  expect(retire(members, freePercent).decision).toMatchObject({ kind });
});

test.each([3, 2])('with %i copies, the plan is refused once both disks no longer fit', (members) => {
  const violations = checkPlan(retire(members, 60).plan!, retire(members, 45).cluster, () => defaultPolicy);
  expect(violations.map(({ sentence }) => sentence).join()).toContain('would be too full');
});

test.each([3, 2])('with %i copies, the plan reserves each old disk once on a new one', (members) => {
  const { plan, cluster } = retire(members, 60);
  const places = plannedPlaces([proposePlan(plan!)], cluster).filter(({ server }) => server === 'gluster4');
  const bytes = places.reduce((sum, each) => sum + each.bytes, 0);
  expect(bytes / cluster.slots[0]!.filesystem!.sizeBytes).toBeCloseTo(0.8);
});

test('the amount to heal is shown as a limit', () => {
  expect(retire(3, 60).plan?.reasons).toContainEqual(
    expect.stringMatching(/^at most 40.* GiB of v0 will be healed/),
  );
});
