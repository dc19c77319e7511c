// What exists only on a brick that is replaced or removed. A doubt about the remaining copies counts as a loss, and closes no gate, because
// a missing copy is worse.
import { counted } from '../../../../shared/lib/counted.ts';
import { includesBrick } from '../../../../shared/model/plan/brick-name.ts';
import { type Loss, lossOf, type Stake } from '../../../../shared/model/plan/stake.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { isRead } from '../../../../shared/model/report/brick.ts';
import { brickSpec, type ClusterVolume, volumeById } from '../../cluster/cluster.ts';
import { listBricks } from '../../cluster/wording.ts';
import { countCopies } from '../../gates/count-copies.ts';
import { isBacklog, mayStart, whyNotCompared } from '../../gates/heal-backlog.ts';
import { aheadOfPartners, hasLostFiles } from '../../gates/marks-of-dead.ts';
import { type BrickInSet, findBrick } from '../../redundancy/brick-in-set.ts';
import { hasCrashed } from '../../redundancy/crashed-bricks.ts';
import { neededBricks } from '../../redundancy/needed-bricks.ts';
import { hasAllFiles, holdsUnderHalf } from '../../redundancy/unfilled-bricks.ts';
import { lastFactsOf } from '../last-facts.ts';
import { warnOfDifferences } from './differing-risks.ts';
import { describeFiles } from './ending-stakes.ts';
import type { StakeContext } from './step-harm.ts';

export function replacementStakes(
  step: StepOf<'replace-brick'>,
  { cluster, state, pending }: StakeContext,
): Stake[] {
  const volume = volumeById(cluster, step.volumeId);
  const found = volume && findBrick(volume, step.old);
  if (volume === undefined || found === undefined) return [];
  const subject = brickSpec(step.old);
  const leaving = pending.flatMap((each) => (each.kind === 'replace-brick' ? each.old : []));
  const { proved } = countCopies(volume.volume, volume.subvolumes[found.index]?.bricks ?? []);
  const survivors = found.others
    .filter((other) => proved.includes(other))
    .filter(({ brick }) => !brick.isArbiter && !includesBrick(leaving, brick))
    .map(({ brick }) => brickSpec(brick));
  const losses = [
    ...lossOfUnhealed(volume, found),
    ...lossOf('heal-incomplete', subject, warnOfUnfilled(volume, found)),
    ...lossOf('heal-incomplete', subject, warnOfBacklog(volume, found)),
    ...lossOf('outdated-copies', subject, warnOfCrashes(found) ?? warnOfUnchecked(found)),
    ...lossOf('outdated-copies', subject, warnOfDifferences(state, volume, found.member)),
    // The marks for a dead brick stay until it is replaced.
    ...lossOf('copies-not-compared', subject, whyNotCompared(found.others)),
  ];
  return [{ subject, survivors, writers: [], losses }];
}

/** A search that finds a file ends the plan, so only a subvolume that is not searched can lose any. */
export function commitStakes(step: StepOf<'remove-brick-commit'>, { cluster, steps }: StakeContext): Stake[] {
  const searches = steps
    .filter((each) => each.kind === 'check-emptied')
    .filter(({ isRemoved }) => !isRemoved);
  const sets = volumeById(cluster, step.volumeId)?.subvolumes ?? [];
  return sets.flatMap(({ bricks }) => {
    if (!bricks.some(({ brick }) => includesBrick(step.bricks, brick))) return [];
    const isSearched = bricks.some(({ brick, server }) =>
      searches.some((each) => each.server === server?.name && each.path === brick.path),
    );
    const subject = listBricks(bricks);
    const sentence = `no step searches ${subject} for files that have not moved, and these leave ${step.volume}`;
    const losses = lossOf('only-copy-lost', subject, isSearched ? null : sentence);
    return { subject, survivors: [`the other subvolumes of ${step.volume}`], writers: [], losses };
  });
}

/** A brick that can start and be read closes a gate instead. */
function lossOfUnhealed({ volume }: ClusterVolume, { member, others }: BrickInSet): Loss[] {
  const { seen, isUp } = member;
  if (isUp === true || (seen !== null && isRead(seen) && mayStart(member))) return [];
  const spec = brickSpec(member.brick);
  const known = lastFactsOf(volume, member);
  if (known === undefined) {
    // If each write has also reached one of the others, their marks show what they lack.
    const hasWitness = volume.kind === 'disperse' || neededBricks(volume, true) > 1;
    const sentence = `the pending heals of ${spec} are unknown: data that ${listBricks(others)} may lack is lost, so keep its disk`;
    return lossOf('unhealed-data-lost', spec, hasWitness || member.brick.isArbiter ? null : sentence);
  }
  const { pendingHeals, files } = known;
  const sentence = `${spec}${describeFiles(files)} last reported ${counted(pendingHeals, 'pending heal')}: data that the other bricks lack is lost, unless it starts again before the replacement`;
  return lossOf(
    'unhealed-data-lost',
    spec,
    isBacklog(volume.kind, pendingHeals) ? sentence : null,
    pendingHeals,
  );
}

/** Only a doubt: a crashed client also leaves a dirty root, and the old brick may only have missed deletions. */
function warnOfUnfilled({ volume }: ClusterVolume, { member, others }: BrickInSet): string | null {
  const isUncounted = member.seen?.held == null;
  const doubtful = others.filter((other) =>
    isUncounted ? other.staysUnfilled || other.seen?.isRootDirty : holdsUnderHalf(other, member),
  );
  if (member.isUp === true || doubtful.length === 0 || hasAllFiles(volume, others, doubtful)) return null;
  return `the heal of ${listBricks(doubtful)} may be incomplete: check the files there, and keep the disk of ${brickSpec(member.brick)}`;
}

function warnOfCrashes({ member, others }: BrickInSet): string | null {
  const crashed = others.filter(hasCrashed);
  if (crashed.length === 0) return null;
  return `${listBricks(crashed)} crashed, so the new brick can get old data of recently changed files: keep the disk of ${brickSpec(member.brick)}`;
}

function warnOfUnchecked({ member, others }: BrickInSet): string | null {
  const unchecked = others.filter(({ isUnchecked }) => isUnchecked);
  if (unchecked.length === 0) return null;
  return `the healed fragments on ${listBricks(unchecked)} are not checked yet, and a wrong one would spoil the new brick too: keep the disk of ${brickSpec(member.brick)}`;
}

/** Beside a brick that may come back, such heals close a gate instead. */
function warnOfBacklog({ volume }: ClusterVolume, { member, others }: BrickInSet): string | null {
  const ahead = hasLostFiles(member) ? aheadOfPartners(volume.kind, others) : [];
  if (ahead.length === 0) return null;
  return `another remaining brick may lack data of ${listBricks(ahead)}, and files with too few copies cannot be healed: see mortar volume heals ${volume.name}, and keep the disk of ${brickSpec(member.brick)}`;
}
