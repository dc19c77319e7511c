// The risk of formatting a disk. Each one is named.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { type Risk, riskOf } from '../../../../shared/model/plan/risk.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { slotAt } from '../../cluster/cluster-index.ts';

export function formatRisks(steps: readonly StepOf<'format-disk'>[], cluster: Cluster): Risk[] {
  return steps.flatMap((step) => riskOf('disk-formatted', warnOfFormat(step, cluster)));
}

/** The step only mounts a disk that Mortar has formatted before. */
function warnOfFormat(step: StepOf<'format-disk'>, cluster: Cluster): string | null {
  const { server, mountPoint, device, sizeBytes, serial } = step;
  const state = slotAt(cluster, server, mountPoint)?.slot.disk?.state;
  if (state === 'unmounted' || state === 'mounted') return null;
  const facts = `${formatBytes(sizeBytes)}${serial === null ? '' : `, serial ${serial}`}`;
  return `${device} on ${server} (${facts}) will be formatted for ${mountPoint}: any data on it is lost`;
}
