// The parts that the repairs of volumes share: finding the volume of a finding or a plan.
import type { ServerName, VolumeId, VolumeName } from '../../../../shared/model/names.ts';
import { brickBySpec } from '../../cluster/brick-by-spec.ts';
import {
  type Cluster,
  type ClusterBrick,
  type ClusterVolume,
  volumeById,
  volumesNamed,
} from '../../cluster/cluster.ts';
import { listBricks } from '../../cluster/wording.ts';
import type { PlanFor } from '../../plans/goal-rule.ts';
import { contextOf, type VolumeContext } from '../../plans/policy-of.ts';
import { serverFor } from '../../plans/write-plan.ts';
import type { Draft, NoDraft, Repair, RepairContext } from './repair.ts';

export interface VolumeRepairContext extends RepairContext, VolumeContext {
  /** The brick of the finding; undefined if it has another subject. */
  readonly member: ClusterBrick | undefined;
  /** The fields of a step that changes the volume. For a brick, it runs on the server of that brick. */
  readonly on: { readonly server: ServerName; readonly volume: VolumeName; readonly volumeId: VolumeId };
}

/** Makes the `draft` for a finding whose subject is a brick, a volume, or a part of one (`films/2`). */
export function draftForVolume(draft: (context: VolumeRepairContext) => Draft | NoDraft): Repair['draft'] {
  return (context) => {
    const { state, cluster, finding } = context;
    const brick = brickBySpec(cluster, finding.subject);
    const [name = ''] = finding.subject.split('/');
    const [volume, namesake] = brick === undefined ? volumesNamed(cluster, name) : [brick.volume];
    if (namesake !== undefined) return { refusal: `there are several volumes called ${name}` };
    const server = brick === undefined ? volume && serverFor(volume) : brick.member.server?.name;
    if (volume === undefined || server === undefined)
      return { refusal: `no agent reports ${finding.subject}` };
    const on = { server, volume: volume.volume.name, volumeId: volume.volume.id };
    return draft({ ...context, ...contextOf(state, cluster, volume), member: brick?.member, on });
  };
}

/** Makes the `whyNotEnded` or `whyUnsure` of a repair from one that is given each volume of the plan. */
export function proofInVolume(
  whyNot: (volume: ClusterVolume, plan: PlanFor<'repair'>, cluster: Cluster) => string | null,
): (plan: PlanFor<'repair'>, cluster: Cluster) => string | null {
  return (plan, cluster) => {
    const reasons = plan.goal.volumes.flatMap(({ volume, volumeId }) => {
      const found = volumeById(cluster, volumeId);
      return found === undefined ? `no server knows ${volume}` : (whyNot(found, plan, cluster) ?? []);
    });
    return reasons[0] ?? null;
  };
}

/** Why the reports say nothing about the work of some of `members`; null if all are up on online servers. */
export function whyBricksUnseen(members: readonly ClusterBrick[]): string | null {
  const unseen = members.filter(({ server, isUp }) => server?.isFresh !== true || isUp !== true);
  return unseen.length === 0 ? null : `no recent report shows ${listBricks(unseen)} up`;
}
