// Clusters in which a brick should be moved, and the plan proposed for it.

import { previewRequest } from '../../../coordinator/core/goals/goal-rules.ts';
import type { Preview } from '../../../coordinator/core/plans/goal-rule.ts';
import type { AbsolutePath, ServerName, VolumeName } from '../../../shared/model/names.ts';
import type { BrickName } from '../../../shared/model/plan/brick-name.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { Target } from '../../../shared/model/plan/space-goals.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
  seenValue,
} from '../clusters/cluster-builder.ts';
import type { DiskSpec } from '../clusters/disk-spec.ts';

export const data: Record<string, DiskSpec> = { b1: { freePercent: 60 }, b2: {} };
export const dead: Record<string, DiskSpec> = { b1: { isMounted: false, isDown: true }, b2: {} };

export function replica(
  servers: ClusterSpec['servers'],
  members = 3,
  kind: 'replicate' | 'arbiter' = 'replicate',
) {
  const bricks = Object.keys(servers)
    .slice(0, members)
    .map((name) => `${name}:b1/vol1-1`);
  return { servers, volumes: { vol1: { kind, members, bricks } } } satisfies ClusterSpec;
}

export const third = brick('gluster3');
export const withDeadDisk = replica({ ...alikeServers(2, data), gluster3: dead });
export const healthy = replica(alikeServers(4, data));
export const quiet: StateSpec = { policies: { vol1: { mode: 'off' } } };

export function brick(host: string, path = '/bricks/b1/vol1-1'): StepOf<'replace-brick'>['new'] {
  return { host: host as ServerName, path: path as AbsolutePath };
}

export function preview(
  cluster: ClusterSpec,
  of: BrickName,
  spec: StateSpec = {},
  onto: Target | null = null,
): Preview {
  const request = { kind: 'replace-brick', volume: 'vol1' as VolumeName, brick: of, onto } as const;
  const found = previewRequest(buildState(cluster, { ...quiet, ...spec }), request, morning);
  if ('notFound' in found) throw new Error(found.notFound);
  return found;
}

export function planFor(cluster: ClusterSpec, of: BrickName): Plan {
  const { plan, decision } = preview(cluster, of);
  if (plan === null) throw new Error(decision.sentence);
  return plan;
}

export const newBrickOf = ({ steps }: Plan) =>
  steps.flatMap((step) => (step.kind === 'replace-brick' ? [step.new] : []));
export const rejecting = (change: (report: Report) => Report): StateSpec => ({ change });
export const bricksOn = (server: string, values: object) =>
  rejecting(
    onServer(server, ({ bricks }) => ({
      bricks: { ...bricks, value: seenValue(bricks).map((seen) => ({ ...seen, ...values })) } as never,
    })),
  );

export function withoutPeer(name: string) {
  return (report: Report): Report => {
    const { gluster } = report.sections;
    const value = seenValue(gluster);
    const peers = value.peers.map((peer) => ({
      ...peer,
      isConnected: peer.isConnected && !peer.hostNames.includes(name),
    }));
    return {
      ...report,
      sections: { ...report.sections, gluster: { ...gluster, value: { ...value, peers } } as never },
    };
  };
}
