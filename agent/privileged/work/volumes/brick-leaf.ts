// Checks the directory of a new brick for remains of a refused add-brick. glusterd writes the volume ID and an empty `.glusterfs` into the
// directories on every server that accepted the request before another one refused it. The next attempt then fails with "already part of a
// volume", even for the same volume.
import { join } from 'node:path';
import { readFirstNames, unlessMissing } from '../../../../shared/runtime/files.ts';
import { readBrickAttributes } from '../../brick/read-brick-attributes.ts';
import type { InfoBrick } from '../../gluster/parse-volume-info.ts';
import { requireRead } from '../../gluster/read-each.ts';
import { nullUuid } from '../../gluster/strict-text.ts';
import type { StepEdges } from '../verb.ts';

export type LeafState =
  | { kind: 'missing' }
  | { kind: 'empty' }
  /** Only contains the remains of a refused add-brick; no volume has a brick there. */
  | { kind: 'marked' }
  | { kind: 'in-use'; sentence: string };

/** A directory with more entries is in use, whether it is a brick or not. */
const mostNames = 1_000;

/** Returns the state of `path`. Throws MortarError if glusterd must be asked for its owner and does not respond. */
export async function lookAtLeaf(path: string, edges: StepEdges): Promise<LeafState> {
  const names = await unlessMissing(readFirstNames(edges.filesystem, path, mostNames));
  if (names === null) return { kind: 'missing' };
  const isMarked =
    names.length === 0 ? await hasVolumeId(path, edges) : await hasEmptyStore(path, names, edges);
  if (isMarked) return whoseMark(path, edges);
  if (names.length === 0) return { kind: 'empty' };
  if (names.includes('.glusterfs')) return { kind: 'in-use', sentence: `${path} is a brick already` };
  return {
    kind: 'in-use',
    sentence: `${path} is not empty: it holds ${names.toSorted().slice(0, 5).join(', ')}${names.length > 5 ? ', …' : ''}`,
  };
}

/** Removes a marked directory. Only empty directories are deleted, so this throws if files were created in the meantime. */
export async function removeMarked(path: string, { filesystem }: StepEdges): Promise<void> {
  await unlessMissing(filesystem.rmdir(join(path, '.glusterfs')));
  await filesystem.rmdir(path);
}

async function hasVolumeId(path: string, { runCommand }: StepEdges): Promise<boolean> {
  const attributes = await readBrickAttributes(path, runCommand);
  return attributes.kind === 'read' && attributes.volumeId !== null;
}

/** A brick that was ever started has directories in its `.glusterfs`. */
async function hasEmptyStore(path: string, names: readonly string[], edges: StepEdges): Promise<boolean> {
  if (names.length !== 1) return false;
  return (await unlessMissing(edges.filesystem.readdir(join(path, '.glusterfs'))))?.length === 0;
}

/** A volume that was created but not started looks the same, so glusterd is asked. */
async function whoseMark(path: string, { gluster }: StepEdges): Promise<LeafState> {
  const { uuid, volumes, unread } = await gluster.readState();
  requireRead(unread, 'volume', null);
  for (const { name, bricks } of volumes) {
    if (!bricks.some((brick) => brick.path === path)) continue;
    // Bricks usually have the same path on all servers. A glusterd that has just started may not report its UUID.
    const isHere = ({ hostUuid }: InfoBrick) => hostUuid === uuid || uuid === nullUuid;
    const volume = await gluster.readVolume(name);
    if (volume?.bricks.some((brick) => brick.path === path && isHere(brick)))
      return { kind: 'in-use', sentence: `${path} is a brick of ${name}` };
  }
  return { kind: 'marked' };
}
