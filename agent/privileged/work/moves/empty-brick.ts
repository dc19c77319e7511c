// Moves all files off the subvolume of a brick, in rounds. It waits for files that are in use, however long that takes.
import type { Clock } from '../../../../shared/runtime/clock.ts';
import { coldMs, type Mover, movePass } from './move-pass.ts';
import { describeStays, isPassing, type Stay } from './stays.ts';

export interface Emptier extends Mover, Pick<Clock, 'elapsed'> {
  /** Whether files that stay in use move anyway. */
  readonly takesBusy: boolean;
  /** `layouts` takes the hash ranges from the subvolume. `metadata` copies to the others what only its directories have. */
  handOver(what: 'layouts' | 'metadata'): Promise<unknown>;
  /** Says what it waits for. */
  say(message: string): Promise<void>;
}

/** A round walks the brick twice, so it rests three times as long as it took if no file has moved. */
const [shortestRestMs, rests] = [coldMs / 4, 3];
/** Since the last move: rounds in which a file has stayed for a lasting reason. */
const mostVainRounds = 3;

/** Returns the files that cannot move; nothing if the brick is empty. */
export async function emptyBrick(emptier: Emptier): Promise<string> {
  const need = 'all';
  for (let [round, vainRounds] = [0, 0]; ; round += 1) {
    const beganAt = emptier.elapsed();
    // Without files, a batch settles all open moves.
    const before = await emptier.moveBatch({ files: [], need, isLenient: false, coldMs });
    await emptier.handOver('layouts');
    const isLenient = emptier.takesBusy && round > 0;
    const { files, stays } = await movePass(emptier, { need, isLenient }, before);
    const reasons = Object.keys(stays) as Stay[];
    if (files === 0 && reasons.length === 0) return emptier.handOver('metadata').then(() => '');
    const staying = describeStays(stays).join('; ');
    // After a vain attempt, a file looks changed for a while.
    vainRounds = files > 0 ? 0 : vainRounds + Number(!reasons.every(isPassing));
    if (vainRounds === mostVainRounds) return staying;
    await emptier.say(staying && `waiting for ${staying}`);
    if (files === 0) await emptier.pause(Math.max(shortestRestMs, rests * (emptier.elapsed() - beganAt)));
  }
}
