// Makes the local directory under each of Mortar's mounts immutable. Otherwise programs write to it while the volume is not mounted, and the
// next mount hides their files.

import { hourMs } from '../../../shared/lib/time.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { HostEdges } from '../host-edges.ts';
import { runInUnit, type UnitResult } from '../run-in-unit.ts';
import { delayBefore } from './decide-mending.ts';
import type { SurveyedMount } from './survey-mounts.ts';

/** systemd may not have created the directory yet. */
const quickRetries = 6;

/** A bind mount of the parent shows the directory without the volume. The owner of the parent may have replaced it by a link. */
const prelude = `
enter() {
  parent=$(dirname "$1") view=/run/mortar-mount-point
  below=$view/$(basename "$1")
  cd -P "$parent" && [ "$PWD" = "$parent" ] && mkdir -p $view && mount -nc --bind . $view && cd -P "$below" && [ "$PWD" = "$below" ]
}`;

/** Prints a line if there are files. Such a directory is not locked, so that they can be moved. */
const lockScript = `
list() { find . -mindepth 1 -print -quit; }
enter "$1" && first=$(list) && { [ -n "$first" ] || chattr +i .; } && list`;

const unlockScript = `if enter "$1" && lsattr -d . | grep -q i; then chattr -i .; fi`;

export interface MountPointLocks {
  /** Whether the delay after the last attempt is over. A lock is renewed every hour. */
  isDue(at: string): boolean;
  /** Locks those that are due. A failure is only logged, because not every filesystem and container has immutable directories. */
  lock(mounts: readonly SurveyedMount[]): Promise<void>;
  /** Whether the local directory had files at the last attempt. */
  hasFiles(at: string): boolean;
  /** Makes `at` due, because its directory may be a new one. */
  forget(at: string): void;
}

export function createMountPointLocks(
  edges: Pick<HostEdges, 'clock' | 'log' | 'runCommand'>,
): MountPointLocks {
  const { clock, log, runCommand } = edges;
  /** `nextAt` is a time of `clock.elapsed`. */
  const attempts = new Map<string, { count: number; nextAt: number; hasFiles: boolean }>();
  const isDue = (at: string) => clock.elapsed() >= (attempts.get(at)?.nextAt ?? 0);

  async function lockOne({ mount: { at }, facts }: SurveyedMount): Promise<void> {
    const count = (attempts.get(at)?.count ?? 0) + 1;
    const repeatAfter = (ms: number, hasFiles = false) =>
      void attempts.set(at, { count, nextAt: clock.elapsed() + ms, hasFiles });
    // Without a unit, nothing would remove the lock.
    if (facts.unit.kind !== 'own') return repeatAfter(hourMs);
    const { ok, stdout, said } = await runBelow(at, lockScript, runCommand);
    if (!ok && count === 1) log.warn({ at, problem: said }, 'cannot make the mount point immutable');
    const hasFiles = stdout !== '';
    repeatAfter(hasFiles || (!ok && count <= quickRetries) ? delayBefore(count) : hourMs, hasFiles);
  }

  return {
    isDue,
    async lock(mounts) {
      for (const each of mounts) if (isDue(each.mount.at)) await lockOne(each);
    },
    hasFiles: (at) => attempts.get(at)?.hasFiles ?? false,
    forget: (at) => attempts.delete(at),
  };
}

/** Returns null on success, else the reason. */
export async function unlockMountPoint(at: string, runCommand: RunCommand): Promise<string | null> {
  const { ok, said } = await runBelow(at, unlockScript, runCommand);
  return ok ? null : `${at} cannot be made writable again: ${said || 'it does not respond'}`;
}

function runBelow(at: string, script: string, runCommand: RunCommand): Promise<UnitResult> {
  return runInUnit(
    { script: `${prelude}\n${script}`, args: [at], timeoutMs: 10_000, maxOutputBytes: 64 * 1024 },
    runCommand,
  );
}
