// Detects whether an entry of a brick was written directly, bypassing Gluster, or left by an interrupted move. PURE. A single sign is only a
// suspicion, because entries that Gluster is creating, healing or moving look the same for a moment.
import { dayMs } from '../../../../shared/lib/time.ts';
import { tamperKinds } from '../../../../shared/model/report/damaged-files.ts';
import { attribute, gfidIn, isHalfMoved, msOf, timesIn } from '../../brick/attributes.ts';
import { type Attributes, isFile, type Status } from '../../brick/entry.ts';

export const signs = [...tamperKinds, 'half-moved'] as const;
export type Sign = (typeof signs)[number];

/**
 * Whether the handle of an entry's gfid leads to that entry. That of a directory leads through those of its parents. The kernel does not
 * follow it deeper than 40 levels; the state is `unknown` then.
 */
export type LinkState = 'same' | 'other' | 'absent' | 'unknown';

interface Named {
  readonly status: Pick<Status, 'mode' | 'size' | 'mtimeMs'>;
  readonly attributes: Attributes;
}

export const judgedAttributes = [attribute.gfid, attribute.times, attribute.linkTo];

/** Gluster stores the client's time, and the disk the server's. Clocks in use differ by less than a day, even one set to local time. */
const mostClockErrorMs = dayMs;

export function judgeHandle(handle: { readonly status: Pick<Status, 'mode' | 'links'> }): Sign | null {
  return isFile(handle) && handle.status.links === 1 ? 'removed' : null;
}

/** `hasTimes`: whether the volume stores file times (features.ctime). */
export function judgeName(entry: Named, link: LinkState, hasTimes: boolean): Sign | null {
  if (gfidIn(entry.attributes) === null) return 'foreign';
  if (link === 'absent') return 'unlinked';
  if (link === 'other') return 'replaced';
  if (isHalfMoved(entry)) return 'half-moved';
  return hasTimes && wasChanged(entry) ? 'changed' : null;
}

function wasChanged(entry: Named): boolean {
  // A directory's time changes with its content, and a file that is being moved gets its time at the end.
  const times = isFile(entry) && !(attribute.linkTo in entry.attributes) ? timesIn(entry.attributes) : null;
  if (times === null) return false;
  const notedAt = msOf(times.mtime);
  if (Math.abs(entry.status.mtimeMs - notedAt) <= mostClockErrorMs) return false;
  // A write never lowers the time, so one that was set to the future is not that of the last write.
  return notedAt - msOf(times.ctime) <= mostClockErrorMs;
}
