// Tells busy files from pending heals on a brick of a dispersed volume, without locks or the network. A client adds 1 to trusted.ec.dirty
// when it locks a file to write it, and subtracts it when it unlocks, but only if no brick has missed a write (ec-common.c). So the file has
// a mark while the writes last. Each read can hang on a failed disk, so the caller must limit the time.
import { join } from 'node:path';
import { lingeringMs } from '../../../shared/model/brick.ts';
import { unlessMissing } from '../../../shared/runtime/files.ts';
import type { HostEdges } from '../host-edges.ts';
import { splitByPath } from '../walk/parse-entries.ts';

/** Limits the cost of a look. More marks count as pending heals. */
const mostBusyFiles = 2_000;
const options = ['--absolute-names', '-d', '-m', '^trusted\\.ec\\.(dirty|version)$', '-e', 'hex', '--'];
const limits = { timeoutMs: 4_000, maxOutputBytes: mostBusyFiles * 1024 };

/** Only one client has the lock, so a higher counter for data or metadata is left from a missed write. */
const dirtyByOneLock = /^trusted\.ec\.dirty=0x(0{15}[01]){2}$/m;
/** A heal sets bit 62 of the version on the brick that it fills. */
const notBeingHealed = /^trusted\.ec\.version=0x0/m;

/**
 * Whether all `marks` of the brick at `path` belong to files that are being written and show no missed write, or that were deleted. Returns
 * null or throws if they cannot be read. A real backlog usually ends the search at its first file.
 */
export async function areOnlyBusy(
  path: string,
  marks: readonly string[],
  { filesystem, runCommand, clock }: Pick<HostEdges, 'filesystem' | 'runCommand' | 'clock'>,
): Promise<boolean | null> {
  if (marks.length > mostBusyFiles) return false;
  const files: string[] = [];
  for (const gfid of marks) {
    const file = join(path, '.glusterfs', gfid.slice(0, 2), gfid.slice(2, 4), gfid);
    const link = await unlessMissing(filesystem.lstat(file));
    if (link === null) continue;
    // A directory has a symbolic link here.
    const { mtimeMs = 0 } = link.isSymbolicLink()
      ? await filesystem.lstat(`${file}/`).catch(() => link)
      : link;
    // An outdated copy gets no writes, and can have the same attributes as a busy one until its heal begins.
    if (Math.abs(clock.now() - mtimeMs) >= lingeringMs) return false;
    files.push(file);
  }
  if (files.length === 0) return true;
  const { code, stdout } = await runCommand({ file: 'getfattr', args: [...options, ...files], ...limits });
  if (code !== 0) return null;
  const found = [...splitByPath(stdout).values()];
  return (
    found.filter((text) => dirtyByOneLock.test(text) && notBeingHealed.test(text)).length === files.length
  );
}
