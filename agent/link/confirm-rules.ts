// Confirms new firewall rules while they are on trial: it asks the coordinator for a response, and neighbours to connect to this server. If
// that works, the privileged process keeps the rules. Otherwise they are reverted, so this state does not have to survive a crash.
import type { FirewallState } from '../../shared/model/configuration/configuration-state.ts';
import { hasAnswered } from '../../shared/model/mesh/view.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { decodeMessage, encodeMessage } from '../../shared/protocol/messages.ts';
import { fromEverybody, isFrom, subjects } from '../../shared/protocol/subjects.ts';
import type { BusMessage } from '../../shared/runtime/bus.ts';
import type { Timer } from '../../shared/runtime/clock.ts';
import { sample } from '../mesh/sample.ts';
import type { LinkEdges } from './subscribe.ts';

/** Probes that started before the rules were applied have ended by the first try. */
const firstTryMs = 1_500;
const tryEveryMs = 2_000;
/** Number of neighbours asked in each try. */
const askedAtOnce = 5;
/** By then the privileged process has reverted the rules, and the report shows it. */
const afterEndMs = 1_000;

export interface ConfirmEdges extends Omit<LinkEdges, 'dropped'> {
  neighbours: () => readonly ServerName[];
  /** Makes the privileged process keep the rules of a generation. Throws if they are not on trial or the process is unavailable. */
  confirm: (generation: number) => Promise<void>;
  /** Called when the trial has ended. */
  onEnd: () => void;
}

type Unconfirmed = NonNullable<FirewallState['unconfirmed']>;

export interface RulesConfirmer {
  /** Takes the rules on trial from the newest look; null for none. */
  consider(unconfirmed: Unconfirmed | null): void;
  start(): void;
  stop(): void;
}

/** Creates the confirmer of one server. It sends nothing while no rules are on trial. */
export function createRulesConfirmer(edges: ConfirmEdges): RulesConfirmer {
  const { server, bus, clock } = edges;
  const ends: Array<() => void> = [];
  /** Both times are those of `clock.elapsed`, because the clock may be set during the trial. */
  let trial: { rules: Unconfirmed; since: number; until: number; nonce: string } | null = null;
  let hasPong = false;
  let answers = new Map<ServerName, boolean>();
  let timer: Timer | null = null;
  let isConfirming = false;

  function end(): void {
    timer?.cancel();
    trial = null;
  }

  function tryAgain(): void {
    if (trial === null) return;
    if (clock.elapsed() > trial.until) {
      end();
      timer = clock.after(afterEndMs, edges.onEnd);
      return;
    }
    bus.publish(subjects.hail(server), encodeMessage('hail', { server, nonce: trial.nonce }));
    for (const helper of sample([...edges.neighbours()], askedAtOnce, edges.random))
      bus.publish(subjects.probe(helper, server), encodeMessage('probe', { server, target: server }));
    timer = clock.after(tryEveryMs, tryAgain);
    // Judges without responses too, because there may be no neighbours, or all may be offline.
    void judge();
  }

  async function judge(): Promise<void> {
    if (trial === null || isConfirming) return;
    const { rules, since } = trial;
    const reachedBy = [...answers.values()].filter((isGood) => isGood).length;
    const notReachedBy = answers.size - reachedBy;
    const neighbours = edges.neighbours().length;
    const sinceMs = clock.elapsed() - since;
    if (!isReached({ hasPong, reachedBy, notReachedBy, neighbours, sinceMs })) return;
    isConfirming = true;
    // The privileged process is briefly unavailable or has just reverted the rules. The next try or look shows which.
    const isKept = await edges.confirm(rules.generation).then(
      () => true,
      () => false,
    );
    isConfirming = false;
    if (!isKept || trial?.rules !== rules) return;
    end();
    edges.onEnd();
  }

  function onPong({ data }: BusMessage): void {
    const decoded = decodeMessage('hailed', data);
    if (!decoded.ok || decoded.body.nonce !== trial?.nonce) return;
    hasPong = true;
    void judge();
  }

  function onProbed({ subject, data }: BusMessage): void {
    const decoded = decodeMessage('probed', data);
    if (!decoded.ok || trial === null || decoded.body.target !== server) return;
    // Messages with a false sender are ignored here; the mesh receives them too and counts them.
    if (!isFrom(subject, decoded.body.server)) return;
    answers.set(decoded.body.server, hasAnswered(decoded.body.result));
    void judge();
  }

  return {
    consider(unconfirmed) {
      const isSame =
        trial?.rules.generation === unconfirmed?.generation && trial?.rules.until === unconfirmed?.until;
      if (isSame || unconfirmed === null) return;
      timer?.cancel();
      const nonce = Math.floor(edges.random() * Number.MAX_SAFE_INTEGER)
        .toString(16)
        .padStart(14, '0');
      const since = clock.elapsed();
      trial = { rules: unconfirmed, since, until: since + unconfirmed.until - clock.now(), nonce };
      hasPong = false;
      answers = new Map();
      timer = clock.after(firstTryMs, tryAgain);
    },
    start() {
      ends.push(
        bus.subscribe(subjects.hailed(server), onPong),
        bus.subscribe(fromEverybody.probed(server), onProbed),
      );
    },
    stop() {
      end();
      for (const stopHearing of ends.splice(0)) stopHearing();
    },
  };
}

/** Minimum number of neighbours that reach it, because one of them may be isolated itself. */
const witnessesWanted = 2;
/** A third of the trial; each neighbour has been asked several times by then. */
const patienceMs = 10_000;

interface Answers {
  /** Whether the coordinator has responded. */
  readonly hasPong: boolean;
  /** Number of neighbours whose last try reached this server. */
  readonly reachedBy: number;
  readonly notReachedBy: number;
  /** Number of neighbours that can be asked. */
  readonly neighbours: number;
  readonly sinceMs: number;
}

/**
 * Whether the answers are sufficient to keep the rules. Offline peers have no vote. If no neighbour is online or known, a response from the
 * coordinator is enough, after a wait that gives others time to respond.
 */
export function isReached({ hasPong, reachedBy, notReachedBy, neighbours, sinceMs }: Answers): boolean {
  if (!hasPong) return false;
  if (neighbours > 0 && reachedBy >= Math.min(witnessesWanted, neighbours)) return true;
  return sinceMs >= patienceMs && notReachedBy === 0;
}
