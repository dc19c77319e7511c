// Moves files off the subvolume of a brick until it is no fuller than the volume. The first pass takes only files that keep both subvolumes
// near that goal. The second takes larger ones too, and those that were in use.
import { coldMs, type Mover, movePass } from './move-pass.ts';
import { describeStays } from './stays.ts';

/** Returns what remains to be said: nothing if the goal is met. */
export async function relieveBrick(mover: Mover): Promise<string> {
  let last = await mover.moveBatch({ files: [], need: 'space', isLenient: false, coldMs });
  for (const need of ['space', 'inodes'] as const) {
    if (last.need !== need) continue;
    last = await movePass(mover, { need, isLenient: false }, last);
    const { recent, touched, open, large } = last.stays;
    if (last.need === need && (recent ?? touched)) await mover.pause(coldMs);
    if (last.need === need && (recent ?? touched ?? open ?? large))
      last = await movePass(mover, { need, isLenient: true }, last);
    if (last.need === need) return [last.shortfall, ...describeStays(last.stays)].join('; ');
  }
  return '';
}
