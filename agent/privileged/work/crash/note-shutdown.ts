// Tells an orderly shutdown from a crash. A unit without a process stays active until the end of the boot. It stops after the network and
// glusterd, syncs the bricks, and then stores the ID of the boot. So it does not matter whether the agent is still running by then.
import { join } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { readTextOrNull } from '../../../../shared/runtime/files.ts';
import { onOneLine } from '../../../../shared/runtime/run-command.ts';
import type { HostEdges } from '../../host/host-edges.ts';

export type ShutdownEdges = Pick<
  HostEdges,
  'filesystem' | 'runCommand' | 'systemctl' | 'stateDirectory' | 'storeDirectory'
>;

type NoteEdges = Pick<HostEdges, 'filesystem' | 'stateDirectory'>;

export const shutdownUnit = 'mortar-shutdown.service';

/** The store also has the paths of other servers, so a missing path is the only error that leaves the shutdown orderly. */
export const shutdownScript = `[ "$(systemctl is-system-running)" = stopping ] || exit 0
sed -n 's/^path=//p' "$store"/vols/*/bricks/* | sort -u | LC_ALL=C xargs -r -d '\\n' sync -f 2>&1 |
  grep -v -e ': No such file or directory$' -e ': Not a directory$' && exit 1
cat /proc/sys/kernel/random/boot_id >"$note" && sync -f "$note"`;

/** The ID of the boot that has last ended in order, if it is still noted. */
export async function readOrderlyBoot(edges: NoteEdges): Promise<string | undefined> {
  return (await readTextOrNull(edges.filesystem, notePath(edges), 1024))?.trim();
}

/** Starts the unit, unless it is active. Call it only when the end of the last boot is stored. */
export async function awaitShutdown(edges: ShutdownEdges): Promise<void> {
  const { filesystem, runCommand, systemctl, stateDirectory, storeDirectory } = edges;
  if ((await systemctl.show(shutdownUnit))?.active === 'active') return;
  // A soft reboot keeps the ID of the boot.
  await filesystem.rm(notePath(edges), { force: true });
  const settings = [
    'Description=Mortar: records an orderly shutdown',
    'Type=oneshot',
    'RemainAfterExit=yes',
    'DefaultDependencies=no',
    'Conflicts=shutdown.target',
    'Before=shutdown.target network-pre.target glusterd.service',
    'After=local-fs.target',
    `RequiresMountsFor=${stateDirectory} ${storeDirectory}`,
    'TimeoutStopSec=300',
    // Without a variable: systemd 257 escapes a dollar sign in the command, which takes effect at its next reload.
    'ExecStop=/bin/sh -c "printenv script | /bin/sh"',
  ];
  const values = [`script=${shutdownScript}`, `store=${storeDirectory}`, `note=${notePath(edges)}`];
  const { code, stderr } = await runCommand({
    file: '/usr/bin/systemd-run',
    args: [
      ...['--quiet', '--collect', `--unit=${shutdownUnit}`],
      ...settings.map((setting) => `--property=${setting}`),
      ...values.map((value) => `--setenv=${value}`),
      '/bin/true',
    ],
    timeoutMs: 15_000,
    maxOutputBytes: 64 * 1024,
  });
  if (code !== 0)
    throw new MortarError('command-failed', onOneLine(stderr, 500) || 'systemd does not respond');
}

function notePath({ stateDirectory }: NoteEdges): string {
  return join(stateDirectory, 'orderly-shutdown');
}
