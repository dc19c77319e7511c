// Detects rebalances and removals whose process has died, loops, or waits for a lock or a brick. glusterd shows them as running forever.
//
// It has their counters only after a `status` command, which locks the volume on all servers, and the counters stand still during a large
// file. So the measure of progress is what the process reads.
import { minuteMs } from '../../../shared/lib/time.ts';
import type { VolumeId } from '../../../shared/model/names.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import { isTaskActive, type Volume } from '../../../shared/model/volume/volume.ts';
import { findRebalanceProcess, type ProcessEdges } from '../gluster/gluster-processes.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { bytesReadBy } from '../host/process-activity.ts';
import { readLogTail } from '../host/read-log-tail.ts';

/** A working process reads megabytes per minute. A waiting one reads 60 bytes for each brick that it waits for, and 400 per `status` command. */
const leastBytesPerMinute = 16 * 1024;

export type TaskEdges = ProcessEdges & Pick<HostEdges, 'clock' | 'storeDirectory'>;

interface Sample {
  readonly pid: number;
  readonly bytes: number;
  /** By `clock.elapsed`. */
  readonly at: number;
  readonly isIdle: boolean;
}

/** Returns a function that takes the result of each look, and sets `isProcessGone`, `isProcessLooping` and `isProcessIdle`. */
export function watchTaskProcesses(edges: TaskEdges): (gluster: Gluster) => Promise<Gluster> {
  let last = new Map<VolumeId, Sample>();

  return async (gluster) => {
    const samples = new Map<VolumeId, Sample>();

    async function mark(volume: Volume): Promise<Volume> {
      const { id, name, rebalance } = volume;
      const isActive = isTaskActive(rebalance.status);
      // A process in a loop outlives its stopped task.
      if (!isActive && !last.has(id)) return volume;
      const marked = (flag: Partial<Volume['rebalance']>): Volume => ({
        ...volume,
        rebalance: { ...rebalance, ...flag },
      });
      const found = await findRebalanceProcess(name, gluster.uuid, edges).catch(() => null);
      if (found === null) return volume;
      if (!found.isUp) return isActive ? marked({ isProcessGone: true }) : volume;
      const sample = takeSample(found.pid, edges);
      const baseline = sample && baselineAfter(sample, last.get(id));
      if (baseline !== null) samples.set(id, baseline);
      if (found.logFile !== undefined && (await showsLoop(found.logFile)))
        return marked({ isProcessLooping: true });
      return isActive && baseline?.isIdle ? marked({ isProcessIdle: true }) : volume;
    }

    const volumes = await Promise.all(gluster.volumes.map(mark));
    last = samples;
    return { ...gluster, volumes };
  };
}

function takeSample(pid: number, { procDirectory, clock }: TaskEdges): Sample | null {
  const bytes = bytesReadBy(procDirectory, pid);
  return bytes === null ? null : { pid, bytes, at: clock.elapsed(), isIdle: false };
}

/** The sample to compare the next one with. It is renewed each minute, so that pings do not add up to progress. */
function baselineAfter(sample: Sample, before: Sample | undefined): Sample {
  if (before?.pid !== sample.pid || sample.bytes - before.bytes >= leastBytesPerMinute) return sample;
  return sample.at - before.at < minuteMs ? before : { ...sample, isIdle: true };
}

const tailBytes = 64 * 1024;

/** The start of a process, and of the move of a file, or its end. */
const progress = /Started running|:dht_migrate_file\]/;

/** Every sparse file causes a few such errors. GlusterFS counts equal ones for two minutes, and then logs the next one again. */
const loop = /_seek_cbk\].* repeated \d{3,} times[\s\S]*^\[.*_seek_cbk\]/m;

/**
 * Recognises the endless loop of a rebalance or removal by its log. After a heal, the copies of a sparse file have different holes. The
 * process then asks one brick for the next data and another for its end, forever. False if the log cannot be read.
 */
async function showsLoop(logFile: string): Promise<boolean> {
  const tail = await readLogTail(logFile, tailBytes);
  return loop.test(tail.split(progress).at(-1) ?? '');
}
