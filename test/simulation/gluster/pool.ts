// A simulated pool of GlusterFS servers behind the edges that Mortar uses: programs, files, and the agent's observers. It is deterministic
// for a given clock and random numbers, and does not access the real machine.
import type { Files } from '../../../agent/observe/files.ts';
import type { RunTask } from '../../../agent/privileged/brick/run-task.ts';
import type { Devices } from '../../../agent/privileged/disks/devices.ts';
import { present } from '../../../shared/lib/assert.ts';
import type { ListeningPort } from '../../../shared/model/report/network.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { createDevices } from './block-devices.ts';
import { runDirectory } from './bricks.ts';
import { spaceOnMount, type WriteResult, writeFile } from './clients.ts';
import { type FileSafety, judgeFiles } from './copies.ts';
import { createDaemon, type Daemon } from './daemon.ts';
import { createFaults, type Faults } from './faults.ts';
import { createMachine, type FilesystemSpec, makeDirectories, writeWhole } from './machine.ts';
import { createMachineFiles } from './machine-files.ts';
import { createMachineFilesystem } from './machine-filesystem.ts';
import { createRunCommand } from './programs.ts';
import { createRunTask } from './run-task.ts';
import { storePeers } from './store-files.ts';
import { thinFreeBytes } from './thin-pool.ts';
import type { World } from './world.ts';

export interface SimulatedServer {
  readonly name: string;
  readonly runCommand: RunCommand;
  readonly runTask: RunTask;
  readonly filesystem: Filesystem;
  readonly files: Files;
  lookAtPorts(): Promise<ListeningPort[]>;
  readonly devices: Devices;
  /** The internal state of glusterd and its machine, for the laws. */
  readonly daemon: Daemon;
  /** Creates a file with its parent directories and syncs it at once. */
  putFile(path: string, text: string): void;
  /** Creates a directory with its parents, as an operator does when setting up a server. */
  makeDirectory(path: string): void;
  /** Puts its first disk into the thin pool data/pool. */
  makeThinPool(dataBytes: number): void;
  thinFreeBytes(): number;
}

export interface SimulatedPool {
  readonly servers: readonly SimulatedServer[];
  server(name: string): SimulatedServer;
  readonly clients: {
    /** Writes one new file of `bytes` through a mount of `volume`. */
    write(volume: string, bytes: number): WriteResult;
    /** Returns every acknowledged file with its number of copies. */
    judge(volume: string): FileSafety[];
    /** Returns the output of `df` for a mount of `volume`; null if there is none. */
    space(volume: string): { sizeBytes: number; freeBytes: number } | null;
  };
  readonly faults: Faults;
  readonly world: World;
}

export interface PoolOptions {
  clock: Clock;
  /** 0 to 1. */
  random: () => number;
  servers: readonly ServerSpec[];
}

export interface ServerSpec {
  name: string;
  filesystems: readonly FilesystemSpec[];
  /** The state after Debian's installation: glusterd has never run and is not enabled. */
  isBare?: boolean;
  /** The result of a reverse lookup of its address; its name by default. */
  reverseName?: string;
}

/** Creates servers that run glusterd, except bare ones, and do not know each other yet. */
export function createSimulatedPool({ clock, random, servers: specs }: PoolOptions): SimulatedPool {
  const newUuid = () => uuidFrom(random);
  const world: World = {
    clock,
    random,
    newUuid,
    daemons: new Map(),
    links: new Map(),
    isCut: () => false,
    files: new Map(),
    layouts: new Map(),
    forgetfulness: 0,
    turnsLeft: 0,
  };
  const servers = specs.map(({ name, filesystems, isBare = false, reverseName = name }) => {
    const machine = createMachine(name, filesystems, clock);
    const daemon = createDaemon({ name, reverseName, machine, clock, random, newUuid });
    daemon.isRunning = !isBare;
    daemon.isEnabled = !isBare;
    world.daemons.set(name, daemon);
    makeDirectories(machine, `${runDirectory}/vols`);
    storePeers(daemon);
    return openServer(world, daemon);
  });
  return {
    servers,
    server: (name) =>
      present(
        servers.find((server) => server.name === name),
        `the server ${name}`,
      ),
    clients: {
      write: (volume, bytes) => writeFile(world, volume, bytes),
      judge: (volume) => judgeFiles(world, volume),
      space: (volume) => spaceOnMount(world, volume),
    },
    faults: createFaults(world),
    world,
  };
}

function openServer(world: World, daemon: Daemon): SimulatedServer {
  const { name, machine } = daemon;
  return {
    name,
    daemon,
    runCommand: createRunCommand(world, daemon),
    runTask: createRunTask({ world, daemon }),
    filesystem: createMachineFilesystem(machine, () => world.newUuid()),
    files: createMachineFiles(machine),
    lookAtPorts: async () => portsOf(daemon),
    devices: createDevices(machine),
    putFile: (path, text) => writeWhole(machine, path, text),
    makeDirectory: (path) => void makeDirectories(machine, path),
    thinFreeBytes: () => thinFreeBytes(machine),
    makeThinPool(dataBytes) {
      machine.thinPool = { dataBytes, metadataBytes: 4 * 1024 ** 2 };
    },
  };
}

function portsOf(daemon: Daemon): ListeningPort[] {
  const listening = (port: number, process: string, pid: number | null): ListeningPort => ({
    protocol: 'tcp',
    address: '0.0.0.0',
    port,
    process,
    pid,
  });
  const bricks = [...daemon.brickPids.values()].map(({ pid, port }) => ({
    ...listening(port, 'glusterfsd', pid),
    connected: [],
  }));
  const own = daemon.isRunning ? [listening(24_007, 'glusterd', 300 + daemon.incarnation)] : [];
  return [...own, ...bricks].sort((one, other) => one.port - other.port);
}

function uuidFrom(random: () => number): string {
  const digits = Array.from({ length: 32 }, () => Math.floor(random() * 16).toString(16)).join('');
  return [
    digits.slice(0, 8),
    digits.slice(8, 12),
    `4${digits.slice(13, 16)}`,
    `8${digits.slice(17, 20)}`,
    digits.slice(20),
  ].join('-');
}
