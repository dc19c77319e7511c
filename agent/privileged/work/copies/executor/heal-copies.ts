// Has GlusterFS heal what a change has left. An index heal only creates a missing name if its directory is marked, but a lookup by name
// always does, and marks the file.
import { minuteMs } from '../../../../../shared/lib/time.ts';
import { wait } from '../../../../../shared/runtime/clock.ts';
import { attribute } from '../../../brick/attributes.ts';
import { withEntry } from '../../../brick/entries/open-entry.ts';
import { attributeOf } from '../../../brick/system-calls.ts';
import { leave, type Result, tryEach } from './results.ts';
import type { VolumeWork, Work } from './work.ts';

export interface Healing<Name> {
  /** Then the names that still wait are left as `late`, and the order is repeated. */
  readonly endsAt: number;
  /** Starts the heal of the names that still wait. */
  start(waiting: readonly Name[]): Promise<unknown>;
  /** `gone`: a client has deleted or renamed it. Throws if no heal can help. `pass` counts from 1. */
  judge(name: Name, pass: number): Promise<'healed' | 'healing' | 'gone'>;
}

export const pauseMs = 2_000;
/** A dispersed set answers when it has healed the file. The others then wait for the next pass or order. */
const mostHealingMs = 4 * minuteMs;

/** The names that are gone are `needless`. */
export async function healCopies<Name extends { readonly path: string }>(
  names: readonly Name[],
  { endsAt, start, judge }: Healing<Name>,
  { clock }: VolumeWork,
): Promise<Result<Name, Name>[]> {
  const results: Result<Name, Name>[] = [];
  let waiting = names;
  for (let pass = 1; waiting.length > 0 && clock.elapsed() <= endsAt; pass += 1) {
    await start(waiting);
    await wait(clock, pauseMs);
    const healing = new Set<Name>();
    const judged = await tryEach(waiting, async (name) => {
      const state = await judge(name, pass);
      if (state === 'healing') healing.add(name);
      return state === 'healed' ? name : null;
    });
    results.push(...judged.filter(({ file }) => !healing.has(file)));
    waiting = [...healing];
  }
  return [...results, ...(await tryEach<Name, Name>(waiting, () => leave('it is not healed yet', 'late')))];
}

/** Looks `paths` up in the set of the step, in their order. Errors show in the comparison that follows. */
export function lookUpInSet(paths: readonly string[], options: readonly string[], work: Work): Promise<void> {
  const names = paths.map((path) => ({ path }));
  return work.withNewMounts(async ({ rootOf }) => {
    const root = await rootOf(work.own.subvolume);
    await tryEach(names, ({ path }) => withEntry(root, path, async () => null));
    if (!work.isDispersed) return;
    // A dispersed set only creates a name at the second lookup, when the mount knows its gfid. It heals when it is asked for the attribute.
    const endsAt = work.clock.elapsed() + mostHealingMs;
    await tryEach(names, async ({ path }) => {
      if (work.clock.elapsed() > endsAt) return null;
      return withEntry(root, path, async ({ descriptor }) => attributeOf(descriptor, attribute.fragmentHeal));
    });
  }, options);
}
