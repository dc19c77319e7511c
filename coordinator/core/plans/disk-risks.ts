// The risks of steps that format or delete a disk. Each one is named.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { type Risk, riskOf } from '../../../shared/model/plan/risk.ts';
import type { Stake } from '../../../shared/model/plan/stake.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';

export function formatRisks(steps: readonly StepOf<'format-disk'>[], cluster: Cluster): Risk[] {
  return steps.flatMap((step) => riskOf('disk-formatted', warnOfFormat(step, cluster)));
}

export function removalStakes({ name, server, sizeBytes }: StepOf<'provide-disk'>): Stake[] {
  if (sizeBytes !== null) return [];
  const sentence = `the disk ${name} of ${server} will be deleted: any data on it is lost`;
  const losses = [{ code: 'disk-deleted', sentence, name, files: null, bytes: null } as const];
  return [{ subject: name, survivors: [], writers: [], losses }];
}

/** The step only mounts a disk that Mortar has formatted before. */
function warnOfFormat(step: StepOf<'format-disk'>, cluster: Cluster): string | null {
  const { server, mountPoint, device, sizeBytes, serial } = step;
  const state = slotAt(cluster, server, mountPoint)?.slot.disk?.state;
  if (state === 'unmounted' || state === 'mounted') return null;
  const facts = `${formatBytes(sizeBytes)}${serial === null ? '' : `, serial ${serial}`}`;
  return `${device} on ${server} (${facts}) will be formatted for ${mountPoint}: any data on it is lost`;
}
