// Tells the changes of clients from those of GlusterFS in what the watcher has seen of an old copy. PURE. A move adds its marks to the mode,
// and ends by removing them or by making a link file. Each time it writes a mode that it has read before, so a chmod in between is lost.
import { moveBits } from '../../../brick/attributes.ts';
import { type FileState, linkMode } from './file-state.ts';

export interface Sample extends FileState {
  /** The size, time and links on the disk. They show a change also if the clock of its client is behind. */
  readonly onDisk: string;
}

export interface Watched {
  readonly isTouched: boolean;
  /** Whether a change of a client may be lost. */
  readonly isDoubtful: boolean;
  /** The last mode that a client has chosen; null if none. */
  readonly chosenMode: number | null;
}

function isByMove({ mode: from }: Sample, { mode: to }: Sample, { mode }: Sample): boolean {
  return (
    from !== to &&
    (to === linkMode || to === (mode | moveBits) || (from === (mode | moveBits) && to === mode))
  );
}

/** Apart from the mode. After the switch, GlusterFS empties and deletes the copy. */
function differs(a: Sample, b: Sample): boolean {
  const fields = ['ctime', 'mtime', 'attributes', 'uid', 'gid'] as const;
  return fields.some((field) => a[field] !== b[field]) || (b.mode !== linkMode && a.onDisk !== b.onDisk);
}

/** `samples` begin before the move. With `isRefused`, GlusterFS has not begun it. */
export function judgeWatch(samples: readonly Sample[], isRefused = false): Watched {
  const [first, ...later] = samples;
  if (first === undefined) return { isTouched: false, isDoubtful: false, chosenMode: null };
  const steps = later.map((after, at) => {
    const before = samples[at] ?? first;
    const isMove = isByMove(before, after, first);
    return {
      mode: after.mode,
      isMove,
      isChosen: !isMove && before.mode !== after.mode,
      isChanged: differs(before, after),
    };
  });
  const isTouched = steps.some(({ isChosen, isChanged }) => isChosen || isChanged);
  const isBlind =
    steps.some(({ isMove, isChanged }) => isMove && isChanged) ||
    !(isRefused || steps.some(({ isMove }) => isMove));
  const chosen = steps.findLast(({ isChosen }) => isChosen)?.mode;
  return {
    isTouched,
    isDoubtful: isTouched && (isBlind || samples.at(-1)?.mode === linkMode),
    // GlusterFS may already have marked the new mode.
    chosenMode:
      chosen === undefined
        ? null
        : (chosen & moveBits) === moveBits
          ? chosen & ~(moveBits & ~first.mode)
          : chosen,
  };
}
