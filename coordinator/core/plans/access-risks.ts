// The risks of steps that change which clients may mount a volume.
import type { Risk } from '../../../shared/model/risk.ts';
import type { Step } from '../../../shared/model/step.ts';
import type { Cluster } from '../cluster/cluster.ts';

export function accessRisks(_steps: readonly Step[], _cluster: Cluster): Risk[] {
  return [];
}
