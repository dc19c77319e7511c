// Tells clients that a subvolume leaves, so that they put no new file or directory there. Only `remove-brick start` would do that, and it
// also moves files without guards. So while a volume has `leavingOption`, a filter of glusterd adds the same mark to each volfile.
import { join } from 'node:path';
import { leavingOption } from '../../../../shared/model/volume/volume.ts';
import { writeFileDurably } from '../../../../shared/runtime/files.ts';
import type { HostEdges } from '../../host/host-edges.ts';

/** A volfile has each translator after its children. glusterd calls a filter with each one that it has written. */
export const filterScript = `#!/bin/sh
# Mortar keeps this file while it empties a subvolume.
brick=$(sed -n 's/^${leavingOption}=//p' "$(dirname "$1")/info" 2>/dev/null)
[ -n "$brick" ] && ! grep -q 'option decommissioned-bricks' "$1" || exit 0
umask 077
brick=$brick awk '
  $1 == "volume" { name = $2 }
  $1 == "type" { type = $2 }
  $2 == "remote-host" { host[name] = $3 }
  $2 == "remote-subvolume" { path[name] = $3 }
  $1 == "end-volume" && host[name] ":" path[name] == ENVIRON["brick"] { leaves[name] = 1 }
  $1 == "subvolumes" {
    for (n = 2; n <= NF; n++)
      if (!($n in leaves)) continue
      else if (type !~ "^cluster/(distribute|nufa|switch)$") leaves[name] = 1
      else if (NF > 2) print "    option decommissioned-bricks " $n
  }
  { print }' "$1" >"$1.mortar" && mv "$1.mortar" "$1"
`;

const triplet = process.arch === 'arm64' ? 'aarch64-linux-gnu' : 'x86_64-linux-gnu';

/** The function installs or removes the filter for that version of GlusterFS, whenever its arguments have changed. */
export function createFilterKeeper({
  filesystem,
}: Pick<HostEdges, 'filesystem'>): (version: string, isWanted: boolean) => Promise<void> {
  let last = '';
  return async (version, isWanted) => {
    if (last === `${version} ${isWanted}`) return;
    const directory = join('/usr/lib', triplet, 'glusterfs', version, 'filter');
    const file = join(directory, 'mortar');
    if (isWanted) {
      await filesystem.mkdir(directory, { recursive: true, mode: 0o755 });
      await writeFileDurably(filesystem, file, filterScript, { mode: 0o755 });
    } else await filesystem.rm(file, { force: true });
    last = `${version} ${isWanted}`;
  };
}
