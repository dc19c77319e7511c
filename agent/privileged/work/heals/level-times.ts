// The task that lets GlusterFS heal the marked directories of a dispersed set. It needs as many copies with equal attributes as a file needs
// fragments, and counts their times among these. The times differ after two outages, or if a directory was in use while a heal created it.
import { lstatSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { describeError, systemCodeOf } from '../../../../shared/lib/errors.ts';
import {
  anyOf,
  attribute,
  fragmentCounters,
  type Times,
  timesAttribute,
  timesIn,
} from '../../brick/attributes.ts';
import { setAttribute } from '../../brick/system-calls.ts';
import { openTree } from '../../brick/tree.ts';

export interface DispersedSet {
  /** A mount of each brick. */
  readonly roots: readonly string[];
  /** Of the directories. */
  readonly gfids: readonly string[];
  /** The number of fragments that give a file. */
  readonly needed: number;
}

export interface Levelled {
  /** The number of copies that got other times. */
  readonly count: number;
  /** A sentence for each that did not. */
  readonly problems: readonly string[];
}

export interface TimedCopy {
  readonly root: string;
  readonly times: Times | null;
  /** Of its metadata. */
  readonly version: bigint;
}

const wanted = { attributes: anyOf(attribute.times, attribute.fragmentVersion) };

/** Throws if a brick cannot be read, because an unread copy may be the newest. */
export function levelTimes({ roots, gfids, needed }: DispersedSet): Levelled {
  const changes = gfids.flatMap((gfid) => {
    const copies = roots.flatMap((root) => readCopy(root, gfid) ?? []);
    return chooseTimes(copies, needed).map((change) => ({ ...change, gfid }));
  });
  // After the end of a mount, every path is missing.
  for (const root of roots) lstatSync(`${root}/.gfid`);
  const problems = changes.flatMap(({ root, gfid, times }) => {
    try {
      openTree(root).at(`.gfid/${gfid}`, {}, (_, file) =>
        setAttribute(file, attribute.times, timesAttribute(times)),
      );
      return [];
    } catch (error) {
      return `cannot correct the times of <gfid:${gfid}>: ${describeError(error)}`;
    }
  });
  return { count: changes.length - problems.length, problems };
}

function readCopy(root: string, gfid: string): TimedCopy | null {
  try {
    return openTree(root).at(`.gfid/${gfid}`, wanted, ({ attributes }) => ({
      root,
      times: timesIn(attributes),
      version: fragmentCounters(attributes[attribute.fragmentVersion]).metadata,
    }));
  } catch (error) {
    // A brick gives this answer for an unknown gfid.
    if (systemCodeOf(error) === 'ESTALE') return null;
    throw error;
  }
}

/**
 * Only the `needed` newest copies are made equal, because outdated ones with equal times could outvote their owner and mode. They get the
 * latest of each time, because a brick accepts no earlier one.
 */
export function chooseTimes(copies: readonly TimedCopy[], needed: number): { root: string; times: Times }[] {
  const newest = copies.toSorted((a, b) => Number(b.version - a.version)).slice(0, needed);
  const equal = copies.filter(({ times }) => isDeepStrictEqual(times, newest[0]?.times));
  if (newest.length < needed || equal.length >= needed) return [];
  const latest = (name: keyof Times): string =>
    newest
      .map(({ times }) => times?.[name] ?? '')
      .sort()
      .at(-1) ?? '';
  const times = { ctime: latest('ctime'), mtime: latest('mtime'), atime: latest('atime') };
  return newest.flatMap((copy) => (isDeepStrictEqual(copy.times, times) ? [] : { root: copy.root, times }));
}
