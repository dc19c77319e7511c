// The copies of an entry in split-brain, and the one that an operator's choice selects. A rule never guesses: it leaves an entry alone if
// time or size say nothing about it.
import type { Copy } from '../../../../shared/model/report/heal-entries.ts';
import { isNameSplit } from '../../../../shared/model/report/heal-reasons.ts';
import { isSameValue } from '../../../../shared/model/volume/volume-options.ts';
import { brickSpec, type ClusterBrick, type ClusterVolume } from '../../cluster/cluster.ts';
import { type Answer, answersAbout } from './compared-entries.ts';
import { type FaultyEntry, spansVolume } from './faulty-entries.ts';
import { sourcesOfName } from './find-fault.ts';

export interface Rival extends Copy {
  readonly member: ClusterBrick;
  /** Why it cannot be kept; null if it can. */
  readonly objection: string | null;
}

const measures: ReadonlyMap<string, (copy: Copy) => number> = new Map([
  // The clocks of different servers are no more exact than the seconds that are shown.
  ['newest', ({ modifiedAt }: Copy) => Math.floor(modifiedAt / 1_000)],
  ['largest', ({ sizeBytes }: Copy) => sizeBytes],
]);
export const keepRules: readonly string[] = [...measures.keys()];

export function rivalsOf(volume: ClusterVolume, entry: FaultyEntry): Rival[] {
  const sets = spansVolume(volume, entry)
    ? volume.subvolumes
    : volume.subvolumes.slice(entry.subvolume, entry.subvolume + 1);
  const answers = sets.map(({ bricks }) => answersAbout(entry, bricks));
  const isOfName = isNameSplit(entry.fault);

  function whyNotKept({ gfid }: Copy, { brick }: ClusterBrick): string | null {
    if (brick.isArbiter) return 'an arbiter has no content';
    if (!isOfName) return null;
    if (sets.some(({ bricks }, at) => answers[at]?.length !== bricks.length))
      return 'not all subvolumes are compared yet';
    const lacking = sets[answers.findIndex((ofSet) => wouldLose(gfid, ofSet))];
    return lacking === undefined ? null : `subvolume ${lacking.index + 1} has no current copy of it`;
  }

  return answers.flat().flatMap(({ member, ...answer }) => {
    const copy = isOfName ? answer.atPath : answer.copy;
    return copy === null ? [] : [{ ...copy, member, objection: whyNotKept(copy, member) }];
  });
}

/** Once the other copies are gone, a heal deletes a name that only outdated bricks have. */
function wouldLose(gfid: string, answers: readonly Answer[]): boolean {
  const holders = sourcesOfName(answers).filter(({ atPath }) => atPath !== null);
  return (
    holders.length > 0 &&
    !holders.some(({ atPath, member }) => atPath?.gfid === gfid && !member.brick.isArbiter)
  );
}

export function isCalled({ brick, server }: ClusterBrick, name: string): boolean {
  return name === brickSpec(brick) || name === brick.host || name === server?.name;
}

/** The copy that `keep` selects, which is a rule, a brick or a server. Otherwise the reason why it selects none. */
export function chooseCopy(
  volume: ClusterVolume,
  entry: FaultyEntry,
  rivals: readonly Rival[],
  keep: string,
): Rival | string {
  const measure = measures.get(keep);
  const why = measure === undefined ? null : whyNoRule(volume, entry);
  if (why !== null) return `${why}, so choose a brick`;
  const named =
    measure === undefined
      ? rivals.filter(({ member }) => isCalled(member, keep))
      : leadersBy(measure, entry, rivals);
  const [first, ...others] = named.filter(({ objection }) => objection === null);
  if (first === undefined) return named[0]?.objection ?? `${keep} has no copy of it`;
  const differs = (other: Rival): boolean =>
    isNameSplit(entry.fault) ? other.gfid !== first.gfid : blames(first, other) || blames(other, first);
  return others.some(differs) ? `"${keep}" applies to several copies, so choose a brick` : first;
}

function whyNoRule(volume: ClusterVolume, entry: FaultyEntry): string | null {
  if (isSameValue('features.shard', volume.volume.options['features.shard'] ?? 'off', 'on'))
    return 'a rule could mix the shards of different copies';
  if (entry.fault === 'metadata-split') return 'time and size do not show which owner or mode is right';
  return entry.fault === 'type-split' || spansVolume(volume, entry)
    ? 'rules only compare files of one type'
    : null;
}

function leadersBy(
  measure: (copy: Copy) => number,
  { fault }: FaultyEntry,
  rivals: readonly Rival[],
): Rival[] {
  const possible = rivals.filter(({ objection }) => objection === null);
  // A third copy that blames no other has no changes of its own. On a new brick it is empty, yet the newest.
  const changed = possible.filter((rival) => rival.blames.data.length > 0);
  const compared = fault === 'data-split' && changed.length > 1 ? changed : possible;
  const best = Math.max(...compared.map(measure));
  return compared.filter((rival) => measure(rival) === best);
}

function blames(one: Rival, other: Rival): boolean {
  return [...one.blames.data, ...one.blames.metadata].includes(brickSpec(other.member.brick));
}
