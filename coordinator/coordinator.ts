// Wires the coordinator. Incoming messages update the state in memory and request an activation; its results are saved first, then sent.
// Creating a coordinator reads the store, and a single one takes a new epoch; only `start` listens and decides. In a group, it observes until it
// takes over.
import { isUnsaved } from '../shared/lib/errors.ts';
import type { Report } from '../shared/model/report/report.ts';
import type { SignedBundle } from '../shared/protocol/messages.ts';
import type { Bus } from '../shared/runtime/bus.ts';
import type { Clock } from '../shared/runtime/clock.ts';
import type { DroppedMessages } from '../shared/runtime/dropped-messages.ts';
import type { Log } from '../shared/runtime/log.ts';
import type { ReleaseStack } from '../shared/runtime/release-stack.ts';
import { concludedIn } from './core/notifications/conclusions.ts';
import { isFresh } from './core/view/server-online.ts';
import { createDisks, type DiskSetup } from './disks/create-disks.ts';
import { createReportAsker } from './link/ask-for-reports.ts';
import { createSenders } from './link/create-senders.ts';
import { receiveFromServers } from './link/receive.ts';
import { createPulseSender } from './link/send-pulse.ts';
import { createActivation } from './loop/activate.ts';
import { createPortAsker } from './loop/ask-for-ports.ts';
import { createCoordination } from './loop/create-coordination.ts';
import { createDailyBackup } from './loop/daily-backup.ts';
import { createFindingTracker } from './loop/finding-tracker.ts';
import { watchFollower } from './loop/follower-warning.ts';
import { createGroupNotifier } from './loop/group-notifier.ts';
import { createInterning } from './loop/intern-reports.ts';
import type { Leadership } from './loop/leadership.ts';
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
import { createTerm } from './loop/term.ts';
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
  /** Missing for a single coordinator. */
  leadership?: Leadership | undefined;
  /** Called once if an activation fails. No further decisions are made, and the process should exit. */
  onFailure: (error: unknown) => void;
  /** Called after each activation with its duration in ms. */
  onActivated: (tookMs: number) => void;
}

/** Creates a coordinator. The API uses `coordination`; `start` begins to listen and to decide. */
export function createCoordinator(edges: CoordinatorEdges) {
  const { bus, clock, store, dropped, leadership } = edges;
  const isLeading = leadership?.isLeading ?? (() => true);
  const term = createTerm(clock);
  const reports = store.loadReports(createInterning());
  const history = createSampleHistory({ store, clock, drop: dropped.drop });
  let [intents, loadedAt] = [store.load(), store.writes()];
  const findings = createFindingTracker({ store, clock, mutes: intents.mutes });
  const isConcluded = () => activation.latest() !== null && term.isSettled();
  const look = () => (isConcluded() && isLeading() ? coordination.current() : null);
  const notifying = { ...edges, look: () => (isConcluded() ? concludedIn(coordination.current()) : null) };
  const groupNotifier = leadership && createGroupNotifier(notifying);
  const notifier = groupNotifier ?? createNotifier(notifying);
  const hosts = () => store.group.coordinators().map(({ host }) => host);
  const monitor = createSelfMonitor({
    ...edges,
    standby: leadership && { group: leadership.group, hosts, lostAt: term.lostAt },
    leftOut: () => [...intents.leftOut, ...notifier.unread()],
    tokens: () => store.tokens.all(),
    unconfirmed: (): readonly string[] => membership.unconfirmed(),
    onChange: () => activation.activate(),
  });
  const disks = createDisks({
    setup: edges.disks ?? null,
    clock,
    known: (name) => live.view().providedDisks?.get(name),
    all: () => live.view().providedDisks?.values() ?? [],
    save(disk) {
      store.save({ providedDisks: [disk] });
      live.apply({ providedDisks: [disk] });
    },
    onChange: () => activation.activate(),
    confirmLead: leadership && store.sharedLog.confirmLead,
    answer: (outcome) => orEnd(handlers.outcome)(outcome),
  });
  const takeEpoch = () =>
    store.takeEpoch(highestEpoch(reports) + 1, leadership && term.entry(leadership.group()));
  let epoch = isLeading() ? orNull(takeEpoch) : null;
  const live = createLiveState({
    ...intents,
    // On a full disk no epoch can be taken yet, so no orders are sent.
    epoch: epoch ?? (leadership ? store.lastEpoch() : highestEpoch(reports)),
    reports,
    steadySince: term.steadySince,
    histories: () => history.histories(),
    dropped: () => dropped.lately().map(({ droppedAt: _, ...rest }) => rest),
    notified: notifier.targets,
    own: monitor.condition,
    supply: disks.supply,
  });
  const senders = createSenders({ ...edges, drop: dropped.drop, isLeading });
  const askForPorts = createPortAsker(bus, clock);
  const pacer = createPacer(bus, clock, () => coordination.current());
  const activation = createActivation({
    ...edges,
    onActivated(tookMs) {
      edges.onActivated(tookMs);
      if (isLeading()) for (const follow of [askForPorts, pacer.follow]) follow(live.view());
    },
    live,
    send: (orders) => senders.sendOrders(disks.take(orders)),
    mayAct() {
      if (!isLeading()) reload();
      return isLeading();
    },
    takeCharge() {
      if (epoch !== null) return;
      epoch = takeEpoch();
      live.setEpoch(epoch);
    },
    follow: findings.follow,
    endMutes: findings.endMutes,
    push(bundles) {
      senders.pushBundles(bundles);
      const isDeclarationLost = intents.leftOut.some(({ kind }) => kind === 'declaration');
      // Declared clients keep their access to the bus, so an unreadable declaration must not count as an empty one.
      if (!isDeclarationLost || live.view().declaration !== null) membership.followPlans(live.view());
    },
  });
  const membership = createMembership({
    ...edges,
    orderKey: senders.orderKey,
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
    dismiss(member, hasStopped): SignedBundle | null {
      const dismissal = coordination.dismiss(member, hasStopped);
      return dismissal && senders.sign(dismissal);
    },
  });
  const moving = createMoving({ ...edges, live, ask: () => asker.ask() });
  const coordination = createCoordination({
    moving,
    live,
    store,
    clock,
    activation,
    membership,
    findings,
    notifications: notifier,
    renewReports: async () => (isLeading() ? pacer.renewReports() : undefined),
    renewClients: async () => (isLeading() ? pacer.renewClients() : undefined),
    isConnected: () => bus.isConnected(),
    inquire: senders.inquire,
    replaceKeys: (entry) => senders.replaceKeys(entry, live.view().servers.keys()),
  });
  const reportSaver = createReportSaver({ live, store, clock });
  const asker = createReportAsker({ bus, clock, epoch: () => live.view().epoch, place: moving.place });
  const pulse = createPulseSender({ ...edges, isLeading });

  const handlers = createMessageHandlers({
    live,
    store,
    clock,
    activate: () => activation.activate(),
    hurry: () => activation.hurry(),
    markUnsaved: reportSaver.markUnsaved,
    drop: dropped.drop,
    noteUnknownServer: asker.noteUnknownServer,
    answerView: senders.mesh.answer,
    isLeading,
    isRevoked: leadership && membership.isRevoked,
    noteReport: (report) => [pulse, senders].forEach((part) => void part.noteReport(report)),
    settleDisk: disks.settle,
  });

  const jobs = createPeriodicJobs({
    ...edges,
    ...senders,
    ...term,
    live,
    look,
    declare: coordination.declare,
    reportSaver,
    findings,
    history,
  });

  /** Renews every copy in memory after the store has applied changes of another coordinator. */
  function reload(): void {
    if (loadedAt === store.writes()) return;
    [intents, loadedAt] = [store.load(), store.writes()];
    live.load({ ...intents, epoch: store.lastEpoch() });
    findings.loadMutes(intents.mutes);
    for (const part of [membership, senders, notifier]) part.reload();
  }

  function takeOver(stack: ReleaseStack): void {
    reload();
    term.begin();
    live.takeOver();
    disks.inherit(store.lastEpoch());
    disks.start(stack);
    groupNotifier?.lead(stack);
    greetBus();
    activation.hurry();
  }

  function greetBus(): void {
    asker.ask();
    if (isLeading()) void membership.tellBus();
  }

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
    noteOtherGroup: monitor.noteOtherGroup,
    async start(stack: ReleaseStack): Promise<void> {
      // First, so the lease is given up last.
      leadership?.start(stack, {
        onLead: () => takeOver(stack),
        warning: watchFollower(edges, () => activation.latest()?.findings ?? [], stack),
        onChange() {
          term.noteGroup(leadership.group());
          activation.activate();
        },
      });
      stack.defer('the loop', () => activation.stop());
      const end = receiveFromServers(bus, dropped.drop, {
        report: orEnd(handlers.report),
        outcome: orEnd(handlers.outcome),
        beat: orEnd(handlers.beat),
        view: orEnd(handlers.view),
        hail: (hail) => senders.answerHail(hail, live.view().servers.get(hail.server)?.reportAt),
      });
      stack.defer('the bus’s messages', end);
      stack.defer('the report cache', () => {
        reportSaver.saveRest();
        findings.save();
      });
      for (const job of jobs) job.start();
      stack.defer('the periodic jobs', () => Promise.all(jobs.map((job) => job.stop())));
      notifier.start(stack);
      if (leadership === undefined) disks.start(stack);
      monitor.start(stack);
      pulse.start(stack);
      const backingUp = createDailyBackup(edges);
      backingUp.start();
      stack.defer('the daily backup', () => backingUp.stop());
      bus.onStatus((isConnected) => {
        if (isConnected) greetBus();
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
    if (!isUnsaved(error)) throw error;
    return null;
  }
}

function highestEpoch(reports: readonly { report: Report }[]): number {
  return reports.reduce((highest, { report }) => Math.max(highest, report.epoch ?? 0), 0);
}
