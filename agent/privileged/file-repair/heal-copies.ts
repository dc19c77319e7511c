// Heals the copies that another brick has discarded. No index lists them, so each name is looked up, which creates it and marks it for the
// self-heal daemon. The names come from this brick, which still has them wherever the other one was interrupted.
import { present } from '../../../shared/lib/assert.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import { rootGfid } from '../../../shared/model/entry-names.ts';
import { wait } from '../../../shared/runtime/clock.ts';
import { type Applied, problemOfChange, type StepEdges } from '../verbs/verb.ts';
import { type FileWork, isPending, nameInParent, namesOf, withCopy } from './file-work.ts';
import { partsAt, runOnPart } from './volume-graph.ts';

/** The coordinator repeats the order twelve times, which is enough for the largest file that can be saved. */
const patienceMs = minuteMs;
const pauseMs = 2_000;

/** A dispersed subvolume heals a file, or the names in a directory, when it is asked for this attribute. */
const lookUp = `stat -- "$0" >/dev/null 2>&1; getfattr -h -n trusted.ec.heal -- "$0" >/dev/null 2>&1; echo`;
const printSize = `stat -c %s -- "$0" 2>/dev/null || echo missing`;

export async function healCopies(work: FileWork & StepEdges): Promise<Applied> {
  const { step, clock } = work;
  const { client, subvolume } = partsAt(work.graph, present(step.partner, 'a partner').position);
  const names = new Set<string>();
  for (const file of step.files)
    for (const name of (await withCopy(file, work, namesOf)) ?? []) names.add(name);
  let paths = [...names];
  const endsAt = clock.elapsed() + patienceMs;
  while (paths.length > 0) {
    // The directories may have been deleted with the files.
    const entries = await entriesAt([...new Set(paths.flatMap(withParents))], work);
    await runOnPart(subvolume, lookUp, [[rootGfid], ...entries], work);
    const problem = await problemOfChange(['volume', 'heal', step.volume], work);
    await wait(clock, pauseMs);
    paths = await findUnhealed(paths, client, work);
    if (paths.length > 0 && clock.elapsed() > endsAt)
      return { kind: 'busy', message: problem?.message ?? `not healed yet: ${paths.join(', ')}` };
  }
  return { kind: 'begun', message: `healed ${counted(names.size, 'file')}` };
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
      const isFragment = 'trusted.ec.size' in copy.attributes;
      if (isFragment) return sizes[at] !== `${copy.stats.size}`;
      return sizes[at] === 'missing' || isPending(copy, `trusted.afr.${client}`);
    });
    if (isUnhealed) unhealed.push(path);
  }
  return unhealed;
}
