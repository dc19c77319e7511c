// Creates and removes the declared mounts. The unit is the record of its mount: it is written before mounting, and deleted after everything
// else was removed. After a crash the next survey therefore finds the remaining work.
import { join } from 'node:path';
import { mountUnitName } from '../../../../shared/lib/mount-unit-name.ts';
import { writeFileDurably } from '../../../../shared/runtime/files.ts';
import { onOneLine } from '../../../../shared/runtime/run-command.ts';
import { volumeOfSource } from '../../host/gluster-source.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { unlockMountPoint } from './mount-point-locks.ts';
import { renderMountUnit } from './mount-unit-text.ts';
import type { LeavingMount, SurveyEdges, SurveyedMount } from './survey-mounts.ts';

/** The kernel responds at once, except for a filesystem that is being written to. */
const unmountLimits = { timeoutMs: 15_000, maxOutputBytes: 64 * 1024 };

export type WriteEdges = SurveyEdges & Pick<HostEdges, 'runCommand'>;

/** Writes and enables the unit and starts mounting, as far as `surveyed` lacks it. Returns null on success, else the reason. */
export async function writeMount(
  { mount, facts, judgement }: SurveyedMount,
  edges: WriteEdges,
): Promise<string | null> {
  const { systemctl } = edges;
  if (judgement.difference.length === 0) return null;
  const name = mountUnitName(mount.at);
  const isOther = facts.mounted !== null && volumeOfSource(facts.mounted.source) !== mount.volume;
  if (isOther) {
    const problem = await unmount(mount.at, edges);
    if (problem !== null) return problem;
  }
  const text = renderMountUnit(mount);
  if (facts.unit.kind !== 'own' || facts.unit.text !== text) {
    await writeFileDurably(edges.filesystem, join(edges.unitDirectory, name), text, { mode: 0o644 });
  }
  const isToStart = mount.waits === null && (facts.mounted === null || isOther);
  // After a crash between write and reload, PID 1 has the old unit until the reload at the next start.
  return (
    (await systemctl.run('daemon-reload')) ??
    (await systemctl.run('enable', name)) ??
    (isToStart ? await systemctl.run('start', '--no-block', name) : null)
  );
}

/** Removes a mount that is no longer declared, unless it is in use. Returns null if it is gone, else the reason. */
export async function removeMount(
  { unit, mounted }: LeavingMount,
  edges: WriteEdges,
): Promise<string | null> {
  const { systemctl, filesystem } = edges;
  const { name, at, path } = unit;
  // Disabled first, so it does not return at the next boot, even if it is in use now.
  const disabled = await systemctl.run('disable', name);
  if (disabled !== null) return disabled;
  if (mounted === 'own') {
    const problem = await unmount(at, edges);
    if (problem !== null) return problem;
  }
  // systemd assigns any mount at that place to the unit, and would unmount a foreign one too.
  const stopped = mounted === 'foreign' ? null : await systemctl.run('stop', name);
  const problem = stopped ?? (await unlockMountPoint(at, edges.runCommand));
  if (problem !== null) return problem;
  await filesystem.rm(path, { force: true });
  return systemctl.run('daemon-reload');
}

/**
 * Does not stop the mount's unit, because that would also unmount a volume in use. PID 1 runs the command, because this process may not
 * mount or unmount.
 */
async function unmount(at: string, { runCommand }: WriteEdges): Promise<string | null> {
  const args = ['--quiet', '--collect', '--pipe', '--wait', '/usr/bin/umount', '--no-canonicalize', at];
  const { code, stderr, isTimedOut } = await runCommand({
    file: '/usr/bin/systemd-run',
    args,
    ...unmountLimits,
  });
  if (code === 0 && !isTimedOut) return null;
  const said = isTimedOut ? 'it does not end' : onOneLine(stderr, 300);
  return `${at} cannot be unmounted (${said}): to list the processes that use it: fuser -vm ${at}`;
}
