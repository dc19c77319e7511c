// Simulates the operators. They approve, cancel, pause and resume plans, freeze and thaw the cluster, and change policies. The times are
// random, but most actions follow right after the coordinator has saved something, which is the most critical moment.
import { requireVersion, withVersion } from '../../coordinator/api/versions.ts';
import type { Coordination } from '../../coordinator/loop/coordination.ts';
import type { PlanId, ServerName, VolumeName } from '../../shared/model/names.ts';
import { type PlanRequest, volumesOf } from '../../shared/model/plan/goal.ts';
import { isUnderWay, type PlanRecord } from '../../shared/model/plan/plan.ts';
import type { Policy } from '../../shared/model/policy/policy.ts';
import { nextOpening } from '../../shared/model/policy/window.ts';
import type { Happening } from './history.ts';
import type { SimulatedProcess } from './process.ts';
import type { Random } from './random.ts';
import type { Requests } from './requests.ts';
import type { Scenario } from './scenario.ts';
import type { Scheduler } from './scheduler.ts';
import { writePolicy } from './write-policy.ts';

export interface OperatorEdges {
  scenario: Scenario;
  scheduler: Scheduler;
  requests: Requests;
  random: Random;
  /** The API of the running coordinator; null if there is none. */
  api: () => { process: SimulatedProcess; coordination: Coordination } | null;
}

export interface Operators {
  start(): void;
  /** Receives every event, to act at critical moments. */
  watch(happening: Happening): void;
  /** Stops all further actions. */
  leave(): void;
  /** Sets the policies of the scenario; false if no coordinator accepted them. */
  setUp(): boolean;
  /** Approves the proposals that the storm has left, and lifts freezes, pauses and windows that stay closed, so that all work completes. */
  approveAll(): void;
}

/** Longer than a scenario's windows need to open, except those that are closed for half an hour or more. */
export const windowPatienceMs = 10 * 60_000;

export function createOperators(edges: OperatorEdges): Operators {
  const { scenario, scheduler, requests, random, api } = edges;
  const { ask, cancel } = requests;
  const windows = random.stream('windows');
  /** For operators who wait before they act, so that their information may be outdated. */
  const slow = random.stream('slow');
  const moves = random.stream('rebalances');
  /** For several operators who interfere with each other. */
  const crowd = random.stream('crowd');
  let isAtWork = false;
  /** Later proposals stay open, because each plan may lead to another one. */
  let leftOver: readonly PlanId[] = [];
  /** Hashes that an operator has seen; an approval may use an old one. */
  const seen = new Map<PlanId, string>();

  function plansNow(): PlanRecord[] {
    return [...(api()?.coordination.current().state.plans.values() ?? [])];
  }

  function act(): void {
    const open = plansNow().filter(({ endedAt }) => endedAt === null);
    const record = open.length > 0 ? random.pick(open) : null;
    const who = 'an operator';
    const volume = random.pick(scenario.volumes).name as VolumeName;
    const choice = random.next();
    if (slow.chance(0.1)) setDefaults();
    if (scenario.isCrowded && crowd.chance(0.2)) freezeMeanwhile();
    if (record !== null && choice < 0.6) afterThought(() => actOn(record, who));
    else if (record === null && scenario.wish === 'rearrange' && choice < 0.6) propose(volume);
    else if (choice < 0.7) setPolicy(volume);
    else if (choice < 0.8) freeze(random.chance(0.4));
    else propose(volume);
  }

  function later(delayMs: number, deed: () => void): void {
    scheduler.after(delayMs, () => isAtWork && deed());
  }

  function afterThought(deed: () => void): void {
    if (slow.chance(0.5)) deed();
    else later(slow.between(1, 5_000), deed);
  }

  /** Freezes the cluster while another operator changes the default policy, and thaws it after that change was written. */
  function freezeMeanwhile(): void {
    const thoughtMs = crowd.between(100, 5_000);
    setDefaults((deed) => later(thoughtMs, deed));
    later(crowd.between(0, thoughtMs), () => freeze(true));
    later(thoughtMs + crowd.between(1, 2_000), () => freeze(false));
  }

  /** Reads the settings and writes all of them back with another default policy, as programs do with GET and PUT. */
  function setDefaults(after = afterThought): void {
    const read = api()?.coordination.current().state.intent;
    if (read === undefined) return;
    const headers: Record<string, string> = {};
    withVersion(
      { header: (_: string, version: string) => Object.assign(headers, { 'if-match': version }) } as never,
      read,
    );
    const defaults = { ...read.defaults, holdSeconds: slow.between(0, 600) };
    after(() =>
      ask({ kind: 'defaults', defaults }, (to) => {
        requireVersion({ headers }, to.current().state.intent);
        to.setCluster({ ...read, defaults }, 'another operator');
        return null;
      }),
    );
  }

  function actOn({ plan, status }: PlanRecord, who: string): void {
    const hash = random.chance(0.25) ? (seen.get(plan.id) ?? 'f'.repeat(64)) : plan.hash;
    seen.set(plan.id, plan.hash);
    const calls = {
      approve: (to: Coordination) => to.approve(plan.id, hash, who),
      cancel: (to: Coordination) => to.cancel(plan.id, who),
      pause: (to: Coordination) => to.pause(plan.id, who),
      resume: (to: Coordination) => to.resume(plan.id, who),
    };
    const likely = { proposed: 'approve', running: 'pause', paused: 'resume' } as const;
    const usual = status in likely ? likely[status as keyof typeof likely] : 'cancel';
    const call = random.chance(0.7) ? usual : random.pick(['approve', 'cancel', 'pause', 'resume'] as const);
    ask({ kind: 'plan', call, plan: plan.id, ...(call === 'approve' ? { hash } : {}) }, calls[call]);
  }

  function propose(volume: VolumeName): void {
    const coordination = api()?.coordination;
    if (coordination !== undefined) requests.propose(coordination, wishFor(coordination, volume));
  }

  /**
   * Returns a request: usually an expansion, sometimes a rebalance, a brick replacement, a smaller volume, or the retirement of a server.
   */
  function wishFor(coordination: Coordination, volume: VolumeName): PlanRequest {
    if (moves.chance(0.2)) {
      const throttle = moves.pick([null, null, 'lazy', 'aggressive'] as const);
      return { kind: 'rebalance', volume, isLayoutOnly: throttle === null && moves.chance(0.3), throttle };
    }
    const known = coordination.current().cluster.volumes.find((each) => each.volume.name === volume);
    if (known === undefined || random.chance(scenario.wish === 'grow' ? 0.7 : 0.1))
      return { kind: 'grow', volume };
    const choice = random.next();
    if (choice < 0.3) return { kind: 'shrink', volume, subvolume: null };
    const { host, path } = random.pick(known.volume.bricks);
    // In half of the cases any server, which may have no bricks and only has to leave the pool.
    const leaving = random.chance(0.5) ? host : random.pick(scenario.servers).name;
    if (choice < 0.6) return { kind: 'retire', server: leaving as ServerName };
    return { kind: 'replace-brick', volume, brick: { host, path }, onto: null };
  }

  function setPolicy(volume: VolumeName): void {
    const policy = writePolicy(random, windows);
    ask({ kind: 'policy', volume, policy }, (to) => {
      to.setPolicy(volume, policy, 'an operator');
      return null;
    });
  }

  /** Opens a window that would stay closed for long, so that waiting work can start. */
  function openWindow(volume: VolumeName, policy: Policy | undefined): void {
    const window = policy?.window ?? null;
    const opensAt = window === null ? null : nextOpening(window, scheduler.now());
    if (policy === undefined || opensAt === null || opensAt - scheduler.now() <= windowPatienceMs) return;
    const open = { ...policy, window: null };
    ask({ kind: 'policy', volume, policy: open }, (to) => {
      to.setPolicy(volume, open, 'an operator');
      return null;
    });
  }

  function freeze(isFrozen: boolean): void {
    const found = api();
    if (found === null) return;
    const { defaults } = found.coordination.current().state.intent;
    const wish = { defaults, isFrozen, freezeReason: isFrozen ? 'moving the rack' : null };
    ask({ kind: 'cluster', wish }, (to) => {
      to.setCluster(wish, 'an operator');
      return null;
    });
  }

  function next(): void {
    if (!isAtWork || scenario.operatorEveryMs === 0) return;
    scheduler.after(random.between(0, 2 * scenario.operatorEveryMs), () => {
      if (!isAtWork) return;
      act();
      next();
    });
  }

  return {
    start() {
      isAtWork = true;
      next();
    },
    watch(happening) {
      if (!isAtWork || scenario.operatorEveryMs === 0) return;
      if (happening.kind !== 'saved' && happening.kind !== 'command') return;
      // Acts while the plan's order is in flight.
      for (const { plan } of happening.kind === 'saved' ? happening.change.orders : [])
        if (scenario.isCrowded && crowd.chance(0.2)) later(crowd.between(0, 2_000), () => cancel(plan));
      if (random.chance(0.15)) later(random.between(0, 50), act);
    },
    leave() {
      isAtWork = false;
      leftOver = plansNow().map(({ plan }) => plan.id);
    },
    setUp() {
      for (const { name, policy } of scenario.volumes) {
        const volume = name as VolumeName;
        const answer = ask({ kind: 'policy', volume, policy }, (to) => {
          to.setPolicy(volume, policy, 'an operator');
          return null;
        });
        if (answer !== 'accepted') return false;
      }
      return true;
    },
    approveAll() {
      const state = api()?.coordination.current().state;
      if (state === undefined) return;
      if (state.intent.isFrozen) freeze(false);
      const isIdle = !plansNow().some(({ status }) => isUnderWay(status));
      for (const { plan, status } of state.plans.values()) {
        if (isIdle && status === 'proposed' && leftOver.includes(plan.id)) requests.approve(plan);
        if (status === 'paused') {
          ask({ kind: 'plan', call: 'resume', plan: plan.id }, (to) => to.resume(plan.id, 'an operator'));
        }
        if (!isUnderWay(status)) continue;
        for (const { volume } of volumesOf(plan.goal)) openWindow(volume, state.policies.get(volume));
      }
    },
  };
}
