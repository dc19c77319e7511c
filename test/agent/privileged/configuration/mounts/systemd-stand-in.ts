// systemd and the kernel's mounts, as far as Mortar's mounts ask for them: units are real files in a directory, what they mount is
// remembered here. A unit that was not loaded since it changed is what it was before, as with PID 1.
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { createMountTable } from '../../../../../shared/lib/mount-table.ts';
import { mountUnitName } from '../../../../../shared/lib/mount-unit-name.ts';
import type { Command, CommandResult } from '../../../../../shared/runtime/run-command.ts';

interface Mounted {
  id: number;
  at: string;
  source: string;
  type: string;
}

export type SystemdStandIn = ReturnType<typeof createSystemd>;

/** A machine on which nothing is mounted but its root. */
export function createSystemd() {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-mounts-'));
  const unitDirectory = join(directory, 'units');
  const wants = join(unitDirectory, 'remote-fs.target.wants');
  mkdirSync(unitDirectory);
  writeFileSync(join(directory, 'fstab'), '# nothing\n');
  let ids = 100;
  let mounts: Mounted[] = [];
  let loaded = new Map<string, string>();
  const states = new Map<string, { active: string; result: string; tasks: number }>();
  const commands: string[] = [];

  const world = {
    directory,
    unitDirectory,
    fstabPath: join(directory, 'fstab'),
    /** A place below the directory of this machine. */
    place: (name: string) => join(directory, 'mnt', name),
    /** Places that are in use. */
    busy: new Set<string>(),
    /** Places whose local directory is immutable. */
    locked: new Set<string>(),
    canLock: true,
    /** Whether a volume can be mounted now. */
    isReachable: true,
    commands,
    mounted: () => mounts.map(({ source, at }) => `${source} on ${at.slice(directory.length)}`).sort(),
    units: () =>
      readdirSync(unitDirectory)
        .filter((name) => name.endsWith('.mount'))
        .sort(),
    enabled: () => (readdirSync(unitDirectory).includes(basename(wants)) ? readdirSync(wants).sort() : []),
    readUnit: (at: string) => readFileSync(join(unitDirectory, mountUnitName(at)), 'utf8'),
    writeUnit: (at: string, text: string) => writeFileSync(join(unitDirectory, mountUnitName(at)), text),
    /** By hand, without a unit. */
    mount(at: string, source: string, type = 'fuse.glusterfs') {
      ids += 1;
      mounts.push({ id: ids, at, source, type });
    },
    /** By hand. */
    unmount(at: string) {
      mounts = mounts.filter((each) => each.at !== at);
      states.set(mountUnitName(at), { active: 'inactive', result: 'success', tasks: 0 });
    },
    /** The client process of the mount on `at` ends. */
    endClient(at: string) {
      const state = states.get(mountUnitName(at));
      if (state !== undefined) state.tasks = 0;
    },
    idOf: (at: string) => mounts.find((each) => each.at === at)?.id ?? null,
    /** PID 1 restarts, and mounts what is enabled. */
    reboot() {
      mounts = [];
      states.clear();
      load();
      for (const name of world.enabled()) start(name);
    },
    remove: () => rmSync(directory, { recursive: true }),
    readMounts: async () =>
      createMountTable(
        [
          '1 0 8:1 / / rw - ext4 /dev/sda1 rw',
          ...mounts.map(({ id, at, type, source }) => `${id} 1 0:${id} / ${at} rw - ${type} ${source} rw`),
        ].join('\n'),
      ),
    async runCommand({ file, args }: Command): Promise<CommandResult> {
      const words = args.filter((word) => !['--quiet', '--no-ask-password'].includes(word));
      commands.push([basename(file), ...words].join(' '));
      const problem = file.endsWith('/systemd-run')
        ? runUnit(args.join(' '), args.at(args.includes('sh') ? args.indexOf('sh') + 1 : -1) ?? '')
        : systemctl(words);
      const isText = typeof problem === 'object' && problem !== null;
      return {
        ...{ code: problem === null || isText ? 0 : 1, signal: null, isTimedOut: false, durationMs: 1 },
        ...{ stdout: isText ? problem.stdout : '', stderr: isText ? '' : (problem ?? '') },
      };
    },
  };

  function runUnit(command: string, at: string): string | null {
    if (!command.includes('chattr')) return umount(at);
    if (command.includes('chattr -i')) world.locked.delete(at);
    else if (world.canLock) world.locked.add(at);
    else return 'chattr: Operation not supported';
    return null;
  }

  function umount(at: string): string | null {
    if (world.busy.has(at)) return `umount: ${at}: target is busy.\n`;
    world.unmount(at);
    return null;
  }

  function systemctl([verb = '', ...words]: readonly string[]): string | null | { stdout: string } {
    const name = words.at(-1) ?? '';
    if (verb === 'daemon-reload') return load();
    if (verb === 'enable') {
      load();
      mkdirSync(wants, { recursive: true });
      if (!world.enabled().includes(name)) symlinkSync(join(unitDirectory, name), join(wants, name));
      return null;
    }
    if (verb === 'disable') {
      rmSync(join(wants, name), { force: true });
      return load();
    }
    if (verb === 'show') {
      const { active, result, tasks } = states.get(name) ?? {
        active: 'inactive',
        result: 'success',
        tasks: 0,
      };
      return { stdout: `ActiveState=${active}\nJob=\nResult=${result}\nTasksCurrent=${tasks}\n` };
    }
    if (verb === 'kill') return null;
    if (verb === 'restart' || verb === 'stop') {
      const at = whereOf(name);
      if (at !== null) world.unmount(at);
    }
    if (verb === 'start' || verb === 'restart') start(name);
    return null;
  }

  function load(): null {
    loaded = new Map(
      world.units().map((name) => [name, readFileSync(join(unitDirectory, name), 'utf8')] as const),
    );
    return null;
  }

  const whereOf = (name: string) => /^Where=(.+)$/m.exec(loaded.get(name) ?? '')?.[1] ?? null;

  function start(name: string): void {
    const text = loaded.get(name);
    if (text === undefined) throw new Error(`systemd has not loaded ${name}`);
    const [at, what] = [whereOf(name), /^What=(.+)$/m.exec(text)?.[1]];
    if (at === null || what === undefined || mounts.some((each) => each.at === at)) return;
    if (world.isReachable) {
      world.mount(at, what);
      states.set(name, { active: 'active', result: 'success', tasks: 9 });
    } else states.set(name, { active: 'failed', result: 'exit-code', tasks: 0 });
  }

  return world;
}
