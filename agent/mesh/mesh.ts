// The mesh logic of one agent, without I/O: methods take events and the time, and return the actions to perform. Every action has a limit
// of its own, so the load of an agent does not depend on the size or state of the cluster.

import { glusterdPort, type Roster, type RosterServer } from '../../shared/model/mesh/roster.ts';
import { hasAnswered, type ProbeResult, type View } from '../../shared/model/mesh/view.ts';
import type { HostName, ServerName } from '../../shared/model/names.ts';
import { createChance } from './chance.ts';
import { createLocalHealth } from './local-health.ts';
import type { MeshAction } from './mesh-action.ts';
import { chooseNeighbours } from './neighbours.ts';
import { createNews } from './news.ts';
import { createOutstanding, mostToEach } from './outstanding.ts';
import { guardTimeoutMs, isPause, leastForSlowRound, tickMs, turnsIn } from './pace.ts';
import { createRounds } from './rounds.ts';
import { sample } from './sample.ts';
import { failuresNeeded, helpersAsked, isOver, suspect, testify } from './suspicion.ts';
import { closedOf, isInTrouble, learnBrick, type Watched, watch } from './watched.ts';

export interface Mesh {
  /** Call every `tickMs`, or every `quietTickMs` for as long as `isQuiet` holds. */
  tick(now: number): MeshAction[];
  /** Whether only the normal round is left to do. */
  isQuiet(now: number): boolean;
  /** Begins or ends the slow round of a quiet agent. Its end probes all neighbours at once. */
  setSlow(isWanted: boolean, now: number): MeshAction[];
  setRoster(roster: Roster, now: number): void;
  /** Takes the result of the probe `id`; `address` is what `host` resolved to, by default the name of the server. */
  probed(id: number, result: ProbeResult, address: string | null, now: number, host?: HostName): MeshAction[];
  asked(asker: ServerName, target: ServerName, now: number): MeshAction[];
  answered(helper: ServerName, target: ServerName, result: ProbeResult): MeshAction[];
  /**
   * `witness` does not reach `target`; a null witness means that the coordinator does not. The result of the new probe goes into a view.
   */
  rumoured(witness: ServerName | null, target: ServerName, now: number): void;
  /** The servers whose rumours to subscribe to. */
  neighbours(): readonly ServerName[];
  /** Sends a full view next, because the bus was unavailable. */
  sayAll(now: number): void;
}

type ProbeOptions = { askers?: ServerName[]; mostAtOnce?: number; timeoutMs?: number };

/** Within this time the kernel sends a SYN twice (the second after 1 s, RFC 6298). A response within the same building takes 1 ms. */
export const probeTimeoutMs = 1_200;
/** Minimum time between two probes of one server in the round; in a small cluster the round would be faster than needed. */
const roundRestMs = 2_500;
/** Maximum number of suspicions at a time: all neighbours. More failures add no information. */
const mostSuspicions = 32;
/** Maximum number of rumours that wait for a probe. Others are covered by the normal round. */
const mostUrgent = 16;
/** glusterd still responds in this case, so the network is an unlikely cause. */
const leastBrickFailures = 2;
/** Maximum number of closed brick ports that are probed when their server is back. An outage only closes a few. */
const mostClosedRetried = 8;
/** A rumour does not trigger a probe if the server was probed within this time. */
const rumourRestMs = 1_000;

/**
 * Creates a mesh without a roster, which only reports that it has none. `random` returns 0 to 1.
 *
 * Based on SWIM (Das, Gupta, Motivala, 2002) and Lifeguard, with two differences. A coordinator receives all views, so no gossip is needed.
 * Agents do not declare servers dead: they only report which servers they cannot reach, and which other agents cannot either.
 */
export function createMesh({ self, random }: { self: ServerName; random: () => number }): Mesh {
  const health = createLocalHealth();
  const chance = createChance();
  const rounds = createRounds();
  const news = createNews(random, (server) => server === self || neighbours.includes(server));
  const watched = new Map<ServerName, Watched>();
  const outstanding = createOutstanding();
  let roster = new Map<ServerName, RosterServer>();
  let generation: View['roster'] = null;
  let neighbours: readonly ServerName[] = [];
  let urgent: ServerName[] = [];
  /** Servers whose state other agents have asked for. */
  const awaited = new Set<ServerName>();
  let isSlow = false;
  let lastTickAt: number | null = null;

  const suspects = () => [...watched.values()].filter(({ suspicion }) => suspicion !== null);

  function probe(
    target: ServerName,
    port: number,
    now: number,
    { timeoutMs = probeTimeoutMs, ...more }: ProbeOptions = {},
  ): MeshAction[] {
    const id = outstanding.begin({ target, port, ...more }, now);
    if (id === null) return [];
    return [{ kind: 'probe', id, target, port, timeoutMs: health.stretch(timeoutMs) }];
  }

  function stateOf(server: RosterServer): Watched {
    const known = watched.get(server.name);
    if (known !== undefined) return known;
    const fresh = watch(server.name, Math.floor(random() * server.ports.length));
    watched.set(server.name, fresh);
    return fresh;
  }

  function probeNext(turns: number, now: number): MeshAction[] {
    const troubled = [...watched.values()].filter(isInTrouble).map(({ server }) => server);
    const hasRested = (name: ServerName) => now - (watched.get(name)?.probedAt ?? -Infinity) >= roundRestMs;
    const next = rounds
      .next(isSlow ? Math.min(turns, 1) : turns, troubled.slice(0, mostSuspicions))
      .filter(hasRested);
    const guarded = isSlow ? neighbours.find((name) => watched.get(name)?.reach === 'answers') : undefined;
    const guard = guarded ? probe(guarded, glusterdPort, now, { timeoutMs: guardTimeoutMs }) : [];
    // Servers from rumours are probed in addition to the round, so the round still finds other problems.
    return [...guard, ...[...urgent.splice(0, 1), ...next].flatMap((target) => probeServer(target, now))];
  }

  /** Probes glusterd and one of the brick ports. */
  function probeServer(target: ServerName, now: number): MeshAction[] {
    const server = roster.get(target);
    if (server === undefined) return [];
    const state = stateOf(server);
    const port = server.ports[state.turn++ % server.ports.length];
    const isThere = state.reach === 'answers' || state.reach === 'unknown';
    return [
      ...probe(server.name, glusterdPort, now),
      ...(port === undefined || !isThere ? [] : probe(server.name, port, now)),
    ];
  }

  function notePause(gapMs: number): void {
    health.failed();
    outstanding.doubtAll();
    for (const { suspicion } of suspects()) if (suspicion !== null) suspicion.since += gapMs;
  }

  function judge(state: Watched, now: number): MeshAction[] {
    const { suspicion, server } = state;
    if (suspicion === null) return [];
    const count = suspects().length;
    const needed = failuresNeeded(count, health.slowness(), chance.failuresBeyond());
    if (!isOver(suspicion, now, health.slowness(), needed))
      return probe(server, glusterdPort, now, { mostAtOnce: mostToEach(count) });
    const { asked, reached, confirmed } = suspicion;
    // No responses at all: this agent itself may be isolated.
    if (asked.size > 0 && reached.size + confirmed.size === 0) health.failed();
    state.suspicion = null;
    state.helpers = { reached: reached.size, failed: confirmed.size };
    state.reach = 'unreachable';
    news.notice(state);
    return reached.size > 0 || server === self ? [] : [{ kind: 'rumour', target: server }];
  }

  function fail(state: Watched, now: number): MeshAction[] {
    if (state.reach === 'unreachable') return [];
    if (state.suspicion !== null) {
      state.suspicion.failures += 1;
      return [];
    }
    if (suspects().length >= mostSuspicions) return [];
    state.suspicion = suspect(now);
    state.reach = 'suspect';
    return askHelpers(state);
  }

  function askHelpers({ server, suspicion }: Watched): MeshAction[] {
    // Other agents cannot test this server's connection to itself.
    if (server === self || suspicion === null) return [];
    const canHelp = (name: ServerName) =>
      name !== self &&
      name !== server &&
      !['suspect', 'unreachable'].includes(watched.get(name)?.reach ?? '');
    const helpers = sample([...roster.keys()].filter(canHelp), helpersAsked, random);
    for (const helper of helpers) suspicion.asked.add(helper);
    return helpers.map((helper) => ({ kind: 'ask', helper, target: server }));
  }

  function learnReach(state: Watched, result: ProbeResult, startedAt: number, now: number): MeshAction[] {
    // The error is local, for example too many open files.
    if (result === 'failed') {
      health.failed();
      return [];
    }
    // Ignores a probe that started before another one got a response.
    if (!hasAnswered(result) && startedAt <= (state.answeredAt ?? 0)) return [];
    state.probedAt = startedAt;
    state.result = result;
    if (!hasAnswered(result)) return fail(state, now);
    chance.answered();
    chance.cleared(state.suspicion?.failures ?? 0);
    // If the next probe clears a suspicion, the local network is probably slow.
    if (state.suspicion === null) health.succeeded();
    else health.failed();
    // Its brick ports may have failed with the whole server, and their next turn can be minutes away.
    const closed = state.reach === 'answers' ? [] : closedOf(state).slice(0, mostClosedRetried);
    state.answeredAt = now;
    state.reach = 'answers';
    state.suspicion = null;
    state.helpers = { reached: 0, failed: 0 };
    return closed.flatMap(({ port }) => probe(state.server, port, now));
  }

  function brickFailuresNeeded(): number {
    return Math.max(leastBrickFailures + health.slowness(), chance.failuresBeyond());
  }

  function forget(): void {
    const near = new Set([self, ...neighbours]);
    for (const [server, state] of watched) {
      const isOld = !near.has(server) && !isInTrouble(state) && state.probedAt < news.forgottenBefore();
      if (!isOld && roster.has(server)) continue;
      watched.delete(server);
      awaited.delete(server);
    }
  }

  return {
    isQuiet: (now) => urgent.length === 0 && !news.isWaiting(now) && suspects().length === 0,
    neighbours: () => neighbours,
    sayAll: (now) => news.sayAll(now),
    setSlow(isWanted, now) {
      const overdue = isSlow && !isWanted ? [self, ...neighbours].filter((name) => roster.has(name)) : [];
      isSlow = isWanted && neighbours.length >= leastForSlowRound;
      return overdue.flatMap((target) => probe(target, glusterdPort, now));
    },
    setRoster(next, now) {
      if (next.generation === generation) return;
      generation = next.generation;
      roster = new Map(next.servers.map((server) => [server.name, server]));
      const near = chooseNeighbours(next.servers, self);
      neighbours = near.neighbours;
      rounds.set(roster.has(self) ? [self, ...neighbours] : neighbours, near.others);
      urgent = urgent.filter((name) => roster.has(name));
      forget();
      for (const state of watched.values()) {
        const ports = new Set(roster.get(state.server)?.ports);
        for (const port of state.bricks.keys()) if (!ports.has(port)) state.bricks.delete(port);
        news.notice(state);
      }
      news.beginAnew(now);
    },
    tick(now) {
      const gapMs = lastTickAt === null ? tickMs : now - lastTickAt;
      lastTickAt = now;
      if (isPause(gapMs)) notePause(gapMs);
      const turns = turnsIn(gapMs);
      // Two probes at the same moment would fail for the same reason, and count twice.
      const judged = turns === 0 ? [] : suspects();
      const actions = [...judged.flatMap((state) => judge(state, now)), ...probeNext(turns, now)];
      const draft = news.due(watched, now);
      if (draft === null) return actions;
      if (draft.isFull) forget();
      const view = { ...draft, roster: generation, slowness: health.slowness() };
      return [...actions, { kind: 'view', view }];
    },
    probed(id, result, address, now, host) {
      const done = outstanding.end(id);
      const server = done === undefined ? undefined : roster.get(done.target);
      if (done === undefined || server === undefined || (done.isDoubtful && !hasAnswered(result))) return [];
      const state = stateOf(server);
      const actions: MeshAction[] = [];
      if (done.port === glusterdPort) {
        state.host = host ?? server.name;
        state.address = address;
        actions.push(...learnReach(state, result, done.startedAt, now));
      } else if (server.ports.includes(done.port) && result !== 'failed') {
        const became = learnBrick(state, done.port, result, brickFailuresNeeded());
        // Probed again right away: one lost packet is no problem, two may be one.
        if (became === 'doubtful') actions.push(...probe(server.name, done.port, now));
        if (became === 'cleared') health.failed();
      }
      news.notice(state);
      if (done.port === glusterdPort && state.reach !== 'suspect' && awaited.delete(server.name))
        news.repeat(state);
      for (const asker of done.askers) actions.push({ kind: 'answer', asker, target: server.name, result });
      return actions;
    },
    asked(asker, target, now) {
      if (!roster.has(target) || asker === self) return [];
      if (outstanding.join(asker, target) !== null) return [];
      return probe(target, glusterdPort, now, { askers: [asker] });
    },
    answered(helper, target, result) {
      const suspicion = watched.get(target)?.suspicion ?? null;
      if (suspicion === null || !suspicion.asked.has(helper)) return [];
      const isFirst = suspicion.confirmed.size + suspicion.reached.size === 0;
      testify(suspicion, helper, hasAnswered(result));
      return isFirst && !hasAnswered(result) ? [{ kind: 'rumour', target }] : [];
    },
    rumoured(witness, target, now) {
      const state = watched.get(target);
      if (state === undefined || witness === self || (witness !== null && !roster.has(witness))) return;
      if (witness !== null && state.suspicion !== null) testify(state.suspicion, witness, false);
      if (now - state.probedAt < rumourRestMs || state.reach === 'unreachable') {
        news.repeat(state);
        return;
      }
      awaited.add(target);
      // Suspects are already probed continuously.
      const isNext = state.reach === 'suspect' || urgent.includes(target);
      if (!isNext && urgent.length < mostUrgent) urgent.push(target);
    },
  };
}
