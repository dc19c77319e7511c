// Starts the bricks of disks that were mounted after glusterd had tried them. Only `volume start force` does that, on all servers at once. So
// it is not run while another brick is down although its directory exists: an operator may have stopped that one because it is outdated.
// Bricks on late disks of other servers look the same once these are mounted, so they are noted before.

import { isWithin } from '../../../../shared/lib/mount-table.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { describeFailure } from '../../../../shared/runtime/failures.ts';
import { expectBrick } from '../../brick/read-brick-attributes.ts';
import type { LateDisks, StartLateBricks } from '../../disks/late-disks.ts';
import type { GlusterCli } from '../../gluster/gluster-cli.ts';
import type { BrickStatus } from '../../gluster/parse-volume-status.ts';
import { readStore, type StoredVolume } from '../../gluster/read-store.ts';
import type { HostEdges } from '../../host/host-edges.ts';

/** How long attempts go on after a change of the disks, and how long a look counts. */
const patienceMs = 10 * minuteMs;
/** Each attempt takes the lock of the volume, which an operator's repair needs too. */
const longestPauseMs = 30_000;

export interface LateBrickEdges
  extends Pick<HostEdges, 'clock' | 'log' | 'filesystem' | 'runCommand' | 'storeDirectory'> {
  gluster: Pick<GlusterCli, 'readBricks' | 'change'>;
}

export function createLateBrickStarter(edges: LateBrickEdges): StartLateBricks {
  const { clock, log, gluster } = edges;
  /** By volume: the bricks that had no directory at a look before the mounts, so no operator has stopped them. */
  const absent = new Map<string, { readonly at: number; readonly specs: ReadonlySet<string> }>();
  /** The paths of late bricks that have been started. They are never started again. */
  const started = new Set<string>();
  let round = { key: '', beganAt: 0, nextAt: 0, isDone: false };
  let lastProblem: string | null = null;

  function recentLook(volume: string): ReadonlySet<string> | undefined {
    const look = absent.get(volume);
    return look !== undefined && clock.elapsed() - look.at < patienceMs ? look.specs : undefined;
  }

  /** Returns why the volume needs another attempt; null if it does not. */
  async function tendVolume(
    { name, id, bricks }: StoredVolume,
    uuid: string,
    disks: LateDisks,
  ): Promise<string | null> {
    const own = bricks
      .filter(({ peer, path }) => peer === uuid && !started.has(path))
      .map(({ path }) => path);
    const pathsOn = (places: readonly string[]): string[] =>
      own.filter((path) => places.some((at) => isWithin(path, at)));
    const due = pathsOn(disks.arrived);
    if (due.length === 0 && (pathsOn(disks.awaited).length === 0 || recentLook(name) !== undefined))
      return null;

    // This fails for a stopped volume, which the command below would start.
    const seen = await gluster.readBricks(name);
    if (due.length === 0) {
      if (seen.length < bricks.length) return `not all servers of ${name} are connected`;
      const specs = new Set(seen.filter(({ hasDirectory }) => !hasDirectory).map(specOf));
      absent.set(name, { at: clock.elapsed(), specs });
      return null;
    }
    const isDue = ({ peer, path }: BrickStatus): boolean => peer === uuid && due.includes(path);
    for (const brick of seen) if (isDue(brick) && brick.isUp) started.add(brick.path);
    if (due.every((path) => started.has(path))) return null;

    const stopped = seen.find(
      (brick) => !brick.isUp && brick.hasDirectory && !isDue(brick) && !recentLook(name)?.has(specOf(brick)),
    );
    if (stopped !== undefined) return `that would also start ${specOf(stopped)}`;
    // The command would turn any directory into a brick.
    for (const path of due) await expectBrick({ volumeId: id, path }, edges.runCommand);
    const { kind, message } = await gluster.change(['volume', 'start', name, 'force']);
    if (kind !== 'accepted') return message;
    for (const path of due) started.add(path);
    log.info({ volume: name, bricks: due }, 'started the bricks of late disks');
    return null;
  }

  async function tendVolumes(disks: LateDisks): Promise<string | null> {
    const { uuid, volumes, unread } = await readStore(edges, edges.storeDirectory);
    let [problem = null] = unread.values();
    for (const volume of volumes)
      problem = (await tendVolume(volume, uuid, disks).catch(describeFailure)) ?? problem;
    return problem;
  }

  return async (disks) => {
    const arrivals = disks.arrived.length;
    if (arrivals + disks.awaited.length === 0) return true;
    const key = JSON.stringify(disks);
    if (key !== round.key) round = { key, beganAt: clock.elapsed(), nextAt: 0, isDone: false };
    if (round.isDone || clock.elapsed() < round.nextAt) return round.isDone;
    const problem = await tendVolumes(disks).catch(describeFailure);
    if (arrivals > 0 && problem !== null && problem !== lastProblem) {
      log.warn({ problem }, 'cannot start the bricks of late disks yet');
      lastProblem = problem;
    }
    const spentMs = clock.elapsed() - round.beganAt;
    round.nextAt = clock.elapsed() + Math.min(longestPauseMs, spentMs / 2);
    round.isDone = problem === null || spentMs >= patienceMs;
    return round.isDone;
  };
}

function specOf({ host, path }: BrickStatus): string {
  return `${host}:${path}`;
}
