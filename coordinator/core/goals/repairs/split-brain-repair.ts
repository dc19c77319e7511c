// Ends a split-brain with the copies that an operator has chosen. Without a choice it only shows them.
import { counted } from '../../../../shared/lib/counted.ts';
import type { Details } from '../../../../shared/model/plan/repair.ts';
import { shardAt } from '../../../../shared/model/report/file-parts.ts';
import { describeEntry, isCut, realBytesOf } from '../../../../shared/model/report/heal-entries.ts';
import { healReasons } from '../../../../shared/model/report/heal-reasons.ts';
import { brickSpec, bricksOf } from '../../cluster/cluster.ts';
import {
  contentOf,
  haveOneTime,
  isCalled,
  keepRules,
  type Rival,
} from '../../redundancy/heals/choose-copy.ts';
import { type Conflict, type SplitFile, splitFiles } from '../../redundancy/heals/split-files.ts';
import {
  batchOf,
  copyCells,
  copyColumns,
  copyRepair,
  draftSettlements,
  fitIntoPlan,
  type Settlement,
  selectEntries,
  typedPath,
} from './copy-parts.ts';
import type { Draft, NoDraft, Repair } from './repair.ts';
import { settleFile } from './settle-file.ts';
import type { VolumeRepairContext } from './volume-parts.ts';

export const resolveSplitBrain: Repair = copyRepair(
  { summary: 'Keep one copy, and save the others', choices: ['keep', 'paths', 'discard'] },
  draft,
);

const mostSkipped = 10;

function draft(context: VolumeRepairContext): Draft | NoDraft {
  const { volume } = context;
  const { keep, paths, discard = [] } = context.choices;
  const all = splitFiles(volume);
  const files = selectEntries(all, paths, ({ conflicts }) => conflicts);
  if (typeof files === 'string') return { refusal: files };
  const rivals = files.flatMap(rivalsIn);
  const bricks = rivals.flatMap(({ member, objection }) =>
    objection === null ? brickSpec(member.brick) : [],
  );
  const directories = files
    .filter((file) => rivalsIn(file).some(({ tree }) => tree?.files))
    .map(describeEntry);
  const offers = { keep: [...new Set(bricks), ...keepRules], discard: directories };
  const refuse = (refusal: string): NoDraft => ({
    refusal,
    offers,
    details: batchOf(files).flatMap((file) => showFile(file, null)),
  });
  if (keep === undefined) return refuse('choose the copy to keep');
  const isKnown = (name: string): boolean => bricksOf(volume).some((member) => isCalled(member, name));
  const isWhole = keepRules.includes(keep) || bricksOf(volume).some(({ brick }) => brickSpec(brick) === keep);
  const unknown = isWhole ? undefined : keep.split(',').find((name) => !isKnown(name));
  if (unknown !== undefined)
    return refuse(
      `"${unknown}" is not a brick or server of ${volume.volume.name}, nor one of ${keepRules.join(', ')}`,
    );
  const leaving = discard.map((path) => typedPath(path).replace(/(?<=.)\/$/, ''));
  const stray = leaving.find((path) => !all.some((file) => describeEntry(file) === path));
  if (stray !== undefined) return refuse(`--discard names ${stray}, which is not in split-brain`);

  const skipped: string[] = [];
  const decided: (SplitFile & Settlement)[] = [];
  for (const file of files) {
    const settled = settleFile(volume, file, keep, leaving.includes(describeEntry(file)));
    if (typeof settled === 'string') skipped.push(`${describeEntry(file)} is skipped: ${settled}`);
    else decided.push({ ...file, ...settled });
  }
  const batch = fitIntoPlan(batchOf(decided));
  if (batch.length === 0)
    return refuse(
      skipped[0] ??
        (decided.length > 0 ? 'the file has too many parts for a plan' : 'no entry is in split-brain'),
    );
  const { reasons = [], ...rest } = draftSettlements(context, batch, all.length);
  const details = batch.flatMap((file) => showFile(file, file.losers));
  return { ...rest, offers, details, reasons: [...reasons, ...skipped.slice(0, mostSkipped)] };
}

function rivalsIn({ conflicts }: SplitFile): Rival[] {
  return conflicts.flatMap(({ rivals }) => rivals);
}

/** `losers` is null before the choice. */
function showFile(file: SplitFile, losers: Settlement['losers'] | null): Details[] {
  return file.conflicts.flatMap((conflict) => {
    const isLost = ({ member, gfid }: Rival): boolean =>
      losers?.some(
        (loser) => loser.member === member && loser.copy.gfid === gfid && loser.copy.path === conflict.path,
      ) === true;
    const fateOf = (rival: Rival): string => {
      if (losers === null) return rival.objection === null ? 'possible' : `no: ${rival.objection}`;
      return isLost(rival) ? 'no' : 'yes';
    };
    const doubt =
      conflict.fault === 'data-split' && haveOneTime(conflict.rivals)
        ? '; a heal may have copied the time'
        : '';
    const copies = {
      title: `${titleOf(file, conflict)} (${healReasons[conflict.fault]}${doubt}${doubtOfSize(conflict)})`,
      columns: ['Brick', ...copyColumns, 'Keep'],
      rows: conflict.rivals.map((rival) => [
        brickSpec(rival.member.brick),
        ...cellsOf(rival, conflict),
        fateOf(rival),
      ]),
    };
    const shown = conflict.rivals.filter(
      (rival) => !rival.member.brick.isArbiter && (losers === null || isLost(rival)),
    );
    const title =
      losers === null
        ? `Files in ${describeEntry(file)}`
        : `Files that leave the volume with ${describeEntry(file)}`;
    const rows = shown.flatMap(({ member, tree }) => {
      const more =
        tree && tree.files > tree.examples.length ? [`and ${tree.files - tree.examples.length} more`] : [];
      return [...(tree?.examples.map((path) => `/${path}`) ?? []), ...more].map((path) => [
        brickSpec(member.brick),
        path,
      ]);
    });
    return [copies, ...(rows.length > 0 ? [{ title, columns: ['Brick', 'Path'], rows }] : [])];
  });
}

function doubtOfSize({ fault, rivals }: Conflict): string {
  const odd = rivals.find(
    (rival) =>
      !rival.member.brick.isArbiter &&
      rival.blockBytes !== undefined &&
      rival.sizeBytes !== Math.min(realBytesOf(rival), rival.blockBytes),
  );
  return fault === 'data-split' && odd !== undefined
    ? `; a heal may have copied the size of ${realBytesOf(odd)} B, because the first shard on ${brickSpec(odd.member.brick)} has ${odd.sizeBytes} B`
    : '';
}

function titleOf(file: SplitFile, conflict: Conflict): string {
  const shard = shardAt(conflict.path);
  if (shard !== null && file.path !== conflict.path) {
    const size = file.firstShards.find(({ copy }) => copy?.sharded)?.copy?.sharded?.sizeBytes;
    return `${describeEntry(file)}${size === undefined ? '' : ` (${size} B)`}, shard ${shard.index}`;
  }
  const others = new Set(
    conflict.rivals.flatMap(({ names = [] }) => names).filter((name) => name !== conflict.path),
  );
  return [describeEntry(conflict), ...[...others].map((name) => `also named /${name}`)].join(', ');
}

/** A link file shows the file that it leads to. */
function cellsOf(rival: Rival, { fault, rivals }: Conflict): string[] {
  const { tree, isLinkFile } = rival;
  const [type = '', size = '', ...rest] = copyCells(contentOf(rival, rivals));
  const least = fault === 'data-split' && isCut(rival) ? `at least ${rival.sizeBytes} B` : null;
  return [
    isLinkFile ? 'link file' : type,
    tree ? `${tree.bytes} B in ${counted(tree.files, 'file')}` : (least ?? size),
    ...rest,
  ];
}
