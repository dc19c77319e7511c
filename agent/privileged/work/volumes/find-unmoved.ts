// Tells files that have not moved from old copies of files that have. GlusterFS deletes the old copy last. If its process dies before that,
// no later removal does it.
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { runInUnit, type UnitResult, type UnitScript } from '../../host/run-in-unit.ts';
import { graphWriter } from '../../mount/volume-graph.ts';
import type { StepEdges } from '../verb.ts';

/** A killed process leaves at most one old copy per thread. More files than this have another cause. */
const maxOldCopies = 1_000;

/** The output if there are only old copies. No output is not enough to allow a commit. */
export const allMoved = 'all-moved';

/** Writes a volfile for each subvolume that stays. It is the first set or brick below DHT: options put other translators between them. */
const splitGraph = `${graphWriter}
  function writeStaying(name,    names, n) {
    if (index(leaving, "," name ",")) return
    if (types[name] ~ "^(cluster/(replicate|disperse)|protocol/client)$") { write(name, name ".vol"); close(name ".vol"); return }
    split(children[name], names)
    for (n in names) writeStaying(names[n])
  }
  { types[$2] = listAfter("\\n    type ") }
  types[$2] ~ "^cluster/(distribute|nufa|switch)$" {
    leaving = "," listAfter(" decommissioned-bricks ") ","; gsub(/ /, ",", leaving)
    if (leaving != ",," || isRemoved == "true") writeStaying($2)
  }`;

/** Prints those of its arguments that the subvolume at `$mount` lacks. A new copy has the sticky bit until it is complete. */
const listLacking = `
  attribute() { getfattr -h --only-values -n "$@" 2>/dev/null | base64 | grep .; }
  for file; do
    id=$(attribute trusted.gfid "$file") && [ "$(attribute glusterfs.gfid "$mount/$file")" = "$id" ] &&
      stat -c %A "$mount/$file" | grep -q '[x-]$' || printf '%s\\0' "$file"
  done`;

/**
 * An old copy has `linkto`, and either the sticky and setgid bits, which make clients repeat their writes on the new copy, or mode 1000.
 * Links and special files get no mark. An only copy can look the same, so all these are doubtful until another subvolume has them.
 *
 * Names of files stay in the script, because they can have any bytes. The volfiles contain a password. No mount point is used twice,
 * because a client unmounts it again when it exits.
 */
const script = `
  set -e; graph=$1 brick=$2 isRemoved=$3 splitGraph=$4 listLacking=$5 top=/run/mortar-search
  report() { head -z -n 1 "$top/$1" | tr -d '\\0' | tail -c +2; exit; }
  mkdir -p $top; mount -t tmpfs -o mode=700,size=64m tmpfs $top
  cd $top; awk -v isRemoved="$isRemoved" "$splitGraph" "$graph"
  cd "$brick"
  find . -path ./.glusterfs -prune -o -type d -o -type f -perm 1000 -size 0 \\
    -o '(' ! -type f -o '(' -perm -3000 -o -perm 1000 ')' -exec getfattr -n trusted.glusterfs.dht.linkto {} ';' ')' \\
    -fprint0 $top/doubtful -o -fprint0 $top/unmoved -quit >/dev/null
  if [ -s $top/unmoved ]; then report unmoved; fi
  if [ "$(grep -zc '' $top/doubtful)" -gt ${maxOldCopies} ]; then report doubtful; fi
  for volfile in $(find $top -name '*.vol' | sort); do
    [ -s $top/doubtful ] || break
    export mount=$volfile.mount; mkdir $mount
    glusterfs -f $volfile -l /var/log/glusterfs/mortar-search.log --fuse-mountopts=ro $mount >&2 && mountpoint -q $mount ||
      { echo "the subvolume $(basename $volfile .vol) cannot be mounted" >&2; exit 1; }
    xargs -0 -a $top/doubtful sh -c "$listLacking" sh > $top/lacking
    mv $top/lacking $top/doubtful; umount $mount
  done
  if [ -s $top/doubtful ]; then report doubtful; fi
  printf ${allMoved}`;

/** Prints a file of the brick that is not an old copy, with its path in the volume, or `allMoved`. */
export function findUnmoved(
  { volume, path, isRemoved }: StepOf<'check-emptied'>,
  limits: Pick<UnitScript, 'timeoutMs' | 'maxOutputBytes'>,
  { storeDirectory, runCommand }: Pick<StepEdges, 'storeDirectory' | 'runCommand'>,
): Promise<UnitResult> {
  const graph = `${storeDirectory}/vols/${volume}/trusted-${volume}.tcp-fuse.vol`;
  const args = [graph, path, String(isRemoved ?? false), splitGraph, listLacking];
  return runInUnit({ script, args, ...limits }, runCommand);
}
