// Repairs one entry of a fenced brick of a dispersed volume. A fragment with version 0 is never read, and GlusterFS heals it.
import { randomUUID } from 'node:crypto';
import { closeSync, ftruncateSync, linkSync, mkdirSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  attribute,
  clientAttributes,
  fragmentCounters,
  msOf,
  numberAttribute,
  numberIn,
  timesIn,
} from '../../../brick/attributes.ts';
import { isDirectory, isFile } from '../../../brick/entry.ts';
import { asUuid } from '../../../brick/handles.ts';
import { bookkeepingPaths } from '../../../brick/own-entries.ts';
import { decode, fitTogether } from '../../../brick/parity.ts';
import { setAttribute } from '../../../brick/system-calls.ts';
import { setTimes, writeMetadata } from '../../../brick/write-entry.ts';
import {
  blockBytes,
  digestOf,
  type Mending,
  type Open,
  readAt,
  save,
  syncAll,
  withContentOf,
} from './copies.ts';
import { mayBeLostWrite, metadataOf } from './judge-copy.ts';

const readingPath = '.glusterfs/mortar/reading';

/** The fragments with one version, size and metadata, if they are enough to read the entry. */
export function agreeingOf(others: readonly Open[], { dataBricks }: Mending): Open[] {
  return [...Map.groupBy(others, stateOf).values()].find(({ length }) => length >= dataBricks) ?? [];
}

function stateOf(copy: Open): string {
  return `${contentStateOf(copy)} ${fragmentCounters(copy.attributes[attribute.fragmentVersion]).metadata} ${metadataOf(copy)}`;
}

function contentStateOf(copy: Open): string {
  const { attributes, status } = copy;
  const { data } = fragmentCounters(attributes[attribute.fragmentVersion]);
  return `${data} ${numberIn(attributes[attribute.fragmentSize]) ?? 0} ${isFile(copy) && status.size}`;
}

/** What GlusterFS must heal of a fragment. */
export type Loss = 'all' | 'metadata' | null;

/** Enough other fragments must agree. They are synced before the content of this one is given up. */
export async function judgeFragment(
  path: string,
  own: Open,
  others: readonly Open[],
  work: Mending,
): Promise<Loss> {
  const sources = agreeingOf(others, work);
  const [first] = sources;
  work.counts.left += Number(first === undefined);
  if (first === undefined) return null;
  const isEqual = stateOf(first) === stateOf(own);
  if (!isFile(own)) return isEqual ? null : isDirectory(own) ? 'all' : 'metadata';
  if (contentStateOf(first) === contentStateOf(own) && !(await isContentLost(path, own, sources, work)))
    return isEqual ? null : 'metadata';
  syncAll(sources);
  return 'all';
}

/** For fragments with one version of the content. */
async function isContentLost(
  path: string,
  own: Open,
  sources: readonly Open[],
  work: Mending,
): Promise<boolean> {
  const { dataBricks, set } = work;
  const positionOf = ({ brick }: Open): number => set.indexOf(brick);
  const digests: string[] = [];
  for (const copy of [...sources, own]) digests[positionOf(copy)] = digestOf(copy, work);
  const fit = (copies: readonly Open[]): boolean => fitTogether(digests, copies.map(positionOf), dataBricks);
  if (fit([...sources, own])) return false;
  if (!fit(sources) || !sources.every((each) => mayBeLostWrite(own, each, work.since))) {
    work.counts.left += 1;
    return false;
  }
  // A rotten fragment of another brick looks the same, and nothing can outvote it. One that has only zeros was never written.
  if (sources.length === dataBricks && /[^0]/.test(digests[positionOf(own)] ?? ''))
    for (const at of sources.keys()) await saveReading(path, sources.with(at, own), work);
  return true;
}

/** Saves the file that `fragments` decode to, because a fragment alone cannot be restored. */
async function saveReading(path: string, fragments: readonly Open[], work: Mending): Promise<void> {
  const [{ status, attributes }] = fragments as [Open];
  const place = join(work.root, readingPath);
  mkdirSync(join(place, '..'), { recursive: true });
  using closing = new DisposableStack();
  closing.defer(() => rmSync(place, { force: true }));
  const file = closing.adopt(openSync(place, 'w', 0o600), closeSync);
  const positions = fragments.map(({ brick }) => work.set.indexOf(brick));
  for (let at = 0; at < status.size; at += blockBytes) {
    const parts = fragments.map((each) =>
      withContentOf(each, (from) => readAt(from, Buffer.alloc(blockBytes), at)),
    );
    writeFileSync(file, decode(parts, positions));
  }
  ftruncateSync(file, numberIn(attributes[attribute.fragmentSize]) ?? 0);
  writeMetadata(file, { ...status, mode: status.mode & 0o7777, attributes: clientAttributes(attributes) });
  const times = timesIn(attributes);
  setTimes(file, times === null ? status.mtimeMs : msOf(times.mtime));
  await save(readingPath, true, work, path);
}

/** Returns a function that outdates an entry, and lists it for the self-heal daemon. */
export function createOutdater(brick: string): (own: Open, gfid: string, loss: Loss) => void {
  const index = join(brick, bookkeepingPaths.healIndex);
  let [base, links] = ['', 0];
  return (own, gfid, loss) => {
    const { descriptor, attributes } = own;
    // A file of ext4 can have 65,000 links.
    if (links++ % 60_000 === 0) {
      base = join(index, `xattrop-${randomUUID()}`);
      mkdirSync(index, { recursive: true, mode: 0o600 });
      writeFileSync(base, '', { mode: 0 });
    }
    rmSync(join(index, asUuid(gfid)), { force: true });
    linkSync(base, join(index, asUuid(gfid)));
    // No heal would end the mark for the content of a link, a FIFO or a device.
    const content = Number(isFile(own) || isDirectory(own));
    setAttribute(descriptor, attribute.fragmentDirty, numberAttribute(content) + numberAttribute(1));
    const kept = loss === 'metadata' ? fragmentCounters(attributes[attribute.fragmentVersion]).data : 0;
    setAttribute(descriptor, attribute.fragmentVersion, numberAttribute(kept) + numberAttribute(0));
  };
}
