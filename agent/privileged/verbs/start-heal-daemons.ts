// Starts crashed self-heal daemons. Only `volume start force` does that, for one volume at a time. It would also start a stopped volume, and
// a brick that an operator has stopped because it is outdated. An order can be minutes old, so both are checked right before the command.
import type { VolumeName } from '../../../shared/model/names.ts';
import type { StepOf } from '../../../shared/model/step.ts';
import { wait } from '../../../shared/runtime/clock.ts';
import { type Applied, problemOfChange, type StepEdges } from './verb.ts';
import { type OfVolume, volumeOfStep } from './volume-of-step.ts';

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
    if (clock.elapsed() > endsAt) break;
    // A volume that is locked or cannot be read must not prevent the heal.
    const isNeeded = await lacksOnlyDaemons(wanted, edges).catch(() => false);
    if (!isNeeded || clock.elapsed() > endsAt) continue;
    const problem = await problemOfChange(['volume', 'start', wanted.volume, 'force'], edges);
    if (problem?.kind === 'unknown') return { started, problem };
    if (problem !== null) continue;
    if (started.length === 0) await wait(clock, connectMs);
    started.push(wanted.volume);
  }
  return { started, problem: null };
}

async function lacksOnlyDaemons(wanted: OfVolume, edges: StepEdges): Promise<boolean> {
  const found = await volumeOfStep(wanted, edges);
  if (!found.ok || found.volume.status !== 'started') return false;
  const { bricksUp, healDaemonsDown } = await edges.gluster.readProcesses(wanted.volume);
  return healDaemonsDown > 0 && bricksUp === found.volume.bricks.length;
}
