// The one way to mount for Mortar's own work. The caller has no network, so a unit holds the mount in a namespace of its own, and the caller
// uses it through /proc, with the same care as a brick. The unit watches the caller, so no mount outlives a killed process.
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { MortarError } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { holdScript, mountLog, mountScript, volfileWriter } from './scripts.ts';

/** A translator of a client's volfile with all below it, or a whole volume as a glusterd serves it, with its later changes. */
type Source =
  { readonly volfile: string; readonly part: string } | { readonly volume: string; readonly host?: string };

export interface MountSpec {
  readonly source: Source;
  /** Of glusterfs. */
  readonly options?: readonly string[];
  /** Unless they are ignored, a mount waits ten seconds for its bricks. By default, it then fails without one of them. */
  readonly bricks?: 'required' | 'awaited' | 'ignored';
  /** A call that hangs ends with the mount. By default, that is before the order ends. */
  readonly lifeMs?: number;
}

export interface Mount {
  /** Also valid in other processes of root, unless they resolve its links. After the end of the mount, every path is missing. */
  readonly root: string;
  /** The bricks that it has not reached, as HOST:PATH. */
  readonly missed: readonly string[];
}

/** Settings of a unit. Clients can replace a directory by a link to one of this server at any time, so the server's disks are read-only. */
export const readOnlyHost: readonly string[] = [
  'ProtectSystem=strict',
  'PrivateTmp=yes',
  'ProtectHome=read-only',
  'ReadWritePaths=/run -/var/log/glusterfs',
  'IgnoreSIGPIPE=no',
];

/** Bricks treat such a mount as a program of GlusterFS, which may also write to a full or read-only volume. */
export const asGluster = '--no-root-squash';

/** In the namespace of each mount, a directory of its own. */
export const mountTop = '/run/mortar-mount';
/** A mount waits for the bricks of a dead server for a while. */
const startMs = minuteMs;
const limits = { timeoutMs: startMs + 10_000, maxOutputBytes: 64 * 1024 };

/** Throws MortarError if the mount fails. */
export async function withMount<T>(
  spec: MountSpec,
  runCommand: RunCommand,
  use: (mount: Mount) => Promise<T>,
): Promise<T> {
  await using mounts = openMounts(runCommand);
  return await use(await mounts.add(spec));
}

/** For mounts that are only needed in some cases. They end together. */
export function openMounts(
  runCommand: RunCommand,
): AsyncDisposable & { add(spec: MountSpec): Promise<Mount> } {
  const units: string[] = [];
  // With a signal of its own, it also runs after the caller's job was stopped.
  const systemctl = (...args: string[]) =>
    runCommand({ file: '/usr/bin/systemctl', args, signal: AbortSignal.any([]), ...limits });
  return {
    async add(spec) {
      const unit = `mortar-mount-${randomUUID()}.service`;
      units.push(unit);
      const { code } = await runCommand({
        file: '/usr/bin/systemd-run',
        args: unitOf(unit, spec),
        ...limits,
      });
      const shown = code === 0 ? (await systemctl('show', '--property=MainPID,StatusText', unit)).stdout : '';
      return mountIn(shown, spec);
    },
    async [Symbol.asyncDispose]() {
      // If this fails, the units end with the caller or at their limit.
      if (units.length > 0) await systemctl('stop', '--no-block', ...units).catch(() => null);
    },
  };
}

/** Only for a task in a unit whose library resolves links, as SQLite does. It mounts below `directory`, where a failure shows as no files. */
export function withMountHere<T>(spec: MountSpec, directory: string, use: (root: string) => T): T {
  const quietly = { stdio: 'ignore', timeout: 5 * minuteMs } as const;
  spawnSync('/bin/sh', ['-c', mountScript, 'sh', ...argumentsOf(spec, directory)], quietly);
  try {
    return use(`${directory}/mount`);
  } finally {
    spawnSync('umount', ['--lazy', directory], quietly);
  }
}

function unitOf(unit: string, spec: MountSpec): string[] {
  const { source, bricks, lifeMs = 10 * minuteMs } = spec;
  const settings = [
    `Description=Mortar: mount of ${nameOf(source)}`,
    'Type=notify',
    'NotifyAccess=all',
    'PrivateMounts=yes',
    `TimeoutStartSec=${startMs / 1_000}`,
    `RuntimeMaxSec=${lifeMs / 1_000}`,
    'TimeoutStopSec=5',
    `Environment=caller=${process.pid} attempts=${bricks === 'ignored' ? 0 : 50}`,
    ...readOnlyHost,
  ];
  return [
    ...['--quiet', '--collect', `--unit=${unit}`, ...settings.map((setting) => `--property=${setting}`)],
    ...['/bin/sh', '-c', `${mountScript}\n${holdScript}`, 'sh', ...argumentsOf(spec, mountTop)],
  ];
}

function argumentsOf({ source, options = [] }: MountSpec, directory: string): string[] {
  if ('part' in source)
    return [directory, source.volfile, source.part, volfileWriter, '-f', `${directory}/part.vol`, ...options];
  return [
    directory,
    '',
    '',
    '',
    '-s',
    source.host ?? 'localhost',
    `--volfile-id=${source.volume}`,
    ...options,
  ];
}

function mountIn(shown: string, { source, bricks = 'required' }: MountSpec): Mount {
  const pid = Number(/^MainPID=(\d+)$/m.exec(shown)?.[1]);
  const missed = /^StatusText=(.*)$/m.exec(shown)?.[1]?.match(/\S+/g) ?? [];
  if (!(pid > 0))
    throw new MortarError('command-failed', `${nameOf(source)} cannot be mounted; see ${mountLog}`);
  if (bricks === 'required' && missed.length > 0)
    throw new MortarError('command-failed', `a brick of ${nameOf(source)} does not respond`);
  return { root: `/proc/${pid}/root${mountTop}/mount`, missed };
}

function nameOf(source: Source): string {
  if ('part' in source) return source.part;
  return source.host === undefined ? source.volume : `${source.host}:/${source.volume}`;
}
