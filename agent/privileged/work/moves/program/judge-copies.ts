// Decides how a move ends, from what each brick has of the file. PURE. After a power cut, each can show another moment of the move.
// GlusterFS syncs the new copy before it gives it its mode, and empties the old one only after that.
import type { DoubtfulFile } from '../../../../../shared/model/report/moves.ts';
import { type FileState, isChanged, linkMode } from './file-state.ts';

/** Null for a brick without the file. */
export type Copies = readonly (FileState | null)[];

export interface BothSides {
  readonly before: FileState;
  readonly old: Copies;
  readonly moved: Copies;
  /** Whether the new copy has a name on some brick. */
  readonly isNamed: boolean;
}

/** keep-both: the move is finished, and the old copy becomes another file. check-pin: `judgePin` decides. */
export type Ending = 'undo' | 'finish' | 'keep-both' | 'check-pin';

export function isLive(copy: FileState | null): copy is FileState {
  return copy !== null && copy.mode !== linkMode;
}

export function judgeCopies({ before, old, moved, isNamed }: BothSides): Ending {
  const hasChanged = (copies: Copies): boolean =>
    copies.some((copy) => isLive(copy) && isChanged(copy, before));
  const isWhole = old.every(isLive);
  if (!moved.some(isLive)) return isWhole || hasChanged(old) ? 'undo' : 'check-pin';
  if (!hasChanged(old)) return 'finish';
  return isWhole && isNamed && !hasChanged(moved) ? 'undo' : 'keep-both';
}

/** Both contents are as `readContent` gives them. `pin` is null if it is missing, or if the watcher has seen a client delete the file. */
export function judgePin({
  pin,
  recorded,
  old,
  isNamed,
}: Pick<BothSides, 'old' | 'isNamed'> & { readonly pin: string | null; readonly recorded: string }): {
  readonly ending: 'undo' | 'finish';
  readonly doubt: DoubtfulFile['doubt'] | null;
} {
  // A lookup deletes the name of a link file without a source, and so does a client that deletes the file.
  if (pin === recorded) return { ending: 'finish', doubt: isNamed ? null : 'restored' };
  // Without an old copy, a pin can differ by a late write.
  const isLast = pin !== null && !pin.startsWith('0 ') && !old.some(isLive);
  return isLast ? { ending: 'finish', doubt: 'differs' } : { ending: 'undo', doubt: null };
}
