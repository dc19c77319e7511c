// The records of all files of a volume. Each file is changed by one client only, so that no cache of another one matters.
import type { Random } from '../../../../simulation/random.ts';
import type { Change, Listing } from './change.ts';
import { drawChange, type Fresh } from './draw-change.ts';
import { type Attempt, afterLosingCache, type Cut, expectationOf } from './file-record.ts';
import { judgeFiles, type Problem, pathsOf } from './judge-files.ts';

interface RecordedFile {
  readonly client: string;
  attempts: readonly Attempt[];
  /** Set while a brick has a write that no scrub has passed, and for good after an excuse. */
  isExempt?: boolean;
}

/** Clients share the directories, and a new one comes after so many names. */
const namesPerDirectory = 150;
/** Half of the changes are to the newest files, so that a crash finds several changes of one file unsynced. */
const newest = 10;

export type VolumeRecord = ReturnType<typeof createVolumeRecord>;

export function createVolumeRecord(now: () => number) {
  const files: RecordedFile[] = [];
  const cuts: Cut[] = [];
  let names = 0;
  let stamp = 1;

  /** After a change that is not owed, the client could not say what the next one does. */
  const isUsable = ({ attempts, isExempt }: RecordedFile): boolean =>
    !isExempt && attempts.every(({ isOwed }) => isOwed) && expectationOf(attempts).names.length > 0;

  function fresh(random: Random): Fresh {
    names += 1;
    return { path: `d${random.between(0, 2 + Math.floor(names / namesPerDirectory))}/f${names}`, stamp };
  }

  /** `make` resolves with whether the change was acknowledged. */
  async function attempt(
    file: RecordedFile,
    change: Change,
    make: (change: Change) => Promise<boolean>,
  ): Promise<void> {
    if ('count' in change) stamp += change.count;
    const beganAt = now();
    file.attempts = [...file.attempts, { change, beganAt, endedAt: Infinity, isOwed: false }];
    const isOwed = await make(change);
    const ended = file.attempts.with(-1, { change, beganAt, endedAt: now(), isOwed });
    file.attempts = cuts.reduce(afterLosingCache, ended);
  }

  function add(client: string): RecordedFile {
    const file = { client, attempts: [] };
    files.push(file);
    return file;
  }

  return {
    count: (): number => files.length,

    create(
      client: string,
      random: Random,
      count: number,
      make: (change: Change) => Promise<boolean>,
    ): Promise<void> {
      return attempt(add(client), { kind: 'create', ...fresh(random), count, isSynced: true }, make);
    },

    change(client: string, random: Random, make: (change: Change) => Promise<boolean>): Promise<void> {
      const own = files.filter((file) => file.client === client);
      const file = random.shuffled(random.chance(0.5) ? own.slice(-newest) : own).find(isUsable);
      const change = drawChange(random, file ? expectationOf(file.attempts) : null, fresh(random));
      return attempt(change.kind === 'create' || !file ? add(client) : file, change, make);
    },

    /** Says that no copy has survived the power cut. */
    loseCache(cut: Cut): void {
      cuts.push(cut);
      for (const file of files) file.attempts = afterLosingCache(file.attempts, cut);
    },

    /** The paths of the files that have one name and no change in progress. */
    restingPaths: (): string[] =>
      files.filter(isUsable).flatMap(({ attempts }) => {
        const { names } = expectationOf(attempts);
        return names.length === 1 ? names : [];
      }),

    /** Whether a client has created `path`, and no client relies on it any more. */
    isUnwanted: (path: string): boolean =>
      files.some(({ attempts }) => {
        const { names, possibleNames, mayBeGone } = expectationOf(attempts);
        const needed = mayBeGone || names.length > 0 ? names : possibleNames;
        return pathsOf(attempts).includes(path) && !needed.includes(path);
      }),

    /** An exempt file is neither changed nor judged. */
    exempt(path: string, isExempt: boolean): void {
      for (const file of files) if (pathsOf(file.attempts).includes(path)) file.isExempt = isExempt;
    },

    /** Judges the files that no client has touched since `since`, when the reading of `listing` began. */
    judge(listing: Listing, since: number): Problem[] {
      const still = files.filter(
        ({ attempts, isExempt }) => !isExempt && attempts.every(({ endedAt }) => endedAt < since),
      );
      return judgeFiles(
        still.map(({ attempts }) => attempts),
        listing,
      );
    },
  };
}
