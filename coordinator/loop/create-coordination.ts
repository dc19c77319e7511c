// Implements the loop's interface for the API. Every change is one step: it is decided by the core on the newest state, saved durably,
// applied in memory, and only then acknowledged. The following activation does the rest.

import type { Clock } from '../../shared/runtime/clock.ts';
import type { ClusterVolume } from '../core/cluster/cluster.ts';
import type { Reconciliation } from '../core/cluster/state.ts';
import { viewCluster } from '../core/view/view-cluster.ts';
import type { Backup } from '../store/backups.ts';
import type { Store } from '../store/open-store.ts';
import type { JournalEntry } from '../store/store.ts';
import type { Activation } from './activate.ts';
import { createChangeFeed } from './change-feed.ts';
import type { Current } from './current.ts';
import { createDeclaring } from './declare-cluster.ts';
import type { FindingTracker } from './finding-tracker.ts';
import type { LiveChange, LiveState } from './live-state.ts';
import { createMaintenanceRequests } from './maintenance-requests.ts';
import type { Membership } from './membership.ts';
import type { Moving } from './move-coordinator.ts';
import type { Notifier } from './notifier.ts';
import { createPlanRequests } from './plan-requests.ts';
import { createPolicyRequests } from './policy-requests.ts';
import { type Inquire, refreshUsage } from './refresh-usage.ts';
import type { RequestEdges } from './request-edges.ts';
import { createRetiredRequests } from './retired-requests.ts';
import { createScrubRequests } from './scrub-requests.ts';
import { createShareRequests } from './share-requests.ts';
import { topicParts } from './topic-parts.ts';

/** Building the view of a large cluster takes some ms. Queries within this time share a view unless something has changed. */
const currentMs = 250;

type Muting = Pick<FindingTracker, 'mutes' | 'mute' | 'unmute'>;

/** In all requests, `who` is the person or address that made it. */
export function createCoordination(edges: {
  live: LiveState;
  store: Store;
  clock: Clock;
  activation: Activation;
  membership: Membership;
  findings: Muting & Pick<FindingTracker, 'advise' | 'list'>;
  notifications: Pick<Notifier, 'targets' | 'own' | 'setOwn' | 'test'>;
  moving: Pick<Moving, 'moveTo'>;
  isConnected: () => boolean;
  inquire: Inquire;
  /** Wakes quiet agents. Await it before a request that is answered by gates. */
  renewReports: () => Promise<void>;
  /** The same before a request that can cut off clients. */
  renewClients: () => Promise<void>;
  /** Switches to the next signing key, and writes `entry` to the journal. */
  replaceKeys: (entry: JournalEntry) => void;
}) {
  const { live, store, clock, activation } = edges;
  let last: { latest: Reconciliation | null; writes: number; current: Current } | null = null;

  function commit(change: LiveChange): void {
    store.save(change);
    live.apply(change);
    activation.activate();
  }

  function current(): Current {
    const [now, latest, writes] = [clock.now(), activation.latest(), store.writes()];
    const isYoung = last !== null && now >= last.current.now && now - last.current.now <= currentMs;
    if (last === null || !isYoung || last.latest !== latest || last.writes !== writes) {
      last = { latest, writes, current: takeCurrent(latest, now) };
    }
    return last.current;
  }

  function takeCurrent(latest: Reconciliation | null, now: number): Current {
    const state = live.view();
    const cluster = viewCluster(state, now);
    return {
      state,
      cluster,
      findings: edges.findings.list(edges.findings.advise(latest?.findings ?? [], state, cluster)),
      decisions: latest?.decisions ?? [],
      now,
    };
  }

  const muting: Muting = edges.findings;
  const requests = { live, clock, commit } satisfies RequestEdges;
  return {
    ...createDeclaring(requests),
    ...createMaintenanceRequests(requests),
    ...createPlanRequests(requests),
    ...createPolicyRequests(requests),
    ...createRetiredRequests(requests),
    ...createScrubRequests(requests),
    ...createShareRequests(requests),
    membership: edges.membership,
    changes: createChangeFeed(clock, () => topicParts(current(), store.writes())),
    muting,
    notifications: edges.notifications,
    current,
    renewReports: edges.renewReports,
    renewClients: edges.renewClients,
    refreshUsage(whole: ClusterVolume) {
      const askedAt = Math.round(clock.now());
      return { askedAt, bricks: refreshUsage(whole, askedAt, edges.inquire) };
    },
    /** Why this coordinator is not ready yet, one sentence each; empty if it is. */
    unreadiness(): string[] {
      const missing: string[] = [];
      if (!edges.isConnected()) missing.push('the bus is not connected');
      if (activation.latest() === null) missing.push('nothing has been decided yet');
      if (live.view().servers.size === 0 && store.group.hasLeft())
        missing.push('this coordinator was removed from its group, and no server has joined it since');
      return missing;
    },
    /** Offline servers receive the new key when they return. */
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
    storedPlan: store.storedPlan,
    journal: store.journal,
  };
}
