// Findings about volumes: different configurations on the servers, open removals, and files that move without approval.

import { counted } from '../../../../shared/lib/counted.ts';
import { memoize } from '../../../../shared/lib/memoize.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import { unattendedMoves } from '../../../../shared/model/policy/unattended-moves.ts';
import { markedBricks } from '../../../../shared/model/volume/leaving-mark.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import { isSharded } from '../../../../shared/model/volume/volume.ts';
import { differInAllowListAlone } from '../../clients/allow-list.ts';
import { brickSpec, type Cluster, type ClusterVolume, serverNamed } from '../../cluster/cluster.ts';
import type { GrowthConclusion } from '../../cluster/conclusion.ts';
import { membersAmong, type ReportingMember } from '../../cluster/members.ts';
import { openPlansFor } from '../../cluster/plan-index.ts';
import type { State } from '../../cluster/state.ts';
import { findUnread } from '../../cluster/unread.ts';
import { freshReportsOf } from '../../cluster/volume-reports.ts';
import { listed } from '../../cluster/wording.ts';
import { whyUnsupported } from '../../gates/unsupported-volume.ts';
import { whyRemovalOpen } from '../../gates/volume-gates.ts';
import { spaceAtHand } from '../../growth/space-at-hand.ts';
import { policyOf } from '../../plans/policy-of.ts';
import { oddOneOf } from '../../pool/divergence.ts';
import { inMixedPools } from '../../pool/mixed-versions.ts';
import { reportingMembersOf } from '../../pool/pool.ts';
import { makeFinding } from '../make-finding.ts';
import { hasAdvancingPlan, isBeingChanged } from './plan-findings.ts';
import { spaceFindings } from './space-findings.ts';

export function volumeFindings(
  state: State,
  cluster: Cluster,
  conclusions: readonly GrowthConclusion[],
): Finding[] {
  return [
    ...cluster.volumes.flatMap((volume) => [
      ...findDivergence(state, cluster, volume),
      ...findUnattendedMoves(state, volume),
      ...findRemoval(state, volume),
      ...findUnsupported(volume),
      ...spaceAtHand(state, volume).map(({ code, words, ...details }) =>
        makeFinding(code, volume.volume.name, words, details),
      ),
    ]),
    ...spaceFindings(state, cluster, conclusions),
  ];
}

/** A plan that the policy has started keeps its steps after the policy was changed. */
function findUnattendedMoves(state: State, { volume }: ClusterVolume): Finding[] {
  const { name } = volume;
  const moves = unattendedMoves(policyOf(state, name), name);
  if (moves !== null) return [makeFinding('moves-unattended', name, moves.sentence, { as: moves.way })];
  const id = openPlansFor(state, volume).find(movesUnapproved)?.plan.id;
  if (id === undefined) return [];
  const sentence = `${id} moves files of ${name} without approval: an earlier policy has started it`;
  return [makeFinding('moves-unattended', name, sentence, { as: 'started', PLAN: id })];
}

function movesUnapproved({ plan, steps, status, approvedBy }: PlanRecord): boolean {
  if (approvedBy !== 'policy' || status === 'stopping') return false;
  return plan.steps.some(({ kind }, index) => kind === 'rebalance' && steps[index]?.status !== 'done');
}

/** Leaving bricks get no new files, and the volume cannot be changed. A plan that could not be stopped leaves it in this state. */
function findRemoval(state: State, { volume }: ClusterVolume): Finding[] {
  const sentence = whyRemovalOpen(volume);
  if (sentence === null || isBeingChanged(state, volume, 'removal-open')) return [];
  const leaving = volume.bricks.filter(({ isLeaving }) => isLeaving === true).map(brickSpec);
  return [
    makeFinding('removal-open', volume.name, sentence, {
      as: markedBricks(volume).length > 0 ? 'marked' : isSharded(volume) ? 'sharded' : undefined,
      BRICK: leaving,
    }),
  ];
}

function findUnsupported({ volume }: ClusterVolume): Finding[] {
  const sentence = whyUnsupported(volume);
  return sentence === null ? [] : [makeFinding('volume-unsupported', volume.name, sentence)];
}

function findDivergence(state: State, cluster: Cluster, seen: ClusterVolume): readonly Finding[] {
  const { volume, isConsistent } = seen;
  if (isConsistent !== false || differInAllowListAlone(cluster, seen)) return [];
  // While a plan changes the volume, some servers report the change earlier than others; the plan monitors that.
  if (hasAdvancingPlan(state, cluster, volume, 'volume-diverged')) return [];
  return describeDivergence(
    volume,
    membersAmong(cluster.servers),
    serversWithout(cluster, seen),
    inMixedPools(cluster.servers),
  );
}

function describeDivergence(
  volume: Volume,
  members: readonly ReportingMember[],
  without: readonly string[],
  mixed: ReadonlySet<string>,
): readonly Finding[] {
  const reports = freshReportsOf(members, volume);
  if (reports.length === 0) return [];
  const versions = reports.map(
    ({ server, volume: { bricks, version, checksum } }) =>
      `${server.name} has ${counted(bricks.length, 'brick')}, version ${version ?? 'unknown'}, checksum ${checksum ?? 'unknown'}`,
  );
  const all = [...versions, ...without.map((name) => `${name} does not have it`)];
  const sentence = `the servers have different configurations of ${volume.name}: ${listed(all, 8)}`;
  if (reports.some(({ server }) => mixed.has(server.name)))
    return [makeFinding('volume-diverged', volume.name, sentence, { as: 'mixed-pool' })];
  const configurations = [
    ...reports.map((report) => ({ server: report.server.name, volume: report.volume })),
    ...without.map((server) => ({ server, volume: undefined })),
  ];
  if (configurations.length === 2)
    return [makeFinding('volume-diverged', volume.name, sentence, { as: 'two-servers' })];
  const differing = oddOneOf(configurations);
  const details = differing === null ? {} : { as: 'one-differs', SERVER: differing };
  return [makeFinding('volume-diverged', volume.name, sentence, details)];
}

/** The online members of the volume's pool whose glusterd does not have the volume. */
export function serversWithout(cluster: Cluster, volume: ClusterVolume): readonly string[] {
  const without = onlineExcept(reportingMembersOf(cluster, volume), volume.knownBy);
  const isUnread = (name: string): boolean =>
    findUnread(serverNamed(cluster, name)?.gluster?.unread ?? [], volume.volume) !== undefined;
  return without.some(isUnread) ? without.filter((name) => !isUnread(name)) : without;
}

const onlineExcept = memoize(
  (members: readonly ReportingMember[], names: readonly string[]): readonly string[] => {
    const excluded = new Set(names);
    return members.filter(({ name, isFresh }) => isFresh && !excluded.has(name)).map(({ name }) => name);
  },
);
