// Finds all problems and notable facts at each activation from the newest reports. A finding disappears when its cause does. Old reports of
// offline servers are not treated as current.

import type { Finding } from '../../../shared/model/findings/finding.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { GrowthConclusion } from '../cluster/conclusion.ts';
import type { State } from '../cluster/state.ts';
import type { AppliedDeclaration } from '../declared/apply-declaration.ts';
import { withoutEarlySilences } from './awaited-servers.ts';
import { markExpected } from './expected-findings.ts';
import { accessFindings } from './findings/access-findings.ts';
import { accountFindings } from './findings/account-findings.ts';
import { subvolumeFindings } from './findings/brick-findings.ts';
import { censusFindings } from './findings/census-findings.ts';
import { configurationFindings } from './findings/configuration-findings.ts';
import { crashFindings, untilHeardAgain } from './findings/crash-findings.ts';
import { deadDiskFindings } from './findings/dead-disk-findings.ts';
import { diskFindings } from './findings/disk-findings.ts';
import { diskSupplyFindings } from './findings/disk-supply-findings.ts';
import { glusterFindings } from './findings/gluster-findings.ts';
import { hazardFindings } from './findings/hazard-findings.ts';
import { memoryFindings } from './findings/memory-findings.ts';
import { clientFindings } from './findings/mount-findings.ts';
import { firewallFindings, nameFindings, withMesh } from './findings/network-findings.ts';
import { optionFindings } from './findings/option-findings.ts';
import { coordinatorFindings } from './findings/own-findings.ts';
import { peerFindings } from './findings/peer-findings.ts';
import { planFindings } from './findings/plan-findings.ts';
import { portFindings } from './findings/port-findings.ts';
import { redundancyFindings } from './findings/redundancy-findings.ts';
import { replicationFindings } from './findings/replication-findings.ts';
import { reportFindings } from './findings/report-findings.ts';
import { scrubFindings } from './findings/scrub-findings.ts';
import { serverFindings } from './findings/server-findings.ts';
import { slowDiskFindings } from './findings/slow-disk-findings.ts';
import { smartFindings } from './findings/smart-findings.ts';
import { snapshotFindings } from './findings/snapshot-findings.ts';
import { systemDiskFindings } from './findings/system-disk-findings.ts';
import { thinPoolFindings } from './findings/thin-pool-findings.ts';
import { unreadFindings } from './findings/unread-findings.ts';
import { volumeFindings } from './findings/volume-findings.ts';
import { holdRemovals } from './hold-removals.ts';
import { holdStarts } from './hold-starts.ts';
import { makeFinding, sortFindings } from './make-finding.ts';
import { traceCauses } from './trace-causes.ts';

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
