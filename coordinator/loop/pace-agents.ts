// Permits the agents to become quiet, and wakes them: while gates rely on their reports, and at each new finding, because a fault of one
// server has effects on the others. A woken agent reads everything again, and stays awake for two minutes.
import { encodeMessage } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import type { Bus } from '../../shared/runtime/bus.ts';
import { type Clock, waitAtMost } from '../../shared/runtime/clock.ts';
import { gatedChores } from '../core/chores/order-chores.ts';
import { quietServers } from '../core/cluster/quiet-servers.ts';
import type { State } from '../core/cluster/state.ts';
import { runningPlans } from '../core/plans/stored-plans.ts';
import type { Current } from './current.ts';

/** How often the cluster is checked, and so how soon a lost call to wake up is repeated. */
const checkEveryMs = 2_000;
const repeatEveryMs = 30_000;
/** Agents need about a second. A request is answered without those that are slow. */
const renewLimitMs = 5_000;
const clientsLimitMs = 2_000;

export interface Pacer {
  /** Call after each activation. */
  follow(state: State): void;
  /** Resolves when no server is quiet, or after some seconds. */
  renewReports(): Promise<void>;
  /** Also waits for the clients that are connected now. A new connection is no news to an agent, so it waits for the next periodic report. */
  renewClients(): Promise<void>;
}

export function createPacer(bus: Bus, clock: Clock, current: () => Current): Pacer {
  let sent = { mayBeQuiet: true, at: Number.NEGATIVE_INFINITY };
  let checkedAt = Number.NEGATIVE_INFINITY;
  let findings = new Set<string>();
  /** The requests that wait, each with what it waits for. */
  const waiting = new Map<() => void, () => boolean>();
  const isAnyQuiet = (): boolean => quietServers(current().cluster).length > 0;

  function send(mayBeQuiet: boolean): void {
    sent = { mayBeQuiet, at: clock.elapsed() };
    bus.publish(subjects.pace(), encodeMessage('pace', { mayBeQuiet }));
  }

  function check(state: State): void {
    checkedAt = clock.elapsed();
    const before = findings;
    findings = new Set(state.findings?.map(({ code, subject }) => `${code} ${subject}`));
    const isAwaited =
      isAnyQuiet() &&
      (isAtWork(state) ||
        waiting.size > 0 ||
        gatedChores(state, current().cluster, state.chores ?? new Map()).length > 0);
    const mayBeQuiet = !isAtWork(state);
    if (isAwaited || !findings.isSubsetOf(before)) send(false);
    else if (mayBeQuiet !== sent.mayBeQuiet || checkedAt - sent.at >= repeatEveryMs) send(mayBeQuiet);
  }

  async function waitUntil(isMet: () => boolean, limitMs: number): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    waiting.set(resolve, isMet);
    await waitAtMost(clock, limitMs, promise);
    waiting.delete(resolve);
  }

  async function renewReports(): Promise<void> {
    if (!isAnyQuiet()) return;
    if (waiting.size === 0) send(false);
    await waitUntil(() => !isAnyQuiet(), renewLimitMs);
  }

  const haveReportedSince = (askedAt: number): boolean =>
    current().cluster.servers.every(
      ({ isFresh, bricks, state }) => !isFresh || bricks.length === 0 || state.reportAt > askedAt,
    );

  return {
    follow(state) {
      for (const [resolve, isMet] of waiting) if (isMet()) resolve();
      if (clock.elapsed() - checkedAt >= checkEveryMs || (sent.mayBeQuiet && isAtWork(state))) check(state);
    },
    renewReports,
    async renewClients() {
      const askedAt = clock.now();
      if (haveReportedSince(askedAt)) return renewReports();
      bus.publish(subjects.pace(), encodeMessage('pace', { mayBeQuiet: false, needsClients: true }));
      await Promise.all([renewReports(), waitUntil(() => haveReportedSince(askedAt), clientsLimitMs)]);
    },
  };
}

function isAtWork(state: State): boolean {
  return state.intent.maintenance !== undefined || runningPlans(state).length > 0;
}
