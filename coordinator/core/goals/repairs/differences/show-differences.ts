// One table for each subvolume, with a row for each differing name. A cell only has what tells the copies apart.
import { counted } from '../../../../../shared/lib/counted.ts';
import { atTime } from '../../../../../shared/lib/time.ts';
import type { Details } from '../../../../../shared/model/plan/repair.ts';
import type { Difference, ScrubCopy } from '../../../../../shared/model/report/scrub.ts';
import { brickSpec } from '../../../cluster/cluster.ts';
import { listed } from '../../../cluster/wording.ts';
import type { PlacedDifference } from './differing-files.ts';
import type { Selection } from './select-files.ts';
import type { SettledFile } from './settle-difference.ts';

const marks: readonly ((copy: ScrubCopy) => string)[] = [
  ({ gfid }) => `gfid ${gfid?.slice(0, 8) ?? 'none'}`,
  ({ type, mtime }) => (type === 'directory' ? '' : atTime(mtime)),
  ({ uid, gid }) => `owner ${uid}:${gid}`,
  ({ mode }) => `mode ${mode.toString(8).padStart(4, '0')}`,
  ({ attributes }) => `attributes ${attributes.slice(0, 6) || 'none'}`,
];

export function showDifferences({ settled, skipped }: Selection): Details[] {
  const rows = [
    ...settled.flatMap((file) => file.differences.map((each) => ({ each, fate: fateOf(each, file) }))),
    ...[...skipped].flatMap(([{ differences }, why]) =>
      differences.map((each) => ({ each, fate: `skip: ${why}` })),
    ),
  ];
  return [...Map.groupBy(rows, ({ each }) => each.set)]
    .sort(([a], [b]) => a.first - b.first)
    .map(([set, own]) => ({
      title: `Differences in subvolume ${set.first / set.bricks.length + 1}`,
      columns: ['Path', ...set.bricks.map(({ brick }) => brickSpec(brick)), 'Repair'],
      rows: own.map(({ each, fate }) => [labelOf(each), ...cellsOf(each), fate]),
    }));
}

export function labelOf({ path, shardOf }: Difference): string {
  return shardOf === undefined ? path : `${shardOf}, shard ${path.slice(path.lastIndexOf('.') + 1)}`;
}

function cellsOf({ copies, below, set }: PlacedDifference): string[] {
  const present = copies.filter((copy) => copy !== null);
  const telling = marks.filter((mark) => new Set(present.map(mark)).size > 1);
  const digests = new Set(present.flatMap(({ digest }) => digest ?? []));
  return copies.map((copy, at) => {
    if (copy === null) return 'missing';
    const { type, size, fileSize, digest, isLinkFile } = copy;
    const inside = below ? ` with ${counted(below.names, 'name')}, ${below.bytes} B` : '';
    const bytes = fileSize === undefined || fileSize === size ? `${size} B` : `${size} of ${fileSize} B`;
    const file = isLinkFile ? 'link file' : set.bricks[at]?.brick.isArbiter ? 'no content' : bytes;
    return [
      type === 'file' ? file : `${type}${type === 'directory' ? inside : ''}`,
      ...(digests.size > 1 && digest !== null ? [`sha256 ${digest.slice(0, 6)}`] : []),
      ...telling.map((mark) => mark(copy)),
    ]
      .filter((text) => text !== '')
      .join(', ');
  });
}

function fateOf(difference: PlacedDifference, { changes, names }: SettledFile): string {
  const { set } = difference;
  const hosts = (positions: readonly number[]): string =>
    listed(positions.flatMap((position) => set.bricks[position - set.first]?.brick.host ?? []));
  const kept = names.get(difference)?.kept ?? null;
  const own = changes
    .filter(({ holding }) => holding.difference === difference)
    .map(({ change }) => change.fate);
  if (kept === null) {
    const to = own.findLast((fate) => fate.kind === 'rename')?.to;
    if (to !== undefined) return `rename to /${to}`;
    return own.length > 0 ? 'save and delete' : 'keep the link file';
  }
  const overwrite = changes
    .flatMap(({ holding, change: { fate } }) =>
      holding.gfid === kept.gfid && holding.difference.set === set ? fate : [],
    )
    .find((fate) => fate.kind === 'overwrite');
  if (overwrite?.cut) return `rebuild ${overwrite.cut.fileBytes} B from ${hosts(overwrite.keepers)}`;
  if (overwrite && set.isDispersed && overwrite.isOfContent)
    return `rebuild from ${hosts(overwrite.keepers)}`;
  if (overwrite || own.length > 0) return `keep that of ${hosts([kept.source])}`;
  if (changes.some(({ change: { fate } }) => fate.kind === 'rename')) return 'keep this name';
  return difference.copies.includes(null) ? 'copy to the other bricks' : 'heal';
}
