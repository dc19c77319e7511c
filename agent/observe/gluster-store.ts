// Detects changes of glusterd's store from the timestamps of its directories, which are world-readable, unlike the files in them. glusterd
// replaces a file at each change on every server, which updates the directory. Querying glusterd itself costs fifty times as much.
import { glusterdStore } from '../../shared/model/report/gluster.ts';
import { type Files, timeOf } from './files.ts';

interface GlusterDirectories {
  store: string;
  /** Directory of the PID files of started bricks. */
  run: string;
}

const debianDirectories: GlusterDirectories = { store: glusterdStore, run: '/run/gluster/vols' };
/** The volume limit of a report. */
const maxVolumes = 1000;
/** Further volumes take turns, so a change of one of 500 is noticed within ten calls. */
const volumesPerCall = 50;

/**
 * Returns a function that reads a text which changes whenever peers, volumes, snapshots, holds or brick processes change; empty without glusterd. The volume
 * names are cached until their directory changes.
 */
export function createStoreReader(files: Files, { store, run } = debianDirectories): () => Promise<string> {
  const volumesDirectory = `${store}/vols`;
  const timesOf = async (...paths: string[]) =>
    (await Promise.all(paths.map((path) => timeOf(path, files)))).join();
  let volumes: { readonly name: string; times: string }[] = [];
  let listedAt: number | null = null;
  let turn = 0;

  return async () => {
    const changedAt = await timeOf(volumesDirectory, files);
    if (changedAt === null) return '';
    if (changedAt !== listedAt) {
      volumes = (await files.list(volumesDirectory, maxVolumes)).map((name) => ({ name, times: '' }));
      listedAt = changedAt;
    }
    turn += 1;
    const turns = Math.ceil(volumes.length / volumesPerCall);
    const due = volumes.filter(({ times }, index) => times === '' || index % turns === turn % turns);
    const [common] = await Promise.all([
      timesOf(store, `${store}/peers`, `${store}/snaps`, run),
      ...due.map(async (volume) => {
        volume.times = await timesOf(`${volumesDirectory}/${volume.name}`, `${run}/${volume.name}`);
      }),
    ]);
    return `${changedAt} ${common} ${volumes.map(({ times }) => times).join(' ')}`;
  };
}
