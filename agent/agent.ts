// Wires the parts of the agent together. It sends a beat every second and looks for signs of changes. A report goes out every 30 s and on
// every change. The mesh runs independently. The agent keeps working while the bus, the privileged process or glusterd is unavailable.
import { AssertionError } from '../shared/lib/assert.ts';
import { version } from '../shared/lib/version.ts';
import type { ConfigurationState, FirewallState } from '../shared/model/configuration/configuration-state.ts';
import type { PortInquiry } from '../shared/model/mesh/port-check.ts';
import type { Report, SectionName, SectionValue } from '../shared/model/report/report.ts';
import { hasFailed, type Section, seen } from '../shared/model/report/section.ts';
import { usesIpv6 } from '../shared/model/volume/ipv6.ts';
import { encodeMessage } from '../shared/protocol/messages.ts';
import { subjects } from '../shared/protocol/subjects.ts';
import type { Bus } from '../shared/runtime/bus.ts';
import type { DroppedMessages } from '../shared/runtime/dropped-messages.ts';
import type { Log } from '../shared/runtime/log.ts';
import { createPeriodic } from '../shared/runtime/periodic.ts';
import { createBeats } from './link/beat.ts';
import { takeBundles } from './link/bundles.ts';
import { createRulesConfirmer } from './link/confirm-rules.ts';
import type { Following } from './link/follow-coordinator.ts';
import { takeOrders } from './link/orders.ts';
import { createOrigins } from './link/origin.ts';
import { createReportSchedule } from './link/report-schedule.ts';
import { writeReport } from './link/report-writer.ts';
import { steadyContent } from './link/steady-content.ts';
import { subscribeTo } from './link/subscribe.ts';
import { createPortChecker } from './mesh/check-ports.ts';
import type { TcpListen } from './mesh/hold-ports.ts';
import { type RunningMesh, runMesh } from './mesh/run-mesh.ts';
import { createTcpProbe, type TcpConnect } from './mesh/tcp-probe.ts';
import { sectionNames } from './observe/observation.ts';
import { type ObserverEdges, observeServer } from './observe/observers.ts';
import { sectionsOfSpace } from './observe/pace.ts';
import { brickRangeIn } from './observe/used-hosts.ts';
import { createWatch, dependentSections, lookForRules, sectionsChangedBy } from './observe/watch.ts';
import type { PrivilegedClient } from './privileged-client.ts';
import { createQuiet } from './quiet.ts';

export interface AgentEdges extends ObserverEdges {
  log: Log;
  bus: Bus;
  /** Messages dropped by this process; the bus counts its drops here too. */
  dropped: DroppedMessages;
  /** Connects to other servers; null disables the mesh. */
  connectTcp: TcpConnect | null;
  /** Without it, no brick ports are checked. */
  listenTcp?: TcpListen;
  privileged: PrivilegedClient;
  /** Follows the coordinator when it moves to another machine. */
  following: Following;
  /** Whether the addresses of a group of coordinators are stored. */
  knowsGroup?: () => boolean;
  /** The problem of an overdue renewal of the credential for the bus. */
  overdueRenewal: () => Report['renewal'];
  /** 0 to 1. */
  random: () => number;
  /** A random name of this run of the agent. */
  run: string;
  boot?: string | undefined;
  /** Shows a one-line status of the agent to operators. */
  setStatus: (status: string) => void;
  /** Called after each beat. */
  notifyWatchdog: () => void;
}

export interface Agent {
  /** Starts beats and reports. Resolves after the first report is published, or after 10 s without a bus. */
  start(): Promise<void>;
  stop(): Promise<void>;
}

const beatPeriodMs = 1_000;
/** All agents report when the bus comes back or the coordinator asks. It can process a thousand reports within this time. */
const spreadMs = 500;
/** Limits how long units ordered after the agent wait for an unavailable bus. */
const firstReportLimitMs = 10_000;
/** The limit of the report schema. */
const droppedShown = 16;

/** Creates the agent of one server. Does no I/O. */
export function createAgent(edges: AgentEdges): Agent {
  const { config, clock, log, bus, dropped, resolver, connectTcp, privileged, random, run, following } =
    edges;
  const link = { server: config.name, bus, clock, dropped, random };
  const origin = createOrigins(config.name, run, clock);
  let epoch: number | null = null;

  const prefersIpv6 = (): boolean => seen(observation.sections().gluster)?.volumes.some(usesIpv6) === true;
  const probe = connectTcp && createTcpProbe(resolver, connectTcp, clock, prefersIpv6);
  const portChecks =
    probe &&
    edges.listenTcp &&
    createPortChecker({
      ...{ ...link, probe, listen: edges.listenTcp },
      ownRange: () => brickRangeIn(observation.sections()),
      judgeRules: (): Promise<void> => observation.look(['firewall']),
    });
  const observation = observeServer(
    { ...edges, ...(portChecks && { portChecks }) },
    privileged.look,
    onSection,
  );
  const quiet = createQuiet({
    clock,
    onQuiet: () => mesh?.slowDown(),
    renew: () => Promise.all([lookAt(sectionNames), mesh?.renew()]),
    onRenewed: () => schedule.reportSoon(),
  });
  const { isQuiet } = quiet;
  const schedule = createReportSchedule({
    clock,
    random,
    lookAround: () => lookAt(quiet.beginRound() ? sectionNames : sectionsOfSpace),
    isQuiet,
    publish,
    onError,
  });
  const takeBeat = createBeats({ ...observation, origin });
  const takeSigns = createWatch({ ...observation, resolver, clock, isQuiet });
  const everySecond = createPeriodic({ clock, periodMs: beatPeriodMs, task: beatAndWatch, onError });
  const mesh: RunningMesh | null =
    probe &&
    runMesh({
      ...link,
      origin: createOrigins(config.name, run, clock),
      probe,
      onNews: quiet.wake,
      onTrouble: () => lookForRules(observation, clock),
      onError,
    });
  const confirmer = createRulesConfirmer({
    ...link,
    confirm: privileged.confirm,
    neighbours: () => mesh?.neighbours() ?? [],
    onEnd: () => lookAndReport(['configuration']),
  });
  const unsubscribe: Array<() => void> = [];
  const firstReport = Promise.withResolvers<void>();

  function onSection<K extends SectionName>(name: K, now: Section<unknown>, before: Section<unknown>): void {
    const [newest, last] = [now, before] as Section<SectionValue<K>>[];
    if (name === 'configuration') confirmer.consider(rulesOnTrial(now));
    if (steadyContent(name, newest!) === steadyContent(name, last!)) return;
    if (hasFailed(now)) log.warn({ section: name, code: now.code }, now.message);
    else if (now.kind === 'seen' && before.kind === 'failed') {
      log.info({ section: name }, `${name} is collected again`);
      if (epoch === null) void askEpoch().then(schedule.reportSoon);
    }
    quiet.wake();
    schedule.reportSoon();
    updateStatus();
    void observation.look(dependentSections[name] ?? []);
  }

  async function lookAt(names: readonly SectionName[]): Promise<void> {
    await Promise.all([observation.look(names), askEpoch()]);
  }

  function lookAndReport(names: readonly SectionName[]): void {
    void lookAt(names).then(schedule.reportSoon);
  }

  async function checkPorts(inquiry: PortInquiry): Promise<void> {
    await Promise.all([
      portChecks?.check(inquiry),
      observation.look(inquiry.wantsConnections ? ['ports'] : []),
    ]);
    schedule.reportWithin(inquiry.isRoutine ? spreadMs : 0);
  }

  async function askEpoch(): Promise<void> {
    // The error is already reported by the sections that need the privileged process.
    epoch = await privileged.look('epoch').catch(() => null);
    if (epoch === null) quiet.wake();
  }

  function publish(): void {
    const ticket = privileged.ticket();
    const coordinator = following.place();
    const renewal = edges.overdueRenewal();
    const contested = mesh?.contestedEpoch() ?? null;
    const report: Report = {
      ...origin(),
      agentVersion: version,
      ...(edges.boot && { boot: edges.boot }),
      ...(portChecks && { portChecks: portChecks.checks() }),
      ...(isQuiet() && { isQuiet: true }),
      zone: config.zone,
      tags: config.tags,
      epoch: contested === null ? epoch : Math.max(contested, epoch ?? 0),
      ...(ticket === undefined ? {} : { ticket }),
      ...(coordinator === null ? {} : { coordinator }),
      ...(edges.knowsGroup?.() && { knowsGroup: true }),
      ...(renewal === undefined ? {} : { renewal }),
      dropped: dropped
        .lately()
        .slice(0, droppedShown)
        .map(({ droppedAt: _, ...rest }) => rest),
      sections: observation.sections(),
    };
    bus.publish(subjects.report(config.name), writeReport(report));
    if (bus.isConnected()) firstReport.resolve();
  }

  async function beatAndWatch(): Promise<void> {
    const beat = await takeBeat();
    bus.publish(subjects.beat(config.name), encodeMessage('beat', beat));
    void observation.look([...(await takeSigns(beat))]);
    edges.notifyWatchdog();
  }

  /** A coordinator that has just started makes no changes until it knows the connectivity of the servers too. */
  function reportAgain(): void {
    quiet.wake();
    schedule.reportWithin(spreadMs);
    mesh?.sayAll();
  }

  function onBusStatus(isConnected: boolean): void {
    if (isConnected) reportAgain();
    updateStatus();
  }

  function updateStatus(): void {
    const unseen = sectionNames.filter((name) => hasFailed(observation.sections()[name]));
    const heart = bus.isConnected() ? 'beating' : 'beating, but not connected to the bus';
    edges.setStatus(unseen.length === 0 ? heart : `${heart}; cannot collect ${unseen.join(', ')}`);
  }

  function onError(error: unknown): void {
    if (error instanceof AssertionError) throw error;
    log.error({ error }, 'cannot create a beat or a report');
  }

  return {
    async start() {
      unsubscribe.push(
        takeOrders({
          ...link,
          obey: privileged.order,
          onOutcome: ({ kind }, { step }) => lookAndReport(sectionsChangedBy(step.kind, kind)),
        }),
        takeBundles({
          ...link,
          configure: privileged.configure,
          onTaken: () => lookAndReport(['configuration']),
        }),
        subscribeTo(link, 'inquiry', subjects.inquiry(config.name), (inquiry) => {
          // After an error, the look reports what is wrong with the privileged process.
          const report = (): void => lookAndReport(['bricks']);
          void privileged.inspect(inquiry).then(report, report);
        }),
        subscribeTo(link, 'portInquiry', subjects.portInquiry(config.name), (inquiry) => {
          checkPorts(inquiry).catch(onError);
        }),
        subscribeTo(link, 'pace', subjects.pace(), ({ mayBeQuiet, needsClients }) => {
          quiet[mayBeQuiet ? 'permit' : 'wake']();
          if (needsClients) lookAndReport(['ports']);
        }),
        subscribeTo(link, 'ask', subjects.ask(), ({ place }) => {
          // The request of a coordinator that is moving includes its new address.
          if (place === undefined) reportAgain();
          else void following.follow(place).then(reportAgain);
        }),
      );
      bus.onStatus(onBusStatus);
      everySecond.start();
      mesh?.start();
      confirmer.start();
      await schedule.start();
      const limit = clock.after(firstReportLimitMs, firstReport.resolve);
      await firstReport.promise;
      limit.cancel();
    },
    async stop() {
      schedule.stop();
      for (const stopListening of unsubscribe) stopListening();
      confirmer.stop();
      portChecks?.stop();
      await everySecond.stop();
      await mesh?.stop();
    },
  };
}

function rulesOnTrial(section: Section<unknown>): FirewallState['unconfirmed'] {
  const { value } = section as Extract<Section<ConfigurationState>, { kind: 'seen' }>;
  return section.kind === 'seen' ? (value.parts.firewall?.unconfirmed ?? null) : null;
}
