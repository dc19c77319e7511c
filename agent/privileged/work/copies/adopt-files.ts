// Brings files that only one brick has into the volume. A lookup through a mount gives each a gfid and marks it for the heal, so nothing is
// moved or deleted, whatever its size. An arbiter and a dispersed set cannot serve such a file, and copy it in.
import { dirname } from 'node:path';
import { counted } from '../../../../shared/lib/counted.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { nameOfVersion, type RepairFiles } from '../../../../shared/model/plan/repair-files.ts';
import { gfidIn, isLinkFile } from '../../brick/attributes.ts';
import { withEntry } from '../../brick/entries/open-entry.ts';
import { type Entry, lettersOfText, pathOf, textOf } from '../../brick/entry.ts';
import { openTree } from '../../brick/tree.ts';
import { partnersOf, subvolumesIn } from '../../gluster/parse-client-graph.ts';
import { withoutQuorum } from '../../mount/fresh-mounts.ts';
import type { Applied } from '../verb.ts';
import { signOf } from './bad-copies.ts';
import { dropLinks } from './copied-links.ts';
import { copyIn } from './copy-in.ts';
import { createComparer } from './executor/compare-copies.ts';
import { atPath, blames, withMounted, withOwn } from './executor/copy.ts';
import { type Healing, healCopies } from './executor/heal-copies.ts';
import { proveCopies, proveFiles } from './executor/prove-files.ts';
import { conclude, expectDone, leave, leftOf, type Result, tryEach, valuesOf } from './executor/results.ts';
import type { Work } from './executor/work.ts';

/** Then the order is repeated, and skips what has a gfid. */
const patienceMs = 6 * minuteMs;
/** For the others, the marks of this brick show that they were healed. */
const mostCompared = 1_000;

export function adoptFiles(step: RepairFiles, work: Work): Promise<Applied> {
  return work.own.isArbiter || work.isDispersed ? adoptByCopying(step, work) : adoptByLookup(step, work);
}

async function adoptByCopying(step: RepairFiles, work: Work): Promise<Applied> {
  const comparer = createComparer(work.clock);
  const spent = new Set<string>();
  const results = await adoptEach(step, work, async (path, mounted) => {
    for (const key of await copyIn(path, mounted)) spent.add(key);
  });
  const proofs = valuesOf(results).map((path) => ({ path, gfid: null, judge: comparer.expectReadable }));
  // The mounts of the step have not been used yet.
  const rest = await dropLinks(leftOf(results).length === 0 && !step.isPartial ? 'all' : spent, work);
  const proved = await proveFiles(proofs, work);
  const done = `copied ${counted(proofs.length, 'entry', 'entries')} into the volume`;
  return conclude([done, rest ?? [], comparer.describe()].flat().join('; '), [...results, ...proved]);
}

async function adoptByLookup(step: RepairFiles, work: Work): Promise<Applied> {
  const comparer = createComparer(work.clock);
  const endsAt = work.clock.elapsed() + patienceMs;
  const partners = partnersOf(work.graph, work.own);
  const results = await adoptEach(step, work, (path, mounted) => lookUpAll(path, step, endsAt, mounted));
  const tops = valuesOf(results);
  const isMarked = (entry: Entry): boolean => partners.some((partner) => blames(entry, partner));
  const healing: Healing<{ path: string }> = {
    endsAt,
    start: work.requestHeal,
    judge: async ({ path }) => (entriesFrom(path, work).some(isMarked) ? 'healing' : 'healed'),
  };
  const healed = await healCopies(
    tops.map((path) => ({ path })),
    healing,
    work,
  );
  if (leftOf(healed, 'late').length > 0)
    return { kind: 'busy', message: 'the other bricks do not have all files yet' };
  expectDone(healed);
  const compared: string[] = [];
  let count = 0;
  for (const top of tops)
    for (const { path } of entriesFrom(top, work)) {
      count += 1;
      if (compared.length < mostCompared || path === top) compared.push(path);
    }
  const proved = await proveCopies(compared, partners, comparer, work);
  const done = `brought ${counted(count, 'entry', 'entries')} into the volume, and compared ${compared.length}`;
  return conclude(`${done}; ${comparer.describe()}`, [...results, ...proved]);
}

/** The values are the paths for which `adopt` has succeeded. */
async function adoptEach(
  step: RepairFiles,
  work: Work,
  adopt: (path: string, mounted: Work) => Promise<void>,
): Promise<Result<{ path: string }, string>[]> {
  const files = step.holders ? await leftByJoin(step, work) : step.files;
  return work.withNewMounts(
    (mounts) =>
      tryEach(files, async ({ path }) => {
        const mounted = { ...work, ...mounts };
        const isForeign = await withOwn(atPath(path), work, ({ attributes }) => gfidIn(attributes) === null);
        if (isForeign) await expectUnknown(path, mounted);
        await adopt(path, mounted);
        return path;
      }),
    step.holders ? [withoutQuorum(work.own.subvolume)] : [],
  );
}

/** A join may have renamed an entry, or deleted it as a duplicate. */
async function leftByJoin(step: RepairFiles, work: Work): Promise<{ path: string }[]> {
  const left: { path: string }[] = [];
  for (const path of step.files.flatMap((file) => [file.path, nameOfVersion(file.path, step)]))
    if (await withEntry(work.brick, path, async () => true)) left.push({ path });
  return left;
}

/** A lookup would give the gfid of a namesake to the file, and delete it if this brick has missed changes of its directory. */
async function expectUnknown(path: string, work: Work): Promise<void> {
  const { graph, own } = work;
  const partners = partnersOf(graph, own).map(({ client }) => client);
  for (const part of [...partners, ...subvolumesIn(graph).filter((set) => set !== own.subvolume)])
    if (await withMounted(part, { path }, work, () => true)) leave('the volume now has a file of that name');
  for (const part of partners)
    if (await withMounted(part, { path: dirname(path) }, work, (parent) => blames(parent, own)))
      leave('its directory has a pending heal');
}

/** Stops at `endsAt`. */
async function lookUpAll(top: string, step: RepairFiles, endsAt: number, work: Work): Promise<void> {
  if (!(await withEntry(work.brick, top, async () => true))) leave('it is gone');
  // The set gives the gfid, because a lookup on all subvolumes can loop without one. That then creates the link file or the directories.
  const parts = new Set([work.own.subvolume, work.graph.distribute]);
  let count = 0;
  for (const entry of entriesFrom(top, work)) {
    if (work.clock.elapsed() > endsAt) return;
    const sign = await signOf({ ...entry, root: work.brick }, work);
    if (sign !== null && sign !== 'foreign' && sign !== 'changed')
      leave(`${entry.path} was moved or copied with the attributes of another file; undo that`);
    count += 1;
    if (sign !== 'foreign' && count > mostCompared && !step.holders) continue;
    for (const part of parts)
      if (!(await withEntry(await work.rootOf(part), entry.path, async () => true)))
        leave(`a mount does not find ${entry.path}`);
  }
}

/** The entry at `top` and all below it, each directory before its content. */
function* entriesFrom(top: string, { brick }: Work): Generator<Entry & { readonly path: string }> {
  // The file of a link is on another subvolume.
  for (const entry of openTree(brick).walk({ top: lettersOfText(top), attributes: /^trusted\./ }))
    if (!isLinkFile(entry) || gfidIn(entry.attributes) === null)
      yield { ...entry, path: textOf(pathOf(entry)) };
}
