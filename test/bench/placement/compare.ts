// One tree, placed by Mortar and by CRUSH: as many sets of one size as fill six tenths of the disks. Then one server more.
//
// What moves is not the same thing on both sides, and each is what that system does. CRUSH computes all places again: what
// is elsewhere then moves at once. With Mortar no brick moves when a server is added; its room is used by the sets that
// volumes grow by, and data moves only where a policy says `rebalance data`. So the bench lets the volumes grow by as much as the
// server brings, and tells what such a rebalance would move: DHT spreads a volume's bytes evenly over its sets, so the new
// sets take their share of all of them.
import { type BenchRow, medianOf, type Samples } from '../bench.ts';
import { type DiskIndex, mapByCrush, type Tree } from './crush.ts';
import { placeByMortar } from './place-by-mortar.ts';
import { sum, totalOf } from './trees.ts';

const runs = 3;
const setsPerTree = 400;
const share = 0.6;

interface Result {
  most: number[];
  deviation: number[];
  failed: number[];
  moved: number[];
  /** Fill of the server that was added, once that has moved. */
  newcomer: number[];
  tookMs: number[];
}

/** The rows of one tree. */
export async function compare(tree: Tree): Promise<BenchRow[]> {
  const [ours, crush] = [emptyResult(), emptyResult()];
  const larger: Tree = { ...tree, servers: [...tree.servers, ...tree.servers.slice(0, 1)] };
  const setBytes = Math.floor((totalOf(tree) * share) / setsPerTree / 3);
  for (let run = 0; run < runs; run += 1) {
    const first = run * setsPerTree;
    const { sets, tookMs } = await mapByCrush(tree, first, setsPerTree);
    const after = await mapByCrush(larger, first, setsPerTree);
    judge(crush, tree, sets, setBytes, tookMs);
    crush.moved.push((100 * countMoved(sets, after.sets)) / (3 * setsPerTree));
    crush.newcomer.push(fillOf(larger, after.sets, setBytes).at(-1) ?? 0);

    const own = placeByMortar(tree, setsPerTree, setBytes);
    judge(ours, tree, own.sets, setBytes, own.tookMs);
    const growth = Math.round((setsPerTree * (totalOf(larger) - totalOf(tree))) / totalOf(tree));
    const grown = placeByMortar(larger, growth, setBytes, own.sets).sets;
    ours.moved.push((100 * grown.length) / (setsPerTree + grown.length));
    // The same bytes on more sets: each of them holds a little less.
    const spread = (setBytes * setsPerTree) / (setsPerTree + grown.length);
    ours.newcomer.push(fillOf(larger, [...own.sets, ...grown], spread).at(-1) ?? 0);
  }
  const row = (what: string, unit: string, key: keyof Result, goal: string | null): BenchRow =>
    rowOf(
      { group: tree.name, what, samples: { unit, values: ours[key] } },
      { unit, values: crush[key] },
      goal,
    );
  return [
    row('fill of the fullest server', '%', 'most', 'no fuller than by CRUSH'),
    row('standard deviation over servers', 'points', 'deviation', 'no more uneven than by CRUSH'),
    row('sets that could not be placed or do not fit', 'sets', 'failed', 'no more than by CRUSH'),
    row('data moved to a new server by `rebalance data`', '% of bytes', 'moved', null),
    { ...row('fill of the new server after that', '%', 'newcomer', null), isHigherBetter: true },
    row(`time for ${setsPerTree} sets`, 'ms', 'tookMs', null),
  ];
}

function rowOf(
  ours: Pick<BenchRow, 'group' | 'what' | 'samples'>,
  crush: Samples,
  goal: string | null,
): BenchRow {
  const isMet = medianOf(ours.samples) <= medianOf(crush);
  const besides = { what: 'crushtool', samples: crush };
  return { ...ours, besides, goal: goal === null ? null : { sentence: goal, isMet } };
}

function emptyResult(): Result {
  return { most: [], deviation: [], failed: [], moved: [], newcomer: [], tookMs: [] };
}

function judge(
  result: Result,
  tree: Tree,
  sets: readonly DiskIndex[][],
  bytes: number,
  tookMs: number,
): void {
  const fills = fillOf(tree, sets, bytes);
  const mean = sum(fills) / fills.length;
  result.most.push(Math.max(...fills));
  result.deviation.push(Math.sqrt(sum(fills.map((fill) => (fill - mean) ** 2)) / fills.length));
  result.failed.push(countFailed(tree, sets, bytes));
  result.tookMs.push(tookMs);
}

/** The fill of each server in percent. */
function fillOf(tree: Tree, sets: readonly DiskIndex[][], bytes: number): number[] {
  const used = tree.servers.map(() => 0);
  for (const { server } of sets.flat()) used[server] = (used[server] ?? 0) + bytes;
  return tree.servers.map(({ disks }, server) => (100 * (used[server] ?? 0)) / sum(disks));
}

/** Sets that are missing, have fewer than three members, or have one on a disk that is full by then. */
function countFailed(tree: Tree, sets: readonly DiskIndex[][], bytes: number): number {
  const free = tree.servers.map(({ disks }) => [...disks]);
  const isPlaced = (set: readonly DiskIndex[]): boolean => {
    for (const { server, disk } of set) {
      const disks = free[server] ?? [];
      disks[disk] = (disks[disk] ?? 0) - bytes;
    }
    return set.length === 3 && set.every(({ server, disk }) => (free[server]?.[disk] ?? -1) >= 0);
  };
  return setsPerTree - sets.filter(isPlaced).length;
}

/** Replicas that are on another disk than before, as each input's sets differ. */
function countMoved(before: readonly DiskIndex[][], after: readonly DiskIndex[][]): number {
  const keyOf = ({ server, disk }: DiskIndex): string => `${server} ${disk}`;
  return before.reduce((moved, set, index) => {
    const now = new Set((after[index] ?? []).map(keyOf));
    return moved + set.filter((place) => !now.has(keyOf(place))).length;
  }, 0);
}
