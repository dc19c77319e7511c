// Has GlusterFS heal entries now, and proves the result. An index heal only creates a missing file if its directory is marked, but a lookup
// by name always does.
import { counted } from '../../../../shared/lib/counted.ts';
import type { ChosenFile } from '../../../../shared/model/plan/copy-steps.ts';
import { shardAt } from '../../../../shared/model/report/file-parts.ts';
import { describeEntry } from '../../../../shared/model/report/heal-entries.ts';
import type { BrickCopy } from '../../brick/entries/entry-attributes.ts';
import { realSizeOf } from '../../brick/entries/entry-parts.ts';
import { hasGfid, type MountWork, withMounted, withMounts, withoutQuorum } from '../../mount/fresh-mounts.ts';
import { readGraph } from '../../mount/volume-graph.ts';
import { problemOfChange, refused, type Verb } from '../verb.ts';
import { volumeOfStep } from '../volume-of-step.ts';
import { type Comparer, createComparer } from './compare-copies.ts';
import { mendDirectoryTimes } from './directory-times.ts';
import { leave, tryEach, withinLimit } from './file-work.ts';
import { proveFiles } from './prove-files.ts';
import { uncoverShards } from './shards.ts';

/** A mount shows the time of the client that wrote, and a brick that of its server. */
const clockErrorMs = 2_000;

export const healEntries: Verb<'heal-entries'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, edges) {
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    const { chosen = [] } = step;
    const comparer = createComparer(edges.clock);
    const graph = await readGraph(step.volume, edges, found.volume);
    const mountable = { ...edges, runCommand: withinLimit(edges), graph };
    const lookups = await withMounts(
      mountable,
      (work) =>
        tryEach(
          step.paths.map((path) => ({ path })),
          (entry) => withMounted(shardAt(entry.path) ? graph.distribute : graph.top, entry, work, () => null),
        ),
      graph.bricks.flatMap(({ isArbiter, subvolume }) => (isArbiter ? withoutQuorum(subvolume) : [])),
    );
    const uncovered = await withMounts(mountable, (work) =>
      tryEach(
        chosen.filter(({ isCut }) => isCut).map((file) => ({ file, path: describeEntry(file) })),
        ({ file }) => uncoverShards(file, work),
      ),
    );
    if (uncovered.problems.length > 0)
      return { kind: 'busy', message: `not extended: ${uncovered.problems.join('; ')}` };
    const unstarted = await problemOfChange(['volume', 'heal', step.volume], edges);
    if (unstarted?.kind === 'busy') return unstarted;
    const wrong = await withMounts(mountable, (work) =>
      proveFiles(
        chosen.map((file) => ({ ...file, judge: (seen) => expectChosen(file, seen, comparer, work) })),
        work,
      ),
    );
    // A heal that is under way can still put it right.
    if (wrong.length > 0) return { kind: 'busy', message: `not repaired: ${wrong.join('; ')}` };
    const splitNames = chosen.length > 0 ? step.paths : [];
    const times = await withMounts(mountable, (work) => mendDirectoryTimes(splitNames, work));
    const proof =
      chosen.length > 0
        ? [`a new mount shows ${counted(chosen.length, 'entry', 'entries')} as chosen`, comparer.describe()]
        : [];
    // The request also fails if a brick of another subvolume is down. Only the reports show whether the entries can heal.
    const problems = [...lookups.problems, ...times, unstarted?.message ?? []].flat();
    return {
      kind: 'begun',
      message: [`requested the heal of ${step.volume}`, ...uncovered.results, ...proof, ...problems].join(
        '; ',
      ),
    };
  },
};

async function expectChosen(
  file: ChosenFile,
  seen: BrickCopy,
  { expectSame }: Comparer,
  work: MountWork,
): Promise<void> {
  const { gfid, brick, shown } = file;
  const client =
    work.graph.bricks.find(({ spec }) => spec === brick)?.client ?? leave(`${brick} has left the volume`);
  const isKept = await withMounted(client, file, work, async (kept) => {
    if (hasGfid(kept, gfid)) await expectSame(kept, seen, 'a new mount');
    return hasGfid(kept, gfid);
  });
  if (!isKept) leave(`${brick} no longer has the chosen copy`);
  const isWritten = shown !== null && Number(seen.stats.mtimeMs) > shown.modifiedAt + clockErrorMs;
  if (shown === null || isWritten) return;
  if (file.isCut ? realSizeOf(seen) < shown.sizeBytes : realSizeOf(seen) !== shown.sizeBytes)
    leave(`it has ${realSizeOf(seen)} B, but the chosen copy had ${shown.sizeBytes} B`);
}
