// Ends a split-brain with the copies that an operator has chosen. Without a choice it only shows them.
import type { Details } from '../../../../shared/model/plan/repair.ts';
import { describeEntry } from '../../../../shared/model/report/heal-entries.ts';
import { healReasons, isNameSplit } from '../../../../shared/model/report/heal-reasons.ts';
import { brickSpec, bricksOf, type ClusterVolume } from '../../cluster/cluster.ts';
import { chooseCopy, isCalled, keepRules, type Rival, rivalsOf } from '../../redundancy/heals/choose-copy.ts';
import { answersAbout } from '../../redundancy/heals/compared-entries.ts';
import { type FaultyEntry, splitEntries } from '../../redundancy/heals/faulty-entries.ts';
import { lacksSource } from '../../redundancy/heals/find-fault.ts';
import {
  batchOf,
  copyCells,
  copyColumns,
  copyRepair,
  draftSettlements,
  losingCopy,
  type Settlement,
  selectEntries,
} from './copy-parts.ts';
import type { Draft, NoDraft, Repair } from './repair.ts';
import type { VolumeRepairContext } from './volume-parts.ts';

interface Conflict extends FaultyEntry {
  readonly rivals: readonly Rival[];
}

export const resolveSplitBrain: Repair = copyRepair(
  { summary: 'Keep one copy, and save the others', choices: ['keep', 'paths'] },
  draft,
);

function draft(context: VolumeRepairContext): Draft | NoDraft {
  const { volume } = context;
  const { keep, paths } = context.choices;
  const all = splitEntries(volume);
  const selected = selectEntries(all, paths);
  if (typeof selected === 'string') return { refusal: selected };
  const conflicts = selected.map((entry): Conflict => ({ ...entry, rivals: rivalsOf(volume, entry) }));
  const bricks = conflicts.flatMap(({ rivals }) =>
    rivals.flatMap(({ member, objection }) => (objection === null ? brickSpec(member.brick) : [])),
  );
  const offers = { keep: [...new Set(bricks), ...keepRules] };
  const refuse = (refusal: string): NoDraft => ({
    refusal,
    offers,
    details: batchOf(conflicts).map((each) => showCopies(each, null)),
  });
  if (keep === undefined) return refuse('choose the copy to keep');
  if (!keepRules.includes(keep) && !bricksOf(volume).some((member) => isCalled(member, keep)))
    return refuse(
      `"${keep}" is not a brick or server of ${volume.volume.name}, nor one of ${keepRules.join(', ')}`,
    );

  const skipped: string[] = [];
  const decided: (Conflict & Settlement)[] = [];
  for (const conflict of conflicts) {
    const winner = chooseCopy(volume, conflict, conflict.rivals, keep);
    if (typeof winner === 'string') skipped.push(`${describeEntry(conflict)} is skipped: ${winner}`);
    else decided.push({ ...conflict, ...settle(volume, conflict, winner) });
  }
  if (decided.length === 0) return refuse(skipped[0] ?? 'no entry is in split-brain');
  const batch = batchOf(decided);
  const { reasons = [], ...rest } = draftSettlements(context, batch, all.length);
  const details = batch.map((each) => showCopies(each, each.losers));
  return { ...rest, offers, details, reasons: [...reasons, ...skipped.slice(0, mostSkipped)] };
}

const mostSkipped = 10;

function settle(
  { subvolumes }: ClusterVolume,
  conflict: Conflict,
  winner: Rival,
): Pick<Settlement, 'losers' | 'needsLookup'> {
  const isOfName = isNameSplit(conflict.fault);
  const answers = answersAbout(conflict, subvolumes[conflict.subvolume]?.bricks ?? []);
  // Changes that are not in conflict stay: the loser of a dispute about the mode may have the only new content.
  const aspects = (['data', 'metadata'] as const).filter((aspect) =>
    aspect === 'data' ? conflict.fault === 'data-split' : lacksSource(answers, aspect),
  );
  const loses = isOfName
    ? { kind: 'name' as const }
    : { kind: 'content' as const, winner: brickSpec(winner.member.brick), aspects };
  const losers = conflict.rivals
    .filter((rival) => (isOfName ? rival.gfid !== winner.gfid : rival !== winner))
    .map((rival) => ({ member: rival.member, copy: losingCopy(conflict, rival, loses) }));
  return { losers, needsLookup: isOfName };
}

/** `losers` is null before the choice. */
function showCopies(conflict: Conflict, losers: Settlement['losers'] | null): Details {
  const fateOf = ({ member, objection }: Rival): string => {
    if (losers === null) return objection === null ? 'possible' : `no: ${objection}`;
    return losers.some((loser) => loser.member === member) ? 'no' : 'yes';
  };
  return {
    title: `${describeEntry(conflict)} (${healReasons[conflict.fault]})`,
    columns: ['Brick', ...copyColumns, 'Keep'],
    rows: conflict.rivals.map((rival) => [brickSpec(rival.member.brick), ...copyCells(rival), fateOf(rival)]),
  };
}
