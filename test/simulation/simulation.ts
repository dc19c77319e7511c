// Runs one seed: a job, a storm with all kinds of faults, and then a quiet period in which all activity must end. Every event is checked
// against the laws; the first violation ends the run.

import { MortarError, systemCodeOf } from '../../shared/lib/errors.ts';
import type { PlanRecord } from '../../shared/model/plan/plan.ts';
import type { StepKind } from '../../shared/model/plan/step.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { morning } from '../support/clusters/cluster-builder.ts';
import { comeToRest } from './come-to-rest.ts';
import { createWorld } from './create-world.ts';
import { createFaults } from './faults.ts';
import { type FocusName, focuses } from './focuses.ts';
import { createHistory, type Happening, type History, newOrdersIn } from './history.ts';
import { createJobs } from './jobs.ts';
import { allLaws } from './laws/all-laws.ts';
import type { Evidence } from './laws/law.ts';
import { createOperators } from './operators.ts';
import { createOrderFaults } from './order-faults.ts';
import { Killed } from './process.ts';
import { createRandom } from './random.ts';
import { createRequests } from './requests.ts';
import type { Scenario } from './scenario.ts';
import { createScheduler, settle } from './scheduler.ts';
import { signingKeys } from './signing-keys.ts';
import { createSimulatedCluster, type SimulatedCluster } from './simulated-cluster.ts';
import { publicKeyPath } from './simulated-servers.ts';
import { writeScenario } from './write-scenario.ts';

export interface Failure {
  /** The law's number in the design, or its word. */
  readonly law: string;
  readonly name: string;
  readonly sentence: string;
  /** Number of events so far. */
  readonly happening: number;
  /** The last events, one line each. */
  readonly lines: readonly string[];
}

export interface Run {
  readonly seed: number;
  readonly focus: FocusName | undefined;
  readonly scenario: Scenario;
  readonly events: number;
  readonly simulatedMs: number;
  /** Equal for two runs of the same seed. */
  readonly fingerprint: string;
  readonly plans: { readonly done: number; readonly failed: number; readonly cancelled: number };
  /** The kind of step of each order, and of each order at which a fault was aimed. */
  readonly ordered: readonly StepKind[];
  readonly hit: readonly StepKind[];
  readonly failure: Failure | null;
}

/** The storm waits at most this long for the first order of a plan. */
const longestLeadMs = 60_000;

/** Runs `seed`; `onLine`, if given, receives each event as it happens. */
export async function runSimulation(
  seed: number,
  { focus, onLine = null }: { focus?: FocusName | undefined; onLine?: ((line: string) => void) | null } = {},
): Promise<Run> {
  const random = createRandom(seed);
  const scenario = writeScenario(random.stream('scenario'), focus && focuses[focus]);
  const scheduler = createScheduler(morning);
  const plans = new Map<string, PlanRecord>();
  const ordered: StepKind[] = [];
  const hit: StepKind[] = [];
  let failure: Failure | null = null;
  let savedAt = morning;
  let isAtWork = false;
  let isCalm = false;

  const history = createHistory({ startMs: morning, now: scheduler.now, onLine, onTell });
  const world = createWorld(scenario, scheduler, random.stream('world'), {
    [publicKeyPath]: signingKeys.publicPem,
    '/etc/hosts': '127.0.0.1 localhost\n',
  });
  const evidence: Evidence = {
    scenario,
    plans,
    truth: world.truth,
    now: scheduler.now,
    stored: () => cluster.database.store().load(),
    isAdmitted: (server) => cluster.authority.isAdmitted(server),
  };
  const laws = allLaws.map((make) => make(evidence));
  const log = (process: string) => openLog(process, history, onLine);
  const cluster: SimulatedCluster = createSimulatedCluster({
    scenario,
    world,
    scheduler,
    history,
    random,
    log,
    fateOf(message, from, to) {
      orderFaults.watchMessage(message);
      return faults.fateOf(message, from, to);
    },
  });
  const edges = { scenario, world, cluster, scheduler, history };
  const faults = createFaults({ ...edges, random: random.stream('faults') });
  const orderFaults = createOrderFaults({ ...edges, random: random.stream('order faults') });
  const requests = createRequests(cluster.api, history);
  const jobs = createJobs(edges, requests, plans);
  const operators = createOperators({
    ...edges,
    requests,
    random: random.stream('operators'),
    api: cluster.api,
  });

  function onTell(happening: Happening): void {
    if (happening.kind === 'restored') {
      plans.clear();
      for (const [id, record] of happening.intents.plans) plans.set(id, record);
    }
    if (happening.kind === 'saved') {
      savedAt = scheduler.now();
      for (const record of happening.change.plans) plans.set(record.plan.id, record);
      isAtWork ||= happening.change.orders.length > 0;
    }
    ordered.push(...newOrdersIn(happening).map(({ step }) => step.kind));
    if (happening.kind === 'fault' && happening.hits !== undefined) hit.push(happening.hits.step.kind);
    for (const { number, name, judge } of laws) {
      const sentence = failure === null ? (judge?.(happening) ?? null) : null;
      if (sentence !== null) fail(number, name, sentence);
    }
    for (const { watch } of [operators, jobs, faults, orderFaults]) watch(happening);
  }

  function fail(law: string, name: string, sentence: string): void {
    failure ??= { law, name, sentence, happening: history.count(), lines: history.lastLines() };
  }

  async function runUntil(time: number, isEnough = (): boolean => false): Promise<void> {
    while (failure === null && !isEnough() && (await scheduler.step(time)));
  }

  async function setUpWorld(): Promise<void> {
    let isDone = false;
    void world.setUp().then(() => {
      isDone = true;
    });
    // Bare servers need no event.
    await settle();
    while (!isDone && (await scheduler.step(Number.MAX_SAFE_INTEGER)));
  }

  /** Sets the policies as soon as a coordinator accepts them, and then begins with the jobs. */
  function setUp(): void {
    if (operators.setUp()) jobs.start();
    else scheduler.after(500, setUp);
  }

  /** Clients write during the storm. */
  function write(): void {
    if (isCalm) return;
    for (const { name, fillPerSecond } of scenario.volumes)
      if (fillPerSecond > 0) world.write(name, fillPerSecond);
    scheduler.after(1_000, write);
  }

  const onRejection = (error: unknown) => {
    if (!(error instanceof Killed)) history.tell({ kind: 'bug', process: 'a program', error });
  };
  process.on('unhandledRejection', onRejection);
  try {
    await setUpWorld();
    cluster.start();
    scheduler.after(10, setUp);
    if (!scenario.isStormEarly) await runUntil(scheduler.now() + longestLeadMs, () => isAtWork);
    operators.start();
    faults.start();
    write();
    await runUntil(scheduler.now() + scenario.stormMs);
    history.tell({ kind: 'note', text: 'the storm is over' });
    isCalm = true;
    operators.leave();
    faults.stop();
    const end = await comeToRest({
      ...edges,
      operators,
      jobs,
      plans,
      runUntil,
      savedAt: () => savedAt,
      hasFailed: () => failure !== null,
    });
    for (const { number, name, judgeEnd } of laws) {
      const sentence = failure === null ? (judgeEnd?.(end) ?? null) : null;
      if (sentence !== null) fail(number, name, sentence);
    }
  } finally {
    process.off('unhandledRejection', onRejection);
    cluster.close();
  }
  const count = (status: PlanRecord['status']) =>
    [...plans.values()].filter((plan) => plan.status === status).length;
  return {
    seed,
    focus,
    scenario,
    events: scheduler.count(),
    simulatedMs: scheduler.now() - morning,
    fingerprint: history.fingerprint(),
    plans: { done: count('done'), failed: count('failed'), cancelled: count('cancelled') },
    ordered,
    hit,
    failure,
  };
}

/** Receives the log of a program and prints it on request. An error that is not an operating error is a bug. */
function openLog(process: string, history: History, onLine: ((line: string) => void) | null): Log {
  const write = (level: string) => (fields: { error?: unknown }, message: string) => {
    const { error } = fields;
    const isBug = error instanceof Error && !(error instanceof MortarError) && systemCodeOf(error) === null;
    if (isBug && !(error instanceof Killed)) history.tell({ kind: 'bug', process, error });
    onLine?.(
      `          ${process} ${level}: ${message} ${level === 'info' ? '' : JSON.stringify(fields).slice(0, 300)}`,
    );
  };
  return {
    debug() {},
    info: onLine === null ? () => {} : write('info'),
    warn: write('warn'),
    error: write('error'),
  };
}
