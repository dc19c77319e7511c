// The risks of replacing a brick that depend on its subvolume. They close no gate, because a missing copy is worse.
import { type Risk, riskOf } from '../../../shared/model/plan/risk.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { brickSpec, type Cluster, type ClusterVolume, volumeById } from '../cluster/cluster.ts';
import { listBricks } from '../cluster/wording.ts';
import { hasOnlyCopies, mayStart, startsFullHeal, whyNotCompared } from '../gates/heal-backlog.ts';
import { aheadOfPartners, hasLostFiles } from '../gates/marks-of-dead.ts';
import { type BrickInSet, findBrick } from '../redundancy/brick-in-set.ts';
import { hasAllFiles, holdsUnderHalf } from '../redundancy/unfilled-bricks.ts';

type ReplaceBrick = StepOf<'replace-brick'>;

export function replacementRisks(steps: readonly ReplaceBrick[], cluster: Cluster): Risk[] {
  return steps.flatMap((step) => {
    const volume = volumeById(cluster, step.volumeId);
    const found = volume && findBrick(volume, step.old);
    if (volume === undefined || found === undefined) return [];
    return [
      ...riskOf('unhealed-data-lost', warnOfLoss(volume, found)),
      ...riskOf('heal-incomplete', warnOfUnfilled(volume, found)),
      ...riskOf('heal-incomplete', warnOfBacklog(volume, found)),
      ...riskOf('heal-overwrites', warnOfFullHeal(step, cluster, volume)),
      // The marks for a dead brick stay until it is replaced.
      ...riskOf('copies-not-compared', whyNotCompared(found.others)),
    ];
  });
}

/** Nothing can save the data of a server that does not return, so this only warns. */
function warnOfLoss({ volume }: ClusterVolume, { member }: BrickInSet): string | null {
  if (mayStart(member) || !hasOnlyCopies(volume.kind, member)) return null;
  return `${brickSpec(member.brick)} last reported pending heals: data that the other bricks lack is lost, unless it starts again before the replacement`;
}

/** Only a warning: a crashed client also leaves a dirty root, and the old brick may only have missed deletions. */
function warnOfUnfilled({ volume }: ClusterVolume, { member, others }: BrickInSet): string | null {
  const isUncounted = member.seen?.held == null;
  const doubtful = others.filter((other) =>
    isUncounted ? other.staysUnfilled || other.seen?.isRootDirty : holdsUnderHalf(other, member),
  );
  if (member.isUp === true || doubtful.length === 0 || hasAllFiles(volume, others, doubtful)) return null;
  return `the heal of ${listBricks(doubtful)} may be incomplete: check the files there, and keep the disk of ${brickSpec(member.brick)}`;
}

/** Beside a brick that may come back, such heals close a gate instead. */
function warnOfBacklog({ volume }: ClusterVolume, { member, others }: BrickInSet): string | null {
  const ahead = hasLostFiles(member) ? aheadOfPartners(volume.kind, others) : [];
  if (ahead.length === 0) return null;
  return `another remaining brick may lack data of ${listBricks(ahead)}, and files with too few copies cannot be healed: see mortar heals ${volume.name}, and keep the disk of ${brickSpec(member.brick)}`;
}

/** Only a warning, because replacements must keep working during an upgrade. */
function warnOfFullHeal(
  { server }: ReplaceBrick,
  cluster: Cluster,
  { volume }: ClusterVolume,
): string | null {
  if (volume.kind === 'disperse' || !startsFullHeal(cluster, server)) return null;
  return `upgrade mortar-agent on ${server} first: its version may start a full heal, which can overwrite good copies with outdated ones`;
}
