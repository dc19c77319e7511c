// Estimates how long an expansion takes to create the directories of a volume on its new bricks and to fix their layout. With a million
// of them, that is hours.

import { formatDuration } from '../../../shared/lib/duration.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { subvolumeSize } from '../../../shared/model/volume/volume.ts';
import { directoriesIn } from '../cluster/directory-jobs.ts';
import { plansFor } from '../cluster/plan-index.ts';
import type { VolumeFacts } from './policy-of.ts';

/** For each directory and brick of a subvolume, as measured with three servers on two cores. */
const usualMs = 4;
/** With fewer, the time of an expansion says little about its directories. */
const leastMeasured = 2_000;

export interface DirectoryTime {
  readonly directories: number;
  /** In whole minutes. */
  readonly durationMs: number;
  /** Whether it follows from the speed of the last expansion of the volume. */
  readonly isMeasured: boolean;
}

type Facts = Pick<VolumeFacts, 'state' | 'volume'>;

/** Null if the directories take less than a minute, or if their number is unknown. */
export function directoryTimeOf({ state, volume }: Facts): DirectoryTime | null {
  const directories = directoriesIn(volume);
  if (directories === null) return null;
  const measured = plansFor(state, volume.volume)
    .toSorted((a, b) => (a.endedAt ?? 0) - (b.endedAt ?? 0))
    .flatMap((record) => measuredMs(record) ?? [])
    .at(-1);
  const totalMs = directories * (measured ?? usualMs * subvolumeSize(volume.volume));
  if (totalMs < minuteMs) return null;
  return {
    directories,
    durationMs: Math.round(totalMs / minuteMs) * minuteMs,
    isMeasured: measured !== undefined,
  };
}

/** The same in ms, with 0 for null. */
export function directoryMsOf(facts: Facts): number {
  return directoryTimeOf(facts)?.durationMs ?? 0;
}

/** The sentence for a plan, or null. */
export function describeDirectoryTime(facts: Facts): string | null {
  const time = directoryTimeOf(facts);
  if (time === null) return null;
  const count = Number(time.directories.toPrecision(2)).toLocaleString('en-US');
  const speed = time.isMeasured ? 'the speed of the last expansion' : 'a typical speed';
  return `about ${count} directories must be prepared for the new bricks, which takes about ${formatDuration(time.durationMs)} at ${speed}`;
}

/** The time for each directory in an expansion that is done. Waits between its steps do not count. */
function measuredMs({ plan, status, steps }: PlanRecord): number | null {
  const directories = steps.find((progress) => progress.directories !== undefined)?.directories ?? 0;
  if (status !== 'done' || plan.goal.kind !== 'grow' || directories < leastMeasured) return null;
  const durations = steps.map(({ firstOrderedAt, endedAt }, index) => {
    const isOfDirectories = ['add-brick', 'fix-layout'].includes(plan.steps[index]?.kind ?? '');
    return isOfDirectories && firstOrderedAt !== undefined && endedAt !== null ? endedAt - firstOrderedAt : 0;
  });
  const totalMs = durations.reduce((sum, each) => sum + each, 0);
  return totalMs > 0 ? totalMs / directories : null;
}
