// The actual state of a simulated world, independent of what the servers know.

export interface TrueVolume {
  readonly name: string;
  readonly id: string;
  /** Number of bricks per subvolume. */
  readonly size: number;
  readonly bricks: readonly { readonly host: string; readonly path: string; readonly isArbiter?: boolean }[];
  /** The options that were set. */
  readonly options: ReadonlyMap<string, string>;
  /** The newest rebalance or fix-layout on this server; null if there was none. */
  readonly task: { readonly id: string; readonly status: string } | null;
}

export interface Truth {
  /** Returns the volumes in the store of `server`. */
  volumesOf(server: string): readonly TrueVolume[];
  /** Returns the servers of the pool, without those that were removed. */
  members(): readonly string[];
  /** Whether no other glusterd is connected to that of `server`, because it is off, dead or isolated. */
  isAlone(server: string): boolean;
  /** Whether the resolver of `server` has answered for each name of the others that no hosts file has, however slowly. */
  knowsNames(server: string): boolean;
  /** Returns the device of `path` when everything is mounted; null for the root filesystem. */
  deviceOf(server: string, path: string): string | null;
  /** Returns the declared disks that another program uses, and whether its data is intact. */
  takenDisks(): readonly { readonly server: string; readonly disk: string; readonly isIntact: boolean }[];
  /** Whether `path` is currently on the root filesystem because nothing is mounted there. */
  isOnRoot(server: string, path: string): boolean;
  /** Returns the names of the files on a brick; null if its disk or directory cannot be read. */
  filesIn(brick: { readonly host: string; readonly path: string }): readonly string[] | null;
  /** Returns the output of `df` for a mount of `volume`; null while one of its disks cannot be read. */
  spaceOf(volume: string): { readonly sizeBytes: number; readonly freeBytes: number } | null;
  /** Returns each subvolume by its first brick, with the free share of its fullest disk, and whether it is in the layout. */
  roomOf(
    volume: string,
  ): readonly { readonly brick: string; readonly freeShare: number; readonly getsNewFiles: boolean }[];
  /** Returns every acknowledged file with its number of copies, and the number needed to read it. */
  filesOf(
    volume: string,
  ): readonly { readonly file: string; readonly copies: number; readonly needed: number }[];
}
