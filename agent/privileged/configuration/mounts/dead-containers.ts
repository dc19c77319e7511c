// Finds containers that keep a Gluster mount whose client process has ended. Mounting the volume again repairs only the host: a private
// mount namespace keeps the old mount until the container is restarted.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Mount, parseMountinfo } from '../../../../shared/lib/parse-mountinfo.ts';
import { type DeadContainer, mostDeadContainers } from '../../../../shared/model/report/gluster-mount.ts';
import type { Clock } from '../../../../shared/runtime/clock.ts';
import { createOneAtATime } from '../../../../shared/runtime/one-at-a-time.ts';
import { isGlusterMount, volumeOfSource } from '../../host/gluster-source.ts';
import { listProcesses, readFileLink, readProcessName } from '../../host/open-files.ts';
import { isDisconnected, type ProbeMount } from './probe-mount.ts';

/** Returns the containers by the name of the volume. `own` are the Gluster mounts of the host. */
export type FindDeadContainers = (
  own: readonly Mount[],
) => Promise<ReadonlyMap<string, readonly DeadContainer[]>>;

/** A search reads one link of every process, so it is repeated only after this time, or when the mounts of the host change. */
const searchEveryMs = 30_000;
/** A mount without its process fails at once. */
const answerLimitMs = 2_000;
const killAfterMs = 60_000;
/** Kubernetes runs at most 110 pods on a node by default. */
const mostNamespaces = 512;
const mostProbes = 16;

interface Kept {
  readonly pid: number;
  readonly mount: Mount;
}

export function createDeadContainerFinder(edges: {
  procDirectory: string;
  clock: Clock;
  probeMount: ProbeMount;
}): FindDeadContainers {
  const { procDirectory, clock, probeMount } = edges;
  const oneAtATime = createOneAtATime(clock, mostProbes);
  let known: { key: string; at: number; found: ReturnType<FindDeadContainers> } | undefined;

  async function isDead({ pid, mount }: Kept): Promise<boolean> {
    const path = join(procDirectory, `${pid}`, 'root', mount.mountPoint);
    // One that hangs still has its process.
    return oneAtATime
      .run(path, answerLimitMs, () => probeMount(path, killAfterMs))
      .then(isDisconnected, () => false);
  }

  async function search(own: readonly Mount[]): ReturnType<FindDeadContainers> {
    const devices = new Set(own.map(({ deviceNumber }) => deviceNumber));
    const kept = (await findKept(procDirectory)).filter(({ mount }) => !devices.has(mount.deviceNumber));
    // All mounts of one device share their client process.
    const groups = [...Map.groupBy(kept, ({ mount }) => mount.deviceNumber).values()].slice(0, mostProbes);
    const dead = await Promise.all(
      groups.map(async (same) => (same[0] && (await isDead(same[0])) ? same : [])),
    );
    const byVolume = Map.groupBy(dead.flat(), ({ mount }) => volumeOfSource(mount.source) ?? '');
    const describe = ({ pid, mount }: Kept): DeadContainer => ({
      pid,
      program: readProcessName(procDirectory, pid).slice(0, 64),
      mountPoint: mount.mountPoint.slice(0, 1024),
    });
    return new Map(
      [...byVolume].map(([volume, all]) => [volume, all.slice(0, mostDeadContainers).map(describe)]),
    );
  }

  return async (own) => {
    if (own.length === 0) return new Map();
    const key = own.map(({ id, deviceNumber }) => `${id} ${deviceNumber}`).join();
    if (known?.key !== key || clock.elapsed() - known.at >= searchEveryMs)
      known = { key, at: clock.elapsed(), found: search(own) };
    return known.found;
  };
}

/** The Gluster mounts in other mount namespaces than that of PID 1, each with the first process there. */
async function findKept(procDirectory: string): Promise<Kept[]> {
  const namespaceOf = (pid: number) => readFileLink(join(procDirectory, `${pid}`, 'ns', 'mnt'));
  const visited = new Set([null, namespaceOf(1)]);
  const kept: Kept[] = [];
  for (const pid of listProcesses(procDirectory)) {
    const namespace = namespaceOf(pid);
    if (visited.has(namespace) || visited.size > mostNamespaces) continue;
    visited.add(namespace);
    // The process may have ended.
    const text = await readFile(join(procDirectory, `${pid}`, 'mountinfo'), 'utf8').catch(() => '');
    if (!text.includes(' fuse.glusterfs ')) continue;
    kept.push(
      ...parseMountinfo(text)
        .filter(isGlusterMount)
        .map((mount) => ({ pid, mount })),
    );
  }
  return kept;
}
