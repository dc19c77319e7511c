// Answers the coordinator's inquiries about pending heals. Without an inquiry it reads and keeps nothing, and it never delays a look at the
// bricks, which only gets its last results.
import { join } from 'node:path';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { Compile } from '../../../../shared/model/compile.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import type { Tree } from '../../../../shared/model/report/file-parts.ts';
import {
  type BrickInquiry,
  charactersPerPath,
  entryKey,
  HealEntry,
  type HealInquiry,
  type HealInspection,
} from '../../../../shared/model/report/heal-entries.ts';
import { describeFailure } from '../../../../shared/runtime/failures.ts';
import { readFirstNames } from '../../../../shared/runtime/files.ts';
import type { HealMarks } from '../../brick/heal-marks.ts';
import { bookkeepingPaths } from '../../brick/own-entries.ts';
import type { WithReader } from '../../brick/run-task.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { readGraph } from '../../mount/volume-graph.ts';
import { listedPerSampled, sampleMarks } from './sample-marks.ts';

export interface HealInspector {
  /** Paths that are not bricks of this server are ignored. */
  inspect(inquiry: HealInquiry): Promise<void>;
  withHeals(bricks: Brick[]): Brick[];
}

interface InspectorEdges
  extends Pick<HostEdges, 'clock' | 'log' | 'filesystem' | 'oneAtATime' | 'storeDirectory'>,
    WithReader {
  readonly healMarks: Pick<HealMarks, 'firstSeen'>;
}

type KnownBrick = Pick<Brick, 'volume' | 'pid'> & { readonly count: number };

type Copies = Pick<HealEntry, 'copy' | 'atPath' | 'parent'>;

interface Result {
  readonly pid: number | null;
  readonly round: number;
  readonly tookMs: number;
  readonly counts: readonly HealInspection['earlier'][];
  readonly trees: Trees;
  readonly heals: HealInspection;
}

/** By path. `until` is a time of `clock.elapsed`. */
type Trees = ReadonlyMap<string, { readonly tree: Tree | null; readonly until: number }>;

/** Then the next brick has its turn. A late result still counts, or an overloaded server would never answer. */
const brickLimitMs = 25_000;
/** Outlasts a few lost inquiries. The time for slow inspections is added. */
const keptMs = 90_000;
/** After a longer inspection, the next sample is smaller. */
const slowMs = 10_000;
const trendMs = 5 * minuteMs;
/** A directory is counted again after this many times the time that it took. */
const treeRest = 50;
const limits = { timeoutMs: 10 * minuteMs, maxOutputBytes: 32 * 1024 ** 2 };

export function createHealInspector(edges: InspectorEdges): HealInspector {
  const { clock, log, oneAtATime } = edges;
  const readable = new Map<string, KnownBrick>();
  const results = new Map<string, Result>();
  let running: Promise<void> | null = null;

  async function inspectAll({ bricks }: HealInquiry): Promise<void> {
    for (const inquiry of bricks) {
      const { path } = inquiry;
      const brick = readable.get(path);
      if (brick === undefined) continue;
      try {
        await oneAtATime.run(`the pending heals of ${path}`, brickLimitMs, async () => {
          results.set(path, await inspectBrick(brick, inquiry, results.get(path), edges));
        });
      } catch (error) {
        log.warn({ brick: path, error: describeFailure(error) }, 'cannot inspect the pending heals');
      }
    }
  }

  return {
    inspect(inquiry) {
      running ??= inspectAll(inquiry).finally(() => {
        running = null;
      });
      return running;
    },
    withHeals(bricks) {
      readable.clear();
      for (const { path, volume, pid, pendingHeals, hasVolumeId } of bricks)
        if (hasVolumeId && pendingHeals !== null) readable.set(path, { volume, pid, count: pendingHeals });
      for (const [path, { pid, heals, tookMs }] of results)
        if (readable.get(path)?.pid !== pid || Math.abs(clock.now() - heals.startedAt) > keptMs + 3 * tookMs)
          results.delete(path);
      return bricks.map((brick) => {
        const heals = results.get(brick.path)?.heals;
        return heals === undefined ? brick : { ...brick, heals };
      });
    },
  };
}

async function inspectBrick(
  { volume, pid, count }: KnownBrick,
  { path, sampleSize, asked, counted = [] }: BrickInquiry,
  last: Result | undefined,
  edges: InspectorEdges,
): Promise<Result> {
  const startedAt = edges.clock.now();
  const round = last === undefined ? 0 : last.round + 1;
  const before = new Map(last?.heals.entries.map((entry) => [entryKey(entry), entry]));
  const ages = new Map(last?.heals.entries.map(({ gfid, markedSince }) => [gfid, markedSince]));
  const firstSeen = edges.healMarks.firstSeen(path);
  const markedSince = (gfid: string): number => ages.get(gfid) ?? firstSeen(gfid) ?? startedAt;

  const size = (last?.tookMs ?? 0) > slowMs ? Math.ceil(sampleSize / 4) : sampleSize;
  const index = join(path, bookkeepingPaths.healIndex);
  const listed = await readFirstNames(edges.filesystem, index, size * listedPerSampled);
  const marks = sampleMarks(listed, { size, round }, markedSince);
  const { bricks } = await readGraph(volume, edges);
  const found = await edges.runTask(
    'inspect-heals',
    { brick: path, bricks, marks, asked, size, round },
    limits,
  );

  const directories = counted.filter((wanted) =>
    found.some((each) => each.path === wanted && (each.atPath ?? each.foreign)?.type === 'directory'),
  );
  const trees = await countTrees(path, directories, last?.trees, edges);

  const entries: HealEntry[] = [];
  let room = 2 * sampleSize * charactersPerPath;
  for (const { names, isMarked, ...entry } of found) {
    const tree = trees.get(entry.path ?? '')?.tree;
    const parts = { ...(names && { names }), ...(tree !== undefined && { tree }) };
    const { length } = JSON.stringify(parts);
    const fits = length <= room;
    if (fits) room -= length;
    entries.push({
      ...entry,
      ...(fits && parts),
      markedSince: isMarked ? markedSince(entry.gfid) : null,
      sameSince: sameSince(entry, before.get(entryKey(entry)), edges.clock.now()),
    });
  }
  const current = { at: startedAt, count };
  const counts = [...(last?.counts ?? []).filter(({ at }) => startedAt - at <= trendMs), current];
  // A path that is too long must not invalidate the section of all bricks.
  const valid = entries.filter((entry) => Compile(HealEntry).Check(entry));
  const tookMs = edges.clock.now() - startedAt;
  const heals = { startedAt, earlier: counts[0] ?? current, entries: valid };
  return { pid, round, tookMs, counts, trees, heals };
}

/** What does not fit into half of `slowMs` follows in the next rounds. */
async function countTrees(
  brick: string,
  paths: readonly string[],
  last: Trees | undefined,
  { clock, runTask }: InspectorEdges,
): Promise<Trees> {
  const trees = new Map([...(last ?? [])].filter(([path]) => paths.includes(path)));
  const endsAt = clock.elapsed() + slowMs / 2;
  for (const path of paths) {
    const beganAt = clock.elapsed();
    if (beganAt > endsAt || beganAt < (trees.get(path)?.until ?? 0)) continue;
    const tree = await runTask('count-files', { brick, top: path }, limits);
    trees.set(path, { tree, until: beganAt + treeRest * (clock.elapsed() - beganAt) });
  }
  return trees;
}

function sameSince(entry: Copies, before: HealEntry | undefined, now: number): HealEntry['sameSince'] {
  const since = (part: keyof HealEntry['sameSince'], stateOf: (of: Copies) => unknown): number =>
    before && JSON.stringify(stateOf(before)) === JSON.stringify(stateOf(entry))
      ? before.sameSince[part]
      : now;
  return {
    copy: since('copy', ({ copy }) => copy && [copy.isNameless, copy.blames.data, copy.blames.metadata]),
    path: since('path', ({ atPath, parent }) => [atPath?.gfid, parent]),
  };
}
