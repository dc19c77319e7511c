// Tells files that have not moved from old copies of files that have. GlusterFS deletes the old copy last. If its process dies before that,
// no later removal does it.
import type { StepOf } from '../../../shared/model/step.ts';
import { runInUnit, type UnitResult } from '../run-in-unit.ts';
import type { StepEdges } from './verb.ts';

/**
 * Succeeds if the file `$1` is an old copy. With mode 1000, it is a link already. Otherwise it looks like a file whose move has only begun,
 * so another subvolume must have it without the sticky bit. Only regular files get that mark, so this subvolume counts for other types too.
 *
 * Each subvolume is mounted alone. A mount of the volume hides marks and shards, and cannot tell where a dispersed file is.
 * No mount point is used twice, because a client unmounts it again when it exits.
 */
const isOldCopy = `
  attribute() { getfattr -h --only-values -n "$@" 2>/dev/null | base64 | grep .; }
  isUnmarked() { stat -c %A "$1" | grep -q '[x-]$'; }
  if [ "$(stat -c %a "$1")" = 1000 ]; then attribute trusted.glusterfs.dht.linkto "$1" >/dev/null; exit; fi
  id=$(attribute trusted.gfid "$1") || exit
  if ! $isRemoved && isUnmarked "$1"; then missing=2; else missing=1; fi
  for graph in "$top"/*.vol; do
    mount=$(mktemp -d -p "$top") || exit
    glusterfs -f "$graph" -l /var/log/glusterfs/mortar-search.log --fuse-mountopts=ro "$mount" >&2 || continue
    if [ "$(attribute glusterfs.gfid "$mount/$1")" = "$id" ] && isUnmarked "$mount/$1"; then missing=$((missing - 1)); fi
    umount "$mount" || exit
    [ $missing = 0 ] && exit
  done
  false`;

/** Writes a volfile for each subvolume, from the paragraphs of a client's volfile. GlusterFS ignores its own option `--volume-name`. */
const splitGraph = `
  function write(name, file,    names, n) {
    split(children[name], names)
    for (n = 1; n in names; n++) write(names[n], file)
    print text[name] > file
  }
  BEGIN { RS = "" }
  { text[$2] = $0 }
  match($0, / subvolumes [^\\n]*/) { children[$2] = substr($0, RSTART, RLENGTH); sub(/subvolumes/, "", children[$2]) }
  $2 ~ /-dht$/ { split(children[$2], all); for (n in all) { write(all[n], n ".vol"); close(n ".vol") } }`;

/** Names of files stay in the script, because they can have any bytes. The volfiles contain a password. */
const script = `
  set -e; export isRemoved="$3" top=/run/mortar-search
  mkdir -p "$top"; mount -t tmpfs -o mode=700 tmpfs "$top"; cd "$top"; awk "$5" "$1"; cd "$2"
  find . -path ./.glusterfs -prune -o -type d -o -type f -perm 1000 -size 0 \\
    -o '(' -perm -1000 -o ! -type f ')' -exec sh -c "$4" sh {} ';' -o -printf /%P -quit`;

/** Prints the first file of the brick that is not an old copy, with its path in the volume, or nothing. */
export function findUnmoved(
  { volume, path, isRemoved }: StepOf<'check-emptied'>,
  limits: { timeoutMs: number; maxOutputBytes: number },
  { storeDirectory, runCommand }: Pick<StepEdges, 'storeDirectory' | 'runCommand'>,
): Promise<UnitResult> {
  const graph = `${storeDirectory}/vols/${volume}/trusted-${volume}.tcp-fuse.vol`;
  const args = [graph, path, String(isRemoved ?? false), isOldCopy, splitGraph];
  return runInUnit({ script, args, ...limits }, runCommand);
}
