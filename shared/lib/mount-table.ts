// Finds the mount that contains a path, PURE. A later mount can hide earlier ones at or below its mount point, so the longest matching
// prefix may be wrong. As in the kernel, the search follows the mounts from the top.
import { type Mount, parseMountinfo } from './parse-mountinfo.ts';

export interface MountTable {
  /** Returns the mount that contains `path`, which must not contain symbolic links. */
  mountOf(path: string): Mount;
  /** Returns the mount with the mount point `path`. Null if nothing is mounted there, or if the mount is hidden. */
  mountAt(path: string): Mount | null;
  /** All mounts that are not hidden. */
  visible: readonly Mount[];
}

/** Parses `mountinfo`. Throws MortarError('bad-output') as the parser does. */
export function createMountTable(mountinfo: string): MountTable {
  const mounts = parseMountinfo(mountinfo);
  const ids = new Set(mounts.map((mount) => mount.id));
  const children = Map.groupBy(mounts, ({ parentId, mountPoint }) => `${parentId} ${mountPoint}`);
  const top = mounts.find((mount) => mount.mountPoint === '/' && !ids.has(mount.parentId)) ?? mounts[0]!;

  /** The mount on `parent` at the shortest prefix of `path`. A host with containers has thousands on one parent. */
  function firstCrossed(parent: Mount, path: string): Mount | null {
    let prefix: string | null = null;
    for (const name of path.split('/')) {
      prefix = prefix === null ? name : `${prefix}/${name}`;
      const child = children.get(`${parent.id} ${prefix || '/'}`)?.[0];
      if (child !== undefined) return child;
    }
    return null;
  }

  function mountOf(path: string): Mount {
    let current = top;
    // Each iteration goes one mount down, so their number is limited by the number of mounts.
    for (let turn = 0; turn < mounts.length; turn += 1) {
      const next = firstCrossed(current, path);
      if (next === null) break;
      current = next;
    }
    return current;
  }

  const visible = mounts.filter((mount) => mountOf(mount.mountPoint) === mount);
  // Only one mount is visible at each place.
  const byPlace = new Map(visible.map((mount) => [mount.mountPoint, mount]));
  return { mountOf, mountAt: (path) => byPlace.get(path) ?? null, visible };
}

/** Whether `path` is `directory` or is below it. */
export function isWithin(path: string, directory: string): boolean {
  return path === directory || path.startsWith(directory === '/' ? '/' : `${directory}/`);
}

/** After an error, the ext4 of newer kernels stays `rw`, and shows `emergency_ro` or `shutdown`. */
const readOnlyOptions: ReadonlySet<string> = new Set(['ro', 'emergency_ro', 'shutdown']);

export function isReadOnly(mount: Mount): boolean {
  return mount.options.includes('ro') || mount.superOptions.some((option) => readOnlyOptions.has(option));
}
