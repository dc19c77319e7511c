// A gateway with stand-ins for NFS-Ganesha and keepalived on real files in a temporary directory. Like the real ones, they only know what was
// in their files when they were told to read them.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { createNfsPart, type NfsPart } from '../../../../../agent/privileged/configuration/nfs/nfs-part.ts';
import { createSystemctl } from '../../../../../agent/privileged/host/systemctl.ts';
import type { NfsContent, NfsExport } from '../../../../../shared/model/configuration/nfs-content.ts';
import type { VolumeName } from '../../../../../shared/model/names.ts';
import type { ShareName } from '../../../../../shared/model/share/share.ts';
import type { Command, CommandResult, RunCommand } from '../../../../../shared/runtime/run-command.ts';
import { createRootedFilesystem } from '../../../../support/agent/rooted-filesystem.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

const log = { debug() {}, info() {}, warn() {}, error() {} };
export const ownPath = '/own';
const ownExport = `EXPORT { Export_Id = 7; Path = "${ownPath}"; }\n`;
const programs = [
  '/usr/bin/ganesha.nfsd',
  '/usr/sbin/keepalived',
  ...['x86_64', 'aarch64'].map((cpu) => `/usr/lib/${cpu}-linux-gnu/ganesha/libfsalgluster.so`),
];

interface Running {
  startedAt: number;
  /** Whether it has read the parameters, which it does only at its start. */
  hasParameters: boolean;
  /** The path and the text of each export. */
  exports: Map<number, { path: string; text: string }>;
}

export type Gateway = ReturnType<typeof createGateway>;

/** Creates a gateway on which the packages are installed; `remove` it after the test. */
export function createGateway(ganeshaConf = ownExport) {
  const root = mkdtempSync(join(tmpdir(), 'mortar-nfs-'));
  const clock = createManualClock(1_000_000);
  const commands: string[] = [];
  let starts = 0;
  let ganesha: Running | null = null;
  let keepalived: string | null = null;
  const put = (path: string, text: string) => {
    mkdirSync(join(root, path, '..'), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  const read = (path: string): string | null => {
    try {
      return readFileSync(join(root, path), 'utf8');
    } catch {
      return null;
    }
  };
  for (const path of programs) put(path, '');
  put('/etc/ganesha/ganesha.conf', ganeshaConf);
  mkdirSync(join(root, 'etc/keepalived'));

  const exportsIn = (text: string) =>
    new Map(
      [
        ...text.matchAll(/^EXPORT \{\s*Export_Id = (\d+); Path = "([^"]+)"[\s\S]*?\}\n(?=EXPORT|$|%|#)/gm),
      ].map(([block, id, path = '']) => [Number(id), { path, text: block }]),
    );

  function startGanesha(): string | null {
    starts += 1;
    const text = read('/etc/ganesha/ganesha.conf') ?? '';
    const included = /^%include "(.+)"$/m.exec(text)?.[1];
    const more = included === undefined ? '' : read(included);
    ganesha =
      more === null
        ? null
        : {
            startedAt: starts,
            hasParameters: more.includes('NFS_CORE_PARAM'),
            exports: new Map(
              [...exportsIn(text), ...exportsIn(more)].filter(([id]) => !world.refused.has(id)),
            ),
          };
    return null;
  }

  function busctl(args: readonly string[]): string | null | { stdout: string } {
    if (world.isSilent) return 'Connection timed out';
    if (ganesha === null) return 'The name org.ganesha.nfsd was not provided by any .service files';
    const [method = '', , path = '', expression = ''] = args.slice(
      args.indexOf('org.ganesha.nfsd.exportmgr') + 1,
    );
    const { exports, startedAt } = ganesha;
    if (method === 'ShowExports') {
      const rows = [...exports].map(([id, one]) => [id, one.path, [], [0, 0]]);
      return {
        stdout: JSON.stringify({
          data: [
            [startedAt, 0],
            [...rows, [0, '/', [], [0, 0]]],
          ],
        }),
      };
    }
    if (method === 'RemoveExport' && world.isStubborn) return 'another export admin operation is in progress';
    if (method === 'RemoveExport') return exports.delete(Number(path)) ? null : 'Export id not found';
    const id = Number(/Export_Id=(\d+)/.exec(expression)?.[1]);
    const one = exportsIn(read(path) ?? '').get(id);
    if (one === undefined || world.refused.has(id) || exports.has(id) !== (method === 'UpdateExport'))
      return 'Call failed: 0 export entries added because (block validation) errors. Details:';
    // An update does not move an export to another volume.
    const volume = /Volume = "[^"]*"/;
    const text = one.text.replace(
      volume,
      (wanted) => volume.exec(exports.get(id)?.text ?? '')?.[0] ?? wanted,
    );
    if (exports.has(id) && exports.get(id)?.path !== one.path) return 'Path for export update does not match';
    exports.set(id, { ...one, text });
    return null;
  }

  function systemctl([verb = '', ...words]: readonly string[]): string | null | { stdout: string } {
    const unit = words.at(-1);
    if (verb === 'show') return { stdout: `ActiveState=${ganesha === null ? 'inactive' : 'active'}\n` };
    if (unit === 'nfs-ganesha.service') {
      const isLeft = verb === 'start' ? ganesha !== null : verb === 'try-restart' && ganesha === null;
      return isLeft ? null : startGanesha();
    }
    keepalived = verb === 'stop' ? null : read('/etc/keepalived/keepalived.conf');
    return null;
  }

  const filesystem = createRootedFilesystem(root);
  const runCommand: RunCommand = async ({ file, args }: Command): Promise<CommandResult> => {
    const words = args.filter((word) => !word.startsWith('--'));
    commands.push([basename(file), ...words].join(' '));
    const result =
      file === 'ip'
        ? {
            stdout: JSON.stringify([
              { ifname: 'eth0', addr_info: [{ local: '10.0.0.1' }, { local: '10.0.5.1' }] },
            ]),
          }
        : file.endsWith('busctl')
          ? busctl(words)
          : systemctl(words);
    const isText = typeof result === 'object' && result !== null;
    return {
      ...{ code: result === null || isText ? 0 : 1, signal: null, isTimedOut: false, durationMs: 1 },
      ...{ stdout: isText ? result.stdout : '', stderr: isText ? '' : (result ?? '') },
    };
  };

  const parts: NfsPart[] = [];
  const world = {
    clock,
    filesystem,
    runCommand,
    commands,
    put,
    read,
    /** The IDs of exports whose volume does not respond. */
    refused: new Set<number>(),
    /** Whether the service does not respond, and whether it refuses to remove exports. */
    isSilent: false,
    isStubborn: false,
    hasParameters: () => ganesha?.hasParameters ?? false,
    /** The paths of the running exports; null if the service is not running. */
    exported: () => ganesha && [...ganesha.exports.values()].map(({ path }) => path).sort(),
    textOf: (id: number) => ganesha?.exports.get(id)?.text ?? null,
    keepalived: () => keepalived,
    stopGanesha() {
      ganesha = null;
    },
    startGanesha,
    reboot() {
      startGanesha();
      keepalived = read('/etc/keepalived/keepalived.conf');
    },
    create(edges = { filesystem, runCommand }): NfsPart {
      const part = createNfsPart({ ...edges, systemctl: createSystemctl(edges.runCommand), clock, log });
      parts.push(part);
      return part;
    },
    /** `part` is dead and its calls are dropped. */
    forget: (part: NfsPart) => parts.splice(parts.indexOf(part), 1),
    async remove() {
      await Promise.all(parts.map((part) => part.stop()));
      rmSync(root, { recursive: true });
    },
  };
  startGanesha();
  return world;
}

export function exportOf(share: string, over: Partial<NfsExport> = {}): NfsExport {
  const id = 20_000 + share.length;
  return {
    id,
    share: share as ShareName,
    volume: 'films' as VolumeName,
    allow: ['10.0.5.0/24'],
    waits: null,
    ...over,
  };
}

export const floating: NonNullable<NfsContent['floating']> = {
  ...{ address: '10.0.5.100/24', own: '10.0.0.1', peers: ['10.0.0.2'], priority: 200 },
};

/** Does what the reconciler does with a new bundle, and returns the last look. */
export async function keep(part: NfsPart, content: NfsContent | undefined) {
  const wanted = { content, generation: 1 };
  for (let turn = 0; turn < 3; turn += 1)
    if ((await part.look(wanted)).kind === 'differs') await part.write(wanted);
  return part.look(wanted);
}
