// Controls glusterd.service. Debian's unit stops the bricks together with glusterd, and allows only six starts an hour.
import { dirname } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { writeFileDurably } from '../../../../shared/runtime/files.ts';
import { type CommandResult, onOneLine } from '../../../../shared/runtime/run-command.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { createSystemctl } from '../../host/systemctl.ts';

type Edges = Pick<HostEdges, 'runCommand' | 'filesystem'>;

export const glusterdUnit = 'glusterd.service';
/** A start or a stop takes seconds. */
const limits = { timeoutMs: 100_000, maxOutputBytes: 64 * 1024 };
/** It sorts after the files of operators, and does not survive a boot. */
const keepBricksFile = `/run/systemd/system/${glusterdUnit}.d/zz-mortar-keep-bricks.conf`;

/** Runs `systemctl WORDS` on the unit. */
export function controlGlusterd(words: readonly string[], { runCommand }: Edges): Promise<CommandResult> {
  return runCommand({ file: '/usr/bin/systemctl', args: [...words, '--quiet', glusterdUnit], ...limits });
}

export async function isGlusterd(state: 'enabled' | 'active', edges: Edges): Promise<boolean> {
  return (await controlGlusterd([`is-${state}`], edges)).code === 0;
}

/** It fails for a unit that is stopped and disabled, which has no starts to forget. */
export async function forgetStarts(edges: Edges): Promise<void> {
  await controlGlusterd(['reset-failed'], edges);
}

export function describeFailedStart({ stderr, stdout, code }: CommandResult): string {
  const words = onOneLine(stderr.trim() || stdout, 1000) || `systemctl ended with ${code}`;
  return `${glusterdUnit} cannot be started (see /var/log/glusterfs/glusterd.log): ${words}`;
}

/**
 * Stops glusterd alone, does `work`, and starts glusterd even if that fails. Throws MortarError. A crash leaves the bricks running, and the
 * next call completes the restart.
 */
export async function withoutGlusterd(work: () => Promise<void>, edges: Edges): Promise<void> {
  const { filesystem } = edges;
  await filesystem.mkdir(dirname(keepBricksFile), { mode: 0o755, recursive: true });
  await writeFileDurably(filesystem, keepBricksFile, '[Service]\nKillMode=process\n', { mode: 0o644 });
  try {
    await reloadUnits(edges);
    await stop(edges)
      .then(work)
      .finally(() => start(edges));
  } finally {
    await filesystem.rm(keepBricksFile, { force: true });
    await reloadUnits(edges);
  }
}

async function stop(edges: Edges): Promise<void> {
  const { code, stderr } = await controlGlusterd(['stop'], edges);
  if (code !== 0)
    throw new MortarError('command-failed', `${glusterdUnit} did not stop: ${onOneLine(stderr, 500)}`);
}

async function start(edges: Edges): Promise<void> {
  await forgetStarts(edges);
  const result = await controlGlusterd(['start'], edges);
  if (result.code !== 0) throw new MortarError('command-failed', describeFailedStart(result));
}

async function reloadUnits({ runCommand }: Edges): Promise<void> {
  const problem = await createSystemctl(runCommand).run('daemon-reload');
  if (problem !== null) throw new MortarError('command-failed', problem);
}
