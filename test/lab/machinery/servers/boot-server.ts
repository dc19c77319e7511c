// Boots one server: a complete Debian system under systemd-nspawn with its own root (an overlay on the base image), disks, network and
// PIDs. The overlay is mounted in the mount namespace of nspawn, so the mount disappears with the server, however it ends.
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { createCgroups, isRunBySystemd } from '../host/cgroups.ts';
import { type LabRecord, serverDirectory, serverName } from '../host/lab-record.ts';
import { bridgeName, linkName, machineName, plugLink } from '../host/network.ts';
import type { ProcessIdentity } from '../host/process-identity.ts';
import { toolPath } from '../host/run-command.ts';
import { hasBricksOnRoot } from '../layout.ts';
import { waitFor } from '../wait.ts';
import { attachDisks, attachRootDisk, diskPath } from './disks.ts';
import { interfaces } from './prepare-network.ts';
import { prepareRoot } from './prepare-root.ts';
import { type Enter, enterNamespaces, runInside } from './run-inside.ts';
import { findInit, findNspawns } from './running-servers.ts';

/** A server boots in about a second, and takes longer on a machine with far more servers than cores. */
const bootTimeoutMs = 90_000;

/** A small root is an ext4 with a copy of the system. Only /usr, which is most of it, stays on the overlay. */
const mountSmallRoot = `
set -e
system=$LAB_ROOT-system
[ -d "$system" ] || { mkfs.ext4 -q -T default "$LAB_ROOT_DISK"; mkdir "$system"; }
mount --move "$LAB_ROOT" "$system"
mount "$LAB_ROOT_DISK" "$LAB_ROOT"
[ -d "$LAB_ROOT/usr" ] || find "$system" -mindepth 1 -maxdepth 1 ! -name usr -exec cp -a -t "$LAB_ROOT" {} +
mkdir -p "$LAB_ROOT/usr"
mount --bind "$system/usr" "$LAB_ROOT/usr"`;

/** The $LAB_… variables are set below. nspawn replaces the shell, so it has the PID of the spawned process. */
const startScript = `
for group in $LAB_CGROUPS; do echo 0 >"$group/cgroup.procs" || exit; done
mount -t overlay mortar-lab -o "$LAB_OVERLAY" "$LAB_ROOT" || exit
if [ -n "$LAB_ROOT_DISK" ]; then ${mountSmallRoot}; fi
exec systemd-nspawn "$@"`;

/** Boots server `index` of the lab. Resolves with its init process when its systemd has finished booting. */
export async function bootServer(record: LabRecord, index: number): Promise<ProcessIdentity> {
  const directory = serverDirectory(record.name, index);
  if (findNspawns(directory).length > 0) {
    throw new MortarError('conflict', `${serverName(index)} of lab ${record.name} is running already`);
  }
  prepareRoot(record, index);
  const nspawn = startNspawn(record, index, directory);
  const init = await waitFor(`${serverName(index)} to start`, bootTimeoutMs, () => {
    mustStillRun(nspawn, directory);
    return findInit(directory);
  });
  if (record.layout.networks === 'two') await plugLink(record.subnet, index, 'storage');
  await waitFor(`${serverName(index)} to boot`, bootTimeoutMs, () => {
    mustStillRun(nspawn, directory);
    return hasBooted((command) => enterNamespaces(init, command), 2 * bootTimeoutMs);
  });
  return init;
}

/** Waits for the end of the boot; false if systemd does not answer yet. */
export async function hasBooted(enter: Enter, timeoutMs: number): Promise<boolean> {
  const { stdout } = await runInside(enter, ['systemctl', 'is-system-running', '--wait'], { timeoutMs });
  return /^(running|degraded)$/m.test(stdout);
}

function startNspawn(record: LabRecord, index: number, directory: string): ChildProcess {
  const machine = machineName(record.subnet, index);
  const root = join(directory, 'root');
  const devices = attachDisks(directory, record.disks, record.diskSizeBytes);
  const rootDisk = hasBricksOnRoot(record.layout, index)
    ? attachRootDisk(directory, record.rootSizeBytes)
    : null;
  const storageLink = `${linkName(record.subnet, index, 'storage')}:${interfaces.storage.device}`;
  const args = [
    '--quiet',
    `--directory=${root}`,
    '--boot',
    `--machine=${machine}`,
    `--hostname=${serverName(index)}`,
    `--network-bridge=${bridgeName(record.subnet)}`,
    ...(record.layout.networks === 'two' ? [`--network-veth-extra=${storageLink}`] : []),
    '--register=no',
    // Without systemd on the machine no scope can be created; the cgroup created below replaces it.
    ...(isRunBySystemd() ? ['--property=DevicePolicy=auto'] : ['--keep-unit']),
    '--capability=all',
    ...['--resolv-conf=off', '--timezone=off', '--link-journal=no', '--console=read-only'],
    '--bind=/dev/fuse',
    ...(rootDisk === null ? [] : [`--bind=${rootDisk}:/dev/vda`]),
    ...devices.map((device, disk) => `--bind=${device}:${diskPath(disk + 1)}`),
    ...record.binds.map(({ host, server, readOnly }) => `--bind${readOnly ? '-ro' : ''}=${host}:${server}`),
  ];
  const console = openSync(join(directory, 'console.log'), 'a');
  const child = spawn(
    'unshare',
    ['--mount', '--propagation', 'slave', 'sh', '-c', startScript, 'sh', ...args],
    {
      // A separate session, so that Ctrl-C only reaches the lab's owner.
      detached: true,
      stdio: ['ignore', console, console],
      env: {
        PATH: toolPath,
        LAB_CGROUPS: isRunBySystemd() ? '' : createCgroups(machine).join(' '),
        LAB_OVERLAY: `lowerdir=${record.image},upperdir=${join(directory, 'upper')},workdir=${join(directory, 'work')}`,
        LAB_ROOT: root,
        LAB_ROOT_DISK: rootDisk ?? '',
        // nspawn's lock files would remain in the machine's /run if it is killed.
        SYSTEMD_NSPAWN_LOCK: '0',
      },
    },
  );
  closeSync(console);
  child.unref();
  return child;
}

export function mustStillRun(child: ChildProcess, directory: string): void {
  if (child.exitCode === null && child.signalCode === null) return;
  const said = readFileSync(join(directory, 'console.log'), 'utf8').trim().split('\n').slice(-8).join('\n');
  throw new MortarError('command-failed', `the server of ${directory} ended: ${said}`);
}
