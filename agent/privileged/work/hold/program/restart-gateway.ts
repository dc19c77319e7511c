// NFS-Ganesha 4 creates files without their flags, so libgfapi opens them again only for reading when the bricks change, and all further
// writes fail. After a restart, NFS clients open their files again, and repeat the writes that they have not synced.
import { readFileSync } from 'node:fs';
import { tryOrNull } from '../../../../../shared/runtime/failures.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { ganeshaUnit } from '../../../configuration/nfs/export-reconciler.ts';
import { exportsPath, exportsVolume } from '../../../configuration/nfs/ganesha-config.ts';
import { hasSwitched, type Pool } from './pool.ts';

/** Returns a function that restarts this server's gateway once, when the bricks have changed. */
export function watchGateway(pool: Pool): () => Promise<void> {
  const exports = tryOrNull(() => readFileSync(exportsPath, 'utf8')) ?? '';
  let isDue = exportsVolume(exports, pool.request.volume);
  const systemctl = (...args: string[]) =>
    runCommand({
      file: 'systemctl',
      args: [...args, ganeshaUnit],
      timeoutMs: 10_000,
      maxOutputBytes: 4_096,
    }).catch(() => null);

  return async () => {
    if (!isDue || !(await hasSwitched(pool))) return;
    isDue = false;
    // An orderly stop would wait for the hold, and then answer with errors.
    if ((await systemctl('kill', '--signal=KILL'))?.code === 0) await systemctl('restart', '--no-block');
  };
}
