// Restarts NFS-Ganesha when it has incomplete layouts of directories, which say in which subvolume a name belongs. If it looks up a directory
// while a subvolume is down, as when all servers start together, it keeps that layout even after the subvolume is back, and clients get I/O
// errors for a part of all names. Only the log of its GlusterFS client shows this.
import type { NfsExport } from '../../../../shared/model/configuration/nfs-content.ts';
import { unlessMissing } from '../../../../shared/runtime/files.ts';
import { calmMs, delayBefore } from '../../host/decide-mending.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { ganeshaUnit } from './export-reconciler.ts';

const clientLogPath = '/var/log/ganesha/ganesha-gfapi.log';
/** More than the client logs between two checks. */
const tailBytes = 512 * 1024;
const limits = { timeoutMs: 5_000, maxOutputBytes: 2 * tailBytes };
/** A line with its time in UTC and its volume: a lookup without a subvolume, or a connection to a brick. */
const event =
  /^\[(\S+ \S+) \+0000\] . \[MSGID: \d+\] \[\S+\] \d+-(\S+)-(?:(dht: .*\{subvol-down=)|client-\d+: Connected)/gm;

export type LayoutEdges = Pick<HostEdges, 'filesystem' | 'runCommand' | 'systemctl' | 'clock' | 'log'>;

export interface LayoutReconciler {
  /** Restarts the service if a brick of `exports` has returned since it missed a subvolume. Before that, a restart would not help. */
  reconcile(exports: readonly NfsExport[]): Promise<void>;
}

export function createLayoutReconciler(edges: LayoutEdges): LayoutReconciler {
  const { filesystem, runCommand, systemctl, clock, log } = edges;
  /** The last lookup without a subvolume, by volume. After a long failure, it is no longer at the end of the log. */
  const missedAt = new Map<string, number>();
  /** The last of these lookups that a connection followed. */
  let outdatedAt = 0;
  /** Earlier lookups were made by a run of the service that has ended. */
  let settledAt = 0;
  let readVersion: number | undefined;
  /** The restarts without a calm time in between. `lastAt` is a time of `clock.elapsed`. */
  let restarts = { count: 0, lastAt: Number.NEGATIVE_INFINITY };

  /** Returns the time of the last lookup without a subvolume that a connection followed; 0 if there is none. */
  function lastOutdated(text: string, volumes: ReadonlySet<string>): number {
    let last = 0;
    for (const [, time = '', volume = '', missed] of text.matchAll(event)) {
      const at = parseUtc(time);
      // The clock may have been set back.
      if (!volumes.has(volume) || !(at <= clock.now())) continue;
      const before = missedAt.get(volume) ?? 0;
      if (missed !== undefined) missedAt.set(volume, at);
      else if (at >= before) last = Math.max(last, before);
    }
    return last;
  }

  /** Returns null if the service has not started since the boot. */
  async function readStart(): Promise<number | null> {
    const args = ['show', '--timestamp=us+utc', '--property=ExecMainStartTimestamp', ganeshaUnit];
    const { stdout } = await runCommand({ file: '/usr/bin/systemctl', args, ...limits });
    const time = /(\S+ \S+) UTC$/m.exec(stdout)?.[1];
    return time === undefined ? null : parseUtc(time);
  }

  /** Returns false if it is too early or fails. While a subvolume stays down, each start can log what calls for the next one. */
  async function restart(): Promise<boolean> {
    const agoMs = clock.elapsed() - restarts.lastAt;
    if (agoMs < delayBefore(restarts.count)) return false;
    const problem = await systemctl.run('try-restart', '--no-block', ganeshaUnit);
    log.warn({ problem }, 'restarting NFS-Ganesha, which looked up directories while a subvolume was down');
    if (problem !== null) return false;
    restarts = { count: agoMs < calmMs ? restarts.count + 1 : 1, lastAt: clock.elapsed() };
    return true;
  }

  /** Returns whether the log needs no further look until it changes. */
  async function restartIfOutdated(exports: readonly NfsExport[]): Promise<boolean> {
    const args = [`--bytes=${tailBytes}`, clientLogPath];
    const { code, stdout } = await runCommand({ file: '/usr/bin/tail', args, ...limits });
    if (code !== 0) return false;
    outdatedAt = Math.max(outdatedAt, lastOutdated(stdout, new Set(exports.map(({ volume }) => volume))));
    if (outdatedAt <= settledAt) return true;
    const startedAt = await readStart();
    if (startedAt === null) return false;
    if (outdatedAt >= startedAt && !(await restart())) return false;
    settledAt = outdatedAt;
    return true;
  }

  return {
    async reconcile(exports) {
      const stats = await unlessMissing(filesystem.lstat(clientLogPath));
      if (stats === null || stats.ctimeMs === readVersion) return;
      if (await restartIfOutdated(exports)) readVersion = stats.ctimeMs;
    },
  };
}

/** Returns `2026-12-25 18:47:01.388583` in ms since 1970. */
function parseUtc(time: string): number {
  return Date.parse(`${time.replace(' ', 'T')}Z`);
}
