// A server with its own kernel, under QEMU. Its processes carry the lab's environment, so they are cleared like all its helpers.
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, existsSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { present } from '../../../../shared/lib/assert.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { type LabRecord, labDirectory, serverDirectory, serverName } from '../host/lab-record.ts';
import { plugLink } from '../host/network.ts';
import { findProcesses, isAlive, killProcess, type ProcessIdentity } from '../host/process-identity.ts';
import { mustRun, mustRunSync, toolPath } from '../host/run-command.ts';
import { hasBooted, mustStillRun } from '../servers/boot-server.ts';
import type { Machine } from '../servers/machine.ts';
import { labVariable } from '../servers/running-servers.ts';
import { waitFor } from '../wait.ts';
import { prepareGuest } from './prepare-guest.ts';
import { guestName, qemuCommand } from './qemu-command.ts';

/** A boot takes less than a minute of CPU time, but a busy machine may give it a tenth of a core. */
const limitMs = 600_000;

const ssh = ['ssh', '-F', 'none', '-l', 'root', '-o', 'BatchMode=yes', '-o', 'LogLevel=error'];

/** The one connection over the serial port, which all commands share. It ends with QEMU. */
const connectCommand = [
  ...[...ssh, '-M', '-N', '-S', 'ssh.sock', '-o', 'ProxyCommand=socat - UNIX-CONNECT:commands.sock,retry=60'],
  ...['-o', 'StrictHostKeyChecking=no', '-o', 'UserKnownHostsFile=/dev/null'],
  ...['-o', 'PubkeyAuthentication=no', '-o', 'KexAlgorithms=curve25519-sha256', 'guest'],
];

export function openVirtualMachine(directory: string): Machine {
  return {
    commandTimeoutMs: limitMs,
    find: () => findQemu(directory),
    boot: bootGuest,
    enter: (_, command) => enterGuest(directory, command),
    async cutPower(qemu) {
      killProcess(qemu);
      await waitFor(`QEMU of ${directory} to end`, limitMs, () => !isAlive(qemu));
    },
    growDisk(n, sizeBytes) {
      const script = 'cd "$1"; echo "$2" | socat -t 8 - UNIX-CONNECT:monitor.sock';
      const answer = mustRunSync([
        'sh',
        '-euc',
        script,
        'sh',
        directory,
        `block_resize disk${n} ${sizeBytes}B`,
      ]);
      const error = /Error: .*/.exec(answer)?.[0];
      if (error !== undefined) throw new MortarError('command-failed', `cannot enlarge disk ${n}: ${error}`);
    },
  };
}

async function bootGuest(record: LabRecord, index: number): Promise<ProcessIdentity> {
  const directory = serverDirectory(record.name, index);
  if (findQemu(directory) !== null)
    throw new MortarError('conflict', `${serverName(index)} of lab ${record.name} is running already`);
  await prepareGuest(record, index);
  const socket = join(directory, 'ssh.sock');
  rmSync(socket, { force: true });
  const processes = [qemuCommand(record, index), connectCommand].map((command) =>
    startHelper(record.name, directory, command),
  );
  await plugLink(record.subnet, index, 'main');
  const enter = (command: readonly string[]): string[] => enterGuest(directory, command);
  await waitFor(`${serverName(index)} to boot`, limitMs, () => {
    for (const each of processes) mustStillRun(each, directory);
    return existsSync(socket) && hasBooted(enter, limitMs);
  });
  // The kernel reads only whole seconds from the emulated clock.
  await mustRun(enter(['date', `--set=@${Date.now() / 1000}`]));
  return present(findQemu(directory), `QEMU of ${directory}`);
}

function startHelper(
  lab: string,
  directory: string,
  [program = '', ...args]: readonly string[],
): ChildProcess {
  const console = openSync(join(directory, 'console.log'), 'a');
  const child = spawn(program, args, {
    cwd: directory,
    // A separate session, so that Ctrl-C only reaches the lab's owner.
    detached: true,
    stdio: ['ignore', console, console],
    env: { PATH: toolPath, [labVariable]: labDirectory(lab) },
  });
  closeSync(console);
  child.unref();
  return child;
}

function findQemu(directory: string): ProcessIdentity | null {
  return findProcesses('cmdline', (word) => word === guestName(directory))[0] ?? null;
}

/** If the shared connection is gone, the proxy keeps ssh from trying the network. */
function enterGuest(directory: string, command: readonly string[]): string[] {
  const words = command.map((word) => `'${word.replaceAll("'", "'\\''")}'`);
  return [...ssh, '-S', join(directory, 'ssh.sock'), '-o', 'ProxyCommand=false', 'guest', 'exec', ...words];
}
