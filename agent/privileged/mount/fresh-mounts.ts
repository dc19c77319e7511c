// New mounts of parts of a volume, for the time of one step: a brick, a subvolume, or all of it. They cache nothing, and also show each
// entry as `.gfid/GFID`. A mount of the whole volume hides marks and shards, and cannot tell where a file is.
import { asGluster, openMounts } from './mount.ts';
import type { MountEdges } from './volume-graph.ts';

export interface MountWork extends MountEdges {
  /** The directory that shows the translator `part`. Throws MortarError unless all its bricks respond. */
  rootOf(part: string): Promise<string>;
}

const partOptions = [asGluster, '--aux-gfid-mount', '--acl', '--attribute-timeout=0', '--entry-timeout=0'];

/** Each part is mounted when it is first needed. */
export async function withMounts<Edges extends MountEdges, T>(
  edges: Edges,
  use: (work: Edges & MountWork) => Promise<T>,
  options: readonly string[] = [],
): Promise<T> {
  const { graph, runCommand } = edges;
  await using mounts = openMounts(runCommand);
  const roots = new Map<string, Promise<string>>();

  async function mount(part: string): Promise<string> {
    // A file that was put on a brick is rarely on the subvolume that its name selects.
    const search = part === graph.distribute ? [`--xlator-option=${part}.lookup-optimize=off`] : [];
    const source = { volfile: graph.path, part };
    return (await mounts.add({ ...edges.mounting, source, options: [...partOptions, ...search, ...options] }))
      .root;
  }

  function rootOf(part: string): Promise<string> {
    return roots.getOrInsertComputed(part, () => mount(part));
  }

  return await use({ ...edges, rootOf: edges.rootOf ?? rootOf });
}

/** The option of a mount whose lookups create each missing name. With a quorum they skip one that most bricks have (afr_lookup_entry_heal). */
export function withoutQuorum(subvolume: string): string {
  return `--xlator-option=${subvolume}.quorum-type=none`;
}
