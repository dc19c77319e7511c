// The faults that tests can cause in the simulated pool. Each is one event that takes effect at once.
import { present } from '../../../shared/lib/assert.ts';
import { wake } from './background.ts';
import { killBrick, runDirectory, startBricks } from './bricks.ts';
import type { Daemon } from './daemon.ts';
import type { Disk } from './disk.ts';
import { refreshLinks } from './links.ts';
import { bootMachine, cutPower, makeDirectories, mountOf } from './machine.ts';
import { restartTasks } from './tasks.ts';
import type { World } from './world.ts';

export interface Faults {
  /** SIGKILL; as on Debian, systemd then also ends the server's bricks and rebalances. Does nothing if it is not running. */
  killGlusterd(server: string): void;
  /** Starts glusterd from its store, with its bricks. Does nothing if it is running or the server has no power. */
  startGlusterd(server: string): void;
  /** SIGSTOP: connected, but not responding, until it is thawed. */
  freezeGlusterd(server: string): void;
  thawGlusterd(server: string): void;
  killBrick(server: string, path: string): void;
  /** Some unsynced data is lost. Pending calls on its files and programs never return. */
  powerOff(server: string): void;
  /** Boots with all mounts that are configured for boot, and glusterd if it is enabled. */
  powerOn(server: string): void;
  /** Defines the pairs of servers without a network connection. */
  setNetwork(isCut: (one: string, other: string) => boolean): void;
  /** Delays each response of this server's glusterd. */
  slowDown(server: string, ms: number): void;
  /** The next commits on this server change its store and then fail. */
  failCommits(server: string, count: number): void;
  setDisk(server: string, device: string, state: Disk['state']): void;
  /** Sets the bytes used outside of all bricks on the filesystem at `mountPoint`. */
  fillDisk(server: string, mountPoint: string, bytes: number): void;
  /** Enlarges a device; its filesystem keeps its size. */
  growDevice(server: string, device: string, bytes: number): void;
  /** Each task that begins afterwards takes `ms` longer. */
  slowTasks(server: string, ms: number): void;
  /** Unmounts a filesystem even if its bricks are running; it is mounted again at the next boot. */
  unmount(server: string, mountPoint: string): void;
  mount(server: string, mountPoint: string): void;
}

export function createFaults(world: World): Faults {
  const find = (server: string) => present(world.daemons.get(server), `the server ${server}`);
  const diskOf = (server: string, device: string) =>
    present(
      find(server).machine.disks.find((disk) => disk.device === device),
      `${device} of ${server}`,
    );

  return {
    killGlusterd: (server) => killGlusterd(world, find(server)),
    startGlusterd: (server) => startGlusterd(world, find(server)),
    freezeGlusterd(server) {
      find(server).isFrozen = true;
    },
    thawGlusterd(server) {
      find(server).isFrozen = false;
    },
    killBrick: (server, path) => killBrick(find(server), path),
    powerOff(server) {
      const daemon = find(server);
      if (!daemon.machine.isOn) return;
      endGlusterd(daemon);
      cutPower(daemon.machine, world.random);
      refreshLinks(world);
      wake(world);
    },
    powerOn(server) {
      const daemon = find(server);
      if (daemon.machine.isOn) return;
      bootMachine(daemon.machine);
      if (daemon.isEnabled) startGlusterd(world, daemon);
    },
    setNetwork(isCut) {
      world.isCut = isCut;
      refreshLinks(world);
      wake(world);
    },
    slowDown(server, ms) {
      find(server).slownessMs = ms;
    },
    failCommits(server, count) {
      find(server).failingCommits = count;
    },
    setDisk(server, device, state) {
      diskOf(server, device).state = state;
      wake(world);
    },
    fillDisk(server, mountPoint, bytes) {
      mountOf(find(server).machine, mountPoint).disk.otherBytes = bytes;
    },
    growDevice(server, device, bytes) {
      diskOf(server, device).deviceBytes = bytes;
    },
    slowTasks(server, ms) {
      find(server).extraTaskMs = ms;
    },
    unmount(server, mountPoint) {
      const { machine, brickPids } = find(server);
      for (const path of [...brickPids.keys()]) {
        if (mountOf(machine, path).mountPoint === mountPoint) killBrick(find(server), path);
      }
      machine.mounts = machine.mounts.filter((mount) => mount.mountPoint !== mountPoint);
    },
    mount(server, mountPoint) {
      const { machine } = find(server);
      const mount = machine.mountedAtBoot.find((each) => each.mountPoint === mountPoint);
      const isThere = machine.mounts.some((each) => each.mountPoint === mountPoint);
      if (mount && !isThere) machine.mounts = [...machine.mounts, { ...mount }];
    },
  };
}

/** Clears its memory: locks, the running transaction, and the processes of its control group. */
function endGlusterd(daemon: Daemon): void {
  daemon.isRunning = false;
  daemon.isFrozen = false;
  daemon.busyUntil = 0;
  daemon.locks.clear();
  for (const path of [...daemon.brickPids.keys()]) killBrick(daemon, path);
  for (const task of daemon.tasks.values()) {
    if (task.pid !== null) daemon.machine.processes.delete(task.pid);
    task.pid = null;
  }
}

/** Starts glusterd from its store, with its bricks. Does nothing if it is running or the server has no power. */
export function startGlusterd(world: World, daemon: Daemon): void {
  if (daemon.isRunning || !daemon.machine.isOn) return;
  daemon.isRunning = true;
  daemon.incarnation += 1;
  makeDirectories(daemon.machine, `${runDirectory}/vols`);
  for (const config of daemon.volumes.values()) if (config.status === 'started') startBricks(daemon, config);
  restartTasks(daemon);
  refreshLinks(world);
  wake(world);
}

/** Its bricks keep running. */
export function killGlusterd(world: World, daemon: Daemon): void {
  if (!daemon.isRunning) return;
  endGlusterd(daemon);
  refreshLinks(world);
  wake(world);
}
