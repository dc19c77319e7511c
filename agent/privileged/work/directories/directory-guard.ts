// Keeps the owners and modes of a volume's directories through an add-brick: marks and records them before it, and restores them afterwards.
import { present } from '../../../../shared/lib/assert.ts';
import { describeError, MortarError } from '../../../../shared/lib/errors.ts';
import { dayMs, minuteMs } from '../../../../shared/lib/time.ts';
import type { DirectoryJob } from '../../../../shared/model/report/directory-job.ts';
import { type Gluster, mostEntries } from '../../../../shared/model/report/gluster.ts';
import type { WithReader } from '../../brick/run-task.ts';
import type { GlusterCli } from '../../gluster/gluster-cli.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { patienceMs, type WithRunner } from '../../jobs/runner.ts';
import { addDirectoryJobs, type JobEdges } from './jobs.ts';
import { catchUp, markSince, recordDirectories, watchDirectories } from './record-directories.ts';
import { type Expansion, openRecordStore, recordedVolumes } from './record-store.ts';
import { restoreDirectories } from './restore-directories.ts';

/** A record serves the next order for ten times as long as it took, up to this limit. Later, clients have changed too much. */
const longestReuseMs = 5 * minuteMs;
/** The add-brick must follow the last pass at once, so its order waits longer for that. */
const lastPassLimitMs = minuteMs;
/** After a longer outage, a difference to the record is more likely a client's change. */
const longestResumeMs = 7 * dayMs;

export interface DirectoryGuard {
  /** Continues with the add-bricks that the last process did not finish. */
  resume(): Promise<void>;
  /** These two resolve with null if the work is done, or with the job that is still running or has failed. */
  mark(volume: VolumeInfo): Promise<DirectoryJob | null>;
  record(volume: VolumeInfo): Promise<DirectoryJob | null>;
  /**
   * Runs `add` after `record` is done. Unless GlusterFS was busy, bricks may have been added, so a job then restores the directories.
   * With `layoutBricks`, it also fixes their layout if the volume then has that many bricks.
   */
  during<T extends { kind: string }>(
    volume: VolumeInfo,
    add: () => Promise<T>,
    layoutBricks?: number,
  ): Promise<T>;
  /** Adds `directoryJobs` to `gluster`. */
  withJobs(gluster: Gluster): Gluster;
}

export function createDirectoryGuard(
  edges: Pick<HostEdges, 'clock' | 'log' | 'filesystem' | 'stateDirectory' | 'storeDirectory'> &
    WithReader &
    WithRunner,
  gluster: Pick<GlusterCli, 'readVolume'>,
): DirectoryGuard {
  const { clock, log } = edges;
  const jobs = addDirectoryJobs(edges);
  const markedAt = new Map<string, number>();
  const records = new Map<string, { expansion: Expansion; usableUntil: number }>();
  /** The marks and last passes that have outlasted their order. The next order takes their result, because its own would be late too. */
  const outlasting = new Map<string, DirectoryJob['task']>();
  const warn = (error: unknown): void =>
    log.warn({ error: describeError(error) }, 'cannot use a record of directories');

  const reuseEnd = (beganAt: number): number =>
    clock.elapsed() + Math.min(longestReuseMs, 10 * (clock.elapsed() - beganAt));

  async function unlessDone(volumeId: string, limitMs = patienceMs): Promise<DirectoryJob | null> {
    const job = await jobs.waitFor(volumeId, limitMs);
    return job === undefined || job.status === 'done' ? null : job;
  }

  async function runOnce(
    volumeId: string,
    task: 'mark' | 'record',
    work: (job: JobEdges) => Promise<void>,
  ): Promise<DirectoryJob | null> {
    if (outlasting.get(volumeId) !== task) jobs.start(volumeId, task, (job) => work(job).then(() => null));
    const unfinished = await unlessDone(volumeId, task === 'record' ? lastPassLimitMs : patienceMs);
    if (unfinished?.status === 'running') outlasting.set(volumeId, task);
    else outlasting.delete(volumeId);
    return unfinished;
  }

  function restore(volumeId: string, job: JobEdges): Promise<string | null> {
    const readVolume = async (name: string): Promise<VolumeInfo | null> => {
      const volume = await gluster.readVolume(name);
      return volume?.id === volumeId ? volume : null;
    };
    const { storeDirectory } = edges;
    return restoreDirectories(readVolume, openRecordStore(edges, volumeId), { ...job, storeDirectory });
  }

  async function resumeOne(volumeId: string): Promise<void> {
    const store = openRecordStore(edges, volumeId);
    if (!(await store.hasExpansion())) return store.clear();
    jobs.start(volumeId, 'restore', async (job) => {
      if (clock.now() - (await store.readExpansion()).listedAt < longestResumeMs)
        return restore(volumeId, job);
      await store.clear();
      throw new MortarError('conflict', 'it was interrupted for more than a week');
    });
  }

  return {
    async resume() {
      for (const volumeId of (await recordedVolumes(edges).catch(warn)) ?? [])
        await resumeOne(volumeId).catch(warn);
    },

    async mark(volume) {
      const earlier = await unlessDone(volume.id);
      if (earlier?.status === 'running') return earlier;
      const beganAt = clock.now();
      return runOnce(volume.id, 'mark', async (job) => {
        await markSince(volume, markedAt.get(volume.id) ?? 0, job);
        if (markedAt.size >= mostEntries) markedAt.clear();
        markedAt.set(volume.id, beganAt);
      });
    },

    async record(volume) {
      const earlier = await unlessDone(volume.id);
      if (earlier?.status === 'running') return earlier;
      const beganAt = clock.elapsed();
      const known = records.get(volume.id);
      if (known !== undefined && beganAt < known.usableUntil) {
        return runOnce(volume.id, 'record', async (job) => {
          await catchUp(volume, known.expansion, job);
          known.usableUntil = Math.max(known.usableUntil, reuseEnd(beganAt));
        });
      }
      records.delete(volume.id);
      outlasting.delete(volume.id);
      jobs.start(volume.id, 'record', async (job) => {
        const expansion = await recordDirectories(volume, openRecordStore(edges, volume.id), job);
        records.set(volume.id, { expansion, usableUntil: reuseEnd(beganAt) });
        return null;
      });
      return unlessDone(volume.id);
    },

    async during(volume, add, layoutBricks) {
      const { expansion } = present(records.get(volume.id), 'a record of the directories');
      const store = openRecordStore(edges, volume.id);
      expansion.layoutBricks = layoutBricks;
      await store.writeExpansion(expansion);
      const adding = watchDirectories(volume, expansion, add, edges);
      // The job starts now, so that no report shows the new bricks without it.
      jobs.start(volume.id, 'restore', async (job) => {
        const kind = (await adding.catch(() => null))?.kind;
        if (kind === 'busy') return store.forgetExpansion().then(() => null);
        records.delete(volume.id);
        if (expansion.recent.size > 0) await store.writeExpansion(expansion).catch(warn);
        return restore(volume.id, job);
      });
      return adding.finally(() => jobs.waitFor(volume.id, patienceMs));
    },

    withJobs(seen) {
      const directoryJobs = jobs.reported().slice(0, mostEntries);
      return directoryJobs.length === 0 ? seen : { ...seen, directoryJobs };
    },
  };
}
