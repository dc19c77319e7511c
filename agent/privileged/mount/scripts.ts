// The shell of a mount. systemd would expand a variable in braces, so these texts have none.
import { absentBrick } from './volume-graph.ts';

export const mountLog = '/var/log/glusterfs/mortar-mount.log';

/**
 * For awk: prints the paragraph `part` of a volfile and all below it. GlusterFS ignores its own option `--volume-name`. It leaves out the
 * mark of a leaving subvolume, and the caches of `parallel-readdir`, which would give each subvolume another name.
 */
export const volfileWriter = `
  function write(name,    names, n) {
    split(children[name], names)
    for (n = 1; n in names; n++) {
      if (text[names[n]] ~ "type performance/readdir-ahead" && sub(" " names[n], " " children[names[n]], text[name]))
        names[n] = children[names[n]]
      write(names[n])
    }
    print text[name]
  }
  BEGIN { RS = "" }
  { sub("\\n    option decommissioned-bricks [^\\n]*", "") }
  { text[$2] = $0; children[$2] = match($0, "\\n    subvolumes [^\\n]*") ? substr($0, RSTART + 16, RLENGTH - 16) : "" }
  END { write(part) }`;

/**
 * Mounts on `$top/mount`. The arguments after the fourth are those of glusterfs, which also succeeds if the bricks refuse the client. The
 * volfile of a part contains a password, so it is only in memory.
 */
export const mountScript = `
  set -e; export LC_ALL=C; top=$1 volfile=$2 part=$3 writer=$4; shift 4
  mkdir -p "$top"; mount -t tmpfs -o mode=700,size=8m tmpfs "$top"; mkdir "$top/mount"
  [ -z "$part" ] || awk -v part="$part" "$writer" "$volfile" >"$top/part.vol"
  glusterfs -l ${mountLog} "$@" "$top/mount" </dev/null >&2
  mountpoint -q "$top/mount"`;

/**
 * Waits for the bricks, reports those that it has missed, and lasts as long as the process `$caller`. The name of a translator does not
 * show its type. systemd drops a message of more than 4 KiB.
 */
export const holdScript = `
  for attempt in $(seq $attempts); do
    types=$(grep -lsx protocol/client "$top"/mount/.meta/graphs/active/*/type)
    missed=$(for type in $types; do
      client=$(dirname "$type")
      grep -qsx 'connected = 1' "$client/private" ||
        grep -qs -e '^snapd-' -e '^${absentBrick}$' "$client/options/remote-subvolume" ||
        echo "$(cat "$client/options/remote-host"):$(cat "$client/options/remote-subvolume")"
    done)
    [ -n "$missed" ] || break
    sleep 0.2
  done
  systemd-notify --ready --status="$(printf %s "$missed" | tr '\\n' ' ' | head -c 3500)"
  exec tail --pid=$caller -f /dev/null`;
