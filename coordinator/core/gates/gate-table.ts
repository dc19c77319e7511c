// Lists every gate with the observations that it needs. A missing observation closes the gate, because Mortar does not act on unknown
// state. The checks of each gate are in the file of its kind, those for missing observations in observations.ts.
import { type Asked, type ObservationName, observations } from './observations.ts';

/** The gates of one kind, by name, with the observations that each needs. */
type Needs<Name extends string> = { readonly [K in Name]: readonly ObservationName[] };

/** Why a gate is closed, in one sentence; null if it is open, assuming that all its observations exist. */
export type Gates<Name extends string, Question> = {
  readonly [K in Name]: (question: Question) => string | null;
};

export const gateTable = {
  pool: {
    'not-frozen': [],
    'no-maintenance': [],
    'one-release': [],
    'servers-fresh': ['gluster'],
    'stores-have-room': ['gluster', 'filesystems', 'store'],
    'peers-connected': ['gluster'],
    'ports-reachable': ['gluster', 'reach'],
    'ports-free': ['targetPorts'],
    'names-agree': ['gluster', 'names'],
    'same-op-version': ['gluster'],
    'no-plan-running': [],
  },
  creation: {
    'same-store-format': ['gluster'],
  },
  volume: {
    'volume-started': ['gluster'],
    'holders-known': ['gluster'],
    'volume-read': ['gluster'],
    'volume-consistent': ['gluster'],
    'bricks-up': ['gluster', 'bricks'],
    'brick-ports-listening': ['gluster', 'bricks', 'ports'],
    'tls-usable': ['gluster'],
    'targets-in-pool': ['gluster'],
    'targets-mounted': ['slots', 'filesystems'],
    'brick-filesystems-mounted': ['gluster', 'bricks', 'filesystems'],
    'no-task-running': ['gluster'],
    'no-removal-open': ['gluster'],
    'heals-done': ['gluster', 'bricks'],
  },
  layout: {
    'moves-settled': ['gluster'],
    'clients-follow': ['gluster', 'poolPorts', 'addresses'],
  },
  replacement: {
    'has-copies': ['gluster'],
    'liveness-known': ['gluster'],
    'copies-left': ['gluster', 'bricks', 'filesystems'],
    'others-alive': ['gluster'],
    'most-are-heard': ['gluster'],
    'set-healed': ['gluster', 'bricks'],
    'names-survive': ['gluster', 'bricks'],
    'sources-intact': ['gluster', 'bricks'],
    'heal-works': ['gluster', 'bricks'],
  },
  shrink: {
    'something-stays': ['gluster'],
    'rest-has-room': ['gluster', 'bricks', 'filesystems'],
  },
  rebalance: {
    'several-subvolumes': ['gluster'],
    'space-known': ['gluster', 'bricks', 'filesystems'],
    'inodes-suffice': ['gluster', 'bricks', 'filesystems'],
  },
} as const satisfies Record<string, Needs<string>>;

export type GateName<Kind extends keyof typeof gateTable> = keyof (typeof gateTable)[Kind] & string;

/**
 * The sentences of all closed gates, in order and without duplicates: about missing observations first, then those of the gate itself. Only
 * the gates in `names` are checked.
 */
export function closedOf<Name extends string, Question extends Asked>(
  needs: Needs<Name>,
  gates: Gates<Name, Question>,
  question: Question,
  names: readonly Name[] = Object.keys(gates) as Name[],
): string[] {
  const missing = new Map<ObservationName, string | null>();
  const whyUnknown = (observation: ObservationName): string | null => {
    const known = missing.get(observation);
    const sentence = known === undefined ? observations[observation](question) : known;
    missing.set(observation, sentence);
    return sentence;
  };
  const sentences = names.flatMap((name) => [...needs[name].map(whyUnknown), gates[name](question)]);
  return [...new Set(sentences.filter((sentence) => sentence !== null))];
}
