// Has GlusterFS heal the repaired names of one subvolume, and proves the result on each brick and through a new mount. A lookup creates a
// name where it is missing, and its heal takes the largest of unmarked copies. So a name is only looked up if no unsaved copy can lose.
import { posix } from 'node:path';
import { counted } from '../../../../shared/lib/counted.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import {
  type LevelCopies,
  type LevelName,
  mostNamesInTree,
} from '../../../../shared/model/plan/level-copies.ts';
import { isLinkFile } from '../../brick/attributes.ts';
import type { GraphBrick } from '../../gluster/parse-client-graph.ts';
import { withoutQuorum } from '../../mount/fresh-mounts.ts';
import { partsAt } from '../../mount/volume-graph.ts';
import type { Applied } from '../verb.ts';
import { checkLookup, type KeptName } from './check-lookup.ts';
import { type Comparer, createComparer } from './executor/compare-copies.ts';
import { forEachName, withMounted } from './executor/copy.ts';
import { type Healing, healCopies, lookUpInSet } from './executor/heal-copies.ts';
import { firstOf, leave, leftOf, problemsOf, tryEach, valuesOf } from './executor/results.ts';
import { setOf, type Work } from './executor/work.ts';
import { makeHealable } from './make-healable.ts';
import { proveNames } from './prove-names.ts';

/** Then the order is repeated. */
const patienceMs = 4 * minuteMs;
/** On a dispersed set, each one waits for the heals that it starts. */
const mostPasses = 10;
const mostInDirectory = 1_000_000;

export async function healNames(step: LevelCopies, work: Work): Promise<Applied> {
  const { clock, isDispersed } = work;
  const comparer = createComparer(clock);
  const endsAt = clock.elapsed() + patienceMs;
  const ready = await tryEach(step.names, (name) => namesToHeal(name, comparer, work));
  const names = [
    ...new Map(
      valuesOf(ready)
        .flat()
        .map((name) => [name.path, name]),
    ).values(),
  ];
  const healing: Healing<KeptName> = {
    endsAt,
    async start(waiting) {
      // Errors show in the comparison that follows.
      if (isDispersed) await tryEach(waiting, (name) => makeHealable(name, work));
      const paths = waiting.map(({ path }) => path);
      await lookUpInSet(paths, isDispersed ? [] : [withoutQuorum(work.own.subvolume)], work);
      if (!isDispersed) await work.requestHeal();
    },
    async judge(name, pass) {
      const state = await checkLookup(name, comparer, work);
      return state === 'healing' && isDispersed && pass === mostPasses
        ? leave('GlusterFS does not heal it')
        : state;
    },
  };
  const healed = await healCopies(names, healing, work);
  const late = leftOf(healed, 'late').map(({ file }) => file.path);
  if (late.length > 0) return { kind: 'busy', message: `not healed yet: ${firstOf(late)}` };
  const equal = valuesOf(healed);
  const problems = problemsOf([...ready, ...healed, ...(await proveNames(equal, comparer, work))]);
  if (problems.length > 0)
    return { kind: 'failed', message: `not repaired: ${firstOf(problems)}. Run mortar repair again` };
  const shown = `all bricks and a new mount show ${counted(equal.length, 'name')} as chosen`;
  return { kind: 'begun', message: `${shown}; ${comparer.describe()}` };
}

/** The name and what is below it. Throws if one of them must not be looked up. */
async function namesToHeal(
  { path, kept, isTree, isMoved }: LevelName,
  comparer: Comparer,
  work: Work,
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
async function expectNoRemains(directory: string, work: Work): Promise<void> {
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

/** Null unless the brick has such a directory. */
async function namesIn(path: string, { client }: GraphBrick, { rootOf }: Work): Promise<Set<string> | null> {
  const names = new Set<string>();
  const isDirectory = await forEachName(await rootOf(client), path, (name) => {
    if (names.add(name).size > mostInDirectory) leave('it has too many entries');
  });
  return isDirectory ? names : null;
}
