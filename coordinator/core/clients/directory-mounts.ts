// Finds volumes of which clients mount only a directory. Such a client never sees the mark on the root that says whether all files are where
// the layout expects them. With cluster.lookup-optimize it assumes that they are, and misses older files after a fix-layout.

import { memoize } from '../../../shared/lib/memoize.ts';
import { namesDirectory } from '../../../shared/model/declared/mount-rules.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import { allowOption, readAllowList } from './allow-list.ts';

/** Mounts of hosts without an agent are unknown, unless auth.allow names their directory. */
export function hasDirectoryMounts({ servers }: Cluster, volume: Pick<Volume, 'name' | 'options'>): boolean {
  return allowsDirectory(volume) || withMountedDirectory(servers).has(volume.name);
}

function allowsDirectory({ options }: Pick<Volume, 'options'>): boolean {
  return readAllowList(options[allowOption] ?? '')
    .keys()
    .some((directory) => directory !== '/');
}

const withMountedDirectory = memoize((servers: readonly ClusterServer[]): ReadonlySet<string> => {
  const mounts = servers.flatMap(({ state }) => seen(state.report.sections.mounts) ?? []);
  return new Set(mounts.filter(({ source }) => namesDirectory(source)).flatMap(({ volume }) => volume ?? []));
});
