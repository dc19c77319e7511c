// Tells the damage of an add-brick without a hold from a client's change. PURE. GlusterFS creates each directory on the new bricks at its
// first lookup, and then sets its owner and mode. A second lookup in between writes wrong values to all bricks: root:root and mode 000 if
// the directory has no mark, and otherwise the mode of the unfinished copy, and its owner and group if their numbers are higher.
import type { Permissions } from '../../../brick/write-entry.ts';

export interface Seen extends Permissions {
  /** The times that GlusterFS keeps, which clients change and the damage does not. They are equal after a change of an entry. */
  readonly times: { readonly ctimeMs: number; readonly mtimeMs: number } | null;
}

const setgid = 0o2000;
const withoutSetIds = 0o1777;

export function isDamaged(before: Seen, now: Seen, parent: Permissions): boolean {
  if (before.uid === now.uid && before.gid === now.gid && before.mode === now.mode) return false;
  if (isReset(now) && (before.uid !== 0 || before.gid !== 0)) return true;
  if (before.times !== null && now.times !== null) {
    if (before.times.ctimeMs === now.times.ctimeMs) return now.mode === 0 || isPossibleDamage(before, now);
    if (now.times.ctimeMs !== now.times.mtimeMs) return false;
  }
  return isReset(now) || isTypicalDamage(before, now, parent);
}

export function isReset({ uid, gid, mode }: Permissions): boolean {
  return uid === 0 && gid === 0 && mode === 0;
}

/** An unchanged ctime alone proves nothing: neither setfacl nor a client whose clock is behind changes it. */
function isPossibleDamage(before: Permissions, now: Permissions): boolean {
  return now.uid >= before.uid && now.gid >= before.gid && ((now.mode ^ before.mode) & withoutSetIds) === 0;
}

function isTypicalDamage(before: Permissions, now: Permissions, parent: Permissions): boolean {
  const inherited = parent.mode & setgid;
  const gid = inherited === 0 ? before.gid : Math.max(before.gid, parent.gid);
  const unfinished = (before.mode & withoutSetIds) | inherited;
  return now.uid === before.uid && now.gid === gid && (now.mode === unfinished || now.mode === before.mode);
}
