// The risks of steps that format a disk, or delete a disk or a snapshot. Each one is named.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { type Risk, riskOf } from '../../../shared/model/plan/risk.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';

export function diskRisks(steps: readonly Step[], cluster: Cluster): Risk[] {
  return steps.flatMap((step) => {
    if (step.kind === 'format-disk') return riskOf('disk-formatted', warnOfFormat(step, cluster));
    if (step.kind === 'delete-snapshot')
      return riskOf(
        'snapshot-deleted',
        `${step.snapshot} will be deleted: files that exist only in it are lost, and its mounts stop working`,
      );
    if (step.kind !== 'provide-disk' || step.sizeBytes !== null) return [];
    return riskOf(
      'disk-deleted',
      `the disk ${step.name} of ${step.server} will be deleted: any data on it is lost`,
    );
  });
}

/** The step only mounts a disk that Mortar has formatted before. */
function warnOfFormat(step: StepOf<'format-disk'>, cluster: Cluster): string | null {
  const { server, mountPoint, device, sizeBytes, serial } = step;
  const state = slotAt(cluster, server, mountPoint)?.slot.disk?.state;
  if (state === 'unmounted' || state === 'mounted') return null;
  const facts = `${formatBytes(sizeBytes)}${serial === null ? '' : `, serial ${serial}`}`;
  return `${device} on ${server} (${facts}) will be formatted for ${mountPoint}: any data on it is lost`;
}
