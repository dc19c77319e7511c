// An in-memory disk with one filesystem. As on ext4 and XFS, changes of file names are ordered, and any sync writes all earlier ones to the
// disk. The content of a file is only written when that file is synced. After a power failure the disk has one of the states that these
// rules allow, selected by a given random number.

export interface DirectoryNode {
  kind: 'directory';
  ino: number;
  mode: number;
  modifiedAt: number;
  entries: Map<string, DiskNode>;
  xattrs: Map<string, string>;
  /** The clients' files in a brick, by name with their size. They are not directory entries, to keep thousands of them cheap. */
  data: Map<string, number>;
}

export interface FileNode {
  kind: 'file';
  ino: number;
  mode: number;
  modifiedAt: number;
  text: string;
}

export type DiskNode = DirectoryNode | FileNode;

export interface Disk {
  /** `/dev/vdb` */
  readonly device: string;
  /** As in st_dev. */
  readonly deviceId: number;
  /** `xfs`; null if there is no filesystem. */
  type: string | null;
  /** UUID of its filesystem; null if no test needs it. */
  uuid: string | null;
  /** Whether mkfs was interrupted. */
  isHalfMade: boolean;
  /** Size of the filesystem, which may be smaller than its device. */
  sizeBytes: number;
  deviceBytes: number;
  /** Bytes used outside of all bricks. */
  otherBytes: number;
  dataBytes: number;
  state: 'healthy' | 'read-only' | 'failed' | 'hanging';
  root: DirectoryNode;
  nextIno: number;
  /** Functions that revert the name changes since the last sync, oldest first. */
  readonly undo: Array<() => void>;
  /** The synced content of files that were written since. */
  readonly synced: Map<FileNode, string>;
}

/** The kernel syncs automatically after some seconds; this many changes take longer. */
const maxUndo = 500;

export function createDisk(options: {
  device: string;
  deviceId: number;
  sizeBytes: number;
  type: string | null;
}): Disk {
  return {
    ...options,
    uuid: options.type === null ? null : `00000000-0000-4000-8000-${`${options.deviceId}`.padStart(12, '0')}`,
    isHalfMade: false,
    deviceBytes: options.sizeBytes,
    otherBytes: 0,
    dataBytes: 0,
    state: 'healthy',
    root: { ...emptyDirectory(), ino: 128, mode: 0o40755, modifiedAt: 0 },
    nextIno: 129,
    undo: [],
    synced: new Map(),
  };
}

/** Creates a new, empty filesystem on the disk, with the size of its device. */
export function formatDisk(disk: Disk, type: string, uuid: string): void {
  disk.type = type;
  disk.uuid = uuid;
  disk.sizeBytes = disk.deviceBytes;
  disk.otherBytes = 0;
  disk.dataBytes = 0;
  disk.root = { ...emptyDirectory(), ino: 128, mode: 0o40755, modifiedAt: 0 };
  disk.undo.length = 0;
  disk.synced.clear();
}

function emptyDirectory() {
  return { kind: 'directory' as const, entries: new Map(), xattrs: new Map(), data: new Map() };
}

export function freeBytesOf(disk: Disk): number {
  return Math.max(0, disk.sizeBytes - disk.otherBytes - disk.dataBytes);
}

export function makeDirectoryNode(disk: Disk, mode: number, now: number): DirectoryNode {
  return { ...emptyDirectory(), ino: disk.nextIno++, mode: 0o40000 | mode, modifiedAt: now };
}

export function makeFileNode(disk: Disk, mode: number, now: number): FileNode {
  const file: FileNode = {
    kind: 'file',
    ino: disk.nextIno++,
    mode: 0o100000 | mode,
    modifiedAt: now,
    text: '',
  };
  disk.synced.set(file, '');
  return file;
}

/** Sets or deletes (null) one name in a directory. */
export function setEntry(
  disk: Disk,
  directory: DirectoryNode,
  name: string,
  node: DiskNode | null,
  now: number,
): void {
  const before = directory.entries.get(name);
  const put = (value: DiskNode | undefined) =>
    value === undefined ? directory.entries.delete(name) : directory.entries.set(name, value);
  put(node ?? undefined);
  directory.modifiedAt = now;
  disk.undo.push(() => put(before));
  if (disk.undo.length > maxUndo) disk.undo.shift();
}

/** A rename is a single change: a power failure reverts both names or none. */
export function moveEntry(
  disk: Disk,
  from: { directory: DirectoryNode; name: string },
  to: { directory: DirectoryNode; name: string },
  now: number,
): void {
  setEntry(disk, to.directory, to.name, from.directory.entries.get(from.name) ?? null, now);
  setEntry(disk, from.directory, from.name, null, now);
  const [undoFrom, undoTo] = [disk.undo.pop(), disk.undo.pop()];
  disk.undo.push(() => {
    undoFrom?.();
    undoTo?.();
  });
}

export function writeText(disk: Disk, file: FileNode, text: string, now: number): void {
  if (!disk.synced.has(file)) disk.synced.set(file, file.text);
  file.text = text;
  file.modifiedAt = now;
}

/** Syncs the content of a file and all name changes so far. */
export function syncNode(disk: Disk, node: DiskNode): void {
  if (node.kind === 'file') disk.synced.delete(node);
  disk.undo.length = 0;
}

/** Syncs all changes so far. */
export function syncDisk(disk: Disk): void {
  disk.undo.length = 0;
  disk.synced.clear();
}

/** Simulates a power failure: the disk keeps some of the unsynced changes, in their order. */
export function losePower(disk: Disk, random: () => number): void {
  const lost = Math.floor(random() * (disk.undo.length + 1));
  for (let count = 0; count < lost; count += 1) disk.undo.pop()?.();
  for (const [file, synced] of disk.synced) {
    const kept = file.text.startsWith(synced) ? synced.length : 0;
    file.text = file.text.slice(0, kept + Math.floor(random() * (file.text.length - kept + 1)));
  }
  syncDisk(disk);
}

/** Adds a client's file to a brick; an existing one is not changed. */
export function putData(disk: Disk, brick: DirectoryNode, name: string, bytes: number): void {
  if (brick.data.has(name)) return;
  brick.data.set(name, bytes);
  disk.dataBytes += bytes;
}

export function removeData(disk: Disk, brick: DirectoryNode, name: string): void {
  disk.dataBytes -= brick.data.get(name) ?? 0;
  brick.data.delete(name);
}
