// Chooses among the versions that the bricks have. A majority is only a count: after a power failure, two bricks may have lost a write that
// the third has. So it is only proposed if no other version is newer, longer, or alone without a crash.
import type { ClusterBrick } from '../../../cluster/cluster.ts';
import { hasCrashed } from '../../../redundancy/crashed-bricks.ts';
import { isCalled } from '../../../redundancy/heals/choose-copy.ts';
import type { CopySet } from './differing-files.ts';

export interface Version {
  readonly member: ClusterBrick;
  /** The same for equal versions. */
  readonly key: string;
  /** False if it only votes, as an arbiter does. */
  readonly canWin: boolean;
  /** The last write, in ms since 1970; 0 for a directory. */
  readonly writtenAt: number;
  /** The last change of a name or of metadata, if that is what differs; otherwise 0. */
  readonly changedAt: number;
  readonly bytes: number;
}

/** The words of `--keep`. Each one decides among the versions that those before it have left. */
export type Preferences = readonly string[];

export const versionRules = ['majority', 'newest', 'largest'] as const;

/** Each brick sets the time of a change by its own clock. */
const clockErrorMs = 1_000;

/** A text says why there is no choice. */
export function chooseVersion<V extends Version>(
  versions: readonly V[],
  keep: Preferences,
  set: CopySet,
): V | string {
  const left = preferred(
    versions.filter(({ canWin }) => canWin),
    versions,
    keep,
    set,
  );
  const [first] = left;
  if (first !== undefined && left.every(({ key }) => key === first.key)) return first;
  const winner = left.find((version) => isMajority(version, versions));
  if (winner === undefined) return 'no version has a majority';
  const spared = left.filter(({ member }) => !hasCrashed(member));
  if (spared.length > 0 && spared.every(({ key }) => key !== winner.key))
    return 'the majority is of crashed bricks';
  const lead = (other: Version): number => other.writtenAt - winner.writtenAt;
  const others = left.filter(({ key }) => key !== winner.key);
  if (others.some((other) => lead(other) > set.timeErrorMs)) return 'the majority is older than another copy';
  return others.some((other) => other.bytes > winner.bytes && lead(other) >= -set.timeErrorMs)
    ? 'the majority is shorter than another copy'
    : winner;
}

/** The `count` versions that `keep` prefers; null if it leaves a tie. */
export function chooseSeveral<V extends Version>(
  versions: readonly V[],
  count: number,
  keep: Preferences,
  set: CopySet,
): V[] | null {
  const chosen: V[] = [];
  while (chosen.length < count) {
    const rest = versions.filter((version) => !chosen.includes(version));
    if (rest.length === 0) return null;
    chosen.push(...(chosen.length + rest.length === count ? rest : preferred(rest, rest, keep, set)));
  }
  return chosen.length === count ? chosen : null;
}

export function isPreference(word: string, bricks: readonly ClusterBrick[]): boolean {
  return versionRules.some((rule) => rule === word) || bricks.some((member) => isCalled(member, word));
}

/** A word that applies to none of them changes nothing. */
function preferred<V extends Version>(
  candidates: readonly V[],
  voters: readonly Version[],
  keep: Preferences,
  set: CopySet,
): readonly V[] {
  function apply(left: readonly V[], word: string): readonly V[] {
    if (word === 'majority') return left.filter((version) => isMajority(version, voters));
    if (word === 'largest') return leaders(left, 'bytes', 0);
    if (word === 'newest')
      return leaders(leaders(left, 'writtenAt', set.timeErrorMs), 'changedAt', clockErrorMs);
    return left.filter(({ member }) => isCalled(member, word));
  }
  return keep.reduce((left, word) => {
    const fewer = apply(left, word);
    return fewer.length > 0 ? fewer : left;
  }, candidates);
}

function leaders<V extends Version>(
  versions: readonly V[],
  measure: 'writtenAt' | 'changedAt' | 'bytes',
  error: number,
): V[] {
  const most = Math.max(...versions.map((version) => version[measure]));
  return versions.filter((version) => most - version[measure] <= error);
}

function isMajority({ key }: Version, voters: readonly Version[]): boolean {
  return 2 * voters.filter((other) => other.key === key).length > voters.length;
}
