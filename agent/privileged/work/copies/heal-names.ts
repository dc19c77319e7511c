// Has GlusterFS heal the repaired names of one subvolume, and proves the result on each brick and through a new mount. A lookup creates a
// name where it is missing, and its heal takes the largest of unmarked copies. So a name is only looked up if no unsaved copy can lose.
import { opendir } from 'node:fs/promises';
import { posix } from 'node:path';
import { compareText } from '../../../../shared/lib/compare-text.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import { pathText } from '../../../../shared/lib/path-text.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { type LevelName, mostNamesInTree } from '../../../../shared/model/plan/level-copies.ts';
import { wait } from '../../../../shared/runtime/clock.ts';
import { writeAttribute } from '../../brick/entries/entry-attributes.ts';
import { isLinkFile } from '../../brick/entries/entry-parts.ts';
import { withEntry } from '../../brick/entries/open-entry.ts';
import type { GraphBrick } from '../../gluster/parse-client-graph.ts';
import { withMounted, withMounts, withoutQuorum } from '../../mount/fresh-mounts.ts';
import { partsAt } from '../../mount/volume-graph.ts';
import { type Applied, problemOfChange } from '../verb.ts';
import { checkLookup, type KeptName } from './check-lookup.ts';
import { type Comparer, createComparer } from './compare-copies.ts';
import { leave, tryEach } from './file-work.ts';
import { firstProblems, type LevelWork, setOf, versionAttribute, versionOf } from './level-work.ts';
import { proveNames } from './prove-names.ts';

/** Then the order is repeated. */
const patienceMs = 4 * minuteMs;
const pauseMs = 2_000;
/** On a dispersed set, each one waits for the heals that it starts. */
const mostPasses = 10;
const mostProofs = 5;
const mostInDirectory = 1_000_000;

export async function healNames(work: LevelWork): Promise<Applied> {
  const { step, clock } = work;
  const comparer = createComparer(clock);
  const endsAt = clock.elapsed() + patienceMs;
  const problems: string[] = [];
  const ready = await tryEach(step.names, (name) => namesToHeal(name, comparer, work));
  problems.push(...ready.problems);
  const names = [...new Map(ready.results.flat().map((name) => [name.path, name])).values()];
  if (work.isDispersed) for (const { path } of names) await makeReadable(path, work);
  const level: KeptName[] = [];
  for (let waiting = names, pass = 1; waiting.length > 0; pass += 1) {
    if (clock.elapsed() > endsAt)
      return { kind: 'busy', message: `not healed yet: ${firstProblems(waiting.map(({ path }) => path))}` };
    await lookUp(waiting, work);
    if (!work.isDispersed) await problemOfChange(['volume', 'heal', step.volume], work);
    await wait(clock, pauseMs);
    const judged = await tryEach(waiting, async (name) => {
      const state = await checkLookup(name, comparer, work);
      if (state === 'level') level.push(name);
      if (state === 'healing' && work.isDispersed && pass === mostPasses) leave('GlusterFS does not heal it');
      return state === 'healing' ? name : null;
    });
    problems.push(...judged.problems);
    waiting = judged.results;
  }
  problems.push(...(await proveOnceHealed(level, comparer, work)));
  const done = `all bricks and a new mount show ${counted(level.length, 'name')} as chosen; ${comparer.describe()}`;
  return problems.length === 0
    ? { kind: 'begun', message: done }
    : { kind: 'failed', message: `not repaired: ${firstProblems(problems)}. Run mortar repair again` };
}

/** The first lookup can create a link file on a brick. Until its heal, clients list it as a second file. */
async function proveOnceHealed(
  names: readonly KeptName[],
  comparer: Comparer,
  work: LevelWork,
): Promise<string[]> {
  let left = names;
  for (let pass = 1; ; pass += 1) {
    const problems = await proveNames(left, comparer, work);
    await problemOfChange(['volume', 'heal', work.step.volume], work);
    if (problems.length === 0 || pass === mostProofs) return problems;
    left = left.filter(({ path }) => problems.some((problem) => problem.startsWith(`${path}: `)));
    await wait(work.clock, pass * pauseMs);
  }
}

/** The name and what is below it. Throws if one of them must not be looked up. */
async function namesToHeal(
  { path, kept, isTree, isMoved }: LevelName,
  comparer: Comparer,
  work: LevelWork,
): Promise<KeptName[]> {
  if (kept === null) {
    for (const { client, spec } of setOf(work))
      if (await withMounted(client, { path }, work, (copy) => !isLinkFile(copy)))
        leave(`${spec} still has it`);
    return [];
  }
  const source = partsAt(work.graph, kept.source);
  const names: KeptName[] = [{ path, gfid: kept.gfid, source }];
  for (const name of names) {
    await checkLookup(name, comparer, work).catch((error: Error) => {
      throw name.path === path ? error : leave(`${name.path}: ${error.message}`);
    });
    // Its heal must wait for the next scrub, which lists the names in it.
    if (isMoved && work.isDispersed) return [];
    const inside = isTree || work.isDispersed ? await namesIn(name.path, source, work) : null;
    if (inside !== null && work.isDispersed) await expectNoRemains(name.path, work);
    for (const child of isTree ? (inside ?? []) : [])
      if (names.push({ path: posix.join(name.path, child), gfid: null, source }) > mostNamesInTree + 1)
        leave(`it has more than ${mostNamesInTree} names, too many to check before a heal`);
  }
  return names;
}

/** The heal of a dispersed directory deletes the names that too few bricks have. */
async function expectNoRemains(directory: string, work: LevelWork): Promise<void> {
  const holders = new Map<string, number>();
  for (const brick of setOf(work))
    for (const name of (await namesIn(directory, brick, work)) ?? [])
      holders.set(name, (holders.get(name) ?? 0) + 1);
  for (const [name, count] of holders) {
    const path = posix.join(directory, name);
    if (count >= work.needed) continue;
    for (const { client } of setOf(work))
      if (await withMounted(client, { path }, work, (copy) => !isLinkFile(copy)))
        leave(`its heal would delete ${path}, which too few bricks have`);
  }
}

/**
 * A directory of which too few bricks have one version cannot even be asked for its heal. That heal merges the names of all bricks, but
 * leaves the second half of the version, which counts changes of metadata.
 */
async function makeReadable(path: string, work: LevelWork): Promise<void> {
  const copies: { client: string; version: string }[] = [];
  for (const { client } of setOf(work))
    await withMounted(client, { path }, work, async (copy) => {
      if (copy.stats.isDirectory()) copies.push({ client, version: await versionOf(copy, work) });
    });
  const groups = [...Map.groupBy(copies, ({ version }) => version).values()];
  if (groups.some(({ length }) => length >= work.needed)) return;
  copies.sort((a, b) => compareText(b.version, a.version));
  const newest = copies[0]?.version ?? '';
  for (const [at, { client, version }] of copies.entries()) {
    const aligned = at < work.needed ? newest : version.slice(0, 16) + newest.slice(16);
    await withMounted(client, { path }, work, (copy) =>
      writeAttribute(copy, versionAttribute, aligned, work.runCommand),
    );
  }
}

/** Null unless the brick has such a directory. */
async function namesIn(
  path: string,
  { client }: GraphBrick,
  { rootOf }: LevelWork,
): Promise<Set<string> | null> {
  return withEntry(await rootOf(client), path, async ({ stats, pinned }) => {
    if (!stats.isDirectory()) return null;
    const names = new Set<string>();
    for await (const { name } of await opendir(pinned, { encoding: 'latin1', bufferSize: 512 }))
      if (names.add(pathText(Buffer.from(name, 'latin1'))).size > mostInDirectory)
        leave('it has too many entries');
    return names;
  });
}

/** Errors show in the comparison that follows. A dispersed set heals an entry when it is asked for the attribute. */
async function lookUp(names: readonly KeptName[], work: LevelWork): Promise<void> {
  const { subvolume } = partsAt(work.graph, work.step.position);
  const options = work.isDispersed ? [] : [withoutQuorum(subvolume)];
  await withMounts(
    work.unmounted,
    async ({ rootOf }) => {
      const root = await rootOf(subvolume);
      // A dispersed set only creates a name at the second lookup, when the mount knows its gfid.
      if (work.isDispersed) await tryEach(names, ({ path }) => withEntry(root, path, async () => null));
      await tryEach(names, ({ path }) =>
        withEntry(root, path, async ({ pinned }) => {
          const args = ['--absolute-names', '-n', 'trusted.ec.heal', pinned];
          if (work.isDispersed)
            await work.runCommand({
              file: 'getfattr',
              args,
              timeoutMs: 4 * minuteMs,
              maxOutputBytes: 64 * 1024,
            });
        }),
      );
    },
    options,
  );
}
