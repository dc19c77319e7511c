// Heals the copies that another brick has discarded. No index lists them, so each name is looked up, which creates it and marks it for the
// self-heal daemon. The names come from this brick, which still has them wherever the other one was interrupted.
import { present } from '../../../../shared/lib/assert.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { rootGfid } from '../../../../shared/model/entry-names.ts';
import { wait } from '../../../../shared/runtime/clock.ts';
import type { BrickCopy } from '../../brick/entries/entry-attributes.ts';
import { gfidIn } from '../../brick/entries/entry-attributes.ts';
import { isFragment } from '../../brick/entries/entry-parts.ts';
import type { GraphBrick } from '../../gluster/parse-client-graph.ts';
import { type MountWork, withMounted, withMounts, withoutQuorum } from '../../mount/fresh-mounts.ts';
import { partsAt, runOnPart } from '../../mount/volume-graph.ts';
import { type Applied, problemOfChange, type StepEdges } from '../verb.ts';
import { type Comparer, createComparer } from './compare-copies.ts';
import {
  conclude,
  type FileWork,
  isPending,
  leave,
  nameInParent,
  namesOf,
  type WholeWork,
  withCopy,
} from './file-work.ts';
import { findMislisted, proveFiles } from './prove-files.ts';

/** The coordinator repeats the order twelve times, which is enough for the largest file that can be saved. */
const patienceMs = minuteMs;
const pauseMs = 2_000;

/** A dispersed subvolume heals a file, or the names in a directory, when it is asked for this attribute. */
const lookUp = `stat -- "$0" >/dev/null 2>&1; getfattr -h -n trusted.ec.heal -- "$0" >/dev/null 2>&1; echo`;
const printSize = `stat -c %s -- "$0" 2>/dev/null || echo missing`;

export async function healCopies(work: WholeWork & StepEdges): Promise<Applied> {
  const { step, clock } = work;
  const comparer = createComparer(clock);
  const healed = partsAt(work.graph, present(step.partner, 'a partner').position);
  const { client, subvolume } = healed;
  const names = new Set<string>();
  for (const file of step.files)
    for (const name of (await withCopy(file, work, namesToHeal)) ?? []) names.add(name);
  const options = healed.isArbiter ? [withoutQuorum(subvolume)] : [];
  let paths = [...names];
  const endsAt = clock.elapsed() + patienceMs;
  while (paths.length > 0) {
    // The directories may have been deleted with the files.
    const entries = await entriesAt([...new Set(paths.flatMap(withParents))], work);
    await runOnPart(subvolume, lookUp, [[rootGfid], ...entries], work, options);
    const problem = await problemOfChange(['volume', 'heal', step.volume], work);
    await wait(clock, pauseMs);
    paths = await findUnhealed(paths, client, work);
    if (paths.length > 0 && clock.elapsed() > endsAt)
      return { kind: 'busy', message: problem?.message ?? `not healed yet: ${paths.join(', ')}` };
  }
  // Another subvolume has these, unless they have left the volume.
  const others = step.files.map(({ path }) => path).filter((path) => !names.has(path));
  const isLost = (path: string): boolean => step.lost?.some((lost) => lost.path === path) === true;
  const wrong = await withMounts(work, async (mounted) => [
    ...(await proveCopies([...names], [healed], comparer, mounted)),
    ...(await findMislisted(others, isLost, mounted)),
  ]);
  return conclude(`healed ${counted(names.size, 'file')}; ${comparer.describe()}`, wrong);
}

/** As `proveFiles`: a new mount and each of `bricks` must show what the brick of the step has at `paths`. */
export function proveCopies(
  paths: readonly string[],
  bricks: readonly GraphBrick[],
  { expectSame }: Comparer,
  work: WholeWork & MountWork,
): Promise<string[]> {
  const judge = (path: string) => async (seen: BrickCopy) => {
    const isHere = await withCopy({ path }, work, async (own) => {
      await expectSame(own, seen, 'a new mount');
      for (const { client, spec, isArbiter } of bricks) {
        const isThere = await withMounted(client, { path }, work, async (copy) => {
          if (!isArbiter) await expectSame(own, copy, spec);
          return true;
        });
        if (!isThere) leave(`${spec} lacks it`);
      }
      return true;
    });
    if (!isHere) leave('it has just been deleted');
  };
  return proveFiles(
    paths.map((path) => ({ path, gfid: null, judge: judge(path) })),
    work,
  );
}

/** A lookup would bring a foreign file of this brick into the volume. */
async function namesToHeal(copy: BrickCopy): Promise<string[]> {
  return gfidIn(copy.attributes) === null ? [] : namesOf(copy);
}

function withParents(path: string): string[] {
  return path.split('/').map((_, at, names) => names.slice(0, at + 1).join('/'));
}

async function entriesAt(paths: readonly string[], work: FileWork): Promise<[string][]> {
  const entries: [string][] = [];
  for (const path of paths) entries.push([await nameInParent(path, work)]);
  return entries;
}

async function findUnhealed(paths: readonly string[], client: string, work: FileWork): Promise<string[]> {
  const sizes = await runOnPart(client, printSize, await entriesAt(paths, work), work);
  const unhealed: string[] = [];
  for (const [at, path] of paths.entries()) {
    const isUnhealed = await withCopy({ path }, work, (copy) => {
      if (isFragment(copy)) return sizes[at] !== `${copy.stats.size}`;
      return sizes[at] === 'missing' || isPending(copy, `trusted.afr.${client}`);
    });
    if (isUnhealed) unhealed.push(path);
  }
  return unhealed;
}
