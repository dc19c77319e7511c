// Checks whether each Gluster mount of this machine responds, including those not created by Mortar. Each is probed by its own process, one
// at a time, with a limit on hanging processes. Calls in quick succession share a result.
import { AssertionError } from '../../../../shared/lib/assert.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import { isReadOnly } from '../../../../shared/lib/mount-table.ts';
import type { Mount } from '../../../../shared/lib/parse-mountinfo.ts';
import { type GlusterMount, mostGlusterMounts } from '../../../../shared/model/report/gluster-mount.ts';
import { createOneAtATime } from '../../../../shared/runtime/one-at-a-time.ts';
import { flagsOf, isGlusterMount, volumeOfSource } from '../../host/gluster-source.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { FindDeadContainers } from './dead-containers.ts';
import type { FindConnections } from './mount-connections.ts';
import { isDisconnected, type ProbeAnswer, type ProbeMount } from './probe-mount.ts';

/** A healthy mount responds in milliseconds. If a brick has just gone offline, some seconds are normal. */
const answerLimitMs = 5_000;
/** A late answer is an answer, so a probe goes on waiting. It only ends so that those of detached mounts do not pile up. */
const killAfterMs = 600_000;
/** A late answer stands for twice as long as it took, and for this time in addition, while the next one is awaited. */
const lateGraceMs = 30_000;
/** Calls within this time share a result. */
const youngMs = 1_500;
/** Maximum number of processes that hang in the kernel until the client process ends; each uses less than 1 MiB. */
const mostHanging = 32;

export type WatchedMount = Omit<GlusterMount, 'isOwn' | 'mended'>;

type Answer = Pick<WatchedMount, 'answer' | 'error' | 'isSlow'>;

export interface WatchEdges extends Pick<HostEdges, 'clock' | 'readMounts'> {
  probeMount: ProbeMount;
  findConnections: FindConnections;
  findDeadContainers?: FindDeadContainers;
}

export interface MountWatch {
  /** Returns the state of every Gluster mount, by mount point, after some seconds at most. */
  look(): Promise<readonly WatchedMount[]>;
}

/** Creates the watch over the mounts of this machine; probes nothing yet. */
export function createMountWatch(edges: WatchEdges): MountWatch {
  const { clock, readMounts, probeMount, findConnections, findDeadContainers } = edges;
  const oneAtATime = createOneAtATime(clock, mostHanging);
  /** By the kernel's mount ID, which is new after each mount. */
  let known = new Map<number, WatchedMount>();
  /** The last answer of each mount, if it was late. `until` is a time of `clock.elapsed`. */
  const late = new Map<number, { readonly answer: Answer; readonly until: number }>();
  let newest: { readonly at: number; readonly answer: Promise<readonly WatchedMount[]> } | null = null;

  async function lookAnew(): Promise<readonly WatchedMount[]> {
    const { visible } = await readMounts();
    const mounts = visible.filter(isGlusterMount).slice(0, mostGlusterMounts);
    const watched = await Promise.all(mounts.map(async (mount) => [mount.id, await ask(mount)] as const));
    known = new Map(watched);
    for (const id of late.keys()) if (!known.has(id)) late.delete(id);
    // The section of ports reports why the sockets cannot be read, and mounts must still be repaired.
    const found = await findConnections(mounts).catch(() => null);
    const dead = new Map(await findDeadContainers?.(mounts).catch(() => []));
    return watched
      .map(([, each]) => {
        const connections = found?.get(each.mountPoint);
        const deadContainers = each.answer === 'answers' ? dead.get(each.volume ?? '') : undefined;
        if (deadContainers !== undefined) dead.delete(each.volume ?? '');
        return {
          ...each,
          ...(connections && { connections }),
          ...(deadContainers && { deadContainers: [...deadContainers] }),
        };
      })
      .sort((a, b) => (a.mountPoint < b.mountPoint ? -1 : 1));
  }

  async function ask(mount: Mount): Promise<WatchedMount> {
    const { mountPoint, source } = mount;
    const beganAt = Math.round(clock.now());
    const found = await answerOf(mount);
    const before = known.get(mount.id);
    const isSame = before !== undefined && before.answer === found.answer;
    return {
      mountPoint: mountPoint as WatchedMount['mountPoint'],
      source: source.slice(0, 1024),
      volume: volumeOfSource(source) as WatchedMount['volume'],
      isReadOnly: isReadOnly(mount),
      flags: flagsOf(mount),
      ...(mount.root !== '/' && { isBoundPart: true }),
      ...found,
      since: isSame ? before.since : beganAt,
    };
  }

  async function answerOf(mount: Mount): Promise<Answer> {
    const key = `the mount ${mount.id} on ${mount.mountPoint}`;
    try {
      return await oneAtATime.run(key, answerLimitMs, () => probe(mount));
    } catch (error) {
      if (error instanceof AssertionError) throw error;
      if (!oneAtATime.isOutstanding(key))
        return { answer: 'failing', error: describeError(error).slice(0, 512) };
      const last = late.get(mount.id);
      return last !== undefined && clock.elapsed() < last.until ? last.answer : silent;
    }
  }

  async function probe({ id, mountPoint }: Mount): Promise<Answer> {
    const beganAt = clock.elapsed();
    const found = await probeMount(mountPoint, killAfterMs);
    const tookMs = clock.elapsed() - beganAt;
    const answer = judgeAnswer(found);
    // The timer that kills a probe can be a moment early.
    if (tookMs < answerLimitMs || tookMs > killAfterMs - answerLimitMs) late.delete(id);
    else
      late.set(id, {
        answer: { ...answer, isSlow: true },
        until: clock.elapsed() + 2 * tookMs + lateGraceMs,
      });
    return answer;
  }

  return {
    look() {
      const now = clock.now();
      if (newest === null || now - newest.at >= youngMs || now < newest.at) {
        newest = { at: now, answer: lookAnew() };
      }
      return newest.answer;
    },
  };
}

const silent: Answer = { answer: 'silent', error: 'it does not respond' };

function judgeAnswer(found: ProbeAnswer): Answer {
  if (found.kind === 'answers') return { answer: 'answers', error: null };
  return { answer: isDisconnected(found) ? 'disconnected' : 'failing', error: found.message.slice(0, 512) };
}
