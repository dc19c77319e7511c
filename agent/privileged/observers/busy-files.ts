// Tells busy files from pending heals on a brick of a dispersed volume, without locks or the network. A client adds 1 to trusted.ec.dirty
// when it locks a file to write it, and subtracts it when it unlocks, but only if no brick has missed a write (ec-common.c). So the file has
// a mark while it is in use. Each read can hang on a failed disk, so the caller must limit the time.
import { hash } from 'node:crypto';
import { basename, join } from 'node:path';
import { type Brick, lingeringMs } from '../../../shared/model/report/brick.ts';
import { unlessMissing } from '../../../shared/runtime/files.ts';
import { gfidLink } from '../brick/entries/gfid-paths.ts';
import { splitByPath } from '../brick/parse-entries.ts';
import type { HostEdges } from '../host/host-edges.ts';

/** Limits the cost of a look. More marks count as pending heals. */
const mostBusyFiles = 2_000;
/** Reads also keep the lock after a write. Many files without recent writes are a backlog. */
const mostUnwritten = 32;
const options = ['--absolute-names', '-d', '-m', '^trusted\\.ec\\.(dirty|version)$', '-e', 'hex', '--'];
const limits = { timeoutMs: 4_000, maxOutputBytes: mostBusyFiles * 1024 };

/** Only one client has the lock, so a higher counter for data or metadata is left from a missed write. */
const dirtyByOneLock = /^trusted\.ec\.dirty=0x(0{15}[01]){2}$/m;
/** A heal sets bit 62 of the version on the brick that it fills. */
const versionWithoutHeal = /^trusted\.ec\.version=0x0.*/m;

/** Inspects the files of `marks` on the brick at `path`. May throw if they cannot be read. */
export async function inspectMarks(
  path: string,
  marks: readonly string[],
  { filesystem, runCommand, clock }: Pick<HostEdges, 'filesystem' | 'runCommand' | 'clock'>,
): Promise<Pick<Brick, 'isOnlyBusy' | 'busyHash'>> {
  if (marks.length > mostBusyFiles) return { isOnlyBusy: false };
  const files: string[] = [];
  const unwritten = new Set<string>();
  for (const gfid of marks.toSorted()) {
    const file = join(path, gfidLink(gfid));
    const link = await unlessMissing(filesystem.lstat(file));
    if (link === null) continue;
    // A directory has a symbolic link here.
    const { mtimeMs = 0 } = link.isSymbolicLink()
      ? await filesystem.lstat(`${file}/`).catch(() => link)
      : link;
    if (Math.abs(clock.now() - mtimeMs) >= lingeringMs) unwritten.add(file);
    if (unwritten.size > mostUnwritten) return { isOnlyBusy: false };
    files.push(file);
  }
  if (files.length === 0) return busyWith([]);
  const { code, stdout } = await runCommand({ file: 'getfattr', args: [...options, ...files], ...limits });
  if (code !== 0) return { isOnlyBusy: null };
  const attributes = splitByPath(stdout);
  const states = files.map((file) => {
    const text = attributes.get(file) ?? '';
    const [version] = versionWithoutHeal.exec(text) ?? [];
    if (version === undefined || !dirtyByOneLock.test(text)) return null;
    // An outdated copy can have such attributes too. But it gets no writes while the others do, and has another version afterwards.
    return `${basename(file)} ${unwritten.has(file) ? version : 'written'}`;
  });
  return states.every((state) => state !== null) ? busyWith(states) : { isOnlyBusy: false };
}

function busyWith(states: readonly string[]): Pick<Brick, 'isOnlyBusy' | 'busyHash'> {
  return { isOnlyBusy: true, busyHash: hash('sha1', states.join()) };
}
