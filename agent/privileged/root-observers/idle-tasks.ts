// Detects rebalances and removals whose process waits, for a lock or a brick. glusterd has their counters only after a `status` command,
// which locks the volume on all servers, and the counters stand still during a large file. So the measure is what the process reads.
import { minuteMs } from '../../../shared/lib/time.ts';
import type { Gluster } from '../../../shared/model/gluster.ts';
import type { VolumeId } from '../../../shared/model/names.ts';
import { isTaskActive, type Volume } from '../../../shared/model/volume.ts';
import type { HostEdges } from '../host-edges.ts';
import { findRebalanceProcess, type ProcessEdges } from './gluster-processes.ts';
import { bytesReadBy } from './process-activity.ts';

/** A working process reads megabytes per minute. A waiting one reads 60 bytes for each brick that it waits for, and 400 per `status` command. */
const leastBytesPerMinute = 16 * 1024;

export type IdleEdges = ProcessEdges & Pick<HostEdges, 'clock' | 'storeDirectory'>;

interface Sample {
  readonly pid: number;
  readonly bytes: number;
  /** By `clock.elapsed`. */
  readonly at: number;
  readonly isIdle: boolean;
}

/** Returns a function that takes the result of each look, and sets `isProcessIdle`. */
export function watchIdleTasks(edges: IdleEdges): (gluster: Gluster) => Promise<Gluster> {
  let last = new Map<VolumeId, Sample>();

  return async (gluster) => {
    const samples = new Map<VolumeId, Sample>();
    for (const volume of gluster.volumes.filter(({ rebalance }) => isTaskActive(rebalance.status))) {
      const sample = await takeSample(volume, gluster.uuid, edges);
      if (sample !== null) samples.set(volume.id, baselineAfter(sample, last.get(volume.id)));
    }
    last = samples;
    const volumes = gluster.volumes.map((volume) =>
      samples.get(volume.id)?.isIdle
        ? { ...volume, rebalance: { ...volume.rebalance, isProcessIdle: true } }
        : volume,
    );
    return { ...gluster, volumes };
  };
}

async function takeSample({ name }: Volume, uuid: string, edges: IdleEdges): Promise<Sample | null> {
  const found = await findRebalanceProcess(name, uuid, edges).catch(() => null);
  if (!found?.isUp) return null;
  const bytes = bytesReadBy(edges.procDirectory, found.pid);
  return bytes === null ? null : { pid: found.pid, bytes, at: edges.clock.elapsed(), isIdle: false };
}

/** The sample to compare the next one with. It is renewed each minute, so that pings do not add up to progress. */
function baselineAfter(sample: Sample, before: Sample | undefined): Sample {
  if (before?.pid !== sample.pid || sample.bytes - before.bytes >= leastBytesPerMinute) return sample;
  return sample.at - before.at < minuteMs ? before : { ...sample, isIdle: true };
}
