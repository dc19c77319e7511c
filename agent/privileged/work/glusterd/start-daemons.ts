// Starts self-heal and quota daemons. Only `volume start force` does that, for one volume at a time. It would also start a stopped volume, and
// a brick that an operator has stopped because it is outdated. An order can be minutes old, so both are checked right before the command.
import { MortarError } from '../../../../shared/lib/errors.ts';
import type { VolumeId, VolumeName } from '../../../../shared/model/names.ts';
import { wait } from '../../../../shared/runtime/clock.ts';
import type { StoredVolume } from '../../gluster/read-store.ts';
import { type Applied, applyChange, refused, type StepEdges } from '../verb.ts';
import { type OfVolume, volumeOfStep } from '../volume-of-step.ts';
import { endLostHealDaemon } from './heal-daemons.ts';

/** No start begins later, so the order ends within the time that the coordinator allows. */
const limitMs = 30_000;
/** Until a new process has connected, glusterd refuses heals and starts another process for each further volume. */
export const connectMs = 4_000;

/** Continues after a volume that cannot be started. The result is `unknown` if a command may still be running, and null if none was due. */
export async function startDaemons(
  { daemonsToStart = [] }: { readonly daemonsToStart?: readonly OfVolume[] },
  edges: StepEdges,
): Promise<Applied | null> {
  const { clock } = edges;
  const endsAt = clock.elapsed() + limitMs;
  const started: VolumeName[] = [];
  let firstFailure: string | null = null;
  const queue = [...daemonsToStart];
  for (const wanted of queue) {
    if (clock.elapsed() > endsAt) break;
    const result = await startIfNeeded(wanted, queue, endsAt, edges);
    if (result === null) continue;
    if (result.kind === 'unknown') return result;
    if (result.kind !== 'applied') {
      firstFailure ??= `cannot start the daemons of ${wanted.volume}: ${result.message}`;
      continue;
    }
    if (started.length === 0) await wait(clock, connectMs);
    started.push(wanted.volume);
  }
  // The names come last, because a long message is cut.
  const said = firstFailure === null ? [] : [firstFailure];
  if (started.length > 0) said.push(`started the daemons of ${started.join(', ')}`);
  return said.length === 0 ? null : { kind: 'begun', message: said.join('; ') };
}

export function toStart({ name, id }: StoredVolume): OfVolume {
  return { volume: name as VolumeName, volumeId: id as VolumeId };
}

/** Adds the volumes to `queue` that lose their daemon by this start. */
async function startIfNeeded(
  wanted: OfVolume,
  queue: OfVolume[],
  endsAt: number,
  edges: StepEdges,
): Promise<Applied | null> {
  try {
    if (!(await lacksOnlyDaemons(wanted, edges)) || edges.clock.elapsed() > endsAt) return null;
    queue.push(...(await endLostHealDaemon(wanted.volume, edges)).map(toStart));
  } catch (error) {
    // A volume that is locked or cannot be read must not prevent the heal.
    if (error instanceof MortarError) return refused(error.message);
    throw error;
  }
  return applyChange(['volume', 'start', wanted.volume, 'force'], 'started', edges);
}

async function lacksOnlyDaemons(wanted: OfVolume, edges: StepEdges): Promise<boolean> {
  const found = await volumeOfStep(wanted, edges);
  if (!found.ok || found.volume.status !== 'started') return false;
  const { bricksUp, daemonsDown } = await edges.gluster.readProcesses(wanted.volume);
  return daemonsDown > 0 && bricksUp === found.volume.bricks.length;
}
