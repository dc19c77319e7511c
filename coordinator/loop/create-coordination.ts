// Implements the loop's interface for the API. Every change is one step: it is decided by the core on the newest state, saved durably,
// applied in memory, and only then acknowledged. The following activation does the rest.

import { MortarError } from '../../shared/lib/errors.ts';
import type { ClusterIntent, ClusterRequest } from '../../shared/model/cluster-intent.ts';
import { volumeOf } from '../../shared/model/goal.ts';
import type { PlanId, VolumeName } from '../../shared/model/names.ts';
import type { PlanRecord } from '../../shared/model/plan.ts';
import type { Policy } from '../../shared/model/policy.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Reconciliation } from '../core/cluster/state.ts';
import { approvePlan } from '../core/decisions/approve-plan.ts';
import { cancelPlan } from '../core/execution/cancel-plan.ts';
import { pausePlan, resumePlan } from '../core/execution/pause-plan.ts';
import { previewRequest } from '../core/goals/goal-rules.ts';
import type { PlanChange } from '../core/plans/change-plan.ts';
import type { Preview } from '../core/plans/goal-rule.ts';
import type { PlanRequest } from '../core/plans/plan-request.ts';
import { proposePlan } from '../core/plans/propose-plan.ts';
import { whyTooManyProposals } from '../core/plans/stored-plans.ts';
import { viewCluster } from '../core/view/view-cluster.ts';
import type { Backup } from '../store/backups.ts';
import type { Store } from '../store/open-store.ts';
import type { JournalEntry } from '../store/store.ts';
import type { Activation } from './activate.ts';
import { createChangeFeed } from './change-feed.ts';
import type { Answer, RequestEdges, Snapshot } from './coordination.ts';
import { createDeclaring } from './declare-cluster.ts';
import type { FindingTracker } from './finding-tracker.ts';
import { describeStop, entryOfPolicy } from './journal-entries.ts';
import type { LiveChange, LiveState } from './live-state.ts';
import { createMaintenanceRequests } from './maintenance-requests.ts';
import type { Membership } from './membership.ts';
import type { Moving } from './move-coordinator.ts';
import type { Notifier } from './notifier.ts';
import { createShareRequests } from './share-requests.ts';
import { topicParts } from './topic-parts.ts';

/** Building the view of a large cluster takes some ms. Queries within this time share a view unless something has changed. */
const snapshotMs = 250;

type Muting = Pick<FindingTracker, 'mutes' | 'mute' | 'unmute'>;

/** In all requests, `who` is the person or address that made it. */
export function createCoordination(edges: {
  live: LiveState;
  store: Store;
  clock: Clock;
  activation: Activation;
  membership: Membership;
  findings: Muting & Pick<FindingTracker, 'list'>;
  notifications: Pick<Notifier, 'targets' | 'own' | 'setOwn' | 'test'>;
  moving: Pick<Moving, 'moveTo'>;
  isConnected: () => boolean;
  /** Switches to the next signing key, and writes `entry` to the journal. */
  replaceKeys: (entry: JournalEntry) => void;
}) {
  const { live, store, clock, activation } = edges;
  let last: { latest: Reconciliation | null; writes: number; snapshot: Snapshot } | null = null;

  function applySaved(change: LiveChange): void {
    live.apply(change);
    activation.activate();
  }

  function commit(change: LiveChange): void {
    store.save(change);
    applySaved(change);
  }

  function save(record: PlanRecord, event: JournalEntry['event'], message: string): Answer {
    const { id, goal } = record.plan;
    const entry: JournalEntry = { at: clock.now(), plan: id, volume: volumeOf(goal), event, message };
    store.save({ plans: [record], journal: [entry] });
    applySaved({ plans: [record] });
    return { kind: 'accepted', record };
  }

  function snapshot(): Snapshot {
    const [now, latest, writes] = [clock.now(), activation.latest(), store.writes()];
    const isYoung = last !== null && now >= last.snapshot.now && now - last.snapshot.now <= snapshotMs;
    if (last === null || !isYoung || last.latest !== latest || last.writes !== writes) {
      last = { latest, writes, snapshot: takeSnapshot(latest, now) };
    }
    return last.snapshot;
  }

  function takeSnapshot(latest: Reconciliation | null, now: number): Snapshot {
    const state = live.view();
    return {
      state,
      cluster: viewCluster(state, now),
      findings: edges.findings.list(latest?.findings ?? []),
      decisions: latest?.decisions ?? [],
      now,
    };
  }

  const muting: Muting = edges.findings;
  const requests: RequestEdges = { live, clock, commit };
  return {
    ...createDeclaring(requests),
    ...createMaintenanceRequests(requests),
    ...createShareRequests(requests),
    membership: edges.membership,
    changes: createChangeFeed(clock, () => topicParts(snapshot(), store.writes())),
    muting,
    notifications: edges.notifications,
    snapshot,
    /** Why this coordinator is not ready yet, one sentence each; empty if it is. */
    unreadiness(): string[] {
      const missing: string[] = [];
      if (!edges.isConnected()) missing.push('the bus is not connected');
      if (activation.latest() === null) missing.push('nothing has been decided yet');
      return missing;
    },
    /** The caller has validated the policy. */
    setPolicy(volume: VolumeName, policy: Policy, who: string): void {
      const entry = entryOfPolicy(live.view(), { volume, policy }, who, clock.now());
      store.save({ policies: [{ volume, policy }], journal: [entry] });
      applySaved({ policies: [{ volume, policy }] });
    },
    /** Sets the default policy and the freeze, which the caller has validated. Returns the resulting settings. */
    setCluster(request: ClusterRequest, who: string): ClusterIntent {
      const now = clock.now();
      const before = live.view().intent;
      const changedAt = request.isFrozen === before.isFrozen ? before.changedAt : now;
      const { maintenance } = before;
      const intent = {
        ...request,
        freezeReason: request.isFrozen ? request.freezeReason : null,
        changedAt,
        ...(maintenance === undefined ? {} : { maintenance }),
      };
      const message = `${describeChange(before, intent)} by ${who}`;
      commit({ intent, journal: [{ at: now, plan: null, event: 'cluster-set', message }] });
      return intent;
    },
    /** Approves a proposed plan if `hash` matches, so the plan that runs is the one that was previewed. */
    approve(plan: PlanId, hash: string, who: string): Answer {
      const change = approvePlan(live.view(), { id: plan, hash, who }, clock.now());
      return answer(change, 'approved', `approved by ${who}`);
    },
    /** Cancels a proposed plan, or a running one unless a change is half done. */
    cancel(plan: PlanId, who: string): Answer {
      const change = cancelPlan(live.view(), plan, who, clock.now());
      return change.ok && change.record.status === 'stopping'
        ? save(change.record, 'plan-stopping', describeStop(change.record))
        : answer(change, 'plan-ended', `cancelled by ${who}`);
    },
    /** The current order ends, and no further ones are given. */
    pause: (plan: PlanId, who: string): Answer =>
      answer(pausePlan(live.view(), plan, who), 'plan-paused', `paused by ${who}`),
    resume: (plan: PlanId, who: string): Answer =>
      answer(resumePlan(live.view(), plan), 'plan-resumed', `resumed by ${who}`),
    /** Changes nothing. Throws MortarError('not-found') for an unknown volume, brick or server. */
    preview(request: PlanRequest): Preview {
      const found = previewRequest(live.view(), request, clock.now());
      if ('notFound' in found) throw new MortarError('not-found', found.notFound);
      return found;
    },
    /** Stores the plan of a current preview for approval. Without a plan it is refused with the reasons of the decision. */
    propose({ decision, plan }: Preview, who: string): Answer {
      if (plan === null || decision.kind !== 'proposed') {
        return { kind: 'refused', code: 'conflict', reasons: [decision.sentence, ...decision.reasons] };
      }
      const known = live.view().plans.get(plan.id);
      // A plan that only the policy had proposed is from now on kept as the operator's request.
      if (known?.askedBy == null && known?.status === 'proposed') {
        return save({ ...known, askedBy: who }, 'plan-written', `requested by ${who}`);
      }
      if (known !== undefined) return { kind: 'accepted', record: known };
      const tooMany = whyTooManyProposals(live.view(), plan);
      if (tooMany !== null) return { kind: 'refused', code: 'conflict', reasons: [tooMany] };
      return save(proposePlan(plan, who), 'plan-written', `requested by ${who}. ${plan.reasons.join('; ')}`);
    },
    /** Offline servers receive the new key with their next order. */
    replaceSigningKey(who: string): void {
      const message = `the key that orders are signed with was replaced by ${who}`;
      edges.replaceKeys({ at: clock.now(), plan: null, event: 'key-replaced', message });
    },
    async backUp(who: string): Promise<Backup> {
      const now = clock.now();
      const message = `a backup was begun by ${who}`;
      store.save({ journal: [{ at: now, plan: null, event: 'backed-up', message }] });
      return store.backUp(now);
    },
    backups: store.backups,
    moveTo: edges.moving.moveTo,
    usage: store.usage,
    sparseUsage: store.sparseUsage,
    journal: store.journal,
  };

  function answer(change: PlanChange, event: JournalEntry['event'], message: string): Answer {
    if (!change.ok) return { kind: 'refused', code: change.code, reasons: [change.sentence] };
    return save(change.record, event, message);
  }
}

function describeChange(before: ClusterIntent, after: ClusterIntent): string {
  if (before.isFrozen !== after.isFrozen)
    return after.isFrozen ? 'the cluster was frozen' : 'the cluster was thawed';
  return 'the cluster’s default policy was set';
}
