// Finds all problems and notable facts at each activation from the newest reports. A finding disappears when its cause does. Old reports of
// offline servers are not treated as current.

import type { Finding, FindingCode } from '../../../shared/model/findings/finding.ts';
import { hasFailed } from '../../../shared/model/report/section.ts';
import { brickBySpec } from '../cluster/brick-by-spec.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { brickSpec, type ClusterServer, volumesNamed } from '../cluster/cluster.ts';
import type { GrowthConclusion } from '../cluster/conclusion.ts';
import type { State } from '../cluster/state.ts';
import { isKnownToPeer } from '../cluster/unknown-volumes.ts';
import type { AppliedDeclaration } from '../declared/apply-declaration.ts';
import { inMixedPools } from '../pool/mixed-versions.ts';
import { plannedRebuilds } from '../redundancy/planned-rebuilds.ts';
import { withoutEarlySilences } from './awaited-servers.ts';
import { markExpected } from './expected-findings.ts';
import { accessFindings } from './findings/access-findings.ts';
import { accountFindings } from './findings/account-findings.ts';
import { aclFindings } from './findings/acl-findings.ts';
import { autoFindings } from './findings/auto-findings.ts';
import { subvolumeFindings } from './findings/brick-findings.ts';
import { configurationFindings } from './findings/configuration-findings.ts';
import { crashFindings, untilHeardAgain } from './findings/crash-findings.ts';
import { deadDiskFindings } from './findings/dead-disk-findings.ts';
import { diskFindings } from './findings/disk-findings.ts';
import { diskSupplyFindings } from './findings/disk-supply-findings.ts';
import { doubtfulFindings, interruptedFindings } from './findings/doubtful-findings.ts';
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
import { makeFinding, sortFindings } from './make-finding.ts';
import { traceCauses } from './trace-causes.ts';
import { serverIn } from './trouble-by-server.ts';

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
    ...cluster.volumes.flatMap(aclFindings),
    ...accessFindings(state, cluster),
    ...hazardFindings(state, cluster),
    ...redundancyFindings(state, cluster),
    ...crashFindings(state, cluster),
    ...volumeFindings(state, cluster, conclusions),
    ...autoFindings(state, cluster),
    ...clientFindings(state, cluster),
    ...replicationFindings(cluster),
    ...snapshotFindings(state, cluster),
    ...accountFindings(state, cluster),
    ...nameFindings(cluster),
    ...configurationFindings(state, cluster),
    ...firewallFindings(state, cluster),
    ...portFindings(state, cluster),
    ...doubtfulFindings(cluster),
    ...interruptedFindings(cluster),
    ...scrubFindings(state, cluster),
    ...planFindings(state, cluster, conclusions),
    ...waiting.map(({ subject, sentence }) => makeFinding('not-as-declared', subject, sentence)),
  ];
  const ripe = holdRebuilds(
    holdStarts(holdRemovals(withoutNewServers(findings, cluster), cluster), state, cluster),
    state,
    cluster,
  );
  const current = untilHeardAgain(withMesh(ripe, cluster), state, cluster);
  const certain = withoutEarlySilences(current, state, cluster);
  const traced = traceCauses([...certain, ...coordinatorFindings(state, cluster.now)], cluster);
  return sortFindings(markExpected(traced, state.intent.maintenance, cluster));
}

/** A glusterd that has never run has nothing to read. It is started when its server joins the pool. */
function withoutNewServers(findings: Finding[], cluster: Cluster): Finding[] {
  const isNew = (server: ClusterServer): boolean => {
    const { bricks } = server.state.report.sections;
    const hasNeverRun = hasFailed(bricks) && bricks.code === 'never-started' && bricks.lastSeenAt === null;
    return hasNeverRun && server.gluster === null && !isKnownToPeer(cluster, server);
  };
  const unread = new Set(
    cluster.servers.filter(isNew).flatMap(({ name }) => [`${name}/gluster`, `${name}/bricks`]),
  );
  return findings.filter(({ code, subject }) => code !== 'section-failed' || !unread.has(subject));
}

/**
 * Some remedies remove the configuration of the one server that disagrees with its pool. A server that cannot be read might agree with it.
 * Replaces these remedies while the glusterd of an online member cannot be read.
 */
function holdRemovals(findings: Finding[], cluster: Cluster): Finding[] {
  if (!findings.some((finding) => isByComparison(finding, cluster))) return findings;
  const unread = cluster.servers.find((server) => isUnread(server) && isKnownToPeer(cluster, server));
  if (unread === undefined) return findings;
  return findings.map((finding) => {
    const { code, subject, sentence } = finding;
    if (!isByComparison(finding, cluster)) return finding;
    const doubt = `${subject} may have left the pool: no readable server lists it as a peer`;
    return makeFinding(code, subject, code === 'peer-outside' ? doubt : sentence, {
      as: 'unread-pool',
      SERVER: unread.name,
    });
  });
}

/** The advice for a pool with mixed versions removes nothing, and has a more urgent warning. */
function isByComparison({ code, subject }: Finding, cluster: Cluster): boolean {
  if (code !== 'volume-diverged') return code === 'peer-outside';
  const mixed = inMixedPools(cluster.servers);
  return !volumesNamed(cluster, subject).some(({ knownBy }) => knownBy.some((name) => mixed.has(name)));
}

/** A volume with half-added bricks is listed as unread, although it was read. */
function isUnread({ isFresh, gluster, state }: ClusterServer): boolean {
  const isPartlyRead =
    gluster?.unread?.some(({ listedBrickCount }) => listedBrickCount === undefined) === true;
  return isFresh && (isPartlyRead || hasFailed(state.report.sections.gluster));
}

/** The servers of a volume report its start seconds apart. Meanwhile the bricks of the slower ones seem to be down. */
export const reportedWithinMs = 15_000;

/** Leaves out the stopped bricks and subvolumes of the volumes that a plan has just started. */
export function holdStarts(findings: Finding[], { plans }: State, cluster: Cluster): Finding[] {
  const isStopped = ({ code }: Finding): boolean => code === 'brick-down' || code === 'subvolume-down';
  if (!findings.some(isStopped)) return findings;
  const isRecent = (at?: number | null): boolean =>
    at != null && Math.abs(cluster.now - at) < reportedWithinMs;
  const starting = [...plans.values()].flatMap(({ plan, steps }) =>
    plan.steps.flatMap((step, at) =>
      step.kind === 'start-volume' && isRecent(steps[at]?.orderedAt) ? step.volume : [],
    ),
  );
  const volumeOf = ({ subject }: Finding): string =>
    brickBySpec(cluster, subject)?.volume.volume.name ?? serverIn(subject);
  return findings.filter(
    (finding) => !isStopped(finding) || !starting.some((name) => name === volumeOf(finding)),
  );
}

/** What a brick shows while it is stopped, or its disk is changed. */
const ofStopped: readonly FindingCode[] = ['brick-down', 'brick-unmounted', 'disk-replaced'];

/** Leaves out what a rebuild does to its own bricks. Its finding stands for that. */
function holdRebuilds(findings: Finding[], state: State, { now }: Cluster): Finding[] {
  const stopped = plannedRebuilds(state, now).flatMap(({ brick, mayBeDown }) =>
    mayBeDown ? brickSpec(brick) : [],
  );
  return findings.filter(({ code, subject }) => !stopped.includes(subject) || !ofStopped.includes(code));
}
