// Volumes as other programs make them, with names as long as Gluster takes, and with bricks and peers on addresses of IPv6: every
// goal has a plan for them that keeps the laws, and that is what a plan may be.
import { Compile } from 'typebox/compile';
import { expect, test } from 'vitest';
import { checkPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { AbsolutePath, HostName, ServerName, VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import { Plan } from '../../../../shared/model/plan/plan.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { alikeServers, buildState, morning, seenValue } from '../../../support/clusters/cluster-builder.ts';

const long = 'x'.repeat(255) as VolumeName;
const wide = `${'y'.repeat(218)}-${'z'.repeat(36)}` as VolumeName;
const validPlan = Compile(Plan);

const addressOf = (host: string) => host.replace('gluster', 'fd00::') as HostName;

/** Every server tells of bricks and peers by their addresses. */
function byAddress(report: Report): Report {
  const { gluster } = report.sections;
  const value = seenValue(gluster);
  const peers = value.peers.map((peer) => ({ ...peer, hostNames: peer.hostNames.map(addressOf) }));
  const volumes = value.volumes.map((volume) => ({
    ...volume,
    bricks: volume.bricks.map((brick) => ({ ...brick, host: addressOf(brick.host) })),
  }));
  const seen = { kind: 'seen' as const, seenAt: morning, value: { ...value, peers, volumes } };
  return { ...report, sections: { ...report.sections, gluster: seen } };
}

const state = buildState(
  {
    servers: alikeServers(4, { b1: { freePercent: 60 }, b2: { freePercent: 60 }, b3: {} }),
    volumes: {
      [long]: { kind: 'replicate', members: 3, bricks: [1, 2, 3].map((n) => `gluster${n}:b1/long`) },
      [wide]: {
        kind: 'distribute',
        bricks: [1, 2, 3].map((n) => `gluster${n}:b2/wide`),
        options: { 'cluster.lookup-optimize': 'off' },
      },
    },
  },
  { change: byAddress, policies: { [long]: { mode: 'off' }, [wide]: { mode: 'off' } } },
);

const third = { host: 'fd00::3' as HostName, path: '/bricks/b1/long' as AbsolutePath };

test.each<[string, PlanRequest]>([
  ['to expand it', { kind: 'grow', volume: long }],
  ['to replace a brick', { kind: 'replace-brick', volume: long, brick: third, onto: null }],
  ['to shrink it', { kind: 'shrink', volume: wide, subvolume: null }],
  ['to retire a server without bricks', { kind: 'retire', server: 'gluster4' as ServerName }],
])('%s there is a plan', (_, request) => {
  const found = previewRequest(state, request, morning);
  if ('notFound' in found) throw new Error(found.notFound);
  const { plan, decision } = found;
  expect(decision).toMatchObject({ kind: 'proposed' });
  if (plan === null) throw new Error(decision.sentence);
  expect(validPlan.Errors(plan)).toEqual([]);
  expect(checkPlan(plan, viewCluster(state, morning), () => defaultPolicy)).toEqual([]);
  const names = plan.steps.flatMap((step) => ('path' in step ? [step.path.split('/').at(-1) ?? ''] : []));
  for (const name of names) expect(name.length).toBeLessThan(110);
});
