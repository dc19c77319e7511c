// The record of a file: what its client has tried and what was acknowledged, and so what a mount must show. PURE.
import { type Aspect, type Change, isDirectory, none } from './change.ts';

export interface Attempt {
  readonly change: Change;
  /** In ms since 1970. */
  readonly beganAt: number;
  /** Infinity while it runs. */
  readonly endedAt: number;
  /** False if it failed, still runs, or may be lost without a fault of Mortar. It may then have any part of its effect. */
  readonly isOwed: boolean;
}

export interface Expectation {
  /** The names that must exist. */
  readonly names: readonly string[];
  readonly possibleNames: readonly string[];
  /** False if the file must have one of its names. */
  readonly mayBeGone: boolean;
  /** Null where any content is right. The file has at most so many blocks. */
  readonly stamps: readonly (number | null)[];
  readonly leastBlocks: number;
  /** The values that each aspect may have. The others must be absent. */
  readonly aspects: Readonly<Partial<Record<Aspect, readonly string[]>>>;
  /** The span of the modification time, in ms since 1970; null if any is right. */
  readonly modified: readonly [from: number, to: number] | null;
}

const nothing: Expectation = {
  ...{ names: [], possibleNames: [], mayBeGone: true },
  ...{ stamps: [], leastBlocks: 0, aspects: {}, modified: null },
};

/** The times of files come from a coarse clock. */
const tickMs = 20;

export function expectationOf(attempts: readonly Attempt[]): Expectation {
  return attempts.reduce(
    (before, attempt) => ({
      ...withNamesAndContent(before, attempt),
      aspects: aspectsAfter(before.aspects, attempt),
      modified: modifiedAfter(before.modified, attempt),
    }),
    nothing,
  );
}

function aspectsAfter(before: Expectation['aspects'], { change, isOwed }: Attempt): Expectation['aspects'] {
  if (change.kind === 'create' || change.kind === 'mkdir')
    return { owner: ['0:0'], mode: [change.kind === 'create' ? '644' : '755'], ...before };
  const set = (aspect: Aspect, value: string) => ({
    [aspect]: isOwed ? [value] : [...new Set([...(before[aspect] ?? [none]), value])],
  });
  // Linux takes the capabilities from a file that is written or gets an owner.
  const dropsCapabilities = 'count' in change || (change.kind === 'set' && change.aspect === 'owner');
  return {
    ...before,
    ...(dropsCapabilities ? set('capabilities', none) : {}),
    ...(change.kind === 'set' ? set(change.aspect, change.value) : {}),
  };
}

function modifiedAfter(
  before: Expectation['modified'],
  { change, beganAt, endedAt, isOwed }: Attempt,
): Expectation['modified'] {
  if (change.kind === 'touch') return isOwed ? [change.modifiedAt, change.modifiedAt] : null;
  if ('count' in change) return isOwed ? [beganAt - tickMs, endedAt + tickMs] : null;
  return before;
}

function withNamesAndContent(before: Expectation, { change, isOwed }: Attempt): Expectation {
  const { names, possibleNames, stamps } = before;
  const others = names.filter((name) => name !== change.path);
  const named = (kept: readonly string[], sure: readonly string[], possible: readonly string[]) =>
    isOwed
      ? { names: [...kept, ...sure] }
      : { names: kept, possibleNames: [...new Set([...possibleNames, ...possible])] };
  if (change.kind === 'delete' || change.kind === 'orphan')
    return {
      ...before,
      ...named(others, [], [change.path]),
      mayBeGone: before.mayBeGone || others.length === 0,
    };
  if ('to' in change) {
    const isLink = change.kind === 'link';
    const possible = isLink ? [change.to] : [change.path, change.to];
    return { ...before, ...named(isLink ? names : others, [change.to], possible) };
  }
  const made = { ...named([], [change.path], [change.path]), mayBeGone: !isOwed };
  if (!('count' in change)) return change.kind === 'mkdir' ? { ...before, ...made } : before;
  const written = Array.from({ length: change.count }, (_, n) => (isOwed ? change.stamp + n : null));
  if (change.kind === 'overwrite')
    return { ...before, stamps: stamps.toSpliced(change.at, change.count, ...written) };
  const longer = {
    ...before,
    stamps: [...stamps, ...written],
    leastBlocks: before.leastBlocks + (isOwed ? change.count : 0),
  };
  return change.kind === 'append' ? longer : { ...longer, ...made };
}

export interface Cut {
  /** In ms since 1970. */
  readonly at: number;
  /** How long the kernel may have kept a change in its memory. */
  readonly unsyncedMs: number;
  /** Until when complete copies stayed up, so that a sync still saved a file. Default: `at`. */
  readonly survivedUntil?: number;
}

/** Returns the attempts after a power cut that has left no complete copy. It may take all that follows the last sync. */
export function afterLosingCache(
  attempts: readonly Attempt[],
  { at: cutAt, unsyncedMs, survivedUntil = cutAt }: Cut,
): readonly Attempt[] {
  const isSafe = ({ change, endedAt, isOwed }: Attempt) =>
    endedAt < (change.isSynced && isOwed ? survivedUntil : cutAt - unsyncedMs);
  const first = attempts.findLastIndex(isSafe) + 1;
  if ((attempts[first]?.beganAt ?? Infinity) > cutAt) return attempts;
  // No change of a directory builds on an earlier one.
  const isFresh = ({ change, beganAt }: Attempt) => isDirectory(change.path) && beganAt > cutAt;
  return attempts.map((attempt, at) =>
    at < first || isFresh(attempt) ? attempt : { ...attempt, isOwed: false },
  );
}
