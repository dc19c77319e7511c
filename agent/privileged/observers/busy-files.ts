// Tells busy files from pending heals on a brick of a dispersed volume, without locks or the network. A client adds 1 to a counter
// when it locks a file to write it, and subtracts it when it unlocks, but only if no brick has missed a write (ec-common.c). So the file has
// a mark while it is in use. Each read can hang on a failed disk, so the caller must limit the time.
import { hash } from 'node:crypto';
import { basename } from 'node:path';
import { type Brick, lingeringMs } from '../../../shared/model/report/brick.ts';
import { unlessMissing } from '../../../shared/runtime/files.ts';
import { anyOf, attribute, fragmentCounters } from '../brick/attributes.ts';
import type { Attributes } from '../brick/entry.ts';
import { handleOf } from '../brick/handles.ts';
import { dumpAttributes } from '../brick/read-brick-attributes.ts';
import type { HostEdges } from '../host/host-edges.ts';

/** Limits the cost of a look. More marks count as pending heals. */
const mostBusyFiles = 2_000;
/** Reads also keep the lock after a write. Many files without recent writes are a backlog. */
const mostUnwritten = 32;
const query = {
  pattern: anyOf(attribute.fragmentDirty, attribute.fragmentVersion),
  maxBytesPerPath: 8 * 1024,
  timeoutMs: 4_000,
};
/** A heal sets bit 62 of the version on the brick that it fills. */
const healedVersions = 2n ** 60n;

/** Inspects the files of `marks` on the brick at `path`. May throw if they cannot be read. */
export async function inspectMarks(
  path: string,
  marks: readonly string[],
  { filesystem, runCommand, clock }: Pick<HostEdges, 'filesystem' | 'runCommand' | 'clock'>,
): Promise<Partial<Pick<Brick, 'isOnlyBusy' | 'busyHash' | 'lingeringHeals'>>> {
  if (marks.length > mostBusyFiles) return { isOnlyBusy: false };
  const files: string[] = [];
  const unwritten = new Set<string>();
  for (const gfid of marks.toSorted()) {
    const file = handleOf(path, gfid);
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
  // The marks of deleted files need no heal, and each brick drops them at another time.
  const counted = files.length < marks.length && { lingeringHeals: files.length };
  if (files.length === 0) return { ...busyWith([]), ...counted };
  const { found, isComplete } = await dumpAttributes(files, query, runCommand);
  if (!isComplete) return { isOnlyBusy: null };
  const states = files.map((file) => {
    const version = versionIfLocked(found.get(file) ?? {});
    if (version === null) return null;
    // An outdated copy can have such attributes too. But it gets no writes while the others do, and has another version afterwards.
    return `${basename(file)} ${unwritten.has(file) ? version : 'written'}`;
  });
  return states.every((state) => state !== null)
    ? { ...busyWith(states), ...counted }
    : { isOnlyBusy: false };
}

/** Null if the copy has missed a write, or is being healed. Servers compare hashes of this text, so its form must not change. */
function versionIfLocked(attributes: Attributes): string | null {
  const { [attribute.fragmentDirty]: dirty, [attribute.fragmentVersion]: version } = attributes;
  if (dirty === undefined || version === undefined || fragmentCounters(version).data >= healedVersions)
    return null;
  // Only one client has the lock, so a higher counter is left from a missed write.
  const isLeft = Object.values(fragmentCounters(dirty)).some((counter) => counter > 1n);
  return isLeft ? null : `${attribute.fragmentVersion}=0x${version}`;
}

function busyWith(states: readonly string[]): Pick<Brick, 'isOnlyBusy' | 'busyHash'> {
  return { isOnlyBusy: true, busyHash: hash('sha1', states.join()) };
}
