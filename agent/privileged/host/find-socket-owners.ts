// Finds the processes that own sockets. The kernel only lists the sockets of each process, as links of its open files. A socket keeps its
// owner, so later looks only read the link that was found before.
import { listFileLinks, listProcesses, readProcessName, socketAt } from './open-files.ts';

export interface SocketOwner {
  pid: number;
  name: string;
}

/** Returns the first process found for each of the socket `inodes`; those with an unknown owner are omitted. */
export type FindSocketOwners = (inodes: ReadonlySet<number>) => Map<number, SocketOwner>;

/** A process, and the link in its list of open files that leads to the socket. */
interface SocketLink {
  readonly pid: number;
  readonly link: string;
}

/**
 * Sockets of the kernel, such as those of NFS, have no owner, and each search for them reads the open files of all processes. One search is
 * not enough, because it may miss a socket that a daemon passes to its child.
 */
const mostSearches = 3;
/** Per process. A daemon opens its ports at its start, so they are among its first files. */
const mostFiles = 1_024;

export function createSocketOwners(procDirectory: string): FindSocketOwners {
  let places = new Map<number, SocketLink>();
  /** The number of looks at which a socket had no owner. */
  let misses = new Map<number, number>();
  return (inodes) => {
    places = new Map(
      [...places].filter(([inode, { link }]) => inodes.has(inode) && socketAt(link) === inode),
    );
    const unowned = () => [...inodes].filter((inode) => !places.has(inode));
    const missesOf = (inode: number) => misses.get(inode) ?? 0;
    if (unowned().some((inode) => missesOf(inode) < mostSearches)) search(procDirectory, inodes, places);
    misses = new Map(unowned().map((inode) => [inode, missesOf(inode) + 1]));
    return new Map(
      [...places].map(([inode, { pid }]) => [inode, { pid, name: readProcessName(procDirectory, pid) }]),
    );
  };
}

/** Adds the missing ones of `inodes` to `places`. */
function search(procDirectory: string, inodes: ReadonlySet<number>, places: Map<number, SocketLink>): void {
  for (const pid of listProcesses(procDirectory)) {
    if (places.size === inodes.size) break;
    for (const link of listFileLinks(procDirectory, pid).take(mostFiles)) {
      const inode = socketAt(link);
      if (inode !== null && inodes.has(inode) && !places.has(inode)) places.set(inode, { pid, link });
    }
  }
}
