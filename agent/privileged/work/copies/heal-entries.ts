// The last step of the repair of a split-brain or of stuck heals: has GlusterFS heal the entries now, and proves the result.
import { counted } from '../../../../shared/lib/counted.ts';
import type { ChosenFile } from '../../../../shared/model/plan/copy-steps.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { shardAt } from '../../../../shared/model/report/file-parts.ts';
import { describeEntry } from '../../../../shared/model/report/heal-entries.ts';
import { realSizeOf } from '../../brick/attributes.ts';
import { type MountWork, withoutQuorum } from '../../mount/fresh-mounts.ts';
import type { Applied } from '../verb.ts';
import { mendDirectoryTimes } from './directory-times.ts';
import { type Comparer, createComparer } from './executor/compare-copies.ts';
import { type Copy, hasGfid, withMounted } from './executor/copy.ts';
import { proveFiles } from './executor/prove-files.ts';
import { leave, problemsOf, tryEach, valuesOf } from './executor/results.ts';
import type { VolumeWork } from './executor/work.ts';
import { uncoverShards } from './shards.ts';

/** A mount shows the time of the client that wrote, and a brick that of its server. */
const clockErrorMs = 2_000;

export async function healEntries(step: StepOf<'heal-entries'>, work: VolumeWork): Promise<Applied> {
  const { chosen = [] } = step;
  const { graph } = work;
  const comparer = createComparer(work.clock);
  const lookups = await work.withNewMounts(
    (mounts) =>
      tryEach(
        step.paths.map((path) => ({ path })),
        (entry) => withMounted(shardAt(entry.path) ? graph.distribute : graph.top, entry, mounts, () => null),
      ),
    graph.bricks.flatMap(({ isArbiter, subvolume }) => (isArbiter ? withoutQuorum(subvolume) : [])),
  );
  const cut = chosen.filter(({ isCut }) => isCut).map((file) => ({ file, path: describeEntry(file) }));
  const uncovered = await work.withNewMounts((mounts) =>
    tryEach(cut, ({ file }) => uncoverShards(file, mounts)),
  );
  const covered = problemsOf(uncovered);
  if (covered.length > 0) return { kind: 'busy', message: `not extended: ${covered.join('; ')}` };
  const unstarted = await work.requestHeal();
  if (unstarted?.kind === 'busy') return unstarted;
  const proved = await work.withNewMounts((mounts) =>
    proveFiles(
      chosen.map((file) => ({ ...file, judge: (seen) => expectChosen(file, seen, comparer, mounts) })),
      mounts,
    ),
  );
  const wrong = problemsOf(proved);
  // A heal that is under way can still put it right.
  if (wrong.length > 0) return { kind: 'busy', message: `not repaired: ${wrong.join('; ')}` };
  const times = await mendDirectoryTimes(chosen.length > 0 ? step.paths : [], work);
  const shown = `a new mount shows ${counted(chosen.length, 'entry', 'entries')} as chosen`;
  const sentences = [
    `requested the heal of ${step.volume}`,
    ...valuesOf(uncovered),
    ...(chosen.length > 0 ? [shown, comparer.describe()] : []),
    ...problemsOf(lookups),
    ...times,
    // The request also fails if a brick of another subvolume is down. Only the reports show whether the entries can heal.
    ...(unstarted === null ? [] : [unstarted.message]),
  ];
  return { kind: 'begun', message: sentences.join('; ') };
}

async function expectChosen(
  file: ChosenFile,
  seen: Copy,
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
