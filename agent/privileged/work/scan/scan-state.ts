// The progress and the results of a brick's scan. PURE. They are stored, because a pass may take days and must survive a restart.
import { type Static, Type } from 'typebox';
import { isRecord } from '../../../../shared/lib/merge-patch.ts';
import { pathText } from '../../../../shared/lib/path-text.ts';
import { BrickUsage, UsageTally } from '../../../../shared/model/report/brick-usage.ts';
import { type BrickWalk, mostWatched } from '../../../../shared/model/report/brick-walk.ts';
import { Nullable, OneOf } from '../../../../shared/model/schema.ts';
import { emptyTally } from './tally-usage.ts';
import { addSuspects, isOver, type Suspect, summarize, Watched } from './watch-list.ts';

const Count = Type.Integer({ minimum: 0 });

/** Keeps the cursor small. As many levels fit in a path. */
export const mostCursorLevels = 2_048;

const Cursor = Type.Object({
  part: OneOf(['names', 'handles'] as const),
  /** The position of the walk; null at the start of the part. */
  after: Nullable(
    Type.Array(Type.Object({ name: Type.String(), inode: Type.Number(), offset: Type.String() })),
  ),
});
export type Cursor = Static<typeof Cursor>;
export const firstCursor: Cursor = { part: 'names', after: null };

export const ScanState = Type.Object({
  format: Type.Literal(2),
  /** Start and end of the last complete pass, in ms since 1970. */
  passed: Nullable(Type.Object({ from: Count, to: Count })),
  /** Start of the current or last pass. */
  beganAt: Count,
  /** End of the last pass, even if it was not complete. Null before the first. */
  endedAt: Nullable(Count),
  /** Null between two passes. */
  cursor: Nullable(Cursor),
  entries: Count,
  /** Whether the current pass has missed a directory. */
  hasGap: Type.Boolean(),
  /** The least use of the filesystem in the current pass. What clients write behind the scan must not seem to be data outside the brick. */
  leastUsedBytes: Type.Optional(Type.Number()),
  /** The holes of sparse files in the last complete pass, and in the current one. */
  passedHoleBytes: Count,
  holeBytes: Count,
  /** The start of the last pass that saw a default ACL. */
  aclPass: Type.Optional(Count),
  /** The usage in the last complete pass, and in the current one. */
  usage: Type.Optional(BrickUsage),
  tally: UsageTally,
  watched: Type.Array(Watched, { maxItems: mostWatched }),
  /** Whether there were more suspects than the limit, in the last pass and in the current one. */
  hadMore: Type.Boolean(),
  hasMore: Type.Boolean(),
});
export type ScanState = Static<typeof ScanState>;

/** What the reader has found in the next entries of a pass. */
export interface Turn {
  /** Null at the end of the brick. */
  readonly cursor: Cursor | null;
  readonly entries: number;
  /** With the directories that hold the handles. The rate counts these. */
  readonly reads: number;
  /** Of the whole pass so far. */
  readonly tally: UsageTally;
  readonly holeBytes: number;
  readonly hasDefaultAcls: boolean;
  readonly suspects: readonly Suspect[];
  /** Whether it has left out suspects whose paths are too long. */
  readonly hasMore: boolean;
  /** Why a directory was missed. */
  readonly gap: string | null;
  /** Of the whole filesystem. */
  readonly usedBytes: number;
}

const startOfPass = {
  cursor: firstCursor,
  entries: 0,
  hasGap: false,
  holeBytes: 0,
  tally: emptyTally,
  hasMore: false,
};

export const nothingYet: ScanState = {
  ...startOfPass,
  format: 2,
  passed: null,
  beganAt: 0,
  endedAt: null,
  cursor: null,
  passedHoleBytes: 0,
  watched: [],
  hadMore: false,
};

/** Converts a state without a format. Its results are kept. Its cursor follows another order, so a pass in progress reads the brick again. */
export function upgradeState(stored: unknown): unknown {
  if (!isRecord(stored) || 'format' in stored) return stored;
  const old = { ...nothingYet, ...stored };
  const watched = [old.watched]
    .flat()
    .map((item) =>
      typeof item?.path === 'string' ? { ...item, path: pathText(Buffer.from(item.path)) } : item,
    );
  // A pass without a count of usage is repeated at once.
  const endedAt = old.usage === undefined ? null : (old.passed?.to ?? null);
  return { ...old, watched, endedAt, ...(old.cursor !== null && { ...startOfPass, hasMore: old.hasMore }) };
}

/** An interrupted pass continues at once. */
export function isPassDue({ cursor, endedAt }: ScanState, restMs: number, now: number): boolean {
  return cursor !== null || endedAt === null || isOver(endedAt, restMs, now);
}

export function inPass(state: ScanState, now: number): ScanState & { cursor: Cursor } {
  const { cursor, leastUsedBytes, ...kept } = state;
  return cursor === null ? { ...kept, ...startOfPass, beganAt: Math.round(now) } : { ...state, cursor };
}

export function withSuspects(state: ScanState, suspects: readonly Suspect[], now: number): ScanState {
  const { watched, wasFull } = addSuspects(state.watched, suspects, now);
  return { ...state, watched, hasMore: state.hasMore || wasFull };
}

export function afterTurn(before: ScanState, turn: Turn, now: number): ScanState {
  const state = {
    ...withSuspects({ ...before, hasMore: before.hasMore || turn.hasMore }, turn.suspects, now),
    cursor: turn.cursor,
    entries: before.entries + turn.entries,
    hasGap: before.hasGap || turn.gap !== null,
    leastUsedBytes: Math.min(before.leastUsedBytes ?? Infinity, turn.usedBytes),
    // A single file can have a hole of 8 EiB.
    holeBytes: Math.min(Number.MAX_SAFE_INTEGER, before.holeBytes + turn.holeBytes),
    tally: turn.tally,
    ...(turn.hasDefaultAcls && { aclPass: before.beganAt }),
  };
  if (turn.cursor !== null) return state;
  const ended = { ...state, endedAt: Math.round(now), tally: emptyTally, hadMore: state.hasMore };
  if (state.hasGap) return ended;
  return {
    ...ended,
    passed: { from: state.beganAt, to: ended.endedAt },
    usage: { ...state.tally, filesystemBytes: state.leastUsedBytes },
    passedHoleBytes: state.holeBytes,
  };
}

export function reportOf(state: ScanState): BrickWalk {
  const { passed, aclPass, entries, usage } = state;
  const holeBytes = Math.max(state.passedHoleBytes, state.holeBytes);
  // Only a complete pass without them shows that they are gone.
  const isCurrent = (pass: number | undefined): boolean =>
    pass !== undefined && (pass === state.beganAt || pass >= (passed?.from ?? 0));
  return {
    passedFrom: passed?.from ?? null,
    entries,
    ...summarize(state.watched),
    hasMore: state.hadMore || state.hasMore,
    ...(holeBytes > 0 && { holeBytes }),
    ...(isCurrent(aclPass) && { hasDefaultAcls: true }),
    ...(usage && { usage }),
  };
}
