// Runs one seed: a storm with all kinds of faults, and then a quiet period in which all activity must end. Every event is checked against
// the laws; the first violation ends the run.

import { brickSpec } from '../../coordinator/core/cluster/cluster.ts';
import { MortarError, systemCodeOf } from '../../shared/lib/errors.ts';
import type { Decision } from '../../shared/model/decision.ts';
import { isUnderWay, type PlanRecord } from '../../shared/model/plan.ts';
import { nextOpening } from '../../shared/model/window.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { morning } from '../support/clusters/cluster-builder.ts';
import { createWorld } from './create-world.ts';
import { createFaults, longestFreezeMs } from './faults.ts';
import { type FocusName, focuses } from './focuses.ts';
import { createHistory, type Happening, type History } from './history.ts';
import { allLaws } from './laws/all-laws.ts';
import type { End, Evidence } from './laws/law.ts';
import { createOperators, windowPatienceMs } from './operators.ts';
import { Killed } from './process.ts';
import { createRandom } from './random.ts';
import { type Scenario, writeScenario } from './scenario.ts';
import { createScheduler } from './scheduler.ts';
import { signingKeys } from './signing-keys.ts';
import { createSimulatedCluster, type SimulatedCluster } from './simulated-cluster.ts';
import { publicKeyPath } from './simulated-servers.ts';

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
  readonly failure: Failure | null;
}

/** Time limit for coming to rest; a plan that waits for a server gives up after 30 minutes. */
const quietLimitMs = 60 * 60_000;
/** Time without changes after which the world counts as at rest. A coordinator that was frozen has decided again by then. */
const restMs = longestFreezeMs + 15_000;
const mendEveryMs = 60_000;
const lookEveryMs = 5_000;
/** A history is deleted with one of the next samples, which are taken every minute. */
const forgetMs = 150_000;

/** Runs `seed`; `onLine`, if given, receives each event as it happens. */
export async function runSimulation(
  seed: number,
  { focus, onLine = null }: { focus?: FocusName | undefined; onLine?: ((line: string) => void) | null } = {},
): Promise<Run> {
  const random = createRandom(seed);
  const scenario = writeScenario(random.stream('scenario'), focus && focuses[focus]);
  const scheduler = createScheduler(morning);
  const plans = new Map<string, PlanRecord>();
  let failure: Failure | null = null;
  let savedAt = morning;
  let isCalm = false;

  const history = createHistory({ startMs: morning, now: scheduler.now, onLine, onTell });
  const world = createWorld(scenario, scheduler, random.stream('world'), {
    [publicKeyPath]: signingKeys.publicPem,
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
    fateOf: (message, from, to) => faults.fateOf(message, from, to),
  });
  const faults = createFaults({
    scenario,
    world,
    cluster,
    scheduler,
    history,
    random: random.stream('faults'),
  });
  const operators = createOperators({
    scenario,
    scheduler,
    history,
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
    }
    for (const { number, name, judge } of laws) {
      const sentence = failure === null ? (judge?.(happening) ?? null) : null;
      if (sentence !== null) fail(number, name, sentence);
    }
    operators.watch(happening);
    faults.watch(happening);
  }

  function fail(law: string, name: string, sentence: string): void {
    failure ??= { law, name, sentence, happening: history.count(), lines: history.lastLines() };
  }

  async function runUntil(time: number): Promise<void> {
    while (failure === null && (await scheduler.step(time)));
  }

  async function setUpWorld(): Promise<void> {
    let isDone = false;
    void world.setUp().then(() => {
      isDone = true;
    });
    while (!isDone && (await scheduler.step(Number.MAX_SAFE_INTEGER)));
  }

  /** Sets the policies as soon as a coordinator accepts them. */
  function setUp(): void {
    if (!operators.setUp()) scheduler.after(500, setUp);
  }

  /** Clients write during the storm. */
  function write(): void {
    if (isCalm) return;
    for (const { name, fillPerSecond } of scenario.volumes)
      if (fillPerSecond > 0) world.write(name, fillPerSecond);
    scheduler.after(1_000, write);
  }

  async function comeToRest(): Promise<End> {
    const limit = scheduler.now() + quietLimitMs;
    let unrest: string[] = [];
    let mendedAt = scheduler.now();
    // A process may be frozen until then, and report old values.
    savedAt = scheduler.now();
    while (failure === null && scheduler.now() < limit) {
      operators.approveAll();
      if (scheduler.now() - mendedAt >= mendEveryMs) {
        mendedAt = scheduler.now();
        for (const text of world.mendByHand()) history.tell({ kind: 'note', text });
      }
      await runUntil(scheduler.now() + lookEveryMs);
      const snapshot = cluster.api()?.coordination.snapshot();
      const decisions = snapshot?.decisions ?? [];
      unrest = findUnrest(decisions);
      if (scheduler.now() - savedAt >= restMs && unrest.length === 0) {
        const spaces = (snapshot?.cluster.volumes ?? []).flatMap(({ volume: { name: volume }, mounted }) =>
          mounted === null ? [] : [{ volume, freeBytes: mounted.freeBytes }],
        );
        const restedAt = scheduler.now();
        while (keptInVain().length > 0 && scheduler.now() < restedAt + forgetMs)
          await runUntil(scheduler.now() + lookEveryMs);
        return {
          plans: [...plans.values()],
          decisions,
          spaces,
          keptInVain: keptInVain(),
          isQuiet: true,
          unrest,
        };
      }
    }
    return {
      plans: [...plans.values()],
      decisions: [],
      spaces: [],
      keptInVain: [],
      isQuiet: false,
      unrest,
    };
  }

  /** Returns the keys of histories of subvolumes that no server has. */
  function keptInVain(): string[] {
    const volumes = scenario.servers.flatMap(({ name }) => world.truth.volumesOf(name));
    const there = new Set(
      volumes.flatMap(({ id, bricks }) => bricks.map((brick) => `${id} ${brickSpec(brick)}`)),
    );
    const histories = cluster.database.store().loadHistory(0, scheduler.now());
    return histories.flatMap(({ key }) => (there.has(key) ? [] : [key]));
  }

  function findUnrest(decisions: readonly Decision[]): string[] {
    const open = [...plans.values()].filter(({ status }) => isUnderWay(status));
    const restless = decisions.filter((each) => isRestless(each) || isOpenedSoon(each));
    const missing = scenario.volumes.filter(({ name }) => !decisions.some(({ volume }) => volume === name));
    return [
      ...open.map(({ plan, status }) => `${plan.id} is ${status}`),
      ...restless.map(({ kind, sentence }) => `${kind}: ${sentence}`),
      ...missing.map(({ name }) => `nothing was decided about ${name}`),
      ...(scheduler.now() - savedAt < restMs ? ['something was saved a moment ago'] : []),
    ];
  }

  /** Work that waits for a window counts as at rest only if the window stays closed for long. */
  function isOpenedSoon({ volume, sentence }: Decision): boolean {
    const window = cluster.api()?.coordination.snapshot().state.policies.get(volume)?.window ?? null;
    if (window === null || !sentence.includes('maintenance window')) return false;
    const opensAt = nextOpening(window, scheduler.now());
    return opensAt !== null && opensAt - scheduler.now() <= windowPatienceMs;
  }

  const onRejection = (error: unknown) => {
    if (!(error instanceof Killed)) history.tell({ kind: 'bug', process: 'a program', error });
  };
  process.on('unhandledRejection', onRejection);
  try {
    await setUpWorld();
    cluster.start();
    scheduler.after(10, setUp);
    operators.start();
    faults.start();
    write();
    await runUntil(scheduler.now() + scenario.stormMs);
    history.tell({ kind: 'note', text: 'the storm is over' });
    isCalm = true;
    operators.leave();
    faults.stop();
    const end = await comeToRest();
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
    failure,
  };
}

/** Waiting because of an operator's limit, schedule or refusal counts as at rest. */
function isRestless({ kind, reasons, sentence }: Decision): boolean {
  if (kind === 'growing') return true;
  if (kind === 'waiting') return !/cooldown|maintenance window|was cancelled by/.test(sentence);
  // A limit stays, and so does the advice to rebalance meanwhile.
  return kind === 'blocked' && !reasons.every((reason) => /limits\.|mortar rebalance/.test(reason));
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
