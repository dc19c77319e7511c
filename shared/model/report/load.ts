// The work of the disks and GlusterFS processes of a host since its last sample. It changes all the time, so it is part of a beat and never
// of a report.
import { type Static, Type } from 'typebox';
import { AbsolutePath } from '../names.ts';
import { Nullable } from '../schema.ts';
import { mostBricks } from './brick.ts';
import { mostFilesystems } from './filesystem.ts';
import { mostGlusterMounts } from './gluster-mount.ts';

const Amount = Type.Number({ minimum: 0 });

/** Each per second. Unlike latencies, these can be averaged over time. */
const DiskRates = Type.Object({
  reads: Amount,
  readBytes: Amount,
  /** The durations of all reads together, including their time in the queue. */
  readMs: Amount,
  writes: Amount,
  writeBytes: Amount,
  writeMs: Amount,
  /** The time with at least one request in progress. */
  busyMs: Amount,
});
export type DiskRates = Static<typeof DiskRates>;

const DiskLoad = Type.Object({
  /** `sdb`, or `vg-lv` for the device mapper. */
  device: Type.String({ maxLength: 128 }),
  /** Its filesystems that hold bricks. */
  mountPoints: Type.Array(AbsolutePath, { maxItems: mostFilesystems }),
  /** Null in the first sample, after a reset of the counters, and if the kernel does not count. */
  rates: Nullable(DiskRates),
});
export type DiskLoad = Static<typeof DiskLoad>;

const ProcessLoad = Type.Object({
  /** The report shows which bricks or mount it serves. */
  pid: Type.Integer({ minimum: 1 }),
  /** In clock ticks since boot. It tells processes with the same PID apart. */
  start: Amount,
  /** Resident or swapped out. */
  memoryBytes: Amount,
  /** Of one core. Null in the first sample. */
  cpuPercent: Nullable(Amount),
});
export type ProcessLoad = Static<typeof ProcessLoad>;

export const Load = Type.Object({
  disks: Type.Array(DiskLoad, { maxItems: mostFilesystems }),
  processes: Type.Array(ProcessLoad, { maxItems: mostBricks + mostGlusterMounts }),
  /** The RAM of the host, and what processes can still get of it and of the swap space. */
  memory: Nullable(Type.Object({ totalBytes: Amount, availableBytes: Amount })),
});
export type Load = Static<typeof Load>;
