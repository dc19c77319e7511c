// Creates the overlay layer with the files of one server on top of the base image. It is written once, before the first boot; from then on
// it is the server's system disk.
import { randomBytes } from 'node:crypto';
import { existsSync, globSync, mkdirSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { present } from '../../../../shared/lib/assert.ts';
import { isVirtualMachine, type LabRecord, serverDirectory, serverName } from '../host/lab-record.ts';
import { savesCpu } from '../shortcuts.ts';
import { prepareNetwork } from './prepare-network.ts';

/** Creates the directories from which the root of server `index` is mounted: root, upper, work. */
export function prepareRoot(record: LabRecord, index: number): void {
  const directory = serverDirectory(record.name, index);
  mkdirSync(join(directory, 'root'), { recursive: true });
  // An overlay's work directory must not be reused after a kill; it contains no data.
  rmSync(join(directory, 'work'), { recursive: true, force: true });
  mkdirSync(join(directory, 'work'));
  if (existsSync(join(directory, 'upper'))) return;
  const etc = join(directory, 'upper/etc');
  mkdirSync(etc, { recursive: true });
  writeFileSync(join(etc, 'hostname'), `${serverName(index)}\n`);
  writeFileSync(join(etc, 'machine-id'), `${randomBytes(16).toString('hex')}\n`);
  prepareNetwork(record, index, etc);
  maskGenerators(etc);
  maskLogins(etc);
  if (savesCpu()) addVolfileFilter(record.image, join(directory, 'upper'), serverName(index));
  if (record.disks > 0 && !isVirtualMachine(record, index)) watchDisks(etc);
}

/** All generators of systemd except that for fstab. They find nothing to do in a container, but take most of the time of each reload. */
const idleGenerators = [
  ...['cryptsetup', 'debug', 'getty', 'gpt-auto', 'hibernate-resume', 'integritysetup', 'rc-local'],
  ...['run', 'ssh', 'system-update', 'sysv', 'tpm2', 'veritysetup'],
];

function maskGenerators(etc: string): void {
  const directory = join(etc, 'systemd/system-generators');
  mkdirSync(directory, { recursive: true });
  for (const name of idleGenerators) symlinkSync('/dev/null', join(directory, `systemd-${name}-generator`));
}

/** No program of a lab needs a login session. */
function maskLogins(etc: string): void {
  mkdirSync(join(etc, 'systemd/system'), { recursive: true });
  symlinkSync('/dev/null', join(etc, 'systemd/system/systemd-logind.service'));
}

/**
 * By default a brick serves heals and rebalances with one thread, and its other threads spin while such requests wait. On a machine that
 * several labs share, that takes about a tenth of the CPU time. This filter allows 16 threads without changing the options of a volume.
 */
const volfileFilter = (server: string): string => `#!/bin/sh
case $1 in *.${server}.*) ;; *) exit ;; esac
exec sed -i '/type performance.io-threads$/a option least-prio-threads 16' "$1"
`;

/** glusterd runs the programs in its directory `filter` on each volfile that it writes. Only those of its own bricks need the change. */
function addVolfileFilter(image: string, upper: string, server: string): void {
  const [version] = globSync('usr/lib/*-linux-*/glusterfs/[0-9]*', { cwd: image });
  const directory = join(upper, present(version, `GlusterFS in ${image}`), 'filter');
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, 'lab'), volfileFilter(server), { mode: 0o755 });
  // With a newer /usr than in the image, systemd would rebuild its caches at the first boot.
  utimesSync(join(upper, 'usr'), 0, 0);
}

/**
 * Updates the names of the disks (as lab-disks.service in image-recipe.ts does at boot) after each write to a disk and each change of its
 * partitions. The kernel counts writes, so a change between two looks is found by the second one. A path unit would miss events while its
 * service runs. A mounted filesystem does not change its name, so it is checked when it is unmounted, and looks are rare while all
 * disks are mounted. Written in Bash, which can read and wait without starting a program.
 */
const watchScript = `set -u
shopt -s nullglob
exec {nothing}<> <(:)
declare -A kernel number seen
for disk in /dev/vd?; do
  number[$disk]=$(stat --format %Hr:%Lr "$disk")
  kernel[$disk]=$(readlink --canonicalize "/sys/dev/block/\${number[$disk]}")
done
has_mounted_partition() {
  local file partition
  for file in "\${kernel[$1]}"/loop*/dev; do
    read -r partition <"$file" || continue
    [[ $mounts != *" $partition "* ]] || return 0
  done
  return 1
}
while :; do
  changed= pause=2
  mounts=$(</proc/self/mountinfo)
  for disk in "\${!kernel[@]}"; do
    [[ $mounts != *" \${number[$disk]} "* ]] || continue
    pause=0.3
    read -ra counts <"\${kernel[$disk]}/stat" || continue
    partitions=("\${kernel[$disk]}"/loop*/partition)
    state="\${counts[4]} \${partitions[*]}"
    [ "$state" != "\${seen[$disk]-}" ] || continue
    has_mounted_partition "$disk" || { seen[$disk]=$state; changed=yes; }
  done
  [ -z "$changed" ] || /bin/sh /etc/lab-disks || seen=()
  read -rt "$pause" -u "$nothing"
done
`;

const watchUnit = `[Unit]
DefaultDependencies=no
After=lab-disks.service
Conflicts=shutdown.target
Before=shutdown.target

[Service]
ExecStart=/bin/bash /etc/lab-watch-disks
`;

function watchDisks(etc: string): void {
  const units = join(etc, 'systemd/system');
  mkdirSync(join(units, 'sysinit.target.wants'), { recursive: true });
  writeFileSync(join(etc, 'lab-watch-disks'), watchScript);
  writeFileSync(join(units, 'lab-watch-disks.service'), watchUnit);
  symlinkSync('../lab-watch-disks.service', join(units, 'sysinit.target.wants/lab-watch-disks.service'));
}
