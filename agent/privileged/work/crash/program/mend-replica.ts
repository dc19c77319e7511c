// Repairs one entry of a fenced replica or arbiter in place. The other bricks get no marks, so their times stay as they are.
import {
  closeSync,
  constants,
  ftruncateSync,
  linkSync,
  lstatSync,
  mkdirSync,
  openSync,
  rmSync,
  symlinkSync,
  writeSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { tryOrNull } from '../../../../../shared/runtime/failures.ts';
import { attribute, blameAttribute, msOf, timesIn, withoutBlame } from '../../../brick/attributes.ts';
import { bytesOf, isFile } from '../../../brick/entry.ts';
import { handleOf } from '../../../brick/handles.ts';
import { readAttributes } from '../../../brick/read-entry.ts';
import {
  attributeOf,
  pathOnly,
  pinnedPath,
  removeAttribute,
  setAttribute,
  targetAt,
  withDescriptor,
} from '../../../brick/system-calls.ts';
import { setTimes, writeMetadata } from '../../../brick/write-entry.ts';
import {
  blockBytes,
  digestOf,
  type Mending,
  type Open,
  openOthers,
  readAt,
  save,
  syncAll,
  unlessOutvoted,
  withContentOf,
} from './copies.ts';
import {
  agreed,
  blames,
  commonAttributes,
  isBlameTrue,
  mayBeLostWrite,
  metadataOf,
  sourcesOf,
} from './judge-copy.ts';

const blocks = [Buffer.allocUnsafeSlow(blockBytes), Buffer.allocUnsafeSlow(blockBytes)] as const;

export async function mendReplica(
  path: string,
  own: Open,
  others: readonly Open[],
  work: Mending,
): Promise<void> {
  /** The copies that `own` must follow in one aspect; none if it is equal, or if GlusterFS knows that it must heal it. */
  function findSources(aspect: 'data' | 'metadata', describe: (copy: Open) => string): Open[] {
    if (others.some((each) => blames(each, own, aspect))) return [];
    const sources = sourcesOf(own, others, aspect, work.isCopy);
    const [wanted, [first]] = [agreed(sources.map(describe)), sources];
    if (first === undefined || wanted === describe(own)) return [];
    if (wanted !== undefined && mayBeLostWrite(own, first, work.since)) return sources;
    work.counts.left += 1;
    return [];
  }

  const { left } = work.counts;
  const hasContent = isFile(own) && !own.brick.isArbiter;
  const ofContent = hasContent ? findSources('data', (copy) => digestOf(copy, work)) : [];
  const ofMetadata = findSources('metadata', metadataOf);
  const [content, metadata] = [ofContent[0], ofMetadata[0]];
  if (content !== undefined || metadata !== undefined) {
    await save(path, content !== undefined, work).catch(
      unlessOutvoted((content ? ofContent : ofMetadata).length),
    );
    work.counts.changed += 1;
  }
  if (content !== undefined) {
    syncAll(ofContent);
    overwrite(own, content);
  }
  if (content !== undefined || metadata !== undefined) copyMetadata(own, metadata ?? own);
  // An arbiter misses the times of writes.
  const timed = sourcesOf(own, others, 'data', work.isCopy);
  const times = agreed(timed.map(({ attributes }) => timesIn(attributes)?.mtime));
  const isEqual = work.counts.left === left && !own.brick.isArbiter;
  const source =
    content ?? (isEqual && times !== undefined && times !== timesIn(own.attributes)?.mtime && timed[0]);
  if (source) copyTimes(own, source);
  dropFalseBlames(own, others, work);
}

/**
 * Creates a symbolic link that the brick lacks, in the directory with the descriptor `directory`. If a heal is interrupted between the mark
 * of a link and its creation, GlusterFS never creates it (gluster/glusterfs#4064).
 */
export function copyLink(shownAt: string, directory: number, name: string, work: Mending): void {
  using closing = new DisposableStack();
  const gfid = tryOrNull(() => attributeOf(shownAt, attribute.gfidOnMount));
  const [source, ...rest] = gfid === null ? [] : openOthers(gfid, work, closing);
  const target = source && tryOrNull(() => targetAt(source.descriptor, ''));
  if (!gfid || !target || rest.length + 1 < work.peers.length) return;
  const handle = handleOf(work.root, gfid);
  // It may have another name here. One without a name is left from an interrupted attempt.
  if ((lstatSync(handle, { throwIfNoEntry: false })?.nlink ?? 1) > 1) return;
  mkdirSync(dirname(handle), { recursive: true, mode: 0o700 });
  rmSync(handle, { force: true });
  symlinkSync(bytesOf(target), handle);
  const descriptor = closing.adopt(openSync(handle, pathOnly | constants.O_NOFOLLOW), closeSync);
  setAttribute(descriptor, attribute.gfid, gfid);
  copyMetadata({ descriptor }, source);
  copyTimes({ descriptor }, source);
  linkSync(handle, bytesOf(`${pinnedPath(directory)}/${name}`));
}

function overwrite(own: Open, source: Open): void {
  withDescriptor(pinnedPath(own.descriptor), constants.O_RDWR | constants.O_NOATIME, (file) =>
    withContentOf(source, (from) => {
      ftruncateSync(file, source.status.size);
      for (let at = 0; at < source.status.size; at += blockBytes) {
        const wanted = readAt(from, blocks[0], at);
        if (wanted.equals(readAt(file, blocks[1], at))) continue;
        for (let done = 0; done < wanted.length;)
          done += writeSync(file, wanted, done, wanted.length - done, at + done);
      }
    }),
  );
  // The signature of the old content would mark the file as corrupt.
  for (const name of Object.keys(own.attributes))
    if (name.startsWith('trusted.bit-rot.')) removeAttribute(own.descriptor, name);
}

/** A write and a change of the owner both drop capabilities, so all attributes are written again. */
function copyMetadata(own: Pick<Open, 'descriptor'>, source: Open): void {
  const { uid, gid, mode } = source.status;
  const present = commonAttributes({ attributes: readAttributes(own.descriptor, { attributes: /./ }) });
  const attributes = commonAttributes(source);
  for (const name of Object.keys(present)) if (!(name in attributes)) removeAttribute(own.descriptor, name);
  writeMetadata(own.descriptor, { uid, gid, mode: mode & 0o7777, attributes });
}

function copyTimes({ descriptor }: Pick<Open, 'descriptor'>, source: Open): void {
  const [stored, times] = [source.attributes[attribute.times], timesIn(source.attributes)];
  if (stored !== undefined) setAttribute(descriptor, attribute.times, stored);
  setTimes(descriptor, times === null ? source.status.mtimeMs : msOf(times.mtime));
}

/** GlusterFS would take them for a split-brain, or heal a good copy from this one. */
function dropFalseBlames(own: Open, others: readonly Open[], { isCopy }: Mending): void {
  for (const other of others) {
    const name = blameAttribute(other.brick.client);
    const wrong = (['data', 'metadata', 'names'] as const).filter(
      (aspect) => blames(own, other, aspect) && !isBlameTrue(own, other, others, aspect, isCopy),
    );
    if (wrong.length > 0) setAttribute(own.descriptor, name, withoutBlame(own.attributes[name] ?? '', wrong));
  }
}
