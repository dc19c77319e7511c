// Has PID 1 run mount or umount: the unit of this process forbids their system calls.
import type { MountTable } from '../../../shared/lib/mount-table.ts';
import { onOneLine, type RunCommand } from '../../../shared/runtime/run-command.ts';

/** systemd waits 90 s for a device, and a mount may have to replay a log. */
const limits = { timeoutMs: 100_000, maxOutputBytes: 64 * 1024 };

/** Returns null on success, else the reason. */
export async function changeMounts(
  words: readonly ['mount' | 'umount' | 'systemctl', ...string[]],
  runCommand: RunCommand,
): Promise<string | null> {
  const args = ['--quiet', '--collect', '--pipe', '--wait', '--', ...words];
  const { code, stderr, isTimedOut } = await runCommand({ file: '/usr/bin/systemd-run', args, ...limits });
  if (code === 0 && !isTimedOut) return null;
  return `${words.join(' ')}: ${isTimedOut ? 'it did not end in time' : onOneLine(stderr, 500)}`;
}

/** Names a mount that a change at `mountPoint` would hide or take away, in one sentence; null if there is none. */
export function describeMountBelow(mountPoint: string, { visible }: MountTable): string | null {
  const inner = visible.find((each) => each.mountPoint.startsWith(`${mountPoint}/`));
  return inner === undefined ? null : `${inner.mountPoint} is mounted below ${mountPoint}: unmount it first`;
}
