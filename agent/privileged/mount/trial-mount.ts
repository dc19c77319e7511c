// Mounts a volume before its bricks are changed, if its options can keep new clients out. After such a change all clients connect again. And
// if glusterd cannot mount the volume during a replacement, it has already stopped the old brick and forgets both.
import { isOptionOn } from '../../../shared/model/volume/volume.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { specOf } from '../gluster/brick-sets.ts';
import type { VolumeInfo } from '../gluster/parse-volume-info.ts';
import { runInUnit } from '../host/run-in-unit.ts';

const logFile = '/var/log/glusterfs/mortar-trial.log';
/** A mount waits for the bricks of a dead server for a while. */
const timeoutMs = 60_000;

/**
 * Arguments: the volume, and the bricks that must accept the mount. `mount` also succeeds if bricks refuse the client, so the client is
 * asked for its connections. The quorum must stay on: even a read-only mount writes the layout of the root directory.
 */
const script = `
top=/run/mortar-trial options='ro,log-file=${logFile}'
fail() { echo "$1" >&2; exit 1; }
mkdir -p $top && mount -t glusterfs -o "$options" "localhost:/$1" $top && mountpoint -q $top || fail "nothing was mounted"
shift
for attempt in 1 2 3 4 5; do
  connected=$(for type in $(grep -lsx protocol/client $top/.meta/graphs/active/*/type); do
    client=$(dirname $type)
    grep -qx 'connected = 1' $client/private && cat $client/options/remote-host $client/options/remote-subvolume | paste -sd :
  done)
  missing=$(printf '%s\\n' "$@" | grep -vixF "$connected") || exit 0
  sleep 1
done
fail "no connection to $missing"`;

export function needsTrialMount(volume: VolumeInfo): boolean {
  const hasTls = ['client.ssl', 'server.ssl'].some((option) => isOptionOn(volume, option, false));
  return volume.status === 'started' && (hasTls || 'auth.reject' in volume.options);
}

/** Why the bricks of the volume must stay as they are, in one sentence; null if a mount on this server reaches `bricks`. */
export async function whyNotMountable(
  { server, volume }: { server: string; volume: string },
  bricks: VolumeInfo['bricks'],
  runCommand: RunCommand,
): Promise<string | null> {
  const args = [volume, ...bricks.map(specOf)];
  const { ok, said, durationMs } = await runInUnit(
    { script, args, timeoutMs, maxOutputBytes: 256 * 1024 },
    runCommand,
  );
  if (ok) return null;
  const why = durationMs >= timeoutMs ? `no response within ${timeoutMs / 1_000} s` : said;
  return `a trial mount of ${volume} on ${server} has failed, so a change of its bricks could take it offline. Check the TLS files of its servers, auth.ssl-allow, auth.reject and ${logFile}. The error: ${why}`;
}
