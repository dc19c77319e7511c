// Walks a fenced brick, in which nothing moves, and repairs each entry that may differ. It finds the other copies by their gfid.
import { type BigIntStats, closeSync, type Dirent, lstatSync, readdirSync, rmSync } from 'node:fs';
import { minuteMs } from '../../../../../shared/lib/time.ts';
import { tryOrNull } from '../../../../../shared/runtime/failures.ts';
import { attribute, blameAttributes, isPending, timesIn } from '../../../brick/attributes.ts';
import { bytesOf, type Entry, isDirectory, isFile, lettersOfText } from '../../../brick/entry.ts';
import { asUuid, handleOf, inodeInMount, rootGfid } from '../../../brick/handles.ts';
import { isOwnName } from '../../../brick/own-entries.ts';
import { readEntry } from '../../../brick/read-entry.ts';
import { attributeOf, openAt, pathOnly, unlinkAt, workingDirectory } from '../../../brick/system-calls.ts';
import { namesIn } from '../../../brick/tree.ts';
import { handleIn, type Mending, type Open, openOthers, type Peer, save } from './copies.ts';
import { blames, changedAt, sourcesOf } from './judge-copy.ts';
import { agreeingOf, createOutdater, judgeFragment, type Loss } from './mend-fragment.ts';
import { copyLink, mendReplica } from './mend-replica.ts';

interface Walk extends Mending {
  outdate(own: Open, gfid: string, loss: Loss): void;
  readonly unequal: string[];
}

interface Parent {
  readonly path: string;
  readonly gfid: string;
  readonly descriptor: number;
  /** Its path in the mount `fast`. */
  readonly shownAt: string;
  /** What becomes of its entries that no other brick has. They are saved unless GlusterFS would delete them anyway. */
  readonly fate: 'stays' | 'goes' | 'is-saved';
}

const whole = { gfid: true, attributes: /./, isWhole: true } as const;
const listing = { encoding: 'latin1', withFileTypes: true } as const;
const roundingMs = 0.01;

/** Returns the directories of a replica whose names GlusterFS must heal, as UUIDs. */
export async function mendTree(work: Mending): Promise<string[]> {
  const walk: Walk = { ...work, outdate: createOutdater(work.root), unequal: [] };
  await mendEntry(
    { path: '', gfid: '', shownAt: '', descriptor: workingDirectory, fate: 'stays' },
    `${work.root}/.`,
    walk,
  );
  return walk.unequal;
}

async function mendEntry(parent: Parent, name: string, walk: Walk): Promise<void> {
  const directory = parent.descriptor;
  const path = parent.path === '' ? '.' : parent.path === '.' ? name : `${parent.path}/${name}`;
  using closing = new DisposableStack();
  const descriptor = closing.adopt(
    openAt(directory, path === '.' ? lettersOfText(name) : name, pathOnly),
    closeSync,
  );
  const entry = readEntry(descriptor, { parent: null, name, directory }, whole);
  const gfid = path === '.' ? rootGfid : entry.gfid;
  if (gfid === null) {
    // A crash can leave a new entry without any attribute, which would stop the heal of its directory.
    if (entry.status.ctimeMs >= walk.since && (isDirectory(entry) || entry.status.size === 0))
      tryOrNull(() => unlinkAt(directory, name, isDirectory(entry)));
    return;
  }
  if (!isDirectory(entry) && isUntouched(entry, gfid, parent, walk)) return;
  const own = { ...entry, brick: walk.own, descriptor };
  const others = openOthers(gfid, walk, closing);
  walk.counts.compared += 1;
  let loss: Loss = null;
  try {
    if (others.length > 0 && walk.dataBricks > 0) loss = await judgeFragment(path, own, others, walk);
    else if (others.length > 0) await mendReplica(path, own, others, walk);
  } catch (error) {
    // A client may have deleted it meanwhile.
    if (openOthers(gfid, walk, closing).length === others.length) throw error;
  }
  if (isDirectory(entry) && (await mendNames(parent, { ...own, path, gfid }, others, walk))) {
    if (walk.dataBricks > 0) loss = 'all';
    else walk.unequal.push(asUuid(gfid));
  }
  if (loss !== null) walk.outdate(own, gfid, loss);
  walk.counts.changed += Number(loss !== null);
  if (others.length > 0 || parent.fate === 'stays') return;
  if (parent.fate === 'is-saved' && !isDirectory(entry) && !walk.own.isArbiter) await save(path, true, walk);
  remove(entry, gfid, walk);
}

/** Whether a file has the same place and last change on another brick, and nothing has changed it since `since`. */
function isUntouched(entry: Entry, gfid: string, parent: Parent, { since, own }: Walk): boolean {
  const { name, status, attributes } = entry;
  const isMarked = (key: string): boolean => blameAttributes.test(key) && isPending(attributes, key);
  if (status.ctimeMs >= since || Object.keys(attributes).some(isMarked)) return false;
  const place = bytesOf(`${parent.shownAt}/${name}`);
  const shown: BigIntStats | null = tryOrNull(() => lstatSync(place, { bigint: true }));
  if (shown === null || BigInt.asUintN(64, shown.ino) !== inodeInMount(gfid)) return false;
  const shownAt = Number(shown.ctimeNs / 1_000n) / 1_000;
  if (shownAt >= since || own.isArbiter) return shownAt < since;
  const isSame = !(attribute.times in attributes) || Math.abs(changedAt(entry) - shownAt) < roundingMs;
  return isSame && (!isFile(entry) || status.size === Number(shown.size));
}

/** Repairs all entries of a directory. Returns whether it may have missed a change of its names. */
async function mendNames(
  parent: Parent,
  own: Open & Pick<Parent, 'path' | 'gfid'> & Pick<Entry, 'name'>,
  others: readonly Open[],
  walk: Walk,
): Promise<boolean> {
  const { path, gfid, descriptor } = own;
  const isShared = (name: string): boolean => path !== '.' || !isOwnName(name);
  // A mount lists no directory by its gfid. One that a client has renamed has another last change anyway.
  const placeOn = (peer: Peer): string =>
    path === '.' ? peer.root : `${handleIn(peer, parent.gfid)}/${own.name}`;
  const list = (peer: Peer): Dirent[] | null =>
    tryOrNull(() => readdirSync(bytesOf(placeOn(peer)), listing).filter(({ name }) => isShared(name)));
  const sources =
    walk.dataBricks > 0 ? agreeingOf(others, walk) : sourcesOf(own, others, 'names', walk.isCopy);
  const isAhead = others.some((each) => blames(own, each, 'names'));
  const isKnown = walk.dataBricks > 0 || (!isAhead && others.some((each) => blames(each, own, 'names')));
  const ownFate = sources.length === 0 ? 'stays' : isKnown ? 'goes' : 'is-saved';
  const fate = others.length === 0 ? parent.fate : ownFate;
  // Such a listing can hide the files of a directory that a client is renaming (proof/read-sample.ts).
  const isQuiet = others.every(({ status }) => Math.abs(Date.now() - status.ctimeMs) > minuteMs);
  const isListed = isQuiet && others.length > 0 && list(walk.fast) !== null;
  const shownAt = isListed ? placeOn(walk.fast) : handleIn(walk.fast, gfid);
  const namesHere = (): string[] => [...namesIn(own, own.descriptor)].filter(isShared);
  for (const name of namesHere()) await mendEntry({ path, gfid, descriptor, shownAt, fate }, name, walk);

  const [first] = sources;
  if (first === undefined || (own.status.ctimeMs < walk.since && isSameChange(own, first, walk)))
    return false;
  const here = new Set(namesHere());
  const peers = walk.peers.filter(({ brick }) => sources.some((each) => each.brick === brick));
  const isThere = (peer: Peer): boolean =>
    path === '.' || tryOrNull(() => attributeOf(placeOn(peer), attribute.gfidOnMount)) === gfid;
  const lists = peers.map((peer) => (isThere(peer) ? list(peer) : null));
  for (const entry of walk.dataBricks > 0 ? [] : (lists[0] ?? []))
    if (entry.isSymbolicLink() && !here.has(entry.name) && peers[0] !== undefined)
      copyLink(`${placeOn(peers[0])}/${entry.name}`, descriptor, entry.name, walk);
  const differs = (entries: Dirent[] | null): boolean =>
    entries?.length !== here.size || entries.some(({ name }) => !here.has(name));
  return !isSameChange(own, first, walk) || lists.every(differs);
}

/** Without features.ctime, a recent change may have been missed. */
function isSameChange(own: Open, source: Open, { since }: Walk): boolean {
  const [ownTimes, times] = [timesIn(own.attributes), timesIn(source.attributes)];
  return times === null ? source.status.ctimeMs < since : ownTimes?.ctime === times.ctime;
}

/** A directory stays if a client has moved something out of it. The heal of its parent then does the same here. */
function remove(entry: Entry, gfid: string, walk: Walk): void {
  const { directory, name, status } = entry;
  if (!isDirectory(entry)) unlinkAt(directory, name, false);
  else if (tryOrNull(() => unlinkAt(directory, name, true)) === null) return;
  if (isDirectory(entry) || status.links <= 2) rmSync(handleOf(walk.root, gfid), { force: true });
  walk.counts.changed += 1;
}
