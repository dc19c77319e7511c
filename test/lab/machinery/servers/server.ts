// One server of a lab, as used by tests and demos. Its only cached state is its init process. All other data is on disk and in /proc, so
// several processes can control the same server.
import { join } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { addressIn, glusterHost, glusterNetwork, type Network } from '../host/addresses.ts';
import { clearMachine } from '../host/clear-lab.ts';
import {
  type Distribution,
  isVirtualMachine,
  type LabRecord,
  serverDirectory,
  serverName,
} from '../host/lab-record.ts';
import { setLinks } from '../host/network.ts';
import { isAlive, type ProcessIdentity } from '../host/process-identity.ts';
import { type CommandResult, mustHaveSucceeded } from '../host/run-command.ts';
import { hasBricksOnRoot } from '../layout.ts';
import { openVirtualMachine } from '../virtual-machines/virtual-machine.ts';
import { waitFor } from '../wait.ts';
import { openContainer } from './container.ts';
import { diskPath } from './disks.ts';
import { provideImage } from './image.ts';
import { type Enter, type RunOptions, runInside } from './run-inside.ts';
import { findNspawns } from './running-servers.ts';

/**
 * Mortar may be running a step of its own. Like an operator, a script repeats a `gluster` command that did not get the lock. Most labs are
 * not about access, so a new volume is marked as `mortar volume allow --all` does it. `command gluster` creates one that gets the warning.
 */
const patientGluster = `gluster() (
  for attempt in $(seq 50); do
    code=0
    { said=$(command gluster "$@" 2>&1 >&3) || code=$?; } 3>&1
    case $code:$said in
      0:* | *'Commit failed'*) break ;;
      *'Another transaction '* | *'Locking failed on '*) sleep 0.2 ;;
      *) break ;;
    esac
  done
  [ -z "$said" ] || printf '%s\\n' "$said" >&2
  [ "\${1-}" != --mode=script ] || shift
  [ "$code \${1-} \${2-}" != '0 volume create' ] || gluster volume set "$3" user.mortar-hosts '*' >/dev/null
  exit $code
)`;

export type Server = ReturnType<typeof openServer>;

/** Returns server `index` (from 1) of the lab with this record. Does no I/O. */
export function openServer(record: LabRecord, index: number) {
  const directory = serverDirectory(record.name, index);
  const name = serverName(index);
  const machine = isVirtualMachine(record, index) ? openVirtualMachine(directory) : openContainer(directory);
  let { image } = record;
  let init: ProcessIdentity | null = null;

  const mustInit = (): ProcessIdentity => {
    if (init === null || !isAlive(init)) init = machine.find();
    if (init === null) throw new MortarError('conflict', `${name} of lab ${record.name} is not running`);
    return init;
  };
  const enter: Enter = (command) => machine.enter(mustInit(), command);
  // Async, so that calls to a stopped server reject and do not throw.
  const run = async (command: readonly string[], options?: RunOptions): Promise<CommandResult> =>
    runInside(enter, command, { timeoutMs: machine.commandTimeoutMs, ...options });
  const sh = async (script: string, options?: RunOptions): Promise<string> => {
    // The function comes last, so that errors show the start of the script, and its own line numbers.
    const command = ['sh', '-euc', `eval "$1"; shift; ${script}`, 'sh', patientGluster];
    return mustHaveSucceeded([`${name}:`, script], await run(command, options));
  };

  return {
    name,
    index,
    layout: record.layout,
    address: addressIn('main', record, index),
    /** Its address in the network that GlusterFS uses. */
    storageAddress: addressIn(glusterNetwork(record.layout), record, index),
    /** The name or address by which peers and bricks refer to it. */
    host: glusterHost(record, index),
    hasBricksOnRoot: hasBricksOnRoot(record.layout, index),

    enter,
    /** Runs a command as root and returns its exit code and output, whatever the code. */
    run,
    /** Runs a shell script (`sh -eu`) and returns its stdout. Throws `command-failed` with its output unless the exit code is 0. */
    sh,
    async writeFile(path: string, text: string | Buffer, mode = 0o644): Promise<void> {
      const script = `mkdir -p "$(dirname "$1")"; cat >"$1"; chmod ${mode.toString(8)} "$1"`;
      const command = ['sh', '-euc', script, 'sh', path];
      mustHaveSucceeded([`${name}: write`, path], await run(command, { input: text }));
    },
    async readFile(path: string): Promise<string> {
      return mustHaveSucceeded([`${name}: read`, path], await run(['cat', '--', path]));
    },

    /** Returns its init process with the PID on this machine, or its QEMU; throws `conflict` if the server is off. */
    init: mustInit,
    isRunning: (): boolean => machine.find() !== null,
    /** The log of the server's console on this machine. */
    consoleLog: join(directory, 'console.log'),

    /** Boots the server after a power cut and waits until it is up. */
    async boot(): Promise<void> {
      init = await machine.boot({ ...record, image }, index);
    },
    /** Shuts the server down in order, and boots it again after `whileOff`. */
    async reboot(whileOff?: () => Promise<unknown>): Promise<void> {
      const main = mustInit();
      // The shutdown may end this command before it answers.
      await run(['systemctl', 'start', '--no-block', '--job-mode=replace-irreversibly', 'poweroff.target']);
      const isOff = (): boolean => !isAlive(main) && findNspawns(directory).length === 0;
      await waitFor(`${name} to shut down`, machine.commandTimeoutMs, isOff);
      clearMachine(record.subnet, index);
      await whileOff?.();
      await this.boot();
    },
    /** Restarts a container on the image of `distribution`, with its own files and disks. Later boots by this object keep it. */
    async upgrade(distribution: Distribution): Promise<void> {
      image = await provideImage(distribution, () => undefined);
      // The IDs of groups differ between the images, so the server needs its own copy of them.
      await this.sh(
        'touch /etc/passwd /etc/group; systemctl enable glusterd; systemctl stop glusterd; sync -f /bricks/*',
      );
      await this.reboot();
    },
    /** Kills the server at once. Its disks lose unsynced data; the root of a container does not (see power-cut.ts). */
    async powerCut(): Promise<void> {
      await machine.cutPower(mustInit());
      clearMachine(record.subnet, index);
    },
    /** Disconnects the server's network cables, or `only` one. They are connected again at boot. */
    cutNetwork: (only?: Network): void => setLinks(record.subnet, index, 'down', only),
    healNetwork: (): void => setLinks(record.subnet, index, 'up'),

    /** Creates an XFS on disk `n` (from 1) with Gluster's settings, and mounts it at `mountPoint`, now and at each boot. */
    async formatDisk(n: number, mountPoint: string): Promise<void> {
      const script = `
        uuid=$(cat /proc/sys/kernel/random/uuid)
        mkfs.xfs -q -i size=512 -m "uuid=$uuid" "$1"
        tries=500
        until [ -e "/dev/disk/by-uuid/$uuid" ] || [ $((tries -= 1)) = 0 ]; do sleep 0.01; done
        unit=$(systemd-escape --path --suffix=mount "$2")
        # A reload is slow, and systemd finds a new unit without it.
        [ -e "/etc/systemd/system/$unit" ] && reload= || reload=--no-reload
        # With udev, a disk appears some time after the start of the boot.
        [ -S /run/udev/control ] && device=$(systemd-escape --path --suffix=device "$1") || device=
        printf '[Unit]\\nWants=%s\\nAfter=%s\\nBefore=glusterd.service\\n[Mount]\\nWhat=UUID=%s\\nWhere=%s\\nType=xfs\\n[Install]\\nWantedBy=local-fs.target\\n' \\
          "$device" "$device" "$uuid" "$2" >"/etc/systemd/system/$unit"
        systemctl enable --quiet $reload --now "$unit"`;
      const command = ['sh', '-euc', script, 'sh', diskPath(n), mountPoint];
      mustHaveSucceeded([`${name}: format`, diskPath(n)], await run(command));
    },
    /** Enlarges disk `n` (from 1) while it is in use; its filesystem keeps its size. */
    growDisk: machine.growDisk,
    /**
     * Fills the filesystem until about `leaveBytes` are free, by allocating one file without writing data. Does nothing if less is free.
     */
    async fillFilesystem(mountPoint: string, leaveBytes: number): Promise<void> {
      const script = `
        free=$(df --output=avail --block-size=1 "$1" | tail -n 1)
        [ "$free" -le "$2" ] || fallocate --length $((free - $2)) "$1/.lab-fill"`;
      const command = ['sh', '-euc', script, 'sh', mountPoint, `${leaveBytes}`];
      mustHaveSucceeded([`${name}: fill`, mountPoint], await run(command));
    },
    /** Frees the space allocated by fillFilesystem. */
    async freeFilesystem(mountPoint: string): Promise<void> {
      mustHaveSucceeded(
        [`${name}: free`, mountPoint],
        await run(['rm', '-f', join(mountPoint, '.lab-fill')]),
      );
    },
  };
}
