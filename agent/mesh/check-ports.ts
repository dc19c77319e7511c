// Answers the coordinator's inquiries about the ports of future bricks: holds some of this server's, and connects to those of the others.
// It also keeps the hosts that were named, for which the observer of the firewall judges the rules.
import type { BrickRange, PortCheck, PortInquiry, PortTarget } from '../../shared/model/mesh/port-check.ts';
import { glusterdPort } from '../../shared/model/mesh/roster.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { type Clock, type Timer, wait } from '../../shared/runtime/clock.ts';
import type { AskedHosts } from '../observe/firewall/find-range-blocks.ts';
import type { TcpListen } from './hold-ports.ts';
import type { ProbeOutcome, TcpProbe } from './tcp-probe.ts';

export interface PortCheckEdges {
  server: ServerName;
  clock: Clock;
  probe: TcpProbe;
  listen: TcpListen;
  /** The range of the glusterd on this host; no other port is held. */
  ownRange: () => BrickRange | undefined;
  /** Resolves when the rules were judged for `asked`. */
  judgeRules: () => Promise<void>;
}

export interface PortChecker {
  /** Resolves when `checks` has the answer, or at once while an inquiry of the same kind is still being answered. */
  check(inquiry: PortInquiry): Promise<void>;
  checks(): PortCheck[];
  /** Another object after each inquiry. */
  asked(): AskedHosts;
  /** Whether the last listener on `port` may have been that of a check. */
  wasHeld(port: number): boolean;
  stop(): void;
}

/** Enough for one lost packet. */
const timeoutMs = 2_500;
/** The target gets its inquiry at the same time, and may not listen yet. */
const retryDelaysMs = [10, 20, 40, 80, 150, 300, 600];
const holdMs = 5_000;
/** A plan asks again within seconds. */
const planOverMs = 60_000;

export function createPortChecker(edges: PortCheckEdges): PortChecker {
  const { server, clock, probe, listen } = edges;
  /** By `isRoutine`. */
  const answers = new Map<boolean, PortCheck>();
  const hosts = new Map<boolean, AskedHosts>();
  const running = new Set<boolean>();
  const holds = new Map<number, { readonly opened: ReturnType<TcpListen>; readonly timer: Timer }>();
  let asked: AskedHosts = { clients: [], targets: [] };

  async function hold(port: number): Promise<number[]> {
    const before = holds.get(port);
    before?.timer.cancel();
    const opened = before?.opened ?? listen(port);
    holds.set(port, { opened, timer: clock.after(holdMs, () => release(port)) });
    if ((await opened) !== null) return [port];
    release(port);
    return [];
  }

  function release(port: number): void {
    const held = holds.get(port);
    holds.delete(port);
    held?.timer.cancel();
    void held?.opened.then((close) => close?.());
  }

  async function holdOwn({ targets }: PortInquiry): Promise<number[]> {
    const range = edges.ownRange();
    const wanted = targets.find((target) => target.server === server)?.held ?? [];
    const own = wanted.filter((port) => range !== undefined && range.first <= port && port <= range.last);
    return (await Promise.all(own.map(hold))).flat();
  }

  async function tryPort({ host, held }: PortTarget, port: number): Promise<ProbeOutcome> {
    for (const delayMs of held.includes(port) ? retryDelaysMs : []) {
      const outcome = await probe(host, port, timeoutMs);
      if (outcome.result !== 'refused') return outcome;
      await wait(clock, delayMs);
    }
    return probe(host, port, timeoutMs);
  }

  async function tryTarget(target: PortTarget) {
    const { host, range } = target;
    const outcomes = await Promise.all(
      [...target.ports, glusterdPort].map(async (port) => ({ port, ...(await tryPort(target, port)) })),
    );
    const failed = outcomes.flatMap(({ port, result }) => (result === 'open' ? [] : { port, result }));
    return { host, range, failed, address: outcomes[0]?.address ?? null };
  }

  async function answer(inquiry: PortInquiry, held: number[]): Promise<void> {
    const { askedAt, isRoutine, clients } = inquiry;
    const tried = await Promise.all(inquiry.targets.map(tryTarget));
    if (isRoutine && Math.abs(askedAt - (answers.get(false)?.askedAt ?? askedAt)) > planOverMs)
      for (const kept of [answers, hosts]) kept.delete(false);
    const targets = tried.flatMap(({ host, range, address }) => (address ? { host, range, address } : []));
    hosts.set(isRoutine, { clients, targets });
    const all = [...hosts.values()];
    asked = {
      clients: [...new Set(all.flatMap((each) => each.clients))].sort(),
      targets: [...new Map(all.flatMap((each) => each.targets).map((each) => [each.host, each])).values()],
    };
    await edges.judgeRules();
    const results = tried.map(({ host, failed }) => ({ host, failed }));
    answers.set(isRoutine, { askedAt, isRoutine, held, targets: results });
  }

  return {
    async check(inquiry) {
      // The others probe in any case.
      const held = await holdOwn(inquiry);
      if (running.has(inquiry.isRoutine)) return;
      running.add(inquiry.isRoutine);
      await answer(inquiry, held).finally(() => running.delete(inquiry.isRoutine));
    },
    checks: () => [...answers.values()],
    asked: () => asked,
    wasHeld: (port) => holds.has(port) || [...answers.values()].some(({ held }) => held.includes(port)),
    stop() {
      for (const port of [...holds.keys()]) release(port);
    },
  };
}
