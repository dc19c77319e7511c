// Mounts a volume before its bricks are changed, if its options can keep new clients out. After such a change all clients connect again. And
// if glusterd cannot mount the volume during a replacement, it has already stopped the old brick and forgets both.
import { isOptionOn } from '../../../shared/model/volume.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { VolumeInfo } from '../gluster/parse-volume-info.ts';
import { runInUnit } from '../run-in-unit.ts';

const logFile = '/var/log/glusterfs/mortar-trial.log';
/** A mount waits for the bricks of a dead server for a while. */
const timeoutMs = 60_000;

/** A replacement may be needed because the quorum is lost. `mount` also succeeds if the bricks refuse the client. */
const script = `
top=/run/mortar-trial options='ro,log-file=${logFile},xlator-option=*-replicate-*.quorum-type=none'
mkdir -p $top && mount -t glusterfs -o "$options" "localhost:/$1" $top && mountpoint -q $top`;

export function needsTrialMount(volume: VolumeInfo): boolean {
  const hasTls = ['client.ssl', 'server.ssl'].some((option) => isOptionOn(volume, option, false));
  return volume.status === 'started' && (hasTls || 'auth.reject' in volume.options);
}

/** Why the bricks of the volume must stay as they are, in one sentence; null if this server can mount it. */
export async function whyNotMountable({ name }: VolumeInfo, runCommand: RunCommand): Promise<string | null> {
  const { ok, said, durationMs } = await runInUnit(
    { script, args: [name], timeoutMs, maxOutputBytes: 64 * 1024 },
    runCommand,
  );
  if (ok) return null;
  const why =
    durationMs >= timeoutMs
      ? `no response within ${timeoutMs / 1_000} s`
      : said || 'the mount has ended at once';
  return `this server cannot mount ${name}, so a change of its bricks could take it offline. Check its TLS files, auth.ssl-allow, auth.reject and ${logFile}. The error: ${why}`;
}
