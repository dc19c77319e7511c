// Detects changes of glusterd's store from the timestamps of its directories, which are world-readable, unlike the files in them. glusterd
// replaces a file at each change on every server, which updates the directory. Querying glusterd itself costs fifty times as much.
import { glusterdStore } from '../../shared/model/gluster.ts';
import type { Files } from './files.ts';

interface GlusterDirectories {
  store: string;
  /** Directory of the PID files of started bricks. */
  run: string;
}

const debianDirectories: GlusterDirectories = { store: glusterdStore, run: '/run/gluster/vols' };
/** The volume limit of a report. */
const maxVolumes = 1000;

/**
 * Returns a function that reads a text which changes whenever peers, volumes or brick processes change; empty without glusterd. The volume
 * names are cached until their directory changes.
 */
export function createStoreReader(files: Files, { store, run } = debianDirectories): () => Promise<string> {
  const volumesDirectory = `${store}/vols`;
  let volumes: string[] = [];
  let listedAt: number | null = null;

  return async () => {
    const directory = await files.stat(volumesDirectory);
    if (directory === null) return '';
    if (directory.modifiedAt !== listedAt) {
      volumes = await files.list(volumesDirectory, maxVolumes);
      listedAt = directory.modifiedAt;
    }
    const paths = [`${store}/peers`, run];
    for (const volume of volumes) paths.push(`${volumesDirectory}/${volume}`, `${run}/${volume}`);
    const times = await Promise.all(
      paths.map(async (path) => (await files.stat(path))?.modifiedAt ?? 'none'),
    );
    return `${directory.modifiedAt} ${times.join(' ')}`;
  };
}
