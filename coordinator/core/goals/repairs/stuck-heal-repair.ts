// Clears the entries that cannot heal. A file with a name is created where it is missing. Only remains that no client can reach are deleted.
import type { Details } from '../../../../shared/model/plan/repair.ts';
import { describeEntry } from '../../../../shared/model/report/heal-entries.ts';
import { healReasons } from '../../../../shared/model/report/heal-reasons.ts';
import { brickSpec } from '../../cluster/cluster.ts';
import { type Answer, answersAbout } from '../../redundancy/heals/compared-entries.ts';
import { type FaultyEntry, stuckEntries } from '../../redundancy/heals/faulty-entries.ts';
import { isMarked } from '../../redundancy/heals/find-fault.ts';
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

interface StuckEntry extends FaultyEntry {
  readonly answers: readonly Answer[];
}

export const clearStuckHeals: Repair = copyRepair(
  { summary: 'Clear the entries that cannot heal', choices: ['paths'] },
  draft,
);

function draft(context: VolumeRepairContext): Draft | NoDraft {
  const { volume, choices } = context;
  const all = stuckEntries(volume);
  const selected = selectEntries(all, choices.paths);
  if (typeof selected === 'string') return { refusal: selected };
  const batch = batchOf(selected).map((entry) => ({
    ...entry,
    answers: answersAbout(entry, volume.subvolumes[entry.subvolume]?.bricks ?? []),
  }));
  return { ...draftSettlements(context, batch.map(settle), all.length), details: batch.map(showCopies) };
}

function settle(entry: StuckEntry): Settlement {
  const { gfid, path, answers } = entry;
  const nothing = { gfid, path, losers: [], alsoSaved: [], lookups: [], chosen: [] };
  if (entry.fault === 'not-created') {
    const holders = answers.filter(({ copy, member }) => copy && !copy.isLinkFile && !member.brick.isArbiter);
    const holder = holders.find(isMarked) ?? holders[0];
    const chosen = holder ? [{ gfid, path, brick: brickSpec(holder.member.brick), shown: null }] : [];
    return { ...nothing, lookups: path === null ? [] : [path], chosen };
  }
  const losers = answers
    .filter((answer) => answer.copy !== null || isMarked(answer))
    .map(({ member, copy }) => ({ member, copy: losingCopy(entry, copy, { kind: 'remains' }) }));
  return { ...nothing, losers };
}

function showCopies(entry: StuckEntry): Details {
  return {
    title: `${describeEntry(entry)} (${healReasons[entry.fault]})`,
    columns: ['Brick', ...copyColumns],
    rows: entry.answers.map(({ member, copy }) => [brickSpec(member.brick), ...copyCells(copy)]),
  };
}
