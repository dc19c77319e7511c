// The grammar of the `mortar` command: a noun, then a verb. Each row offers a command under a noun, and its older spelling keeps working.
// Help, completion and the manual follow from this table. It has no schemas, so the command loads it quickly.

export interface Verb {
  readonly verb: string;
  /** The words of the same command without this noun. Default: the verb. */
  readonly short?: string;
  /** Whether guide and remedies keep the short spelling, because it has a noun already or is about the whole cluster. */
  readonly isShortUsual?: true;
  /** Replaces the description of the command. */
  readonly summary?: string;
}

export interface Noun {
  readonly summary: string;
  /** They follow the verbs that the noun's own file adds. `list` is the default, and `show` needs its argument. */
  readonly verbs: readonly Verb[];
  /** Other commands that concern it. */
  readonly related: readonly string[];
}

const renamed = (...verbs: string[]): Verb[] => verbs.map((verb) => ({ verb }));
const usual = (...verbs: string[]): Verb[] => verbs.map((verb) => ({ verb, isShortUsual: true }));

export const commandNouns: Readonly<Record<string, Noun>> = {
  volume: {
    summary: 'Create, inspect, expand, shrink or delete volumes',
    verbs: [
      ...renamed('grow', 'shrink', 'rebalance', 'replace-brick', 'geo-replicate', 'scrub'),
      ...usual('policy'),
      {
        verb: 'show',
        short: 'volumes',
        isShortUsual: true,
        summary: 'Show space, bricks and how to mount it',
      },
      ...renamed('describe', 'usage', 'forecast', 'top', 'iostat', 'heals', 'risks'),
    ],
    related: ['bricks', 'mounts', 'snapshot', 'share', 'repair', 'saved'],
  },
  server: {
    summary: 'Add, inspect, reboot or retire servers',
    verbs: [
      { verb: 'list', short: 'servers', isShortUsual: true },
      { verb: 'show', short: 'servers', isShortUsual: true, summary: 'Show a server in detail' },
      {
        verb: 'add',
        short: 'join-token create',
        isShortUsual: true,
        summary: 'Print the command with which a new server joins',
      },
      ...renamed('maintenance', 'config', 'mesh', 'retire', 'unblock', 'forget', 'confirm'),
    ],
    related: ['disk', 'join-token', 'doctor'],
  },
  disk: {
    summary: 'List, add, replace, enlarge or remove disks',
    verbs: ['prepare', 'enlarge', 'remove'].map((verb) => ({ verb, short: `${verb}-disk` })),
    related: ['slots', 'repair', 'volume replace-brick', 'volume iostat'],
  },
  plan: {
    summary: 'Show, approve, pause, resume or cancel plans',
    verbs: [],
    related: ['freeze', 'thaw', 'journal'],
  },
  share: { summary: 'Give clients a directory with a size limit', verbs: [], related: [] },
  snapshot: { summary: 'List, create or delete snapshots', verbs: [], related: [] },
  finding: {
    summary: 'Explain or mute findings',
    verbs: [{ verb: 'list', short: 'findings', isShortUsual: true }, ...renamed('mute', 'unmute', 'mutes')],
    related: ['health', 'repair', 'notify'],
  },
  cluster: {
    summary: 'Declare, freeze or audit the cluster; this noun is optional',
    verbs: [
      ...usual('status', 'health', 'df', 'journal', 'events', 'audit'),
      ...usual('apply', 'diff', 'export', 'what-if', 'freeze', 'thaw'),
    ],
    related: [],
  },
  coordinator: {
    summary: 'Back up, restore or move the coordinator, or add standbys',
    verbs: renamed('backup', 'restore', 'move', 'replace-key', 'nats-config'),
    related: ['token', 'notify', 'doctor', 'support-bundle'],
  },
};

/** Each verb of the table with both its spellings. */
export const spellings = Object.entries(commandNouns).flatMap(([noun, { verbs }]) =>
  verbs.map(({ verb, short = verb, isShortUsual = false }) => ({
    long: `${noun} ${verb}`,
    short,
    isShortUsual,
  })),
);

/** Returns the words that have replaced the command `short`, such as `volume grow` for `grow`; undefined if it is still the usual spelling. */
export function replacementOf(short: string): string | undefined {
  return spellings.find((each) => each.short === short && !each.isShortUsual)?.long;
}
