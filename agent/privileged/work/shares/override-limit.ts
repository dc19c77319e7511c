// Keeps the removed limit of a share from coming back. An expansion stores each limit on the new bricks a second time, under a name that no
// client can remove. A heal turns that copy into a limit again, unless the directory has another one. So it gets -1, which limits nothing.
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { runVolumeScript } from '../../mount/volume-script.ts';

const timeoutMs = 30_000;

/** A client may have deleted the directory, or replaced it by a link. The brick alone may lack it until its heal. */
const script = `
enter
[ -d "$brick$input" ] || [ -d ".$input" ] || exit 0
cd -P ".$input" || exit
[ "$(pwd -P)" = "$top$input" ] || exit 0
setfattr -n trusted.glusterfs.quota.limit-set -v 0xffffffffffffffffffffffffffffffff .`;

/** Returns why the limit of the directory `path` can still come back, or null. Throws as `runCommand` does. */
export async function overrideLimit(
  volume: VolumeInfo,
  path: string,
  runCommand: RunCommand,
): Promise<string | null> {
  return (await runVolumeScript(volume, { script, timeoutMs, input: path }, runCommand)).problem;
}
