// The `RunCommand` edge on a simulated machine: gluster, and the few other programs that Mortar runs as root.

import { basename } from 'node:path';
import { shutdownUnit } from '../../../agent/privileged/work/crash/note-shutdown.ts';
import { assert } from '../../../shared/lib/assert.ts';
import { wait } from '../../../shared/runtime/clock.ts';
import type { Command, CommandResult, RunCommand } from '../../../shared/runtime/run-command.ts';
import { type Answer, plainText } from './answer.ts';
import { dirtyAttribute, volumeIdAttribute } from './bricks.ts';
import type { Daemon } from './daemon.ts';
import { syncDisk } from './disk.ts';
import { diskPrograms, type Program } from './disk-programs.ts';
import { runGluster } from './gluster-command.ts';
import { glusterdUnit } from './glusterd-unit.ts';
import { lvmPrograms } from './lvm-programs.ts';
import { directoryAt, locate, type Machine, mountOf } from './machine.ts';
import { nftOf } from './nft-program.ts';
import { limitAttribute, sizeAttribute } from './share-attributes.ts';
import type { World } from './world.ts';

/** Runs programs on the machine of `daemon`; without power they never return. */
export function createRunCommand(world: World, daemon: Daemon): RunCommand {
  return async (command: Command): Promise<CommandResult> => {
    const { clock } = world;
    const startedAt = clock.now();
    const timedOut = Promise.withResolvers<null>();
    const timer = clock.after(command.timeoutMs, () => timedOut.resolve(null));
    const answer = await Promise.race([answerTo(world, daemon, command), timedOut.promise]);
    timer.cancel();
    const durationMs = clock.now() - startedAt;
    if (answer === null) {
      return { code: null, signal: 'SIGTERM', stdout: '', stderr: '', isTimedOut: true, durationMs };
    }
    const { stdout, stderr = '', code } = answer;
    return { code, signal: null, stdout, stderr, isTimedOut: false, durationMs };
  };
}

const never = new Promise<never>(() => undefined);

async function answerTo(world: World, daemon: Daemon, command: Command): Promise<Answer> {
  const { file, args } = command;
  const { machine } = daemon;
  if (!machine.isOn) return never;
  const program = basename(file);
  if (program === 'gluster') return runGluster(world, daemon, args);
  // A simulated server is never shut down in order.
  if (args.some((word) => word.endsWith(shutdownUnit))) return plainText('');
  // Late disks are not simulated: each unit has been active since the boot.
  if (program === 'systemctl' && args.some((word) => word.endsWith('TimestampMonotonic')))
    return plainText('1\n');
  if (program === 'systemctl' && args.at(-1) === 'glusterd.service') return glusterdUnit(world, daemon, args);
  // The flags of mount points are not simulated.
  if (program === 'systemd-run' && args.some((word) => word.includes('/run/mortar-mount-point')))
    return plainText('');
  const [wrapped = '', ...words] = args.slice(args.indexOf('--') + 1);
  if (program === 'systemd-run' && wrapped in diskPrograms)
    return answerTo(world, daemon, { ...command, file: wrapped, args: words });
  await wait(world.clock, 2);
  if (program === 'nft') {
    if (!machine.isOn) return never;
    const table = /inet mortar\w*/.exec(command.input ?? args.join(' '))?.[0];
    const { code, ...said } = await nftOf(machine, table).runCommand(command);
    return { ...said, code: code ?? 1 };
  }
  if (program === 'systemd-run') return machine.isOn ? runUnit(args) : never;
  const run = programs[program];
  assert(run !== undefined, `the simulated machine has no program ${file}`);
  return machine.isOn ? run(machine, args) : never;
}

function runUnit(args: readonly string[]): Answer {
  const isSmart = args[args.indexOf('-c') + 1]?.includes('smartctl');
  return isSmart ? plainText('{"smart_status":{"passed":true}}') : failure('this unit is not simulated');
}

const programs: Readonly<Record<string, Program>> = {
  ...diskPrograms,
  ...lvmPrograms,
  /** Ends lost self-heal daemons, which are not simulated. */
  sh: () => plainText(''),
  sync(machine, [, path = '']) {
    syncDisk(mountOf(machine, path).disk);
    return plainText('');
  },
  /** Preallocation is not simulated. */
  xfs_spaceman: () => plainText(''),
  getfattr(machine, args) {
    const path = args.at(-1) ?? '';
    if (mountOf(machine, path).disk.state === 'hanging') return never;
    try {
      const { node } = locate(machine, path);
      if (node === null) return failure(`getfattr: ${path}: No such file or directory`);
      const xattrs = node.kind === 'directory' ? node.xattrs : new Map<string, string>();
      const known = attributesIn(xattrs);
      const wanted = args[args.indexOf('-n') + 1] ?? '';
      if (!args.includes('-n')) {
        const lines = known.map(({ line }) => line).join('');
        const others = countedIn(machine, args.slice(args.indexOf('--') + 1, -1));
        return plainText(others + (lines === '' ? '' : `# file: ${path}\n${lines}\n`));
      }
      const one = known.find(({ name }) => name === wanted);
      if (one === undefined) return failure(`${path}: ${wanted}: No such attribute`);
      return plainText(`# file: ${path}\n${one.line}\n`);
    } catch {
      return failure(`getfattr: ${path}: Input/output error`);
    }
  },
};

function attributesIn(xattrs: ReadonlyMap<string, string>): { name: string; line: string }[] {
  return [volumeIdAttribute, dirtyAttribute, limitAttribute, sizeAttribute].flatMap((name) => {
    const value = xattrs.get(name)?.replaceAll('-', '');
    return value === undefined ? [] : [{ name, line: `${name}=0x${value}\n` }];
  });
}

/** The output for those of `paths` that have a quota. The others are read one by one, which keeps the runs of existing seeds. */
function countedIn(machine: Machine, paths: readonly string[]): string {
  return paths
    .map((path) => {
      const xattrs = directoryAt(machine, path)?.node.xattrs;
      if (xattrs?.has(sizeAttribute) !== true) return '';
      const lines = attributesIn(xattrs).map(({ line }) => line);
      return `# file: ${path}\n${lines.join('')}\n`;
    })
    .join('');
}

function failure(stderr: string): Answer {
  return { stdout: '', stderr: `${stderr}\n`, code: 1 };
}
