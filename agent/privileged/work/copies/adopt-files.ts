// Brings files that only one brick has into the volume. A lookup through a mount gives each a gfid and marks it for the heal, so nothing is
// moved or deleted, whatever its size. An arbiter and a dispersed set cannot serve such a file, and copy it in.
import { dirname } from 'node:path';
import { counted } from '../../../../shared/lib/counted.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { nameOfVersion } from '../../../../shared/model/plan/repair-files.ts';
import { wait } from '../../../../shared/runtime/clock.ts';
import { createBrickReader, type ReadEntry } from '../../brick/brick-reader.ts';
import { gfidIn } from '../../brick/entries/entry-attributes.ts';
import { isLinkFile } from '../../brick/entries/entry-parts.ts';
import { withEntry } from '../../brick/entries/open-entry.ts';
import { partnersOf, subvolumesIn } from '../../gluster/parse-client-graph.ts';
import { type MountWork, withMounted, withMounts, withoutQuorum } from '../../mount/fresh-mounts.ts';
import { partsAt } from '../../mount/volume-graph.ts';
import { type Applied, problemOfChange, type StepEdges } from '../verb.ts';
import { signOf } from './bad-copies.ts';
import { createComparer } from './compare-copies.ts';
import { dropLinks } from './copied-links.ts';
import { copyIn } from './copy-in.ts';
import { conclude, isPending, leave, tryEach, type WholeWork, withCopy } from './file-work.ts';
import { proveCopies } from './heal-copies.ts';
import { proveFiles } from './prove-files.ts';

type Work = WholeWork & StepEdges;

/** Then the order is repeated, and skips what has a gfid. */
const patienceMs = 6 * minuteMs;
const pauseMs = 2_000;
/** For the others, the marks of this brick show that they were healed. */
const mostCompared = 1_000;
const mostNames = 200_000;
const entriesPerRead = 500;

export async function adoptFiles(work: Work): Promise<Applied> {
  const { step, graph, clock } = work;
  const own = partsAt(graph, step.position);
  const isCopied = own.isArbiter || work.isDispersed;
  const comparer = createComparer(clock);
  const endsAt = clock.elapsed() + patienceMs;
  const spent = new Set<string>();
  const options = step.holders ? [withoutQuorum(own.subvolume)] : [];
  const files = step.holders ? await leftByJoin(work) : step.files;
  const { results: tops, problems } = await withMounts(
    work,
    (mounted) =>
      tryEach(files, async ({ path }) => {
        const isForeign = await withCopy({ path }, work, ({ attributes }) => gfidIn(attributes) === null);
        if (isForeign) await expectUnknown(path, mounted);
        if (isCopied) for (const key of await copyIn(path, mounted)) spent.add(key);
        else if (isForeign === null) leave('it is gone');
        else await lookUpAll(path, endsAt, mounted);
        return path;
      }),
    options,
  );
  if (isCopied) {
    const proofs = tops.map((path) => ({ path, gfid: null, judge: comparer.expectReadable }));
    return withMounts(work, async (mounted) => {
      const rest = await dropLinks(problems.length === 0 && !step.isPartial ? 'all' : spent, mounted);
      const wrong = await proveFiles(proofs, mounted);
      const done = `copied ${counted(tops.length, 'entry', 'entries')} into the volume`;
      return conclude([done, rest ?? [], comparer.describe()].flat().join('; '), [...problems, ...wrong]);
    });
  }
  while (clock.elapsed() < endsAt) {
    const { paths, count, isHealed } = await survey(tops, work);
    if (isHealed) {
      const wrong = await withMounts(work, (mounted) =>
        proveCopies(paths, partnersOf(graph, own), comparer, mounted),
      );
      const done = `brought ${counted(count, 'entry', 'entries')} into the volume, and compared ${paths.length}; ${comparer.describe()}`;
      return conclude(done, [...problems, ...wrong]);
    }
    await problemOfChange(['volume', 'heal', step.volume], work);
    await wait(clock, pauseMs + count);
  }
  return { kind: 'busy', message: 'the other bricks do not have all files yet' };
}

/** A join may have renamed an entry, or deleted it as a duplicate. */
async function leftByJoin({ step }: Work): Promise<{ path: string }[]> {
  const left: { path: string }[] = [];
  for (const path of step.files.flatMap((file) => [file.path, nameOfVersion(file.path, step)]))
    if (await withEntry(step.path, path, async () => true)) left.push({ path });
  return left;
}

/** A lookup would give the gfid of a namesake to the file, and delete it if this brick has missed changes of its directory. */
async function expectUnknown(path: string, work: Work & MountWork): Promise<void> {
  const own = partsAt(work.graph, work.step.position);
  const partners = partnersOf(work.graph, own).map(({ client }) => client);
  for (const part of [...partners, ...subvolumesIn(work.graph).filter((set) => set !== own.subvolume)])
    if (await withMounted(part, { path }, work, () => true)) leave('the volume now has a file of that name');
  for (const part of partners)
    if (
      await withMounted(part, { path: dirname(path) }, work, (parent) =>
        isPending(parent, `trusted.afr.${own.client}`),
      )
    )
      leave('its directory has a pending heal');
}

/** Stops at `endsAt`. */
async function lookUpAll(top: string, endsAt: number, work: Work & MountWork): Promise<void> {
  // The set gives the gfid, because a lookup on all subvolumes can loop without one. That then creates the link file or the directories.
  const parts = new Set([partsAt(work.graph, work.step.position).subvolume, work.graph.distribute]);
  let count = 0;
  for await (const entry of entriesFrom(top, work)) {
    if (work.clock.elapsed() > endsAt) return;
    const sign = await signOf({ ...entry, root: work.step.path }, work);
    if (sign !== null && sign !== 'foreign' && sign !== 'changed')
      leave(`${entry.path} was moved or copied with the attributes of another file; undo that`);
    count += 1;
    if (sign !== 'foreign' && count > mostCompared && !work.step.holders) continue;
    for (const part of parts)
      if (!(await withEntry(await work.rootOf(part), entry.path, async () => true)))
        leave(`a mount does not find ${entry.path}`);
  }
}

async function survey(
  tops: readonly string[],
  work: Work,
): Promise<{ paths: string[]; count: number; isHealed: boolean }> {
  const marks = partnersOf(work.graph, partsAt(work.graph, work.step.position)).map(
    ({ client }) => `trusted.afr.${client}`,
  );
  const paths: string[] = [];
  let count = 0;
  for (const top of tops)
    for await (const entry of entriesFrom(top, work)) {
      count += 1;
      if (marks.some((mark) => isPending(entry, mark))) return { paths, count, isHealed: false };
      if (paths.length < mostCompared || entry.path === top) paths.push(entry.path);
    }
  return { paths, count, isHealed: true };
}

/** The entry at `top` and all below it, each directory before its content. */
async function* entriesFrom(top: string, { step, runCommand }: Work): AsyncGenerator<ReadEntry> {
  const waiting = [top];
  while (waiting.length > 0) {
    const reader = createBrickReader(step.path, runCommand);
    for (const entry of (await reader.byPath(waiting.splice(-entriesPerRead))).values()) {
      // Its file is on another subvolume.
      if (isLinkFile(entry) && gfidIn(entry.attributes) !== null) continue;
      yield entry;
      const names = entry.stats.isDirectory() ? ((await reader.namesIn(entry.path, mostNames)) ?? []) : [];
      if (names.length === mostNames) leave(`${entry.path} has too many entries; copy it through a mount`);
      for (const name of names) waiting.push(`${entry.path}/${name}`);
    }
  }
}
