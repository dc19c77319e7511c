// Gives new subvolumes the ACLs, quota limits and user attributes of the volume's root. GlusterFS copies them only for other directories.
// Without them, the new bricks refuse some users and ignore the quota.
import { describeError } from '../../../../shared/lib/errors.ts';
import { glusterdStore } from '../../../../shared/model/report/gluster.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { brickPaths, runVolumeScript } from '../../mount/volume-script.ts';

const timeoutMs = 30_000;
const plainNames = 'system.posix_acl_|security.NTACL$|user[.]';
const limitNames = 'trusted.glusterfs.quota.limit-(set|objects)';

/**
 * On a brick, the name of a limit ends with the number of times that quota was enabled, and old ones can remain. A change through a mount also
 * succeeds if it misses bricks, so the script waits for them.
 */
const script = `
suffix=$(sed -n '/=0$/d; s/^quota-version=/./p' "${glusterdStore}/vols/$volume/info")
enter --acl
await_bricks
attributes=$(cd "$brick" && getfattr -d -e hex -m "^(${plainNames}|${limitNames}$suffix$)" .) || exit
printf '%s\\n' "$attributes" | sed -E 's/^(trusted[^=]*)[.][0-9]+=/\\1=/' | setfattr --restore=- || exit
[ -z "$missed" ] || fail "the mount has not reached all bricks"`;

/** `volume` has only its old bricks. Returns why the attributes may be missing, or null. Does not throw, because the volume has changed. */
export async function copyRootAttributes(volume: VolumeInfo, runCommand: RunCommand): Promise<string | null> {
  try {
    if (!(await mayHaveAttributes(volume, runCommand))) return null;
    return (await runVolumeScript(volume, { script, timeoutMs }, runCommand)).problem;
  } catch (error) {
    return describeError(error);
  }
}

/** Most volumes have none, and need no mount. The paths of other servers only cause errors, which are ignored. */
async function mayHaveAttributes(volume: VolumeInfo, runCommand: RunCommand): Promise<boolean> {
  const { stdout, isTimedOut } = await runCommand({
    file: 'getfattr',
    args: ['-m', '-', '--', ...brickPaths(volume)],
    timeoutMs: 5_000,
    maxOutputBytes: 4 * 1024 ** 2,
  });
  return isTimedOut || new RegExp(`^(${plainNames}|${limitNames})`, 'm').test(stdout);
}
