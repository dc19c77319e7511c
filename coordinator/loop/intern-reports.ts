// Stores equal parts of reports only once. Each glusterd of a pool lists all its volumes and peers, and each agent resolves all their names.
// With a thousand servers these lists would fill the memory, and comparing them would take most of each activation.
import { isSameJson } from '../../shared/lib/same-json.ts';
import type { Gluster, Peer } from '../../shared/model/report/gluster.ts';
import type { NameResolution } from '../../shared/model/report/network.ts';
import type { Beat, Report } from '../../shared/model/report/report.ts';
import type { Section } from '../../shared/model/report/section.ts';
import type { Volume } from '../../shared/model/volume/volume.ts';

/** More than a cluster has. If the limit is reached, the pool is cleared and values are only stored again. */
const mostKept = 20_000;

/**
 * Returns a function that replaces the volumes, peers and resolved names of a report by equal ones from earlier reports, and each section by
 * the one in `before`, the last report of the same server, if it is repeated. Conclusions from a repeated value can be kept.
 */
export function createInterning(): (report: Report, before?: Report) => Report {
  const shareVolumes = createPool(({ id }: Volume) => id, withKnownBricks);
  const sharePeers = createPool(({ uuid }: Peer) => uuid);
  const shareNames = createPool(({ name }: NameResolution) => name);
  const shareGluster = (gluster: Gluster): Gluster => ({
    ...gluster,
    peers: sharePeers(gluster.peers),
    volumes: shareVolumes(gluster.volumes),
  });
  return (report, before) => {
    const { gluster, names } = report.sections;
    const shared = {
      ...report.sections,
      gluster: mapSeen(gluster, shareGluster),
      names: mapSeen(names, shareNames),
    };
    return { ...report, sections: before === undefined ? shared : repeat(shared, before.sections) };
  };
}

/** After a rebalance, each server reports its own counts for the volume, but the same bricks. */
function withKnownBricks(volume: Volume, { bricks }: Volume): Volume {
  return isSameJson(volume.bricks, bricks) ? { ...volume, bricks } : volume;
}

function mapSeen<T>(section: Section<T>, change: (value: T) => T): Section<T> {
  return section.kind === 'seen' ? { ...section, value: change(section.value) } : section;
}

/** `sections`, with the values of `before` where they are equal. */
function repeat(sections: Report['sections'], before: Report['sections']): Report['sections'] {
  const known: Readonly<Record<string, Section<unknown> | undefined>> = before;
  const repeated = Object.entries(sections).map(([name, section]) => {
    const last = known[name];
    const isRepeated =
      section.kind === 'seen' && last?.kind === 'seen' && isSameJson(section.value, last.value);
    return [name, isRepeated ? { ...section, value: last.value } : section];
  });
  return Object.fromEntries(repeated);
}

/**
 * Replaces the items of a list by known equal ones, and the whole list if it equals the previous one. `withKnownParts` gets each item that
 * differs from the known one.
 */
function createPool<K, T extends object>(
  keyOf: (item: T) => K,
  withKnownParts: (item: T, known: T) => T = (item) => item,
): (items: T[]) => T[] {
  const known = new Map<K, T>();
  let last: T[] = [];
  return (items) => {
    const shared = items.map((item) => {
      const key = keyOf(item);
      const other = known.get(key);
      if (other !== undefined && isSameJson(other, item)) return other;
      if (known.size >= mostKept) known.clear();
      const kept = other === undefined ? item : withKnownParts(item, other);
      known.set(key, kept);
      return kept;
    });
    last = orBefore(shared, last);
    return last;
  };
}

/**
 * `beat`, with equal parts taken from `before`, the previous one of the same run. Most disks do not change within a
 * second, and objects that are dropped at once cost the garbage collector nothing.
 */
export function internBeat(beat: Beat, before: Beat): Beat {
  const { sequence, sentAt } = beat;
  return {
    ...before,
    sequence,
    sentAt,
    filesystems: reuse(beat.filesystems, before.filesystems),
    bricks: reuse(beat.bricks, before.bricks),
  };
}

function reuse<T extends object>(items: T[], known: T[]): T[] {
  const shared = items.map((item, at) => {
    const other = known[at];
    return other !== undefined && isSameJson(item, other) ? other : item;
  });
  return orBefore(shared, known);
}

/** Returns the list `before` if it has identical items, else `items`. */
function orBefore<T>(items: T[], before: T[]): T[] {
  return items.length === before.length && items.every((item, at) => item === before[at]) ? before : items;
}
