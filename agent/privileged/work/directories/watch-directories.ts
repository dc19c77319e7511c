// Records the directories that clients create while an add-brick runs. They cannot be marked any more, so a reset can only be undone.
import { AssertionError } from '../../../../shared/lib/assert.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import { wait } from '../../../../shared/runtime/clock.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { compare } from './directory.ts';
import { allGfids, listDirectories } from './list-directories.ts';
import type { Expansion } from './record-store.ts';

const pauseMs = 50;
/** Clients go on without the new bricks until they have connected to them. */
const clientsFollowMs = 3_000;
/** The order must end even if the disk hangs. */
const timeoutMs = 30_000;

/** Returns the result of `change`, and adds to `expansion` until clients have seen it. */
export async function watchDirectories<T>(
  volume: VolumeInfo,
  expansion: Expansion,
  change: () => Promise<T>,
  { clock, log, runCommand }: Pick<HostEdges, 'clock' | 'log' | 'runCommand'>,
): Promise<T> {
  const part = { ...allGfids, since: expansion.listedAt };
  let endsAt = Number.POSITIVE_INFINITY;

  async function record(): Promise<void> {
    compare(
      expansion.recent,
      await listDirectories(volume, part, (command) => runCommand({ ...command, timeoutMs })),
    );
  }

  async function watch(): Promise<void> {
    while (await wait(clock, pauseMs).then(() => clock.elapsed() < endsAt)) await record();
  }

  // All older directories are protected, so the change goes ahead. A reset of a newer one is reported.
  function warn(error: unknown): void {
    if (error instanceof AssertionError) throw error;
    log.warn({ error: describeError(error) }, `cannot record the new directories of ${volume.name}`);
  }

  await record().catch(warn);
  const watching = watch().catch(warn);
  try {
    return await change();
  } finally {
    endsAt = clock.elapsed() + (expansion.recent.size === 0 ? 0 : clientsFollowMs);
    await watching;
  }
}
