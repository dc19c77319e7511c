// Makes sure that the self-heal daemon runs after a start of glusterd, which may have lost it (glusterd/heal-daemons.ts).
import { describeError, MortarError } from '../../../../shared/lib/errors.ts';
import { wait } from '../../../../shared/runtime/clock.ts';
import { findHealDaemon, isHealDaemonUp } from '../../gluster/gluster-processes.ts';
import { readStore, type StoredVolume } from '../../gluster/read-store.ts';
import type { Applied, StepEdges } from '../verb.ts';
import { listHealDaemons } from './heal-daemons.ts';
import { startDaemons, toStart } from './start-daemons.ts';

/** glusterd launches the daemon when its first peer has connected. A busy server took 4 s. */
const limitMs = 20_000;
const pollMs = 1_000;

/** Returns an addition to the message of the step; empty if nothing was needed. A failure must not repeat the start, and the reports show it. */
export async function restoreHealDaemon(edges: StepEdges): Promise<string> {
  try {
    const result = await startUnlessLaunched(edges);
    return result === null ? '' : `; ${result.message}`;
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    return `; cannot check the self-heal daemon: ${describeError(error)}`;
  }
}

async function startUnlessLaunched(edges: StepEdges): Promise<Applied | null> {
  const { uuid, volumes } = await readStore(edges, edges.storeDirectory);
  const wanted: StoredVolume[] = [];
  for (const volume of volumes) if (await hasHealDaemon(volume, edges)) wanted.push(volume);
  if (wanted.length === 0) return null;
  const endsAt = edges.clock.elapsed() + limitMs;
  let wasInOrder = false;
  while (edges.clock.elapsed() < endsAt) {
    const isInOrder = await hasKnownDaemons(uuid, wanted, edges);
    // One look can fall between two launches.
    if (isInOrder && wasInOrder) return null;
    wasInOrder = isInOrder;
    await wait(edges.clock, pollMs);
  }
  return startDaemons({ daemonsToStart: wanted.map(toStart) }, edges);
}

async function hasHealDaemon({ name }: StoredVolume, edges: StepEdges): Promise<boolean> {
  if ((await isHealDaemonUp(name, edges)) === null) return false;
  return (await edges.gluster.readVolume(name))?.status === 'started';
}

/** A process that has not got the socket lives for some seconds. So the pid files must name all processes, and no others. */
async function hasKnownDaemons(
  uuid: string,
  volumes: readonly StoredVolume[],
  edges: StepEdges,
): Promise<boolean> {
  const known = await Promise.all(volumes.map(({ name }) => findHealDaemon(name, edges)));
  return (
    !known.includes(null) && (await listHealDaemons(uuid, edges)).every(({ pid }) => known.includes(pid))
  );
}
