// Makes the local directory under a mount immutable. Otherwise programs write to it while the volume is not mounted, and the
// next mount hides their files.

import { hourMs } from '../../../../shared/lib/time.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { delayBefore } from '../../host/decide-mending.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { runInUnit, type UnitResult } from '../../host/run-in-unit.ts';

/** systemd may not have created the directory yet. */
const quickRetries = 6;

/** A bind mount of the parent shows the directory without the volume. The owner of the parent may have replaced it by a link. */
const prelude = `
enter() {
  parent=$(dirname "$1") view=/run/mortar-mount-point
  below=$view/$(basename "$1")
  cd -P "$parent" && [ "$PWD" = "$parent" ] && mkdir -p $view && mount -nc --bind . $view && cd -P "$below" && [ "$PWD" = "$below" ]
}`;

/**
 * Prints a line if there are files. Such a directory is not locked, so that they can be moved. A new lock is first noted in the file $2, if
 * there is one.
 */
const lockScript = `
list() { find . -mindepth 1 -print -quit; }
note() { [ -z "$2" ] || lsattr -d . | grep -q i || grep -qszxF "$1" "$2" || printf '%s\\0' "$1" >>"$2"; }
enter "$1" && first=$(list) && { [ -n "$first" ] || { note "$@"; chattr +i .; }; } && list`;

const unlockScript = `if enter "$1" && lsattr -d . | grep -q i; then chattr -i .; fi`;

export interface MountPointLocks {
  /** Whether the delay after the last attempt is over. A lock is renewed every hour. */
  isDue(at: string): boolean;
  /** Locks those that are due. A failure is only logged, because not every filesystem and container has immutable directories. */
  lock(places: readonly string[]): Promise<void>;
  /** Makes `at` due in an hour, without a lock. */
  skip(at: string): void;
  /** Whether the local directory had files at the last attempt. */
  hasFiles(at: string): boolean;
  /** Makes `at` due, because its directory may be a new one. */
  forget(at: string): void;
}

/** `recordPath` gets the paths of the directories that these locks have changed, each ended by a zero byte. */
export function createMountPointLocks(
  edges: Pick<HostEdges, 'clock' | 'log' | 'runCommand'>,
  recordPath = '',
): MountPointLocks {
  const { clock, log, runCommand } = edges;
  /** `nextAt` is a time of `clock.elapsed`. */
  const attempts = new Map<string, { count: number; nextAt: number; hasFiles: boolean }>();
  const isDue = (at: string) => clock.elapsed() >= (attempts.get(at)?.nextAt ?? 0);

  async function lockOne(at: string): Promise<void> {
    const count = (attempts.get(at)?.count ?? 0) + 1;
    const { ok, stdout, said } = await runBelow([at, recordPath], lockScript, runCommand);
    if (!ok && count === 1) log.warn({ at, problem: said }, 'cannot make the mount point immutable');
    const hasFiles = stdout !== '';
    const delayMs = hasFiles || (!ok && count <= quickRetries) ? delayBefore(count) : hourMs;
    attempts.set(at, { count, nextAt: clock.elapsed() + delayMs, hasFiles });
  }

  return {
    isDue,
    async lock(places) {
      for (const at of places) if (isDue(at)) await lockOne(at);
    },
    skip: (at) => attempts.set(at, { count: 1, nextAt: clock.elapsed() + hourMs, hasFiles: false }),
    hasFiles: (at) => attempts.get(at)?.hasFiles ?? false,
    forget: (at) => attempts.delete(at),
  };
}

/** Returns null on success, else the reason. */
export async function unlockMountPoint(at: string, runCommand: RunCommand): Promise<string | null> {
  const { ok, said } = await runBelow([at], unlockScript, runCommand);
  return ok ? null : `${at} cannot be made writable again: ${said || 'it does not respond'}`;
}

function runBelow(paths: string[], script: string, runCommand: RunCommand): Promise<UnitResult> {
  // systemd replaces variables in arguments.
  const args = paths.map((path) => path.split('$').join('$$'));
  return runInUnit(
    { script: `${prelude}\n${script}`, args, timeoutMs: 10_000, maxOutputBytes: 64 * 1024 },
    runCommand,
  );
}
