// Running rebalances, fix-layouts and remove-bricks, with one process on each server that takes part. The process ends with its glusterd,
// as on Debian, and restarts with it. It fails if a whole subvolume is offline.
import { isBrickUp } from './bricks.ts';
import { filesOn, freeShareOf, hasQuorumOf, moveFile } from './clients.ts';
import type { Daemon, Task } from './daemon.ts';
import { startProcess } from './machine.ts';
import { storeTask } from './store-files.ts';
import { type BrickConfig, brickName, subvolumesOf, type VolumeConfig } from './volume-config.ts';
import { daemonOf, type World } from './world.ts';

/** Data moved per second by a rebalance on a disk that clients use too. */
export const movedBytesPerSecond = 50 * 1024 ** 2;
/** A file is only moved if its target has more free space, by at least this share of a disk. */
const worthMoving = 0.02;

export function isTaskRunning(daemon: Daemon, volume: string): boolean {
  return daemon.tasks.get(volume)?.status === 'started';
}

/** Creates the server's part of a new task; a server without one of its bricks only gets the ID. */
export function makeTask(
  daemon: Daemon,
  config: VolumeConfig,
  kind: Task['kind'],
  id: string,
  bricks: readonly string[] = [],
): Task {
  const concerned = config.bricks.filter((brick) => bricks.length === 0 || bricks.includes(brickName(brick)));
  const takesPart = concerned.some(({ uuid }) => uuid === daemon.uuid);
  return {
    kind,
    id,
    status: takesPart ? 'started' : 'not-started',
    startedAt: daemon.clock.now(),
    files: 0,
    bytes: 0,
    lookups: 0,
    failures: 0,
    skipped: 0,
    pid: takesPart
      ? startProcess(daemon.machine, ['/usr/sbin/glusterfs', '--process-name', 'rebalance']).pid
      : null,
    workLeftMs: 1_000 + Math.floor(daemon.random() * 15_000) + (daemon.extraTaskMs ?? 0),
    bricks,
  };
}

/** Handles the tasks in the store when glusterd starts. */
export function restartTasks(daemon: Daemon): void {
  for (const [name, task] of daemon.tasks) {
    const config = daemon.volumes.get(name);
    if (task.status === 'started' && config)
      storeTask(daemon, name, makeTask(daemon, config, task.kind, task.id, task.bricks));
  }
}

/** Runs every task for `ms`; returns whether any is still running. */
export function workOnTasks(world: World, ms: number): boolean {
  let isRunning = false;
  for (const daemon of world.daemons.values()) {
    for (const [name, task] of daemon.tasks) {
      if (task.status !== 'started' || task.pid === null || !daemon.machine.processes.has(task.pid)) continue;
      const config = daemon.volumes.get(name);
      if (config) work(world, daemon, config, task, ms);
      isRunning ||= task.status === 'started';
    }
  }
  return isRunning;
}

function work(world: World, daemon: Daemon, config: VolumeConfig, task: Task, ms: number): void {
  if (subvolumesOf(config).some((set) => !hasQuorumOf(world, config, set))) {
    task.failures += 1;
    end(daemon, config, task, 'failed');
    return;
  }
  if (task.kind === 'fix-layout') {
    task.workLeftMs -= ms;
    if (task.workLeftMs > 0) return;
    extendLayout(world, config);
    end(daemon, config, task, 'completed');
    return;
  }
  const mayMoveBytes = (movedBytesPerSecond * ms) / 1_000;
  if (task.kind === 'rebalance') extendLayout(world, config);
  let movedBytes = 0;
  for (const set of ownSets(world, daemon, config, task)) {
    for (const [file, bytes] of filesOn(world, config, set)) {
      const target = targetOf(world, config, set, task, bytes);
      if (target === null) {
        if (task.kind === 'remove-brick') task.failures += 1;
        continue;
      }
      if (target === 'stays') continue;
      moveFile(world, config, file, bytes, set, target);
      task.files += 1;
      task.lookups += 1;
      task.bytes += bytes;
      movedBytes += bytes;
      if (movedBytes >= mayMoveBytes) return;
    }
  }
  end(daemon, config, task, 'completed');
}

/** Returns the subvolumes that this server processes. For each subvolume, this is the server of the first running brick. */
function ownSets(world: World, daemon: Daemon, config: VolumeConfig, task: Task): BrickConfig[][] {
  return subvolumesOf(config).filter((set) => {
    const isMeant =
      task.kind !== 'remove-brick' || set.some((brick) => task.bricks.includes(brickName(brick)));
    const worker = set.find(({ uuid, path }) => {
      const owner = daemonOf(world, uuid);
      return owner !== null && isBrickUp(owner, path);
    });
    return isMeant && worker?.uuid === daemon.uuid;
  });
}

/** Returns the target of a file, which is the emptiest other subvolume. Null if there is no room; 'stays' if a move is not worthwhile. */
function targetOf(
  world: World,
  config: VolumeConfig,
  from: BrickConfig[],
  task: Task,
  bytes: number,
): BrickConfig[] | null | 'stays' {
  const others = subvolumesOf(config)
    .filter((set) => set[0]?.path !== from[0]?.path || set[0]?.uuid !== from[0]?.uuid)
    .filter((set) => !set.some(({ isDecommissioned }) => isDecommissioned))
    .map((set) => ({ set, share: freeShareOf(world, config, set, bytes) }))
    .sort((one, other) => other.share - one.share);
  const best = others[0];
  if (!best || best.share <= 0) return task.kind === 'remove-brick' ? null : 'stays';
  if (task.kind === 'remove-brick') return best.set;
  return best.share > freeShareOf(world, config, from, 0) + worthMoving ? best.set : 'stays';
}

/** Existing directories use all bricks from now on. */
export function extendLayout(world: World, config: VolumeConfig): void {
  const layout = world.layouts.get(config.id);
  for (const brick of config.bricks) if (!brick.isDecommissioned) layout?.add(brickName(brick));
}

function end(daemon: Daemon, config: VolumeConfig, task: Task, status: 'completed' | 'failed'): void {
  task.status = status;
  endProcess(daemon, task);
  if (daemon.isRunning) storeTask(daemon, config.name, task);
}

/** Sets the status of a finished task after a brick of the volume was replaced or reset; its numbers remain. */
export function loseStatus(daemon: Daemon, volume: string, to: 'replace-brick' | 'reset-brick'): void {
  const task = daemon.tasks.get(volume);
  if (task !== undefined && task.status !== 'not-started') task.status = to;
}

export function endProcess(daemon: Daemon, task: Task): void {
  if (task.pid !== null) daemon.machine.processes.delete(task.pid);
  task.pid = null;
}
