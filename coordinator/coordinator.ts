// Wires the coordinator. Incoming messages update the state in memory and request an activation; its results are saved first, then sent.
// Creating a coordinator reads the store and takes a new epoch; only `start` listens and decides.
import { errorCodeOf } from '../shared/lib/errors.ts';
import type { Bundle } from '../shared/model/configuration/bundle.ts';
import type { Order } from '../shared/model/plan/order.ts';
import type { Report } from '../shared/model/report/report.ts';
import { encodeMessage } from '../shared/protocol/messages.ts';
import {
  generateSigningKeys,
  nextSigningKeys,
  signAsCoordinator,
  signNotice,
} from '../shared/protocol/signing.ts';
import { subjects } from '../shared/protocol/subjects.ts';
import type { Bus } from '../shared/runtime/bus.ts';
import type { Clock } from '../shared/runtime/clock.ts';
import type { DroppedMessages } from '../shared/runtime/dropped-messages.ts';
import type { Log } from '../shared/runtime/log.ts';
import type { ReleaseStack } from '../shared/runtime/release-stack.ts';
import { concludedIn } from './core/notifications/new-notifications.ts';
import { isFresh } from './core/view/server-online.ts';
import { createDisks, type DiskSetup } from './disks/create-disks.ts';
import { createReportAsker } from './link/ask-for-reports.ts';
import { createBundlePusher } from './link/push-bundles.ts';
import { receiveFromServers } from './link/receive.ts';
import { createInquirySender } from './link/send-inquiries.ts';
import { createOrderSender } from './link/send-orders.ts';
import { createRosterSender } from './link/send-roster.ts';
import { createActivation } from './loop/activate.ts';
import { createCoordination } from './loop/create-coordination.ts';
import { createDailyBackup } from './loop/daily-backup.ts';
import { createFindingTracker } from './loop/finding-tracker.ts';
import { createInterning } from './loop/intern-reports.ts';
import { createLiveState } from './loop/live-state.ts';
import { type Authority, createMembership } from './loop/membership.ts';
import { createMessageHandlers } from './loop/message-handlers.ts';
import { createMoving } from './loop/move-coordinator.ts';
import { createNotifier } from './loop/notifier.ts';
import { createPacer } from './loop/pace-agents.ts';
import { createPeriodicJobs } from './loop/periodic-jobs.ts';
import { createReportSaver } from './loop/report-saver.ts';
import { createSampleHistory } from './loop/sample-history.ts';
import { createSelfMonitor } from './loop/self-monitor.ts';
import { watchClock } from './loop/watch-clock.ts';
import type { Store } from './store/open-store.ts';

export interface CoordinatorEdges {
  bus: Bus;
  clock: Clock;
  log: Log;
  store: Store;
  /** Messages that this process dropped, including those dropped by its bus. */
  dropped: DroppedMessages;
  /** The disk provider; missing if Mortar creates no disks. */
  disks?: DiskSetup | undefined;
  /** Admits members to the bus and keeps others off. */
  authority: Authority;
  /** Called once if an activation fails. No further decisions are made, and the process should exit. */
  onFailure: (error: unknown) => void;
  /** Called after each activation with its duration in ms. */
  onActivated: (tookMs: number) => void;
}

/** Creates a coordinator. The API uses `coordination`; `start` begins to listen and to decide. */
export function createCoordinator(edges: CoordinatorEdges) {
  const { bus, clock, log, store, dropped } = edges;
  const reports = store.loadReports(createInterning());
  const history = createSampleHistory({ store, clock, drop: dropped.drop });
  const intents = store.load();
  const isDeclarationLost = intents.leftOut.some(({ kind }) => kind === 'declaration');
  const findings = createFindingTracker({ store, clock, mutes: intents.mutes });
  const look = () => (activation.latest() === null ? null : coordination.snapshot());
  const conclude = () => (activation.latest() === null ? null : concludedIn(coordination.snapshot()));
  const notifier = createNotifier({ store, clock, log, look: conclude });
  const monitor = createSelfMonitor({
    bus,
    store,
    clock,
    log,
    leftOut: () => [...intents.leftOut, ...notifier.unread()],
    onChange: () => activation.activate(),
  });
  const disks = createDisks({
    setup: edges.disks ?? null,
    clock,
    known: (name) => live.view().providedDisks?.get(name),
    save(disk) {
      store.save({ providedDisks: [disk] });
      live.apply({ providedDisks: [disk] });
    },
    onChange: () => activation.activate(),
    answer: (outcome) => orEnd(handlers.outcome)(outcome),
  });
  const takeEpoch = () => store.takeEpoch(highestEpoch(reports) + 1);
  let epoch = orNull(takeEpoch);
  const live = createLiveState({
    ...intents,
    // On a full disk no epoch can be taken yet, so no orders are sent.
    epoch: epoch ?? highestEpoch(reports),
    reports,
    steadySince: watchClock(clock),
    histories: () => history.histories(),
    dropped: () => dropped.lately().map(({ droppedAt: _, ...rest }) => rest),
    notified: notifier.targets,
    own: monitor.condition,
    supply: disks.supply,
  });
  let keys = store.signingKeys(generateSigningKeys);
  const sign = (body: Order | Bundle) => signAsCoordinator(body, keys);
  const send = createOrderSender({ bus, clock, drop: dropped.drop, sign });
  const mesh = createRosterSender({ bus, clock, drop: dropped.drop });
  const push = createBundlePusher({ bus, clock, drop: dropped.drop, sign });
  const pacer = createPacer(bus, clock, () => coordination.snapshot());
  const activation = createActivation({
    ...edges,
    onActivated(tookMs) {
      edges.onActivated(tookMs);
      pacer.follow(live.view());
    },
    live,
    send: (orders) => send(disks.take(orders)),
    takeCharge() {
      if (epoch !== null) return;
      epoch = takeEpoch();
      live.setEpoch(epoch);
    },
    follow: findings.follow,
    push(bundles) {
      push(bundles);
      // Declared clients keep their access to the bus, so an unreadable declaration must not count as an empty one.
      if (!isDeclarationLost || live.view().declaration !== null) membership.followPlans(live.view());
    },
  });
  const membership = createMembership({
    store,
    clock,
    log,
    authority: edges.authority,
    orderKey: () => keys.publicPem,
    isKnown: (server) => live.view().servers.has(server),
    isHeard(server) {
      const known = live.view().servers.get(server);
      return known !== undefined && isFresh(known, clock.now());
    },
    forget(server) {
      if (!live.view().servers.has(server)) return;
      live.forget(server, clock.now());
      store.dropReport(server);
      activation.activate();
    },
    forgetClones(server) {
      live.forgetClones(server);
      activation.activate();
    },
  });
  const moving = createMoving({
    authority: edges.authority,
    live,
    store,
    clock,
    ask: () => asker.ask(),
  });
  const coordination = createCoordination({
    moving,
    live,
    store,
    clock,
    activation,
    membership,
    findings,
    notifications: notifier,
    renewReports: pacer.renewReports,
    isConnected: () => bus.isConnected(),
    replaceKeys(entry) {
      const next = nextSigningKeys(keys);
      store.replaceSigningKeys(next, entry);
      keys = next;
      // A server that misses this notice learns the new key with the next order. Until then it still accepts the old key, even a stolen
      // one.
      const notice = encodeMessage('bundle', signNotice(next));
      for (const server of live.view().servers.keys()) bus.publish(subjects.bundle(server), notice);
    },
  });
  const reportSaver = createReportSaver({ live, store, clock });
  const asker = createReportAsker({ bus, clock, epoch: () => live.view().epoch, place: moving.place });

  const handlers = createMessageHandlers({
    live,
    store,
    clock,
    activate: () => activation.activate(),
    hurry: () => activation.hurry(),
    markUnsaved: reportSaver.markUnsaved,
    drop: dropped.drop,
    noteUnknownServer: asker.noteUnknownServer,
    answerView: mesh.answer,
    settleDisk: disks.settle,
  });

  const inquire = createInquirySender(bus);
  const jobs = createPeriodicJobs({
    live,
    store,
    clock,
    log,
    look,
    reportSaver,
    findings,
    history,
    mesh,
    inquire,
  });

  /** A message that cannot be saved now is treated as not received: agents send it again. */
  function orEnd<T>(handle: (message: T) => void): (message: T) => void {
    return (message) => {
      try {
        orNull(() => handle(message));
      } catch (error) {
        edges.onFailure(error);
      }
    };
  }

  return {
    coordination,
    setTargets: notifier.setTargets,
    /** Sets the operator's certificate for the API, whose expiry is a finding. */
    setCertificate: monitor.setCertificate,
    async start(stack: ReleaseStack): Promise<void> {
      stack.defer('the loop', () => activation.stop());
      const end = receiveFromServers(bus, dropped.drop, {
        report: orEnd(handlers.report),
        outcome: orEnd(handlers.outcome),
        beat: orEnd(handlers.beat),
        view: orEnd(handlers.view),
        hail(hail) {
          const reportAt = live.view().servers.get(hail.server)?.reportAt;
          const reportAgeMs = reportAt === undefined ? null : Math.max(0, Math.round(clock.now() - reportAt));
          bus.publish(subjects.hailed(hail.server), encodeMessage('hailed', { ...hail, reportAgeMs }));
        },
      });
      stack.defer('the bus’s messages', end);
      stack.defer('the report cache', () => {
        reportSaver.saveRest();
        findings.save();
      });
      for (const job of jobs) job.start();
      stack.defer('the periodic jobs', () => Promise.all(jobs.map((job) => job.stop())));
      notifier.start(stack);
      disks.start(stack);
      monitor.start(stack);
      const backingUp = createDailyBackup(edges);
      backingUp.start();
      stack.defer('the daily backup', () => backingUp.stop());
      bus.onStatus((isConnected) => {
        if (!isConnected) return;
        asker.ask();
        void membership.tellBus();
      });
      asker.ask();
      activation.activate();
    },
  };
}

/** Returns the result of `write`, or null while nothing can be saved. */
function orNull<T>(write: () => T): T | null {
  try {
    return write();
  } catch (error) {
    if (errorCodeOf(error) !== 'store-unavailable') throw error;
    return null;
  }
}

function highestEpoch(reports: readonly { report: Report }[]): number {
  return reports.reduce((highest, { report }) => Math.max(highest, report.epoch ?? 0), 0);
}
