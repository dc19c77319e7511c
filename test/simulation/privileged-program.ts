// Runs the real privileged process of one server in the simulated world, with the world's files and commands. Each change is an action at
// which the process may be killed, and is recorded with its order.
import { AsyncLocalStorage } from 'node:async_hooks';
import type { RunTask } from '../../agent/privileged/brick/run-task.ts';
import type { Devices } from '../../agent/privileged/disks/devices.ts';
import { type DeclaredDisk, systemDisks } from '../../agent/privileged/disks/disk-edges.ts';
import type { Answers } from '../../agent/privileged/orders/socket/answer-request.ts';
import { createPrivileged } from '../../agent/privileged/privileged.ts';
import type { Order } from '../../shared/model/plan/order.ts';
import type { ListeningPort } from '../../shared/model/report/network.ts';
import type { AgentConfig } from '../../shared/protocol/agent-config.ts';
import type { Filesystem, OpenFile } from '../../shared/runtime/filesystem.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import type { RunCommand } from '../../shared/runtime/run-command.ts';
import type { History } from './history.ts';
import type { PrivilegedSocket } from './privileged-socket.ts';
import type { SimulatedProcess } from './process.ts';
import { watchLoad } from './watch-load.ts';

export interface PrivilegedEdges {
  config: AgentConfig;
  log: Log;
  history: History;
  filesystem: Filesystem;
  runCommand: RunCommand;
  runTask: RunTask;
  lookAtPorts: () => Promise<ListeningPort[]>;
  socket: PrivilegedSocket;
  /** The disks that it may format, and its access to them. */
  whole: { declared: DeclaredDisk[]; devices: Devices; newUuid: () => string };
}

/** The order that is in progress. */
const underWay = new AsyncLocalStorage<Order>();

/** Runs a privileged process in `process`. */
export function runPrivileged(process: SimulatedProcess, edges: PrivilegedEdges): Promise<void> {
  const { config, log, history, socket } = edges;
  const server = config.name;
  const privileged = createPrivileged({
    config: {
      server,
      publicKeyPath: config.coordinatorPublicKey,
      socket: config.socket,
      stateDirectory: `${config.stateDirectory}/privileged`,
      slots: edges.whole.declared.map(({ mountPoint, ...disk }) => ({ path: mountPoint, mountPoint, disk })),
      brickWalk: config.brickWalk,
      logLevel: config.logLevel,
    },
    log,
    clock: process.clock,
    runTask: (task, input, limits) => process.slowDeed('', () => edges.runTask(task, input, limits)),
    filesystem: gateFilesystem(
      edges.filesystem,
      process,
      (path) => {
        const order = underWay.getStore() ?? null;
        // Writes to its own files are not recorded, because only crashes between them matter.
        if (order !== null && !path.startsWith(config.stateDirectory)) {
          history.tell({ kind: 'directory', server, path, order });
        }
      },
      (text) => {
        const order = underWay.getStore();
        if (order !== undefined && text.startsWith('{"kind":"begin"'))
          history.tell({ kind: 'begun', server, order });
      },
    ),
    runCommand: gateCommands(edges.runCommand, process, server, history),
    entrance: {
      clear: async () => {},
      async serve(answers: Answers) {
        socket.serve(process, {
          ...answers,
          obey: (signed) => underWay.run(JSON.parse(signed.payload), () => answers.obey(signed)),
        });
        return async () => {};
      },
    },
    lookAtPorts: () => process.slowDeed('', edges.lookAtPorts),
    glusterCommand: 'gluster',
    storeDirectory: '/var/lib/glusterd',
    runDirectory: '/run/gluster',
    procDirectory: '/proc',
    hostsPath: '/etc/hosts',
    glusterdVolfile: '/etc/glusterfs/glusterd.vol',
    probeMount: async () => ({ kind: 'answers' }),
    // Simulated bricks lose no writes, and have no stamps.
    createGenerations: () => ({ withFences: async (bricks) => bricks, renew: async () => {} }),
    countInodes: async () => null,
    disks: { ...systemDisks, devices: edges.whole.devices, newUuid: edges.whole.newUuid },
  });
  // Never released, because a killed process releases nothing.
  return privileged.start(new ReleaseStack());
}

/** Commands that only read are not actions: they are frequent, and a kill during one is equivalent to a kill at the next action. */
const changing =
  /volume (add-brick|remove-brick|replace-brick|rebalance|start|stop|create|set|heal)|peer |growfs|resize2fs|mkfs|lv(create|extend|remove)|systemctl (enable|start)/;

function gateCommands(
  runCommand: RunCommand,
  process: SimulatedProcess,
  server: string,
  history: History,
): RunCommand {
  const watched = watchLoad({ now: process.awakeMs }, (forMs) =>
    history.tell({ kind: 'busy', what: 'glusterd', server, forMs }),
  );
  return (command) => {
    const words = command.args.filter((word) => !word.startsWith('--'));
    const args = [command.file.split('/').at(-1), ...words].join(' ').replace(/^gluster /, '');
    const order = underWay.getStore() ?? null;
    if (order === null && args.startsWith('get-state'))
      return watched(() => process.slowDeed('', () => runCommand(command)));
    if (order === null || !changing.test(args) || / -n /.test(args))
      return process.slowDeed('', () => runCommand(command));
    return process.slowDeed(`"${args}"`, async () => {
      history.tell({ kind: 'command', server, args, order });
      const result = await runCommand(command);
      const answer = result.isTimedOut ? 'no answer in time' : summaryOf(result.stdout || result.stderr);
      history.tell({ kind: 'command-ended', server, args, order, answer });
      return result;
    });
  };
}

function summaryOf(text: string): string {
  const refusal = /<opErrstr>([^<]*)<\/opErrstr>/.exec(text)?.[1];
  if (/<opRet>0<\/opRet>/.test(text)) return 'success';
  return refusal ?? text.slice(0, 200);
}

function gateFilesystem(
  filesystem: Filesystem,
  process: SimulatedProcess,
  onMade: (path: string) => void,
  onAppended: (text: string) => void,
): Filesystem {
  const gateFile = (path: string, file: OpenFile): OpenFile => ({
    read: (...args) => process.slowDeed('', () => file.read(...args)),
    writeFile: (text) => process.slowDeed(`writing ${path}`, () => file.writeFile(text)),
    appendFile: (text) =>
      process.slowDeed(`appending to ${path}`, () => {
        onAppended(text);
        return file.appendFile(text);
      }),
    chmod: (mode) => process.slowDeed('', () => file.chmod(mode)),
    sync: () => process.slowDeed(`syncing ${path}`, () => file.sync()),
    datasync: () => process.slowDeed(`syncing ${path}`, () => file.datasync()),
    close: () => process.slowDeed('', () => file.close()),
  });
  return {
    open: (path, flags, mode) =>
      process.slowDeed('', async () => gateFile(path, await filesystem.open(path, flags, mode))),
    lstat: (path) => process.slowDeed('', () => filesystem.lstat(path)),
    realpath: (path) => process.slowDeed('', () => filesystem.realpath(path)),
    readdir: (path) => process.slowDeed('', () => filesystem.readdir(path)),
    opendir: (path) => process.slowDeed('', () => filesystem.opendir(path)),
    mkdir: (path, options) =>
      process.slowDeed(`making ${path}`, async () => {
        const made = await filesystem.mkdir(path, options);
        onMade(path);
        return made;
      }),
    rename: (from, to) => process.slowDeed(`renaming to ${to}`, () => filesystem.rename(from, to)),
    rmdir: (path) => process.slowDeed(`removing ${path}`, () => filesystem.rmdir(path)),
    rm: (path, options) => process.slowDeed('', () => filesystem.rm(path, options)),
    randomName: filesystem.randomName,
  };
}
