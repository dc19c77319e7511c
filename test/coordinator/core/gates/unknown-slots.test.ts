// A server whose slots are unknown may have free ones. Mortar neither buys disks instead, nor places bricks as if its zone did not exist.
import { expect, test } from 'vitest';
import { previewDeclared } from '../../../../coordinator/core/declared/preview-declared.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import type { PlanRequest } from '../../../../coordinator/core/plans/plan-request.ts';
import type { AbsolutePath, ServerName, VolumeName } from '../../../../shared/model/names.ts';
import type { SectionName } from '../../../../shared/model/report.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
} from '../../../support/cluster-builder.ts';
import { cluster, decide } from '../../../support/decided-growth.ts';
import { declare } from '../../../support/declare.ts';
import { declaring } from '../../../support/declaring.ts';
import { diskSupply } from '../../../support/disk-supply.ts';
import { failed } from '../../../support/section-changes.ts';

const twoServers = cluster(12.35);
/** Without gluster2, all slots are in one rack. */
const twoRacks: ClusterSpec = {
  ...twoServers,
  servers: { ...alikeServers(4, { b2: {} }), ...twoServers.servers },
  zones: { gluster1: 'rack1', gluster2: 'rack2', gluster3: 'rack1', gluster4: 'rack1' },
};
const [vol1, vol2] = ['vol1', 'vol2'] as [VolumeName, VolumeName];
const noData = 'no data about the slots of gluster2 (to see why: mortar servers gluster2)';

const without = (section: SectionName) => onServer('gluster2', () => ({ [section]: failed }));

function declaringVolume(addresses: Record<string, string>) {
  const volume = { name: vol2, type: 'replica 2', subvolumes: 1, tags: [], options: {} };
  return declaring({ ...declare(addresses), volumes: [volume] });
}

test.each([
  ['put both copies into one rack', twoRacks],
  ['buy a disk', twoServers],
])('an automatic expansion does not %s', (_, pool) => {
  const rest = { diskSupply };
  const { decision, plan } = decide(pool, autoPolicy, { change: without('slots'), rest });
  expect(plan?.steps).toBeUndefined();
  expect(decision).toMatchObject({ kind: 'blocked', reasons: [noData] });
  expect(decide(pool, autoPolicy, { rest }).plan?.steps).toContainEqual(
    expect.objectContaining({ server: 'gluster2', path: '/bricks/b2/vol1-2' }),
  );
});

test.each<PlanRequest>([
  { kind: 'grow', volume: vol1 },
  { kind: 'create-volume', volume: vol2 },
  { kind: 'retire', server: 'gluster1' as ServerName },
  {
    kind: 'replace-brick',
    volume: vol1,
    brick: { host: 'gluster2' as ServerName, path: '/bricks/b1/vol1-1' as AbsolutePath },
    onto: null,
  },
])('a request to $kind waits', (request) => {
  const state = buildState(twoRacks, {
    ...declaringVolume({ gluster1: '10.0.0.1' }),
    change: without('slots'),
  });
  expect(previewRequest(state, request, morning)).toMatchObject({
    decision: { kind: 'blocked', reasons: expect.arrayContaining([noData]) },
  });
});

test.each([
  ['slots', 'without', {}],
  ['slots', 'with', { diskSupply }],
  ['filesystems', 'without', {}],
  ['filesystems', 'with', { diskSupply }],
  ['gluster', 'without', {}],
  ['gluster', 'with', { diskSupply }],
] as const)('a declared volume waits for the section %s, %s a disk provider', (section, _, supply) => {
  const { rest, ...spec } = declaringVolume({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' });
  const state = buildState(twoServers, { ...spec, rest: { ...rest, ...supply }, change: without(section) });
  const { problems, pieces } = previewDeclared(state, morning);
  expect(problems).toEqual([]);
  expect(pieces.at(-1)?.disks).toBeUndefined();
  expect(pieces.at(-1)?.waitsFor.join()).toContain('gluster2');
});
