// A volume as the API returns it, PURE: its type, its space by the fullest subvolume, its policy, and the current decision.

import { type Static, Type } from 'typebox';
import { Consequence } from '../../../shared/model/findings/finding.ts';
import { ServerName, VolumeName } from '../../../shared/model/names.ts';
import { Risk } from '../../../shared/model/plan/risk.ts';
import { Decision, ExplainedDecision } from '../../../shared/model/policy/decision.ts';
import { Policy } from '../../../shared/model/policy/policy.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import { Volume } from '../../../shared/model/volume/volume.ts';
import { areClientsKnown } from '../../core/clients/lost-clients.ts';
import { usersOf } from '../../core/clients/volume-users.ts';
import { bricksOf, type ClusterVolume, type Subvolume } from '../../core/cluster/cluster.ts';
import { decideGrowth } from '../../core/decisions/decide-growth.ts';
import { countCopies, describeCopies } from '../../core/gates/count-copies.ts';
import { filledSubvolumes } from '../../core/growth/filled-subvolumes.ts';
import { criticalByVolume } from '../../core/health/critical-volumes.ts';
import { conditionOf, conditions } from '../../core/health/volume-condition.ts';
import { policyOf } from '../../core/plans/policy-of.ts';
import { currentRisks } from '../../core/plans/risks/find-risks.ts';
import type { Current } from '../../loop/current.ts';
import { AccessView, RefusedHostView, viewAccess, viewRefusedHosts } from './access-view.ts';
import { BrickView, countStates, viewBricksOf } from './brick-view.ts';
import { DirectoryQuotaView, viewDirectoryQuotas } from './directory-quota-view.ts';
import { ExpansionView, LastExpansionView, viewExpansions, viewLastExpansion } from './expansion-view.ts';
import { FullAt, outOfSpaceAt } from './forecast-view.ts';
import { glusterMount } from './gluster-mount.ts';
import { HostsLines, hostsLinesOf } from './hosts-lines.ts';
import { Amount, Count } from './page.ts';
import { caveatsOf } from './plan-standing.ts';
import { ScrubSummaryView, summarizeScrubs } from './scrub-view.ts';
import { ReplicaView, viewReplicas } from './session-view.ts';
import { Standing } from './standing.ts';
import { growthStanding, isFull, volumeStanding } from './volume-standing.ts';

const { id, name, kind, status, replicaCount, arbiterCount, disperseCount, redundancyCount } =
  Volume.properties;

/** More bars cannot be told apart. */
const mostBars = 100;

const Fill = Type.Object({
  /** From 0, in Gluster's order. */
  index: Count,
  sizeBytes: Amount,
  freeBytes: Amount,
  freePercent: Nullable(Type.Number({ minimum: 0, maximum: 100 })),
});

const Copies = Type.Object({
  /** The bricks that are up and have missed nothing. */
  proved: Count,
  canRead: Type.Boolean(),
  canWrite: Type.Boolean(),
  /** Such as `2 of 3 copies, rebuilding, 40%`. */
  sentence: Type.String(),
});

export const SubvolumeView = Type.Object({
  ...Fill.properties,
  /** Null if the volume is not started. */
  copies: Nullable(Copies),
  bricks: Type.Array(BrickView),
});
export type SubvolumeView = Static<typeof SubvolumeView>;

export const PolicyView = Type.Object({
  volume: VolumeName,
  policy: Policy,
  /** Whether the volume has no policy of its own, so this is the default. */
  isDefault: Type.Boolean(),
});
export type PolicyView = Static<typeof PolicyView>;

const summary = {
  id,
  name,
  kind,
  status,
  standing: Standing,
  /** The state of its expansion, by `decision`. */
  growthStanding: Nullable(Standing),
  /** Whether the finding `volume-full` exists. */
  isFull: Type.Boolean(),
  shape: Type.Object({
    subvolumes: Count,
    bricks: Count,
    replicaCount,
    arbiterCount,
    disperseCount,
    redundancyCount,
  }),
  /** The same values as `df` on a mount. Null if any part is unknown. */
  space: Nullable(
    Type.Object({
      sizeBytes: Type.Number(),
      /** Space that clients can still use. */
      freeBytes: Type.Number(),
      usedBytes: Type.Number(),
      /** The part of the used space that storage.reserve holds back. */
      reservedBytes: Amount,
    }),
  ),
  /** The quota on the root directory, which limits clients independently of `df`. Null if there is none or it is unknown. */
  quota: Nullable(Type.Object({ limitBytes: Type.Number(), usedBytes: Type.Number() })),
  /** The fullest subvolume, which decides about growth. Null if the usage of any subvolume is unknown. */
  fullest: Nullable(Fill),
  /** Used space of each subvolume in percent, in Gluster's order, of the first 100. Null if unknown. */
  usedPercents: Type.Array(Nullable(Type.Number({ minimum: 0, maximum: 100 }))),
  /** When the whole volume, a subvolume or the quota will be full, whichever is first. Null without such a forecast. */
  fullAt: Nullable(FullAt),
  /** The same as `fullAt`. */
  outOfSpaceAt: Nullable(FullAt),
  /** The indexes of the subvolumes that are nearly full but need nothing: their files have room to grow, and new ones have room elsewhere. */
  filledSubvolumes: Type.Array(Count),
  /** Null if no stored plan has expanded the volume. */
  lastExpansion: Nullable(LastExpansionView),
  bricksUp: Type.Object({ up: Count, down: Count, unknown: Count }),
  /** The condition of the worst subvolume, with a sentence if it is not healthy. Null if the volume is not started. */
  condition: Nullable(Type.Object({ kind: OneOf(conditions), sentence: Type.String() })),
  /** The first critical finding about the volume or one of its bricks. Missing if there is none. */
  criticalFinding: Type.Optional(Consequence),
  /** Whether all servers that know the volume have the same configuration of it. Null if one of them does not report it. */
  isConsistent: Nullable(Type.Boolean()),
  /** Null for a volume without copies. */
  scrub: Nullable(ScrubSummaryView),
  mode: Policy.properties.mode,
  /** The current decision, without the slots considered. Null before the first activation. */
  decision: Nullable(Decision),
};

export const VolumeSummary = Type.Object(summary);
export type VolumeSummary = Static<typeof VolumeSummary>;

export const VolumeView = Type.Object({
  ...summary,
  decision: Nullable(ExplainedDecision),
  /** The risks of the plan that the decision proposes. */
  proposalRisks: Type.Array(Risk),
  proposalCaveats: Type.Array(Type.String()),
  policy: Policy,
  isDefaultPolicy: Type.Boolean(),
  knownBy: Type.Array(ServerName),
  options: Volume.properties.options,
  mountCommand: Type.String(),
  hostsLines: HostsLines,
  /** Whether Mortar's firewall admits only declared hosts and allowed networks. */
  hasFirewall: Type.Boolean(),
  /** The hosts that use the volume. One without an agent has its address as the name, and no known mounts. */
  clients: Type.Array(Type.Object({ name: Type.String(), mounts: Type.Array(Type.String()) })),
  /** False if no brick reports all its connections. */
  areClientsKnown: Type.Boolean(),
  access: AccessView,
  /** Of the last day, newest first. */
  refusedHosts: Type.Array(RefusedHostView),
  rebalance: Volume.properties.rebalance,
  /** The newest 100, oldest first. */
  expansions: Type.Array(ExpansionView),
  replicas: Type.Array(ReplicaView),
  /** The quotas that were set by hand, sorted by path. */
  directoryQuotas: Type.Array(DirectoryQuotaView),
  /** Fullest first. Subvolumes with unknown space come before all others. */
  subvolumes: Type.Array(SubvolumeView),
});
export type VolumeView = Static<typeof VolumeView>;

export function summarizeVolume(current: Current, cluster: ClusterVolume): VolumeSummary {
  const { volume, subvolumes, mounted, quota, fullest } = cluster;
  const { state, now } = current;
  const decision = decisionOn(current, volume.name);
  const policy = policyOf(state, volume.name);
  const fullAt = outOfSpaceAt(current, cluster);
  const critical = criticalByVolume(current.findings, current.cluster).get(volume.name);
  const condition = conditionOf(cluster);
  const hasNoRoom = isFull(current, cluster);
  const filled = hasNoRoom ? [] : filledSubvolumes({ state, policy, volume: cluster }, now);
  return {
    id: volume.id,
    name: volume.name,
    kind: volume.kind,
    status: volume.status,
    standing: volumeStanding(current, cluster),
    growthStanding:
      decision &&
      growthStanding(
        decision,
        critical === undefined && condition !== null && condition.kind !== 'unknown' && fullest !== null,
      ),
    isFull: hasNoRoom,
    shape: {
      subvolumes: subvolumes.length,
      bricks: volume.bricks.length,
      replicaCount: volume.replicaCount,
      arbiterCount: volume.arbiterCount,
      disperseCount: volume.disperseCount,
      redundancyCount: volume.redundancyCount,
    },
    space: mounted && { ...mounted },
    quota: quota.kind === 'set' ? { limitBytes: quota.limitBytes, usedBytes: quota.usedBytes } : null,
    fullest: fullest && fillOf(fullest),
    usedPercents: subvolumes
      .slice(0, mostBars)
      .map(({ freePercent }) => (freePercent === null ? null : Math.round(1_000 - 10 * freePercent) / 10)),
    fullAt,
    outOfSpaceAt: fullAt,
    filledSubvolumes: filled.map(({ subvolume }) => subvolume.index),
    lastExpansion: viewLastExpansion(state, cluster),
    bricksUp: countStates(bricksOf(cluster)),
    condition,
    ...(critical && {
      criticalFinding: {
        code: critical.code,
        severity: critical.severity,
        subject: critical.subject,
        sentence: critical.sentence,
      },
    }),
    isConsistent: cluster.isConsistent,
    scrub: summarizeScrubs(current, cluster),
    mode: policy.mode,
    decision: decision && {
      volume: decision.volume,
      kind: decision.kind,
      sentence: decision.sentence,
      reasons: decision.reasons,
      plan: decision.plan,
    },
  };
}

export function viewVolume(current: Current, cluster: ClusterVolume): VolumeView {
  const { policy, isDefault } = viewPolicy(current, cluster.volume.name);
  return {
    ...summarizeVolume(current, cluster),
    decision: explainedOn(current, cluster),
    ...proposalOn(current, cluster),
    policy,
    isDefaultPolicy: isDefault,
    knownBy: [...cluster.knownBy],
    options: cluster.volume.options,
    mountCommand: glusterMount(cluster, cluster.volume.name).command,
    hostsLines: hostsLinesOf(current, cluster),
    hasFirewall: current.state.declaration?.cluster.firewall?.manage === true,
    clients: usersOf(current.cluster, cluster),
    areClientsKnown: areClientsKnown(cluster),
    access: viewAccess(current, cluster),
    refusedHosts: viewRefusedHosts(current, cluster),
    rebalance: cluster.volume.rebalance,
    expansions: viewExpansions(current.state, cluster),
    replicas: viewReplicas(current, cluster),
    directoryQuotas: viewDirectoryQuotas(current, cluster),
    subvolumes: [...cluster.subvolumes]
      .sort((a, b) => (a.freePercent ?? -1) - (b.freePercent ?? -1) || a.index - b.index)
      .map((subvolume) => ({
        ...fillOf(subvolume),
        copies: copiesOf(cluster, subvolume),
        bricks: viewBricksOf(cluster, subvolume),
      })),
  };
}

/** Returns the effective policy of a volume: its own one, or the default. */
export function viewPolicy({ state }: Current, volume: VolumeName): PolicyView {
  return { volume, policy: policyOf(state, volume), isDefault: !state.policies.has(volume) };
}

/** Returns the newest decision with all slots considered. Activations leave these out, because they decide about all volumes. */
function explainedOn(current: Current, volume: ClusterVolume): ExplainedDecision | null {
  const decision = decisionOn(current, volume.volume.name);
  if (decision === null) return null;
  const { kind, candidates } = decideGrowth(current.state, current.cluster, volume).decision;
  return { ...decision, candidates: kind === decision.kind ? candidates : [] };
}

function proposalOn(
  current: Current,
  { volume }: ClusterVolume,
): Pick<VolumeView, 'proposalRisks' | 'proposalCaveats'> {
  const id = decisionOn(current, volume.name)?.plan;
  const record = id == null ? undefined : current.state.plans.get(id);
  if (record?.status !== 'proposed') return { proposalRisks: [], proposalCaveats: [] };
  const proposalRisks = currentRisks(record.plan, current.cluster, current.state);
  return { proposalRisks, proposalCaveats: caveatsOf(record, current) };
}

/** Returns the newest decision about `volume`. Null before the first one. */
export function decisionOn({ decisions }: Current, volume: VolumeName): Decision | null {
  return decisions.find((decision) => decision.volume === volume) ?? null;
}

function copiesOf({ volume }: ClusterVolume, { bricks }: Subvolume): SubvolumeView['copies'] {
  if (volume.status !== 'started') return null;
  const count = countCopies(volume, bricks);
  const { proved, canRead, canWrite } = count;
  return { proved: proved.length, canRead, canWrite, sentence: describeCopies(count) };
}

function fillOf({ index, sizeBytes, freeBytes, freePercent }: Subvolume) {
  return { index, sizeBytes, freeBytes, freePercent };
}
