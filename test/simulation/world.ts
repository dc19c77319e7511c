// The interface of a simulated world for the programs on its servers and for faults.

import type { TcpConnect } from '../../agent/mesh/tcp-probe.ts';
import type { Files } from '../../agent/observe/files.ts';
import type { Resolver } from '../../agent/observe/names.ts';
import type { RunTask } from '../../agent/privileged/brick/run-task.ts';
import type { Devices } from '../../agent/privileged/disks/devices.ts';
import type { ListeningPort } from '../../shared/model/report/network.ts';
import type { Filesystem } from '../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../shared/runtime/run-command.ts';
import type { Truth } from './truth.ts';

export interface WorldServer {
  readonly files: Files;
  readonly resolver: Resolver;
  readonly filesystem: Filesystem;
  readonly runCommand: RunCommand;
  readonly runTask: RunTask;
  readonly lookAtPorts: () => Promise<ListeningPort[]>;
  /** Connects to the other servers and to itself over the storage network. */
  readonly connectTcp: TcpConnect;
  readonly devices: Devices;
  readonly newUuid: () => string;
}

export type DiskState = 'healthy' | 'read-only' | 'failed' | 'hanging';

/** Faults of Gluster and the machines. Each has a counterpart that undoes it. */
export interface Troubles {
  stopGlusterd(server: string): void;
  startGlusterd(server: string): void;
  /** Ends the process of one brick of `server`; false if it has none. */
  stopBrick(server: string, volume: string): boolean;
  startBricks(server: string): void;
  powerOff(server: string): void;
  powerOn(server: string): void;
  /** Cuts the storage network between `server` and all others. */
  cutOff(server: string): void;
  rejoin(server: string): void;
  /** glusterd stays connected but does not respond to commands. */
  freezeGlusterd(server: string): void;
  thawGlusterd(server: string): void;
  /** Delays each response of its glusterd. */
  slowDown(server: string, ms: number): void;
  /** Its next commits change its store and are then reported as failed. */
  failCommits(server: string, count: number): void;
  setDisk(server: string, disk: string, state: DiskState): void;
  /** Creates a file outside of all bricks that takes `share` (0 to 1) of the disk. */
  fillDisk(server: string, disk: string, share: number): void;
  unmount(server: string, disk: string): void;
  mount(server: string, disk: string): void;
  /** Enlarges the device by `share` (1: twice as large); its filesystem keeps its size. */
  growDevice(server: string, disk: string, share: number): void;
  /** Each task of GlusterFS that begins afterwards takes `ms` longer. */
  slowTasks(server: string, ms: number): void;
  /** Delays its resolver by `ms` for each name that is not in the hosts file. */
  slowNames(server: string, ms: number): void;
  /** An operator creates a volume with one brick; false if it already exists. */
  makeVolume(): boolean;
  /** Deletes it as soon as Gluster allows that. */
  deleteVolume(): void;
  /** An operator adds bricks to a volume; false if there is no room. */
  addByHand(volume: string): boolean;
  /** An operator writes to a blank disk that an agent declares; false if it is not blank. */
  useDisk(server: string, disk: string): boolean;
  /** Removes the operator's data, which makes the disk blank again; does nothing if the data was already lost. */
  clearDisk(server: string, disk: string): void;
}

export interface World {
  readonly truth: Truth;
  readonly troubles: Troubles;
  server(name: string): WorldServer;
  /** Clients write `share` (0 to 1) of the smallest disk, or what is left, to each subvolume that accepts writes. */
  write(volume: string, share: number): void;
  /** Does the repairs that need an operator: restarts each glusterd that has missed a change of a volume. Returns the actions. */
  mendByHand(): string[];
}
