// The records of all files and directories of a volume. Each is changed by one client only, so that no cache of another one matters.
import type { Random } from '../../../../simulation/random.ts';
import type { Answer, Change, Listing } from './change.ts';
import { drawChange, drawCreate, drawDirectoryChange, type Fresh } from './draw-change.ts';
import { type Attempt, afterLosingCache, type Cut, expectationOf } from './file-record.ts';
import { judgeFiles, judgeOrphan, type Problem, pathsOf } from './judge-files.ts';

interface RecordedFile {
  readonly client: string;
  attempts: readonly Attempt[];
  /** Set while a brick has a write that no scrub has passed. */
  isExempt?: boolean;
  /** Set from the start of its deletion until its client closes it. */
  openSince?: number | undefined;
}

type Make = (change: Change) => Promise<Answer>;

/** Clients share the directories, and a new one comes after so many names. */
const namesPerDirectory = 150;
/** Half of the changes are to the newest files, so that a crash finds several changes of one file unsynced. */
const newest = 10;
/** Each client keeps so many deleted files open, for about a minute. */
const mostOrphans = 4;

export type VolumeRecord = ReturnType<typeof createVolumeRecord>;

export function createVolumeRecord(now: () => number) {
  const files: RecordedFile[] = [];
  const directories = new Map<string, RecordedFile>();
  const cuts: Cut[] = [];
  const orphanProblems: Problem[] = [];
  /** Since when the clients have had all bricks. */
  let connectedSince = -Infinity;
  let names = 0;
  let stamp = 1;

  /** After a change that is not owed, the client could not say what the next one does. */
  const isUsable = ({ attempts, isExempt }: RecordedFile): boolean =>
    !isExempt && attempts.every(({ isOwed }) => isOwed) && expectationOf(attempts).names.length > 0;

  const lastDirectory = (): number => 2 + Math.floor(names / namesPerDirectory);

  function fresh(): Fresh {
    names += 1;
    return { name: `f${names}`, stamp, directories: lastDirectory() };
  }

  async function attempt(file: RecordedFile, change: Change, make: Make): Promise<void> {
    if ('count' in change) stamp += change.count;
    const beganAt = now();
    file.attempts = [...file.attempts, { change, beganAt, endedAt: Infinity, isOwed: false }];
    const isOwed = (await make(change)) === 'ok';
    const ended = file.attempts.with(-1, { change, beganAt, endedAt: now(), isOwed });
    file.attempts = cuts.reduce(afterLosingCache, ended);
    if (change.kind === 'orphan' && isOwed) file.openSince = beganAt;
  }

  /** A directory belongs to the client that draws it first. */
  async function changeDirectory(client: string, random: Random, make: Make): Promise<void> {
    const number = random.between(-1, lastDirectory());
    const path = number < 0 ? '' : `d${number}`;
    const directory = directories.getOrInsert(path, { client, attempts: [] });
    if (directory.client !== client) return;
    const expected = expectationOf(directory.attempts);
    const making = { kind: 'mkdir', path, isSynced: false } as const;
    await attempt(
      directory,
      expected.names.length > 0 ? drawDirectoryChange(random, expected) : making,
      make,
    );
  }

  async function useOrphan(
    file: RecordedFile,
    kind: 'append' | 'reread' | 'close',
    make: Make,
  ): Promise<void> {
    const path = file.attempts.at(-1)?.change.path ?? '';
    if (kind === 'append' && file.attempts.every(({ isOwed }) => isOwed))
      return await attempt(file, { kind, path, stamp, count: 1, isSynced: true }, make);
    const change = { kind: kind === 'close' ? kind : 'reread', path, isSynced: false } as const;
    const beganAt = now();
    const answer = await make(change);
    const isDemanded = typeof answer !== 'string' || connectedSince <= (file.openSince ?? 0);
    const reading = { change, beganAt, endedAt: now(), isOwed: true };
    if (isDemanded && !orphanProblems.some((problem) => problem.path === path))
      orphanProblems.push(...judgeOrphan([...file.attempts, reading], answer));
    if (kind === 'close') file.openSince = undefined;
  }

  function add(client: string): RecordedFile {
    const file = { client, attempts: [] };
    files.push(file);
    return file;
  }

  return {
    count: (): number => files.length,

    create(client: string, random: Random, count: number, make: Make): Promise<void> {
      return attempt(add(client), drawCreate(random, fresh(), count), make);
    },

    change(client: string, random: Random, make: Make): Promise<void> {
      const own = files.filter((file) => file.client === client);
      const orphans = own.filter(({ openSince }) => openSince !== undefined);
      const [oldest] = orphans.toSorted((a, b) => (a.openSince ?? 0) - (b.openSince ?? 0));
      if (oldest && orphans.length > mostOrphans) return useOrphan(oldest, 'close', make);
      if (oldest && random.chance(0.1))
        return useOrphan(random.pick(orphans), random.pick(['append', 'reread']), make);
      if (random.chance(0.1)) return changeDirectory(client, random, make);
      const file = random.shuffled(random.chance(0.5) ? own.slice(-newest) : own).find(isUsable);
      const change = drawChange(random, file ? expectationOf(file.attempts) : null, fresh());
      return attempt(change.kind === 'create' || !file ? add(client) : file, change, make);
    },

    /** A brick drops a deleted file with the connection of its client. So reading one may fail after this, but must not give wrong data. */
    loseConnections(): void {
      connectedSince = Infinity;
    },

    regainConnections(): void {
      connectedSince = Math.min(connectedSince, now());
    },

    /** Says that no copy has survived the power cut. */
    loseCache(cut: Cut): void {
      cuts.push(cut);
      for (const file of [...files, ...directories.values()])
        file.attempts = afterLosingCache(file.attempts, cut);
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

    /** Judges the files that no client has touched since `since`, when the reading of `listing` began, and all orphans so far. */
    judge(listing: Listing, since: number): Problem[] {
      const still = [...files, ...directories.values()].filter(
        ({ attempts, isExempt }) => !isExempt && attempts.every(({ endedAt }) => endedAt < since),
      );
      const records = still.map(({ attempts }) => attempts);
      return [...judgeFiles(records, listing), ...orphanProblems];
    },
  };
}
