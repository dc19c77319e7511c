// Walks one brick in turns: suspects that are due for another look, and the next entries of the current pass. After a completed pass and a
// pause, the next pass starts.
import type { BrickWalk } from '../../../../shared/model/report/brick-walk.ts';
import type { Clock } from '../../../../shared/runtime/clock.ts';
import { type Entry, judgeEntry } from '../../brick/judge-entry.ts';
import { addToTally, emptyTally, type TallyRules } from './tally-usage.ts';
import type { BrickKey, WalkState, WalkStore } from './walk-store.ts';
import { type ReadWindow, type TreeWalk, walkTree } from './walk-tree.ts';
import {
  addSuspect,
  confirmedFiles,
  dueForLook,
  type Found,
  isOver,
  listDamaged,
  lookedAgain,
  summarize,
} from './watch-list.ts';

/** A restart repeats at most this much of the walk. Each save syncs a small file to the system disk. */
const saveEveryMs = 60_000;

export interface BrickWalkEdges {
  clock: Clock;
  store: WalkStore;
  readWindow: ReadWindow;
  /** Throws a MortarError if the brick is missing or its disk does not respond. */
  mustBeThere(): Promise<void>;
  /** As lookAtEntries, for this brick. */
  look(paths: readonly string[]): Promise<Entry[]>;
  /** The used space of its whole filesystem. */
  readUsedBytes(): Promise<number>;
  tallyRules(): TallyRules;
  /** Pause after a pass over that many entries. */
  restMs(entries: number): number;
  /** Time from the first look at a suspect to the second, which confirms it, and between later ones. */
  lookAgainMs: number;
  /** Maximum number of entries per turn. */
  count: number;
}

export interface OneBrickWalk {
  /** Checks some entries and returns the number of reads, or 0 if nothing is due. `hasTimes` as for judgeEntry. */
  turn(hasTimes: boolean): Promise<number>;
  /** The next turn looks at these paths, wherever the pass is. */
  suspect(paths: readonly string[]): void;
  told(): BrickWalk;
}

/** Continues the walk of `brick` from its stored state. */
export async function walkBrick(brick: BrickKey, edges: BrickWalkEdges): Promise<OneBrickWalk> {
  const { clock, store, restMs, lookAgainMs, count } = edges;
  let state: WalkState = await store.read(brick);
  let tree: TreeWalk | null = null;
  let savedAt = clock.now();
  let windows = 0;
  let usedAtStart: number | null = null;
  const readWindow: ReadWindow = (...window) => {
    windows += 1;
    return edges.readWindow(...window);
  };
  /** Suspects and the pass alternate. If every suspect were due again before all were checked, the pass would never end. */
  let isPassNext = false;
  let suspected: readonly string[] = [];

  async function lookAtSuspected(hasTimes: boolean): Promise<number> {
    const paths = suspected;
    await edges.mustBeThere();
    watch(await edges.look(paths), hasTimes);
    if (suspected === paths) suspected = [];
    await save();
    return paths.length;
  }

  function watch(entries: readonly Entry[], hasTimes: boolean): void {
    for (const suspect of findSuspects(entries, hasTimes)) {
      const { watched, wasFull } = addSuspect(state.watched, suspect, clock.now());
      state = { ...state, watched: [...watched], hasMore: state.hasMore || wasFull };
    }
  }

  async function lookAgain(hasTimes: boolean): Promise<number> {
    const paths = dueForLook(state.watched, lookAgainMs, clock.now())
      .slice(0, count)
      .map(({ path }) => path);
    if (paths.length === 0) return 0;
    await edges.mustBeThere();
    const found = new Map<string, Found>(paths.map((path) => [path, null]));
    for (const { entry, kind } of findSuspects(await edges.look(paths), hasTimes))
      found.set(entry.path, { entry, kind });
    state = { ...state, watched: lookedAgain(state.watched, found, clock.now()) };
    await save();
    return paths.length;
  }

  async function goOn(hasTimes: boolean): Promise<number> {
    if (tree === null && !beginsNow()) return 0;
    await edges.mustBeThere();
    usedAtStart ??= await edges.readUsedBytes();
    const windowsBefore = windows;
    tree ??= await walkTree(readWindow, state.cursor);
    const paths = await tree.next(count);
    if (paths === null) return end();
    const entries = await edges.look(paths);
    await noteHardLinks(entries);
    watch(entries, hasTimes);
    state = {
      ...state,
      holeBytes: addHoles(state.holeBytes, entries),
      tally: addToTally(state.tally, entries, edges.tallyRules()),
      entries: state.entries + paths.length,
      cursor: tree.cursor(),
    };
    // Another turn for the end would start further programs.
    if (tree.cursor().length === 0) await end();
    else if (isOver(savedAt, saveEveryMs, clock.now())) await save();
    return Math.max(1, paths.length + windows - windowsBefore);
  }

  /** Looks twice, because a file has two names for a moment while it is renamed. */
  async function noteHardLinks(entries: readonly Entry[]): Promise<void> {
    if (state.linkedPass === state.beganAt) return;
    const paths = entries.filter(hasSeveralNames).map(({ path }) => path);
    if (paths.length > 0 && (await edges.look(paths)).some(hasSeveralNames))
      state = { ...state, linkedPass: state.beganAt };
  }

  /** An interrupted pass continues at once. */
  function beginsNow(): boolean {
    if (state.cursor !== null) return true;
    const { passed, usage, entries } = state;
    if (passed && usage && !isOver(passed.to, restMs(entries), clock.now())) return false;
    state = {
      ...state,
      beganAt: Math.round(clock.now()),
      entries: 0,
      holeBytes: 0,
      tally: emptyTally,
      hasMore: false,
    };
    return true;
  }

  async function end(): Promise<number> {
    tree = null;
    const passed = { from: state.beganAt, to: Math.round(clock.now()) };
    // What clients or a heal write behind the walk must not seem to be data outside the brick.
    const filesystemBytes = Math.min(usedAtStart ?? Infinity, await edges.readUsedBytes());
    usedAtStart = null;
    state = {
      ...state,
      usage: { ...state.tally, filesystemBytes },
      tally: emptyTally,
      cursor: null,
      passed,
      passedHoleBytes: state.holeBytes,
      hadMore: state.hasMore,
    };
    await save();
    return 1;
  }

  async function save(): Promise<void> {
    await store.write(brick, state);
    savedAt = clock.now();
  }

  return {
    async turn(hasTimes) {
      try {
        if (suspected.length > 0) return await lookAtSuspected(hasTimes);
        const [first, second] = isPassNext ? [goOn, lookAgain] : [lookAgain, goOn];
        const count = await first(hasTimes);
        if (count === 0) return await second(hasTimes);
        isPassNext = !isPassNext;
        return count;
      } catch (error) {
        // The remaining entries are checked when the walk continues.
        tree = null;
        throw error;
      }
    },
    suspect(paths) {
      if (paths.length > 0) suspected = paths;
    },
    told() {
      const holeBytes = Math.max(state.passedHoleBytes, state.holeBytes);
      const halfMoved = confirmedFiles(state.watched, 'half-moved');
      const damaged = listDamaged(state.watched);
      const { linkedPass = -1, beganAt, passed } = state;
      const hasHardLinks = linkedPass === beganAt || linkedPass === passed?.from;
      return {
        passedFrom: state.passed?.from ?? null,
        entries: state.entries,
        tampered: summarize(state.watched),
        ...(halfMoved !== null && { halfMoved }),
        ...(damaged.length > 0 && { damaged }),
        hasMore: state.hadMore || state.hasMore,
        ...(holeBytes > 0 && { holeBytes }),
        ...(hasHardLinks && { hasHardLinks }),
        ...(state.usage && { usage: state.usage }),
      };
    },
  };
}

function findSuspects(entries: readonly Entry[], hasTimes: boolean): NonNullable<Found>[] {
  return entries.flatMap((entry) => {
    const kind = judgeEntry(entry, hasTimes);
    return kind === null ? [] : [{ entry, kind }];
  });
}

/** One of the links is that of its gfid. */
function hasSeveralNames({ type, links }: Entry): boolean {
  return type !== 'directory' && links > 2;
}

/** A file may have many names, but has only one gfid link. A single file can have a hole of 8 EiB. */
function addHoles(bytes: number, entries: readonly Entry[]): number {
  const files = entries.filter(({ place, type }) => place === 'links' && type === 'file');
  return Math.min(
    Number.MAX_SAFE_INTEGER,
    files.reduce((sum, { holeBytes }) => sum + holeBytes, bytes),
  );
}
