// Changes the copies on the bricks of one server, behind the back of GlusterFS.
import { filePrelude } from './file-volumes.ts';

/** `on PATH` prints the copies on this server, `spoil PATH TEXT` overwrites bytes, and `lose PATH` deletes as a crash would. */
export const plantingPrelude = (name: string): string => `${filePrelude}
on() { find /bricks/b1/${name}-?/$1 -maxdepth 0 ! -perm 1000 2>/dev/null || true; }
spoil() { printf $2 | dd of="$(on $1)" bs=1 seek=100 conv=notrunc status=none; }
lose() {
  for copy in $(on $1 | xargs -rI{} find {} -depth); do
    gfid=$(getfattr -h -e hex -n trusted.gfid $copy 2>/dev/null | sed -En 's/.*=0x(..)(..)(.{4})(.{4})(.{4})(.{4})(.{12})/\\1\\/\\2\\/\\1\\2\\3-\\4-\\5-\\6-\\7/p')
    rm -d $copy $(echo $copy | cut -d/ -f1-4)/.glusterfs/$gfid
  done
}`;
