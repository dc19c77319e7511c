// Starts crashed self-heal daemons. Only `volume start force` does that, for one volume at a time. It would also start a stopped volume,
// which is checked here, and bricks that are down, which the coordinator checks.
import type { VolumeName } from '../../../shared/model/names.ts';
import type { StepOf } from '../../../shared/model/step.ts';
import { wait } from '../../../shared/runtime/clock.ts';
import { type Applied, problemOfChange, type StepEdges } from './verb.ts';
import { volumeOfStep } from './volume-of-step.ts';

/** No start begins later, so the order ends within the time that the coordinator allows. The next order has the remaining volumes. */
const limitMs = 30_000;
/** Until a new process has connected, glusterd refuses heals and starts another process for each further volume. */
const connectMs = 4_000;

/** Skips a volume whose start is refused. `problem` is only set if a command may still be running. */
export async function startHealDaemons(
  { daemonsToStart = [] }: StepOf<'heal'>,
  edges: StepEdges,
): Promise<{ started: VolumeName[]; problem: Applied | null }> {
  const { clock } = edges;
  const endsAt = clock.elapsed() + limitMs;
  const started: VolumeName[] = [];
  for (const wanted of daemonsToStart) {
    const found = await volumeOfStep(wanted, edges);
    if (clock.elapsed() > endsAt) break;
    if (!found.ok || found.volume.status !== 'started') continue;
    const problem = await problemOfChange(['volume', 'start', wanted.volume, 'force'], edges);
    if (problem?.kind === 'unknown') return { started, problem };
    if (problem !== null) continue;
    if (started.length === 0) await wait(clock, connectMs);
    started.push(wanted.volume);
  }
  return { started, problem: null };
}
