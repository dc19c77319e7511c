// The findings that the hazards give.

import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import { assess } from '../../hazards/assess.ts';
import { hazardTable } from '../../hazards/hazard-table.ts';
import { makeFinding } from '../make-finding.ts';

export function hazardFindings(state: State, cluster: Cluster): Finding[] {
  return [
    ...hazardTable.flatMap(({ poolFindings }) => poolFindings?.(cluster) ?? []),
    ...cluster.volumes.flatMap((volume) => assess({ state, cluster, volume }).findings()),
  ].map(({ code, subject, sentence, details }) => makeFinding(code, subject, sentence, details));
}
