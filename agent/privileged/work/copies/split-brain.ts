// Saves and discards the copies on one brick that lose a split-brain, or that keep a heal from ending. GlusterFS's own command cannot
// resolve different file types, and saves nothing. The copies can be parts of one file, so a step ends at its first problem.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { counted } from '../../../../shared/lib/counted.ts';
import type { LosingCopy } from '../../../../shared/model/plan/copy-steps.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { describeEntry } from '../../../../shared/model/report/heal-entries.ts';
import { gfidLink } from '../../brick/handles.ts';
import { bookkeepingPaths } from '../../brick/own-entries.ts';
import type { Applied } from '../verb.ts';
import { type Change, changeCopies, findOpen, saveCopies, type Target } from './executor/change-copies.ts';
import { blames, type Copy, withOwn } from './executor/copy.ts';
import { expectChosenCopy, isWithin } from './executor/must-remain.ts';
import { expectDone, leaveOutdated } from './executor/results.ts';
import type { Work } from './executor/work.ts';
import { removeShards, saveShards } from './shards.ts';
import { dropWitness, hasLosingState, recordWitness } from './witness.ts';

export async function saveLosingCopies({ copies }: StepOf<'save-copies'>, work: Work): Promise<Applied> {
  await expectAllClosed(copies, work);
  const saved: string[] = [];
  for (const losing of copies) {
    const path = await save(losing, work);
    if (path !== null) saved.push(path);
  }
  const others = saved.length > 1 ? ` and ${saved.length - 1} more` : '';
  return { kind: 'begun', message: `saved ${saved[0] ?? 'nothing, because only marks are left'}${others}` };
}

export async function discardLosingCopies(
  { copies }: StepOf<'discard-copies'>,
  work: Work,
): Promise<Applied> {
  await expectAllClosed(copies, work);
  for (const losing of copies) {
    if (losing.loses.kind === 'shards') await removeShards(losing, work);
    else expectDone(await changeCopies(changesOf(losing, work), work));
    // Last, so that the entry is still reported after a crash.
    if (losing.loses.kind === 'remains')
      await rm(join(work.brick, bookkeepingPaths.healIndex, losing.gfid), { force: true });
  }
  for (const losing of copies) await dropWitness(losing, work);
  return { kind: 'begun', message: `discarded ${counted(copies.length, 'copy', 'copies')}` };
}

async function expectAllClosed(copies: readonly LosingCopy[], work: Work): Promise<void> {
  const losingContent = copies.filter((losing) => losing.loses.kind !== 'shards' && !isOfMetadata(losing));
  expectDone(await findOpen(losingContent.map(targetOf), work));
}

function targetOf(losing: LosingCopy): Target {
  const { gfid, path, loses, group } = losing;
  const paths = [...(path === null ? [] : [path]), ...(loses.kind === 'name' ? [] : [gfidLink(gfid)])];
  const isDue = (copy: Copy) => isAsShown(copy, losing) || leaveChanged(losing);
  return { path: describeEntry(losing), place: { paths, gfid }, group, isDue };
}

async function save(losing: LosingCopy, work: Work): Promise<string | null> {
  const { loses } = losing;
  if (loses.kind === 'shards') return saveShards({ ...losing, ...loses }, work);
  const target = targetOf(losing);
  const ifMissing = () => loses.kind === 'remains' || leaveChanged(losing);
  const [saved] = expectDone(
    await saveCopies([{ ...target, ifMissing, isOfContent: !isOfMetadata(losing) }], work),
  );
  if (loses.kind === 'content' && !work.own.isArbiter && !looksUnlikeKept(losing))
    await withOwn(target.place, work, (copy) => recordWitness(copy, losing, isOfMetadata(losing), work));
  return saved?.savedAs ?? null;
}

/** None for a copy that is only saved. */
function changesOf(losing: LosingCopy, work: Work): Change[] {
  const { loses, tree } = losing;
  const target = targetOf(losing);
  const chosen = { kind: 'chosen-copy', of: losing } as const;
  const remove = { kind: 'remove', names: 'one' } as const;
  const lost = tree === undefined ? [] : [{ kind: 'chosen-loss', most: tree } as const];
  if (loses.kind === 'name') return [{ ...target, fate: remove, mustRemain: [chosen, ...lost] }];
  if (loses.kind === 'remains') return [{ ...target, fate: remove, mustRemain: [{ kind: 'no-name' }] }];
  if (loses.kind !== 'content') return [];
  const winner =
    work.graph.bricks.find(({ spec }) => spec === loses.winner) ??
    leaveOutdated(`${loses.winner} has left ${work.volume}`);

  const isDue = async (copy: Copy): Promise<boolean> => {
    // Clients cannot write to a file in split-brain. So after a change it has a source again, and its counters are in use.
    if (!isAsShown(copy, losing)) return false;
    if (loses.aspects.some((aspect) => blames(copy, winner, aspect))) return true;
    // It blames no more. If it has not been healed, an earlier attempt has cleared the mark, or a heal has overwritten the chosen copy.
    const isUnhealed = looksUnlikeKept(losing) || (await hasLosingState(copy, losing, work));
    if (isUnhealed && !work.own.isArbiter) await expectChosenCopy(losing, work);
    return false;
  };
  return [
    { ...target, isDue, fate: { kind: 'give-way', winner, aspects: loses.aspects }, mustRemain: [chosen] },
  ];
}

function isOfMetadata({ loses }: LosingCopy): boolean {
  return loses.kind === 'content' && !loses.aspects.includes('data');
}

function isAsShown(copy: Copy, { shown, loses, tree }: LosingCopy): boolean {
  const { links, size, mtimeMs } = copy.status;
  if (loses.kind === 'remains' && (shown === null || links !== 1)) return false;
  if (tree !== undefined) return isWithin(tree, copy);
  return shown === null || (size === shown.sizeBytes && mtimeMs === shown.modifiedAt);
}

/** Otherwise, size and time cannot show in which direction a heal has gone, and a witness does. */
function looksUnlikeKept(losing: LosingCopy): boolean {
  const { shown, kept } = losing;
  if (shown === null || kept?.modifiedAt === undefined || isOfMetadata(losing)) return false;
  return shown.sizeBytes !== kept.sizeBytes || shown.modifiedAt !== kept.modifiedAt;
}

function leaveChanged(losing: LosingCopy): never {
  return leaveOutdated(`${describeEntry(losing)} has changed`);
}
