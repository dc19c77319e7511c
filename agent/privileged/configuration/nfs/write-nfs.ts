// Writes the files of the NFS exports and makes the services read them. Ganesha does not start if an included file is missing, so the file
// with the exports is written first and removed last. If this is interrupted, the files still differ, and it is repeated.
import { basename, dirname } from 'node:path';
import { sweepUnfinished, writeFileDurably } from '../../../../shared/runtime/files.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { AddressReconciler } from './address-reconciler.ts';
import type { ExportManager } from './export-manager.ts';
import { ganeshaUnit } from './export-reconciler.ts';
import { exportsPath, isOwnExport, unreadMark } from './ganesha-config.ts';
import { ganeshaPath, keepalivedPath, type NfsFiles, readLatin1 } from './nfs-files.ts';

export interface WriteEdges extends Pick<HostEdges, 'filesystem' | 'systemctl'> {
  manager: ExportManager;
  address: AddressReconciler;
}

/**
 * Replaces the files `found` with `wanted`. `reconcileExports` then changes the exports of the running service, and returns why one of them is
 * still open. Returns null on success, else the reason.
 */
export async function writeNfs(
  wanted: NfsFiles,
  found: NfsFiles,
  reconcileExports: () => Promise<string | null>,
  edges: WriteEdges,
): Promise<string | null> {
  const { exports } = wanted;
  const isUnread = wanted.ganesha !== found.ganesha || found.exports?.endsWith(unreadMark) === true;
  if (exports !== null) {
    const first = isUnread ? exports + unreadMark : exports;
    await replace(exportsPath, first, found.exports, edges);
    const problem = isUnread ? await writeInclusion(wanted, found, edges) : null;
    if (problem !== null) return problem;
    await replace(exportsPath, exports, first, edges);
    // The regular check repeats what failed, and reports it.
    await reconcileExports();
    return writeAddress(wanted, found, edges);
  }
  const problem =
    (await writeAddress(wanted, found, edges)) ??
    (await writeInclusion(wanted, found, edges)) ??
    (await reconcileExports());
  if (problem === null) await edges.filesystem.rm(exportsPath, { force: true });
  return problem;
}

async function writeInclusion(
  { exports, ganesha }: NfsFiles,
  found: NfsFiles,
  edges: WriteEdges,
): Promise<string | null> {
  if (ganesha === null || found.ganesha === null) return null;
  const running = await edges.manager.list();
  const state = running === null ? await edges.systemctl.show(ganeshaUnit) : null;
  // Its exports are unknown, and may be in use.
  if (running === null && !['inactive', 'failed'].includes(state?.active ?? ''))
    return `${ganeshaUnit} does not respond: see journalctl -u nfs-ganesha`;
  const stats = await edges.filesystem.lstat(ganeshaPath);
  if (stats.isSymbolicLink() && ganesha !== found.ganesha)
    return `${ganeshaPath} is a symbolic link, which Mortar does not change: replace it with a file`;
  await replace(ganeshaPath, ganesha, found.ganesha, edges, stats.mode & 0o7777);
  // Some parameters are only read at the start. The clients of other exports are not interrupted for them.
  const isUsed = [...(running?.paths ?? [])].some(([id, path]) => id !== 0 && !isOwnExport(path));
  // If it fails, the regular check starts the service again, and reports it.
  if (!isUsed) await edges.systemctl.run(exports === null ? 'try-restart' : 'restart', ganeshaUnit);
  return null;
}

async function writeAddress(
  { keepalived }: NfsFiles,
  found: NfsFiles,
  edges: WriteEdges,
): Promise<string | null> {
  if (keepalived === found.keepalived) return null;
  if (keepalived !== null) {
    await replace(keepalivedPath, keepalived, found.keepalived, edges);
    edges.address.noteChange();
    await edges.address.reconcile();
    return edges.address.problem();
  }
  const problem = await edges.address.stop();
  if (problem !== null) return problem;
  await edges.filesystem.rm(keepalivedPath, { force: true });
  return null;
}

async function replace(
  path: string,
  text: string,
  before: string | null,
  { filesystem }: WriteEdges,
  mode = 0o644,
): Promise<void> {
  if (text === before) return;
  await sweepUnfinished(filesystem, dirname(path), basename(path));
  const mayReplace = async () => (await readLatin1(filesystem, path)) === before;
  await writeFileDurably(filesystem, path, Buffer.from(text, 'latin1'), { mode, mayReplace });
}
