// Decides how the interrupted move of a file ends, from its copies on all subvolumes. PURE. Clients repeat their writes to a marked copy on
// the new one, but not the reverse. So a complete new copy that is not older has all data.

export interface MovedCopy {
  readonly gfid: string;
  /** Without the type. */
  readonly mode: number;
  readonly sizeBytes: number;
  /** Seconds since 1970. */
  readonly modifiedAt: number;
  /** In hexadecimal digits. */
  readonly acl: string;
}

export type Verdict = 'keep' | 'delete' | { readonly doubt: string };

/** The mode of a link to another subvolume, and of a new copy until it is complete. */
export const pointerMode = 0o1000;

/** `others` are what the other subvolumes have under its gfid, and `namesakes` under its name. */
export function judgeMove(
  old: MovedCopy,
  others: readonly MovedCopy[],
  namesakes: readonly MovedCopy[],
): Verdict {
  if (namesakes.some(({ gfid }) => gfid !== old.gfid)) return { doubt: 'another file has the same name' };
  const [copy, third] = others.filter(({ mode }) => mode !== pointerMode);
  if (copy === undefined) return 'keep';
  if (third !== undefined) return { doubt: 'more than two subvolumes have it' };
  if ((copy.mode & pointerMode) !== 0) return { doubt: 'both copies have marks' };
  if (copy.modifiedAt < old.modifiedAt) return { doubt: 'the old copy was written last' };
  if (copy.modifiedAt === old.modifiedAt && copy.sizeBytes !== old.sizeBytes)
    return { doubt: 'its copies have the same time and different sizes' };
  return copy.acl === old.acl ? 'delete' : { doubt: 'its copies have different ACLs' };
}
