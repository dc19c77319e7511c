// Tells an ACL that a copy of a directory has inherited at an expansion from one that a user has set. PURE. A user's change goes first to
// the subvolume with the layout mark, so that copy lacks none. But the mark alone does not show the original: an unmarked directory gets
// it wherever its name hashes to, even on a new subvolume.
import { attribute, isPending } from '../../brick/attributes.ts';
import type { Attributes } from '../../brick/entry.ts';

export interface Copies {
  /** The copy that is judged, and its parent on the same subvolume. */
  readonly own: Attributes;
  readonly parent: Attributes;
  /** The copy on the first subvolume. */
  readonly oldest: Attributes;
  /** Null if no copy has the mark. */
  readonly marked: Attributes | null;
}

/** In this order, an interrupted repair leaves a copy that still counts as inherited. */
export const acls = [attribute.accessAcl, attribute.defaultAcl] as const;

export function haveSameAcls(one: Attributes, other: Attributes): boolean {
  return acls.every((name) => one[name] === other[name]);
}

export function isInherited({ own, parent, oldest, marked }: Copies): boolean {
  if (haveSameAcls(own, oldest)) return false;
  if (marked !== null && haveSameAcls(marked, oldest)) return true;
  // The mark counts the changes that have not reached all subvolumes.
  if (marked !== null && isPending(marked, attribute.layoutMark)) return false;
  const [access, passedOn] = [own[attribute.accessAcl], parent[attribute.defaultAcl]];
  return (
    passedOn !== undefined &&
    own[attribute.defaultAcl] === passedOn &&
    (access === oldest[attribute.accessAcl] || beyondMode(access) === beyondMode(passedOn))
  );
}

/** After its version, an ACL has eight bytes for each entry. The mode holds those of the owner (01), the mask (10) and others (20). */
function beyondMode(acl = ''): string {
  const entries = acl.slice(8).match(/.{16}/g) ?? [];
  // Without a mask, the mode holds all three.
  return entries.length > 3 ? entries.filter((entry) => !/^(01|10|20)/.test(entry)).join() : '';
}
