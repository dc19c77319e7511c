// Saves and discards the copies on one brick that lose a repair. GlusterFS's own command cannot resolve different file types, and saves
// nothing. The winning copy is never touched, and each change follows a durable copy, so these verbs can be killed at any line.
import { join } from 'node:path';
import { counted } from '../../../../shared/lib/counted.ts';
import type { LosingCopy } from '../../../../shared/model/plan/copy-steps.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { describeEntry } from '../../../../shared/model/report/heal-entries.ts';
import { withoutBlame } from '../../brick/blames.ts';
import { countTree } from '../../brick/count-tree.ts';
import { gfidIn, readAttributes, writeAttribute } from '../../brick/entries/entry-attributes.ts';
import { gfidLink } from '../../brick/entries/gfid-paths.ts';
import { expectClosed } from '../../brick/entries/open-clients.ts';
import { type OpenEntry, withEntry } from '../../brick/entries/open-entry.ts';
import { type RemoveEdges, releaseCopy, removeName } from '../../brick/entries/remove-copy.ts';
import { type SaveEdges, saveAttributes, saveCopy } from '../../brick/entries/save-copy.ts';
import { expectBrick } from '../../brick/read-brick-attributes.ts';
import { healIndex } from '../../brick/sample-entries.ts';
import type { GraphBrick } from '../../gluster/parse-client-graph.ts';
import { type MountWork, withMounts } from '../../mount/fresh-mounts.ts';
import { partsAt, readGraph } from '../../mount/volume-graph.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';
import { volumeOfStep } from '../volume-of-step.ts';
import { withinLimit } from './file-work.ts';
import { ChangedSincePreview, expectKept } from './kept-copy.ts';
import { originOf, removeShards, saveShards } from './shards.ts';
import { dropWitness, hasLosingState, recordWitness } from './witness.ts';

type CopyStep = StepOf<'save-copies' | 'discard-copies'>;

interface CopyWork extends Pick<StepEdges, 'filesystem'>, SaveEdges, MountWork {
  readonly step: CopyStep;
  readonly own: GraphBrick;
}

export const saveCopies: Verb<'save-copies'> = copyVerb(async (work) => {
  const saved: string[] = [];
  for (const copy of work.step.copies) {
    const path = await save(copy, work);
    if (path !== null) saved.push(path);
  }
  const others = saved.length > 1 ? ` and ${saved.length - 1} more` : '';
  return `saved ${saved[0] ?? 'nothing, because only marks are left'}${others}`;
});

export const discardCopies: Verb<'discard-copies'> = copyVerb(async (work) => {
  const { path, copies } = work.step;
  for (const copy of copies) {
    if (copy.loses.kind === 'shards') await removeShards(copy.gfid, work.step, edgesFor(copy, work));
    else await withCopy(copy, work, (entry) => discard(entry, copy, work));
    // Last, so that the entry is still reported after a crash.
    if (copy.loses.kind === 'remains')
      await work.filesystem.rm(join(path, healIndex, copy.gfid), { force: true });
  }
  for (const copy of copies) await dropWitness(copy, work);
  return `discarded ${counted(copies.length, 'copy', 'copies')}`;
});

/** `act` begins when no client has one of the copies open, and returns the message of the outcome. */
function copyVerb<K extends CopyStep['kind']>(act: (work: CopyWork) => Promise<string>): Verb<K> {
  async function apply(step: CopyStep, edges: StepEdges): Promise<Applied> {
    if (step.position === undefined) return refused('the step does not name the position of its brick');
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    await expectBrick(step, edges.runCommand);
    const graph = await readGraph(step.volume, edges, found.volume);
    const own = partsAt(graph, step.position);
    const reserve = found.volume.options['storage.reserve'];
    try {
      if (!own.spec.endsWith(`:${step.path}`))
        throw new ChangedSincePreview(`the bricks of ${step.volume} have changed`);
      return await withMounts(
        { ...edges, runCommand: withinLimit(edges), step, graph, own, reserve },
        async (work) => {
          for (const copy of step.copies.filter(needsClosing))
            await withCopy(copy, work, (entry) => expectClosed(entry, work.runCommand));
          return { kind: 'begun', message: await act(work) };
        },
      );
    } catch (error) {
      if (error instanceof ChangedSincePreview) return { kind: 'failed', message: error.message };
      throw error;
    }
  }
  return { isDone: () => Promise.resolve(false), apply: apply as Verb<K>['apply'] };
}

function needsClosing({ loses }: LosingCopy): boolean {
  return loses.kind !== 'shards' && !isOfMetadata(loses);
}

function isOfMetadata(loses: LosingCopy['loses']): boolean {
  return loses.kind === 'content' && !loses.aspects.includes('data');
}

/** Null if the copy does not exist. After a discard, a heal may already have put the winner under its name. */
async function withCopy<T>(
  { gfid, path, loses }: LosingCopy,
  { step, runCommand }: CopyWork,
  use: (entry: OpenEntry) => Promise<T>,
): Promise<T | null> {
  const places = [...(path === null ? [] : [path]), ...(loses.kind === 'name' ? [] : [gfidLink(gfid)])];
  for (const place of places) {
    const used = await withEntry(step.path, place, async (entry) => {
      const isLinkOfFile = place !== path && entry.stats.isFile();
      const isIt = isLinkOfFile || gfidIn(await readAttributes(entry, runCommand)) === gfid;
      return isIt ? { result: await use(entry) } : null;
    });
    if (used !== null) return used.result;
  }
  return null;
}

function edgesFor({ group: id }: LosingCopy, work: CopyWork): CopyWork & RemoveEdges {
  return { ...work, origin: originOf(work.own, id, work) };
}

async function save(copy: LosingCopy, work: CopyWork): Promise<string | null> {
  const { loses } = copy;
  const { volume } = work.step;
  const edges = edgesFor(copy, work);
  if (loses.kind === 'shards') return saveShards({ ...copy, ...loses }, work.step, edges);
  const saved = await withCopy(copy, work, async (entry) => {
    if (!(await isAsShown(entry, copy, work))) throw hasChanged(copy);
    const path = isOfMetadata(loses)
      ? await saveAttributes(entry, volume, edges)
      : (await saveCopy(entry, volume, edges)).archive;
    if (loses.kind === 'content' && !work.own.isArbiter && !looksUnlikeKept(copy))
      await recordWitness(entry, copy, isOfMetadata(loses), work);
    return path;
  });
  if (saved === null && loses.kind !== 'remains') throw hasChanged(copy);
  return saved;
}

async function discard(entry: OpenEntry, copy: LosingCopy, work: CopyWork): Promise<void> {
  const { loses } = copy;
  const { step, graph, own, runCommand } = work;
  const edges = edgesFor(copy, work);
  const proving = { ...edges, expectKept: () => expectKept(copy, own, work) };
  if (loses.kind === 'name' || loses.kind === 'remains') {
    if (!(await isAsShown(entry, copy, work))) throw hasChanged(copy);
    await removeName(entry, step.volume, loses.kind === 'name' ? proving : edges);
  }
  if (loses.kind !== 'content') return;
  const winner = graph.bricks.find(({ spec }) => spec === loses.winner);
  if (winner === undefined) throw new ChangedSincePreview(`${loses.winner} has left ${step.volume}`);
  const key = `trusted.afr.${winner.client}`;
  const blame = (await readAttributes(entry, runCommand))[key] ?? '';
  const rest = withoutBlame(blame, loses.aspects);
  // Clients cannot write to a file in split-brain. So after a change it has a source again, and its counters are in use.
  if (!(await isAsShown(entry, copy, work))) return;
  // It has not been healed, and blames no more: an earlier attempt has cleared the mark, or a heal has overwritten the chosen copy.
  if (rest === blame) {
    const isUnhealed = looksUnlikeKept(copy) || (await hasLosingState(entry, copy, work));
    return !own.isArbiter && isUnhealed ? proving.expectKept() : undefined;
  }
  if (isOfMetadata(loses)) {
    await saveAttributes(entry, step.volume, edges);
    await proving.expectKept();
  } else await releaseCopy(entry, step.volume, proving);
  await writeAttribute(entry, key, rest, runCommand);
}

async function isAsShown(
  entry: OpenEntry,
  { shown, loses, tree }: LosingCopy,
  work: CopyWork,
): Promise<boolean> {
  const { stats } = entry;
  if (loses.kind === 'remains' && (shown === null || stats.nlink !== 1n)) return false;
  if (tree !== undefined) {
    const now = await countTree(entry.root, entry.path, work.runCommand);
    // An interrupted discard has left a part.
    return (
      now !== null && now.files <= tree.files && now.bytes <= tree.bytes && now.newestAt <= tree.newestAt
    );
  }
  return (
    shown === null || (Number(stats.size) === shown.sizeBytes && Number(stats.mtimeMs) === shown.modifiedAt)
  );
}

/** Otherwise, size and time cannot show in which direction a heal has gone, and a witness does. */
function looksUnlikeKept({ shown, kept, loses }: LosingCopy): boolean {
  if (shown === null || kept?.modifiedAt === undefined || isOfMetadata(loses)) return false;
  return shown.sizeBytes !== kept.sizeBytes || shown.modifiedAt !== kept.modifiedAt;
}

function hasChanged(copy: LosingCopy): ChangedSincePreview {
  return new ChangedSincePreview(`${describeEntry(copy)} has changed`);
}
