// The events of a simulated world that matter to the laws and to the reader of a failure; beats and timers are left out. Only the last
// events are kept. A fingerprint of all events shows whether two runs were identical.
import type { StoredIntents } from '../../coordinator/store/store.ts';
import { describeError } from '../../shared/lib/errors.ts';
import type { PlanId, VolumeName } from '../../shared/model/names.ts';
import type { Order, Outcome } from '../../shared/model/plan/order.ts';
import { describeStep } from '../../shared/model/plan/step.ts';
import type { ClusterRequest } from '../../shared/model/policy/cluster-intent.ts';
import type { Policy } from '../../shared/model/policy/policy.ts';
import type { SavedChange } from './gated-store.ts';

export type Happening =
  | { readonly kind: 'epoch'; readonly epoch: number }
  | { readonly kind: 'saved'; readonly change: SavedChange }
  /** An order without a plan was sent for the first time. It is not among the saved orders. */
  | { readonly kind: 'chore'; readonly order: Order }
  /** A backup replaced the database; contains the restored, frozen state. */
  | { readonly kind: 'restored'; readonly intents: StoredIntents }
  | { readonly kind: 'settled'; readonly outcome: Outcome }
  /** The coordinator received a beat, a report or a mesh view. */
  | {
      readonly kind: 'heard';
      readonly process: string;
      readonly what: 'beat' | 'report' | 'view';
      readonly server: string;
    }
  /** A coordinator of a group got the lease, or lost it early and without its knowledge. */
  | { readonly kind: 'elected' | 'revoked'; readonly process: string }
  /** One acted as the leader, but another was elected since, or its database lacks `lag` entries of the log. */
  | {
      readonly kind: 'overreach';
      readonly process: string;
      readonly what: string;
      readonly isElected: boolean;
      readonly lag: number;
    }
  /** A Gluster command that changes something was started, or has ended, for an order. */
  | { readonly kind: 'command'; readonly server: string; readonly args: string; readonly order: Order | null }
  | {
      readonly kind: 'command-ended';
      readonly server: string;
      readonly args: string;
      readonly order: Order | null;
      readonly answer: string;
    }
  /** A query on a server was repeated for this long without a pause. */
  | {
      readonly kind: 'busy';
      readonly what: 'the resolver' | 'glusterd';
      readonly server: string;
      readonly forMs: number;
    }
  /** The privileged process recorded the start of an order. */
  | { readonly kind: 'begun'; readonly server: string; readonly order: Order }
  | {
      readonly kind: 'directory';
      readonly server: string;
      readonly path: string;
      readonly order: Order | null;
    }
  /** An operator made a request. Without an answer it is unknown whether it was carried out, because the coordinator died. */
  | {
      readonly kind: 'asked';
      readonly intent: Intent;
      readonly answer: 'accepted' | 'refused' | 'none';
      readonly words: string;
    }
  | { readonly kind: 'killed' | 'started'; readonly process: string; readonly why: string }
  /** `hits` is the order in flight at which the fault is aimed. */
  | { readonly kind: 'fault'; readonly text: string; readonly hits?: Order }
  | { readonly kind: 'note'; readonly text: string }
  | { readonly kind: 'bug'; readonly process: string; readonly error: unknown };

/** The requests of operators. */
export type Intent =
  | { readonly kind: 'policy'; readonly volume: VolumeName; readonly policy: Policy }
  /** Freeze or thaw the cluster. */
  | { readonly kind: 'cluster'; readonly wish: ClusterRequest }
  /** Only set the default policy. */
  | { readonly kind: 'defaults'; readonly defaults: Policy }
  /** Remove a server from the bus. */
  | { readonly kind: 'retire'; readonly server: string }
  | {
      readonly kind: 'plan';
      readonly call: 'propose' | 'approve' | 'cancel' | 'pause' | 'resume';
      readonly plan: PlanId;
      /** For an approval: the hash of the plan that the operator has seen. */
      readonly hash?: string;
    };

export interface History {
  tell(happening: Happening): void;
  /** Returns the last events as lines, oldest first. */
  lastLines(): string[];
  /** Equal for two runs with the same events at the same times. */
  fingerprint(): string;
  count(): number;
}

/** Returns the orders that the coordinator gives with this event. */
export function newOrdersIn(happening: Happening): readonly Order[] {
  if (happening.kind === 'chore') return [happening.order];
  return happening.kind === 'saved' ? happening.change.orders : [];
}

/** Enough to see the cause of a failure, and few enough to read. */
const kept = 40;

/** `onTell` is called with each event, and `onLine`, if given, with its line. */
export function createHistory(edges: {
  startMs: number;
  now: () => number;
  onTell: (happening: Happening) => void;
  onLine: ((line: string) => void) | null;
}): History {
  const { startMs, now, onTell, onLine } = edges;
  const last: { at: number; number: number; happening: Happening }[] = [];
  let count = 0;
  let print = 0x811c9dc5;
  const mix = (value: number) => {
    print = Math.imul(print ^ (value | 0), 0x01000193) >>> 0;
  };
  const lineOf = (entry: { at: number; number: number; happening: Happening }) =>
    `${String(entry.number).padStart(6)} ${((entry.at - startMs) / 1000).toFixed(3).padStart(9)} s  ${describe(entry.happening)}`;

  return {
    tell(happening) {
      count += 1;
      const at = now();
      mix(at - startMs);
      // These are so frequent that formatting them would cost more than the rest of the run.
      const text = happening.kind === 'heard' ? happening.server : describe(happening);
      for (let index = 0; index < text.length; index += 1) mix(text.charCodeAt(index));
      const entry = { at, number: count, happening };
      if (happening.kind !== 'heard') {
        last.push(entry);
        if (last.length > kept) last.shift();
        onLine?.(lineOf(entry));
      }
      onTell(happening);
    },
    lastLines: () => last.map(lineOf),
    fingerprint: () => `${count}-${print.toString(16)}`,
    count: () => count,
  };
}

function describe(happening: Happening): string {
  switch (happening.kind) {
    case 'epoch':
      return `the coordinator takes epoch ${happening.epoch}`;
    case 'saved':
      return `saved: ${describeChange(happening.change)}`;
    case 'chore':
      return `chore ${happening.order.id}: ${describeStep(happening.order.step)}`;
    case 'restored':
      return `a backup of ${happening.intents.plans.size} plans takes the place of the database`;
    case 'settled':
      return `outcome of ${happening.outcome.orderId}: ${happening.outcome.kind}, ${happening.outcome.message}`;
    case 'heard':
      return `the coordinator hears a ${happening.what} of ${happening.server}`;
    case 'elected':
      return `${happening.process} gets the lease`;
    case 'revoked':
      return `${happening.process} loses the lease`;
    case 'overreach':
      return `${happening.process} ${happening.what}, ${happening.lag} entries behind the log`;
    case 'command':
      return `${happening.server} runs gluster ${happening.args} for ${happening.order?.id ?? 'no order'}`;
    case 'command-ended':
      return `${happening.server} ended gluster ${happening.args}: ${happening.answer}`;
    case 'busy':
      return `${happening.what} of ${happening.server} is asked again after ${happening.forMs} ms without a pause`;
    case 'begun':
      return `${happening.server} begins with ${happening.order.id}`;
    case 'directory':
      return `${happening.server} makes ${happening.path} for ${happening.order?.id ?? 'no order'}`;
    case 'asked':
      return `an operator asks to ${describeIntent(happening.intent)}: ${happening.answer} ${happening.words}`.trimEnd();
    case 'killed':
    case 'started':
      return `${happening.process} is ${happening.kind}${happening.why === '' ? '' : ` ${happening.why}`}`;
    case 'fault':
      return `FAULT ${happening.text}`;
    case 'note':
      return happening.text;
    case 'bug':
      return `${happening.process} threw: ${describeError(happening.error)}`;
  }
}

function describeIntent(intent: Intent): string {
  switch (intent.kind) {
    case 'policy':
      return `set the policy of ${intent.volume} to ${intent.policy.mode}`;
    case 'cluster':
      return intent.wish.isFrozen ? 'freeze everything' : 'thaw everything';
    case 'defaults':
      return `set the default policy to ${intent.defaults.mode}`;
    case 'retire':
      return `take ${intent.server} off the bus`;
    case 'plan':
      return `${intent.call} ${intent.plan}`;
  }
}

function describeChange({ plans, orders, policies, intent, journal }: SavedChange): string {
  const words = [
    ...plans.map(({ plan, status, steps, message }) => {
      const done = steps.filter((step) => step.status === 'done').length;
      return `${plan.id} ${status} ${done}/${steps.length}${message === null ? '' : ` (${message})`}`;
    }),
    ...orders.map((order) => `order ${order.id}: ${describeStep(order.step)}`),
    ...policies.map(({ volume, policy }) => `policy of ${volume} ${policy?.mode ?? 'reset'}`),
    ...(intent === undefined ? [] : [intent.isFrozen ? 'frozen' : 'not frozen']),
  ];
  if (words.length > 0) return words.join('; ');
  return journal
    .map(({ volume, message }) => `${volume ?? 'everything'} ${message.slice(0, 200)}`)
    .join('; ');
}
