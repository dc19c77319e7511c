// Mounts a volume before its bricks are changed, if its options can keep new clients out. After such a change all clients connect again. And
// if glusterd cannot mount the volume during a replacement, it has already stopped the old brick and forgets both.
import { describeError } from '../../../shared/lib/errors.ts';
import { isOptionOn } from '../../../shared/model/volume/volume.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { specOf } from '../gluster/brick-sets.ts';
import type { VolumeInfo } from '../gluster/parse-volume-info.ts';
import { type MountSpec, withMount } from './mount.ts';
import { mountLog } from './scripts.ts';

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
  // The quorum must stay on: even a read-only mount writes the layout of the root directory.
  const spec: MountSpec = { source: { volume }, options: ['--read-only'], bricks: 'awaited' };
  const why = await withMount(spec, runCommand, async ({ missed }) => {
    const unreached = new Set(missed.map((brick) => brick.toLowerCase()));
    const missing = bricks.map(specOf).filter((brick) => unreached.has(brick.toLowerCase()));
    return missing.length === 0 ? null : `no connection to ${missing.slice(0, 5).join(', ')}`;
  }).catch(describeError);
  if (why === null) return null;
  return `a trial mount of ${volume} on ${server} has failed, so a change of its bricks could take it offline. Check the TLS files of its servers, auth.ssl-allow, auth.reject and ${mountLog}. The error: ${why}`;
}
