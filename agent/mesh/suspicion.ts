// Collects evidence about a server that did not respond, and decides how long it stays a suspect. PURE. As in Lifeguard, the suspicion ends
// sooner if other agents cannot reach the server either. If other agents can reach it, only the connection between the two servers is
// affected.
import type { ServerName } from '../../shared/model/names.ts';

/** Number of agents asked to probe it too: if one is offline and one is isolated, the third still responds. */
export const helpersAsked = 3;
/** Duration if three other agents confirm: enough for two own probes and one of theirs. */
export const leastSuspicionMs = 2_500;
/** Duration without confirmation: eight probes. */
export const mostSuspicionMs = 10_000;
/**
 * Minimum number of own failed probes, whatever other agents report and however low the measured loss is. When 20% packet loss begins, one
 * probe in eight loses both its SYNs and fails.
 */
const leastFailures = 5;
/** Used if this many other servers are suspects too, because packet loss alone does not explain that. */
const leastFailuresOfMany = 2;
const many = 8;
/** Maximum number of stored confirmations. */
const mostConfirmations = 16;

export interface Suspicion {
  /** Start of the suspicion, ms since 1970. Moved forward after a pause of this agent, which could not receive responses. */
  since: number;
  /** Agents that were asked to probe. */
  readonly asked: Set<ServerName>;
  /** Agents that reached the server and agents that did not, including those that reported on their own. */
  readonly reached: Set<ServerName>;
  readonly confirmed: Set<ServerName>;
  /** Number of own failed probes in a row. */
  failures: number;
}

/** Starts a suspicion with the first failure at `now`. */
export function suspect(now: number): Suspicion {
  return { since: now, asked: new Set(), reached: new Set(), confirmed: new Set(), failures: 1 };
}

/** Adds the report of `witness` that it reached the server, or did not. */
export function testify(suspicion: Suspicion, witness: ServerName, hasReached: boolean): void {
  if (hasReached) {
    suspicion.reached.add(witness);
    suspicion.confirmed.delete(witness);
  } else if (suspicion.confirmed.size < mostConfirmations) {
    suspicion.confirmed.add(witness);
  }
}

/**
 * Returns how long a suspicion lasts with `confirmations` of `expected` agents. It decreases logarithmically from the longest to the
 * shortest duration, so the first confirmation has the most effect (Lifeguard's formula, as in memberlist's suspicion.go).
 */
export function suspicionMs(confirmations: number, expected: number): number {
  if (expected < 1) return leastSuspicionMs;
  const share = Math.log(confirmations + 1) / Math.log(expected + 1);
  return Math.max(leastSuspicionMs, mostSuspicionMs - (mostSuspicionMs - leastSuspicionMs) * share);
}

/**
 * Returns the required number of own failures. `suspects` is the current number of suspects, `slowness` that of this agent, and
 * `beyondChance` the number that packet loss does not explain.
 */
export function failuresNeeded(suspects: number, slowness: number, beyondChance: number): number {
  return Math.max((suspects < many ? leastFailures : leastFailuresOfMany) + slowness, beyondChance);
}

/**
 * Whether the suspicion is over at `now` with `needed` failures, and the server counts as unreachable from here. `slowness` is that of this
 * agent.
 */
export function isOver(suspicion: Suspicion, now: number, slowness: number, needed: number): boolean {
  const { since, asked, reached, confirmed, failures } = suspicion;
  if (failures < needed) return false;
  // Other agents reach the server, so it is online, and enough own failures suffice.
  if (reached.size > 0) return true;
  return now - since >= suspicionMs(confirmed.size, asked.size) * (1 + slowness);
}
