// Walks a whole brick, some entries at a time, and can be interrupted and resumed. Directories are read in windows. No directory stays open
// between steps, which would prevent unmounting, and the stored position is small for any number of files. Entries that move during the
// walk may be missed or seen twice until the next walk.
import { type Static, Type } from 'typebox';

/** Number of names read from a directory at a time. The current windows of all bricks stay in memory. */
export const windowNames = 1_024;
/** Deeper directories are not walked. A name has at most 4 KiB, so the windows of a path take some MB at most. */
export const mostDepth = 100;

export interface Listed {
  name: string;
  isDirectory: boolean;
}

/** Returns the entries `from` up to `from + count` of a directory: fewer at its end, none if it is gone. */
export type ReadWindow = (directory: string, from: number, count: number) => Promise<Listed[]>;

/** The position of a walk: the window in each directory from the top down. */
export const Cursor = Type.Array(
  Type.Object({
    directory: Type.String(),
    from: Type.Integer({ minimum: 0 }),
    /** How many entries and subdirectories of the window are finished. */
    taken: Type.Integer({ minimum: 0 }),
    entered: Type.Integer({ minimum: 0 }),
  }),
  { maxItems: mostDepth },
);
export type Cursor = Static<typeof Cursor>;

export interface TreeWalk {
  /** Returns the next entries to check, after about `count` reads of any kind; null at the end of the brick. */
  next(count: number): Promise<string[] | null>;
  /** The position to resume from after a restart. */
  cursor(): Cursor;
}

interface Frame {
  readonly directory: string;
  readonly from: number;
  readonly isLast: boolean;
  readonly paths: string[];
  readonly directories: string[];
  taken: number;
  entered: number;
}

/** Starts a walk at `cursor`; null walks the whole brick. */
export async function walkTree(readWindow: ReadWindow, cursor: Cursor | null): Promise<TreeWalk> {
  const frames: Frame[] = [];
  for (const { directory, from, taken, entered } of cursor ?? [
    { directory: '', from: 0, taken: 0, entered: 0 },
  ]) {
    const frame = { ...(await readFrame(directory, from)), taken, entered };
    const parent = frames.at(-1);
    if (parent) passOver(parent, directory);
    frames.push(frame);
  }

  async function readFrame(directory: string, from: number): Promise<Frame> {
    const listed = await readWindow(directory, from, windowNames);
    const frame = {
      directory,
      from,
      isLast: listed.length < windowNames,
      paths: [],
      directories: [],
      taken: 0,
      entered: 0,
    };
    for (const { name, isDirectory } of listed) addEntry(frame, name, isDirectory);
    return frame;
  }

  /** Moves down, to the next window, or back up. */
  async function move(frame: Frame): Promise<void> {
    const below = frame.directories[frame.entered];
    if (below !== undefined) {
      frame.entered += 1;
      if (frames.length < mostDepth) frames.push(await readFrame(below, 0));
      return;
    }
    frames.pop();
    if (!frame.isLast) frames.push(await readFrame(frame.directory, frame.from + windowNames));
  }

  return {
    async next(count) {
      const paths: string[] = [];
      for (let reads = 0; reads < count; ) {
        const frame = frames.at(-1);
        if (frame === undefined) break;
        const taken = frame.paths.slice(frame.taken, frame.taken + count - reads);
        frame.taken += taken.length;
        paths.push(...taken);
        reads += taken.length;
        if (frame.taken < frame.paths.length) continue;
        frame.paths.length = 0;
        await move(frame);
        reads += 1;
      }
      return paths.length === 0 && frames.length === 0 ? null : paths;
    },
    cursor: () => frames.map(({ directory, from, taken, entered }) => ({ directory, from, taken, entered })),
  };
}

function addEntry(frame: Frame, name: string, isDirectory: boolean): void {
  const path = frame.directory === '' ? name : `${frame.directory}/${name}`;
  const place = placeOf(frame.directory, name);
  if (place === 'ignored') return;
  if (place !== 'passage') frame.paths.push(path);
  if (isDirectory && place !== 'link') frame.directories.push(path);
}

/** Skips the entries before `directory`, which were walked already. If it no longer exists, the next one has taken its place. */
function passOver(parent: Frame, directory: string): void {
  parent.taken = parent.paths.length;
  const at = parent.directories.indexOf(directory);
  parent.entered = at >= 0 ? at + 1 : Math.max(0, parent.entered - 1);
}

export type PathRole =
  /** A file or directory visible to clients: checked and walked. */
  | 'entry'
  /** Walked, but not checked itself. */
  | 'passage'
  /** A gfid link: checked. */
  | 'link'
  | 'ignored';

/** Created by Gluster's translators or by mkfs. Their content was not written by clients, or has no gfid by design. */
const ignoredAtTop = /^(\.trashcan|lost\+found|\.glusterfs-anonymous-inode-.*)$/;
const storeName = /^[0-9a-f]{2}$/;

/**
 * Returns the kind of the entry `name` in `directory`, which is a path relative to the brick ('' for the brick itself). Of Gluster's internal
 * files only the gfid links are checked.
 */
export function placeOf(directory: string, name: string): PathRole {
  if (directory === '') {
    if (ignoredAtTop.test(name)) return 'ignored';
    return name === '.glusterfs' ? 'passage' : 'entry';
  }
  const [top, ...below] = directory.split('/');
  if (top !== '.glusterfs') return 'entry';
  if (below.length >= 2) return below.length === 2 ? 'link' : 'ignored';
  return storeName.test(name) ? 'passage' : 'ignored';
}

/** Whether `path`, which was walked, is a gfid link. */
export function isLinkPath(path: string): boolean {
  return path.startsWith('.glusterfs/');
}
