// The task of the reader that searches the first levels of a filesystem for directories that were bricks.
import { join } from 'node:path';
import { present } from '../../../shared/lib/assert.ts';
import { isWithin } from '../../../shared/lib/mount-table.ts';
import { type Leftover, mostUsageRows } from '../../../shared/model/report/brick-usage.ts';
import { attribute, volumeIdIn } from '../brick/attributes.ts';
import { type Entry, isDirectory, pathOf, plainTextOf, type Status } from '../brick/entry.ts';
import { openTree } from '../brick/tree.ts';

interface Search {
  readonly mountPoint: string;
  /** Present bricks. They are recognised by their inode, since their paths can lead through symbolic links and bind mounts. */
  readonly bricks: readonly string[];
  /** Paths that are not entered. */
  readonly skipped: readonly string[];
}

/** Levels below a mount point, enough for /srv/gluster/films/brick. */
const mostDepth = 4;

/** Throws if a present brick cannot be read, because it could be taken for a former one. */
export function findFormerBricks({ mountPoint, bricks, skipped }: Search): Omit<Leftover, 'bytes'>[] {
  const tree = openTree(mountPoint);
  const { filesystem } = statusOf(mountPoint);
  const inodes = bricks
    .map(statusOf)
    .flatMap((status) => (status.filesystem === filesystem ? status.inode : []));
  const found = new Map<Entry | null, Omit<Leftover, 'bytes'>>();
  const absolute = (entry: Entry): string => join(mountPoint, plainTextOf(pathOf(entry)));
  const skips = (entry: Entry): boolean =>
    !isDirectory(entry) ||
    entry.status.filesystem !== filesystem ||
    found.has(entry.parent) ||
    inodes.includes(entry.status.inode) ||
    pathOf(entry).split('/').length > mostDepth ||
    skipped.some((path) => isWithin(absolute(entry), path));

  for (const entry of tree.walk({ skips })) {
    const path = pathOf(entry);
    if (!tree.at(join(path, '.glusterfs'), {}, isDirectory)) continue;
    const volumeId = tree.at(path, { attributes: [attribute.volumeId] }, ({ attributes }) =>
      volumeIdIn(attributes),
    );
    if (found.set(entry, { path: absolute(entry), volumeId }).size === mostUsageRows) break;
  }
  return [...found.values()];
}

function statusOf(directory: string): Status {
  return present(
    openTree(directory).at('.', {}, ({ status }) => status),
    `the status of ${directory}`,
  );
}
