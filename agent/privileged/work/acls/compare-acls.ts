// The reader's task that compares the ACLs of a brick's directories with those on the first subvolume, and can restore them. The brick
// only names the directories. They are read and changed by gfid through mounts of single subvolumes, which create and spread nothing.
import { chmodSync, existsSync } from 'node:fs';
import { MortarError, systemCodeOf } from '../../../../shared/lib/errors.ts';
import { maxExampleChars, mostExamples } from '../../../../shared/model/report/brick-walk.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { attribute } from '../../brick/attributes.ts';
import { type Entry, isDirectory, noAttributes, pathOf, plainTextOf } from '../../brick/entry.ts';
import { asUuid } from '../../brick/handles.ts';
import { isOwnEntry } from '../../brick/own-entries.ts';
import { readAttributes } from '../../brick/read-entry.ts';
import { pinnedPath, removeAttribute, setAttribute } from '../../brick/system-calls.ts';
import { openTree, requireBrick } from '../../brick/tree.ts';
import type { Position } from '../../brick/walk-tree.ts';
import { subvolumesIn } from '../../gluster/parse-client-graph.ts';
import { type MountWork, withMounts } from '../../mount/fresh-mounts.ts';
import type { MountEdges } from '../../mount/volume-graph.ts';
import { mostCursorLevels } from '../scan/scan-state.ts';
import { acls, haveSameAcls, isInherited } from './judge-acls.ts';

export interface AclTask extends Pick<MountEdges, 'graph' | 'rootOf'> {
  readonly brick: string;
  readonly volumeId: string;
  /** That of the brick. */
  readonly subvolume: string;
  readonly isRepair: boolean;
  readonly mostMs: number;
  readonly before: AclProgress;
}

export interface AclProgress {
  /** Null before the first turn, and after the last. */
  readonly after: Position | null;
  /** The directories with inherited ACLs. A repair counts those that it could not change. */
  readonly count: number;
  readonly examples: string[];
}

type Work = AclTask & MountWork;

const wanted = { attributes: [...acls, attribute.layoutMark], isWhole: true };
/** The errors of a single directory, which must not hide the others. */
const ownErrors = ['ENOENT', 'ESTALE', 'EIO', 'ELOOP', 'ENAMETOOLONG'];
const mostWrites = 3;

export function compareAcls(task: AclTask): Promise<AclProgress> {
  const { brick, volumeId, before } = task;
  return withMounts({ ...task, runCommand }, async (work) => {
    const endsAt = performance.now() + task.mostMs;
    let [count, examples] = [before.count, before.examples];
    // Parents come last, because their inherited default ACL is the evidence for their subdirectories.
    const left: Entry[] = [];
    async function settleLeft(): Promise<void> {
      for (const entry of left.splice(0)) {
        if (entry.attributes === noAttributes || !(await staysInherited(entry, work))) continue;
        count += 1;
        const path = plainTextOf(pathOf(entry)).slice(0, maxExampleChars);
        examples = [...examples, path].sort().slice(0, mostExamples);
      }
    }
    const walk = openTree(brick, volumeId).walk({
      ...wanted,
      attributes: acls,
      gfid: true,
      skipsFiles: true,
      skips: isOwnEntry,
      onLeft: (directory) => left.push(directory),
      onUnreadable: () => {},
      ...(before.after && { after: before.after }),
    });
    for (const _ of walk) {
      await settleLeft();
      if (performance.now() >= endsAt)
        return { after: walk.position().slice(0, mostCursorLevels), count, examples };
    }
    await settleLeft();
    requireBrick(brick, volumeId);
    return { after: null, count, examples };
  });
}

async function staysInherited(entry: Entry, work: Work): Promise<boolean> {
  let isFound = false;
  try {
    // A user's change reaches the subvolumes one after the other, so one look is not enough.
    const source = (await findSource(entry, work)) && (await findSource(entry, work));
    isFound = source !== null;
    return source !== null && !(work.isRepair && (await restore(entry, source, work)));
  } catch (error) {
    if (ownErrors.includes(systemCodeOf(error) ?? '')) return isFound;
    throw error;
  }
}

/** The subvolume that shows the right ACLs; null unless those of `entry` are inherited. */
async function findSource(entry: Entry, work: Work): Promise<string | null> {
  const read = (part: string) => onCopy(entry, part, work, ({ attributes }) => attributes);
  const parts = subvolumesIn(work.graph);
  const [first = ''] = parts;
  const oldest = await read(first);
  if (oldest === null || haveSameAcls(oldest, entry.attributes)) return null;
  let [source, marked]: [string, Entry['attributes'] | null] = [first, null];
  for (const part of parts) {
    const copy = part === first ? oldest : await read(part);
    if (copy === null || !(attribute.layoutMark in copy)) continue;
    [source, marked] = [haveSameAcls(copy, oldest) ? part : first, copy];
    break;
  }
  const [own, parent] = [await read(work.subvolume), entry.parent?.attributes ?? noAttributes];
  return own !== null && isInherited({ own, parent, oldest, marked }) ? source : null;
}

/** Reads both copies again after each write, which may have overwritten a user's change. Returns whether they are equal, or deleted. */
async function restore(entry: Entry, source: string, work: Work): Promise<boolean> {
  for (let writes = 0; writes <= mostWrites; writes += 1) {
    const original = await onCopy(entry, source, work, (copy) => copy);
    if (original === null) return true;
    const hasWritten = await onCopy(entry, work.subvolume, work, ({ status, attributes }, file) => {
      const isSameMode = status.mode === original.status.mode;
      if (!isSameMode) chmodSync(pinnedPath(file), original.status.mode & 0o7777);
      for (const name of acls.filter((each) => attributes[each] !== original.attributes[each])) {
        const hex = original.attributes[name];
        if (hex === undefined) removeAttribute(file, name);
        else setAttribute(file, name, hex);
      }
      return !isSameMode || !haveSameAcls(attributes, original.attributes);
    });
    if (!hasWritten) return true;
  }
  return false;
}

/** Null if the subvolume `part` lacks the directory. */
async function onCopy<T>(
  { gfid }: Entry,
  part: string,
  { rootOf }: Work,
  use: (copy: Entry, file: number) => T,
): Promise<T | null> {
  if (gfid === null) return null;
  const root = await rootOf(part);
  if (!existsSync(root)) throw new MortarError('command-failed', `the mount of ${part} has ended`);
  return openTree(root).at(`.gfid/${asUuid(gfid)}`, {}, (copy, file) =>
    isDirectory(copy) ? use({ ...copy, attributes: readAttributes(file, wanted) }, file) : null,
  );
}
