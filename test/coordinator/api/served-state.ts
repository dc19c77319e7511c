// The API over the real loop and a store in memory, on a State that a test describes; time stands still unless moved. So
// what an answer says is what the whole coordinator would say of that cluster.
import type { AddressInfo } from 'node:net';
import { type ApiOptions, buildApi } from '../../../coordinator/api/build-api.ts';
import { type Recognise, recogniseLocal } from '../../../coordinator/api/callers.ts';
import type { Api } from '../../../coordinator/api/typed-instance.ts';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { createActivation } from '../../../coordinator/loop/activate.ts';
import { createCoordination } from '../../../coordinator/loop/create-coordination.ts';
import { createFindingTracker } from '../../../coordinator/loop/finding-tracker.ts';
import { createLiveState } from '../../../coordinator/loop/live-state.ts';
import { createMembership } from '../../../coordinator/loop/membership.ts';
import { createNotifier, type Notifier } from '../../../coordinator/loop/notifier.ts';
import type { GroupRequests } from '../../../coordinator/standby/group-requests.ts';
import { openStore, type Store } from '../../../coordinator/store/open-store.ts';
import type { PlanId } from '../../../shared/model/names.ts';
import type { Order } from '../../../shared/model/plan/order.ts';
import type { Beat } from '../../../shared/model/report/report.ts';
import { noShares } from '../../../shared/model/share/share-intents.ts';
import { formatJoinToken } from '../../../shared/protocol/joining.ts';
import { openAuthority } from '../../support/bus/open-authority.ts';
import { morning } from '../../support/clusters/cluster-builder.ts';
import { viewMessage } from '../../support/reports/mesh-views.ts';
import { type LogRecord, recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock, type ManualClock } from '../../support/runtime/manual-clock.ts';

const standby = {
  ...{ name: 'gluster2', host: '10.0.0.12', fingerprint: '7be04c1d92af' },
  ...{ joinPort: 7481, natsPort: 7482, peerPort: 7484, routePort: 7485, etcdPort: 7486 },
};
/** The real ones restart processes; standby/members/open-group.test.ts runs them. */
const groupRequests: GroupRequests = {
  list: () => [],
  createToken: async (ttlMs) => ({
    text: formatJoinToken(openAuthority.door, 'd'.repeat(22)),
    expiresAt: morning + ttlMs,
    opensApi: true,
  }),
  join: async () => ({ self: { ...standby, status: 'joining' }, adopted: ['[notify]'], problems: [] }),
  remove: async (name) => ({ ...standby, name, status: 'leaving' }),
};

export interface ServedState {
  readonly api: Api;
  /** For another way in to the same state. */
  readonly apiOptions: ApiOptions;
  readonly store: Store;
  /** Orders that the loop would have sent. */
  readonly orders: Order[];
  readonly log: LogRecord[];
  readonly clock: ManualClock;
  /** There are no notification targets unless a test sets them. */
  readonly notifying: Notifier;
  /** Beats that come in now. */
  hear(beats: readonly Beat[]): void;
  /** Lets the loop take notice of what was changed. */
  settle(): Promise<void>;
  setConnected(isConnected: boolean): void;
}

/**
 * The API over `state`, in which every server was heard as long ago as it says, counted from `morning`. `directory` is
 * where its store lies; in memory when not given. Every caller is an admin, unless `recognise` says otherwise.
 */
export async function serveState(
  state: State,
  options: {
    isActive?: boolean;
    directory?: string;
    recognise?: (store: Store, now: () => number) => Recognise;
  } = {},
): Promise<ServedState> {
  const { log, records } = recordLog();
  const clock = createManualClock(morning);
  const store = openStore({ directory: options.directory ?? ':memory:', log });
  const plans = new Map(state.plans);
  store.save({ plans: [...plans.values()], orders: [], policies: [], journal: [] });
  const live = createLiveState({
    ...state,
    plans,
    sharing: { shares: [...state.shares], changes: state.shareChanges ?? noShares.changes },
    outbox: [...state.orders.values()],
    steadySince: () => state.steadySince,
    reports: [],
    histories: () => state.histories,
    dropped: () => state.dropped,
    notified: () => state.notified,
    own: () => state.own,
    supply: () => state.diskSupply,
  });
  for (const server of state.servers.values()) {
    live.takeReport(server.report, server.reportAt);
    if (server.beat !== null && server.beatAt !== null) live.takeBeat(server.beat, server.beatAt);
  }

  for (const chore of state.chores?.values() ?? []) live.takeChore(chore);
  for (const view of state.views.values()) live.takeView(viewMessage(view, morning), morning);

  const orders: Order[] = [];
  let isConnected = true;
  const findings = createFindingTracker({ store, clock, mutes: [] });
  const activation = createActivation({
    live,
    store,
    clock,
    log,
    takeCharge() {},
    send(toSend) {
      for (const order of toSend) if (!orders.some(({ id }) => id === order.id)) orders.push(order);
    },
    push() {},
    follow: findings.follow,
    endMutes: findings.endMutes,
    onActivated() {},
    onFailure(error) {
      throw error;
    },
  });
  const membership = createMembership({
    ...{ store, clock, log, authority: openAuthority, orderKey: () => 'the key' },
    isKnown: (server) => live.view().servers.has(server),
    isHeard: () => false,
    forget: (server) => live.forget(server, clock.now()),
    forgetClones: (server) => live.forgetClones(server),
    dismiss: () => null,
  });
  const notifying = createNotifier({ store, clock, log, look: () => null });
  const coordination = createCoordination({
    ...{
      live,
      store,
      clock,
      activation,
      membership,
      findings,
      notifications: notifying,
      isConnected: () => isConnected,
      moving: { moveTo: async (host) => ({ isHere: openAuthority.isHere(host), untold: [] }) },
      replaceKeys() {},
      inquire() {},
      async renewReports() {},
      async renewClients() {},
    },
  });
  const port = { url: 'http://127.0.0.1:7480', fingerprint: null };
  const access = { tokens: store.tokens, audit: store.audit, now: clock.now, port, groupRequests };
  const recognise = options.recognise?.(store, clock.now) ?? recogniseLocal;
  const apiOptions: ApiOptions = { coordination, log, access, recognise, exposeProcess: async () => '' };
  const served: ServedState = {
    api: buildApi(apiOptions),
    apiOptions,
    store,
    clock,
    notifying,
    orders,
    log: records,
    hear(beats) {
      for (const beat of beats) live.takeBeat(beat, clock.now());
    },
    async settle() {
      activation.activate();
      await clock.advance(50);
    },
    setConnected(value) {
      isConnected = value;
    },
  };
  if (options.isActive !== false) await served.settle();
  return served;
}

/** The same, listening on a port of this machine. */
export async function serveOnPort(state: State): Promise<{ served: ServedState; url: string }> {
  const served = await serveState(state);
  await served.api.listen({ host: '127.0.0.1', port: 0 });
  return { served, url: `http://127.0.0.1:${(served.api.server.address() as AddressInfo).port}` };
}

/** What an API that changed nothing has in its store. */
export function stored(store: Store): { policies: unknown; plans: PlanId[]; statuses: string[] } {
  const { policies, plans } = store.load();
  return {
    policies: [...policies],
    plans: [...plans.keys()],
    statuses: [...plans.values()].map((record) => record.status),
  };
}
