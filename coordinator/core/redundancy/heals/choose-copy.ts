// The copies of an entry in split-brain, and the one that an operator's choice selects. A rule never guesses: it leaves an entry alone if
// time or size say nothing about it.
import type { Copy } from '../../../../shared/model/report/heal-entries.ts';
import { isNameSplit } from '../../../../shared/model/report/heal-reasons.ts';
import { isSameValue } from '../../../../shared/model/volume/volume-options.ts';
import { brickSpec, type ClusterBrick, type ClusterVolume } from '../../cluster/cluster.ts';
import { type Answer, answersAbout, answersAboutPath } from './compared-entries.ts';
import type { FaultyEntry } from './faulty-entries.ts';
import { sourcesOfName } from './find-fault.ts';

export interface Rival extends Copy, Pick<Answer, 'names' | 'tree'> {
  readonly member: ClusterBrick;
  /** The index of its subvolume. */
  readonly subvolume: number;
  /** False if its own set agrees on it. It then shares the fate of the copies with its gfid. */
  readonly isDisputed: boolean;
  /** Why it cannot be kept; null if it can. */
  readonly objection: string | null;
}

interface Measure {
  of(copy: Copy): number;
  /** Smaller differences are a tie. */
  readonly least: number;
}

/** The clocks of different servers are no more exact. A heal of metadata also copies a time, and not exactly. */
const leastTimeMs = 1_000;

const measures: ReadonlyMap<string, Measure> = new Map<string, Measure>([
  ['newest', { of: ({ modifiedAt }) => modifiedAt, least: leastTimeMs }],
  ['largest', { of: ({ sizeBytes }) => sizeBytes, least: 1 }],
]);
export const keepRules: readonly string[] = [...measures.keys()];

/** For a name, these are its entries on all subvolumes. */
export function rivalsOf(volume: ClusterVolume, entry: FaultyEntry): Rival[] {
  const isOfName = isNameSplit(entry.fault);
  const sets = volume.subvolumes
    .filter(({ index }) => isOfName || index === entry.subvolume)
    .map(({ index, bricks }) => ({
      index,
      bricks,
      answers: (isOfName ? answersAboutPath : answersAbout)(entry, bricks),
    }));
  const found = sets.flatMap(({ index, answers }) => {
    const isDisputed = !isOfName || new Set(answers.flatMap(({ atPath }) => atPath?.gfid ?? [])).size > 1;
    return answers.flatMap(({ member, names, tree, ...answer }) => {
      const copy = isOfName ? answer.atPath : answer.copy;
      const parts = {
        ...(names && answer.gfid === copy?.gfid && { names }),
        ...(tree !== undefined && { tree }),
      };
      return copy === null
        ? []
        : [{ ...copy, ...parts, member, subvolume: index, isDisputed, objection: null }];
    });
  });

  function whyNotKept(rival: Rival): string | null {
    if (rival.member.brick.isArbiter) return 'an arbiter has no content';
    if (!isOfName) return null;
    if (sets.some(({ bricks, answers }) => answers.length !== bricks.length))
      return 'not all subvolumes are compared yet';
    // Only a directory must be on all subvolumes.
    const lacking = sets.find(
      ({ answers }) =>
        (rival.type === 'directory' || answers.some(({ atPath }) => atPath?.gfid === rival.gfid)) &&
        wouldLose(rival.gfid, answers),
    );
    if (lacking !== undefined) return `subvolume ${lacking.index + 1} has no current copy of it`;
    return contentOf(rival, found).isLinkFile ? 'it is a link to a file that no subvolume has' : null;
  }

  return found.map((rival) => ({ ...rival, objection: whyNotKept(rival) }));
}

/** The copy with the content of `rival`, which is another one for a link file. It is on the same server if possible. */
export function contentOf(rival: Rival, rivals: readonly Rival[]): Rival {
  if (!rival.isLinkFile) return rival;
  const files = rivals.filter(
    ({ gfid, isLinkFile, member }) => gfid === rival.gfid && !isLinkFile && !member.brick.isArbiter,
  );
  // A copy that blames another has what that one lacks.
  const current = files.filter(
    ({ member }) => !files.some(({ blames }) => blames.data.includes(brickSpec(member.brick))),
  );
  return (
    current.find(({ member }) => member.server === rival.member.server) ?? current[0] ?? files[0] ?? rival
  );
}

/** Once the other copies are gone, a heal deletes a name that only outdated bricks have. */
function wouldLose(gfid: string, answers: readonly Answer[]): boolean {
  const holders = sourcesOfName(answers).filter(({ atPath }) => atPath !== null);
  return (
    holders.length > 0 &&
    !holders.some(({ atPath, member }) => atPath?.gfid === gfid && !member.brick.isArbiter)
  );
}

/** `keep` is a brick or a server, or several with commas between them. */
export function isCalled({ brick, server }: ClusterBrick, keep: string): boolean {
  return [keep, ...keep.split(',')].some(
    (name) => name === brickSpec(brick) || name === brick.host || name === server?.name,
  );
}

/** The copy that `keep` selects, which is a rule or as for `isCalled`. Otherwise the reason why it selects none. */
export function chooseCopy(
  volume: ClusterVolume,
  entry: FaultyEntry,
  rivals: readonly Rival[],
  keep: string,
): Rival | string {
  const measure = measures.get(keep);
  const why = measure === undefined ? null : whyNoRule(volume, entry, rivals);
  if (why !== null) return `${why}, so choose a brick`;
  const called = rivals.filter(({ member }) => isCalled(member, keep));
  const disputed = called.filter(({ isDisputed }) => isDisputed);
  const named =
    measure === undefined ? (disputed.length > 0 ? disputed : called) : leadersBy(measure, entry, rivals);
  const [first, ...others] = named.filter(({ objection }) => objection === null);
  if (first === undefined) return named[0]?.objection ?? `${keep} has no copy of it`;
  const differs = (other: Rival): boolean =>
    isNameSplit(entry.fault) ? other.gfid !== first.gfid : blames(first, other) || blames(other, first);
  return others.some(differs) ? `"${keep}" applies to several copies, so choose a brick` : first;
}

export function isSharded({ volume }: ClusterVolume): boolean {
  return isSameValue('features.shard', volume.options['features.shard'] ?? 'off', 'on');
}

function whyNoRule(volume: ClusterVolume, entry: FaultyEntry, rivals: readonly Rival[]): string | null {
  if (isSharded(volume)) return 'a rule could mix the shards of different copies';
  if (entry.fault === 'metadata-split') return 'time and size do not show which owner or mode is right';
  return entry.fault === 'type-split' || rivals.some(({ type }) => type === 'directory')
    ? 'rules only compare files of one type'
    : null;
}

function leadersBy({ of, least }: Measure, { fault }: FaultyEntry, rivals: readonly Rival[]): Rival[] {
  const possible = rivals.filter(({ objection }) => objection === null);
  // A third copy that blames no other has no changes of its own. On a new brick it is empty, yet the newest.
  const changed = possible.filter((rival) => rival.blames.data.length > 0);
  const compared = fault === 'data-split' && changed.length > 1 ? changed : possible;
  const measure = (rival: Rival): number => of(contentOf(rival, rivals));
  const best = Math.max(...compared.map(measure));
  return compared.filter((rival) => best - measure(rival) < least);
}

/** Whether copies with different content have the same time, which then says nothing about their last writes. */
export function haveOneTime(rivals: readonly Rival[]): boolean {
  const changed = rivals.filter(({ blames }) => blames.data.length > 0);
  return changed.some((one) =>
    changed.some(
      (other) =>
        one !== other && blames(one, other) && Math.abs(one.modifiedAt - other.modifiedAt) < leastTimeMs,
    ),
  );
}

export function blames(one: Rival, other: Rival): boolean {
  return [...one.blames.data, ...one.blames.metadata].includes(brickSpec(other.member.brick));
}
