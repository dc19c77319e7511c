// Finds all problems and notable facts at each activation from the newest reports. A finding disappears when its cause does. Old reports of
// offline servers are not treated as current.

import type { Finding } from '../../../shared/model/findings/finding.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { GrowthConclusion } from '../cluster/conclusion.ts';
import type { State } from '../cluster/state.ts';
import type { AppliedDeclaration } from '../declared/apply-declaration.ts';
import { accessFindings } from './access-findings.ts';
import { accountFindings } from './account-findings.ts';
import { withoutEarlySilences } from './awaited-servers.ts';
import { subvolumeFindings } from './brick-findings.ts';
import { censusFindings } from './census-findings.ts';
import { configurationFindings } from './configuration-findings.ts';
import { crashFindings, untilHeardAgain } from './crash-findings.ts';
import { deadDiskFindings } from './dead-disk-findings.ts';
import { diskFindings } from './disk-findings.ts';
import { diskSupplyFindings } from './disk-supply-findings.ts';
import { markExpected } from './expected-findings.ts';
import { glusterFindings } from './gluster-findings.ts';
import { hazardFindings } from './hazard-findings.ts';
import { holdRemovals } from './hold-removals.ts';
import { holdStarts } from './hold-starts.ts';
import { makeFinding, sortFindings } from './make-finding.ts';
import { memoryFindings } from './memory-findings.ts';
import { clientFindings } from './mount-findings.ts';
import { firewallFindings, nameFindings, withMesh } from './network-findings.ts';
import { optionFindings } from './option-findings.ts';
import { coordinatorFindings } from './own-findings.ts';
import { peerFindings } from './peer-findings.ts';
import { planFindings } from './plan-findings.ts';
import { portFindings } from './port-findings.ts';
import { redundancyFindings } from './redundancy-findings.ts';
import { replicationFindings } from './replication-findings.ts';
import { reportFindings } from './report-findings.ts';
import { scrubFindings } from './scrub-findings.ts';
import { serverFindings } from './server-findings.ts';
import { slowDiskFindings } from './slow-disk-findings.ts';
import { smartFindings } from './smart-findings.ts';
import { snapshotFindings } from './snapshot-findings.ts';
import { systemDiskFindings } from './system-disk-findings.ts';
import { thinPoolFindings } from './thin-pool-findings.ts';
import { traceCauses } from './trace-causes.ts';
import { unreadFindings } from './unread-findings.ts';
import { volumeFindings } from './volume-findings.ts';

/**
 * All findings about `cluster`, which is the view of `state`, and about the `waiting` parts of the declaration, sorted by severity, code
 * and subject.
 */
export function collectFindings(
  state: State,
  cluster: Cluster,
  conclusions: readonly GrowthConclusion[],
  waiting: AppliedDeclaration['waiting'],
): Finding[] {
  const findings = [
    ...reportFindings(cluster),
    ...serverFindings(state, cluster),
    ...peerFindings(cluster),
    ...glusterFindings(state, cluster),
    ...unreadFindings(cluster),
    ...diskFindings(state, cluster),
    ...deadDiskFindings(cluster),
    ...smartFindings(cluster),
    ...slowDiskFindings(state, cluster),
    ...memoryFindings(state, cluster),
    ...systemDiskFindings(cluster),
    ...thinPoolFindings(state, cluster),
    ...diskSupplyFindings(state, cluster),
    ...cluster.volumes.flatMap((volume) => subvolumeFindings(state, cluster, volume)),
    ...cluster.volumes.flatMap(optionFindings),
    ...accessFindings(state, cluster),
    ...hazardFindings(state, cluster),
    ...redundancyFindings(state, cluster),
    ...crashFindings(state, cluster),
    ...volumeFindings(state, cluster, conclusions),
    ...clientFindings(state, cluster),
    ...replicationFindings(cluster),
    ...snapshotFindings(state, cluster),
    ...accountFindings(state, cluster),
    ...nameFindings(cluster),
    ...configurationFindings(state, cluster),
    ...firewallFindings(state, cluster),
    ...portFindings(state, cluster),
    ...censusFindings(state, cluster),
    ...scrubFindings(state, cluster),
    ...planFindings(state, cluster, conclusions),
    ...waiting.map(({ subject, sentence }) => makeFinding('not-as-declared', subject, sentence)),
  ];
  const ripe = holdStarts(holdRemovals(findings, cluster), state, cluster);
  const current = untilHeardAgain(withMesh(ripe, cluster), state, cluster);
  const certain = withoutEarlySilences(current, state, cluster);
  const traced = traceCauses([...certain, ...coordinatorFindings(state, cluster.now)], cluster);
  return sortFindings(markExpected(traced, state.intent.maintenance, cluster));
}
