// Tells the marks that matter for a replacement from those that do not: marks for the dead brick itself, and marks that never heal.
import { lingeringMs } from '../../../shared/model/report/brick.ts';
import type { HealEntry } from '../../../shared/model/report/heal-entries.ts';
import type { VolumeKind } from '../../../shared/model/volume/volume.ts';
import { brickSpec, type ClusterBrick } from '../cluster/cluster.ts';
import { lostDiskOf } from '../cluster/disks/lost-disks.ts';
import type { BrickInSet } from '../redundancy/brick-in-set.ts';
import { healBacklog, marksApart } from './heal-backlog.ts';

/** Whether the brick cannot come back: its disk is dead, or its directory is empty or gone. */
export function hasLostFiles(member: ClusterBrick): boolean {
  const { server, seen, isUp } = member;
  if (isUp !== false || server?.isFresh !== true || seen === null) return false;
  return (
    lostDiskOf(member)?.isDead ?? ((seen.isBlank === true && !seen.hasLooseFiles) || seen.mountPoint === null)
  );
}

/**
 * The partners of a dead brick whose pending heals must end before it is replaced. If its files are lost, waiting saves nothing, and
 * such heals are only a risk of the plan.
 */
export function backlogBesideDead(kind: VolumeKind, { member, others }: BrickInSet): ClusterBrick[] {
  if (hasLostFiles(member)) return [];
  const ahead = new Set(aheadOfPartners(kind, others).map(({ brick }) => brick));
  return healBacklog(kind, others.map(withoutDeadEnds), true, marksApart).filter(
    (other) => kind === 'disperse' || marksOf(other).length === 0 || ahead.has(other.brick),
  );
}

/** Those of `partners` that are known to have data which another one lacks. */
export function aheadOfPartners(kind: VolumeKind, partners: readonly ClusterBrick[]): ClusterBrick[] {
  const specs = new Set(partners.map(({ brick }) => brickSpec(brick)));
  const blamesPartner = ({ copy }: HealEntry): boolean =>
    copy?.isNameless === false &&
    Object.values(copy.blames)
      .flat()
      .some((spec) => specs.has(spec));
  const fewest = Math.min(...partners.map(({ seen }) => seen?.pendingHeals ?? Infinity));
  return partners.filter((partner) => {
    const marks = marksOf(partner);
    if (marks.some(blamesPartner)) return true;
    // The marks of a dispersed volume name no brick.
    if (kind !== 'disperse' && marks.length >= (partner.seen?.pendingHeals ?? 0)) return false;
    // A mark for the dead brick that is a minute old is in the reports of all partners, whenever they have looked.
    const { seen } = withoutDeadEnds(partner);
    return (seen?.lingeringHeals ?? seen?.pendingHeals ?? 0) > fewest * (1 + marksApart);
  });
}

/** The brick as it would be reported without the lasting marks of files that are gone or have no name. No client can miss these. */
export function withoutDeadEnds(member: ClusterBrick): ClusterBrick {
  const { seen } = member;
  if (seen?.heals === undefined || seen.pendingHeals === null) return member;
  const until = seen.heals.startedAt - lingeringMs;
  const { length } = marksOf(member).filter(
    ({ copy, markedSince }) => (copy === null || copy.isNameless) && (markedSince ?? Infinity) <= until,
  );
  if (length === 0) return member;
  const pendingHeals = Math.max(0, seen.pendingHeals - length);
  const lingeringHeals = seen.lingeringHeals == null ? null : Math.max(0, seen.lingeringHeals - length);
  const { isOnlyBusy, busyHash, ...idle } = seen;
  return { ...member, seen: { ...(lingeringHeals === 0 ? idle : seen), pendingHeals, lingeringHeals } };
}

/** The inspected entries of the heal index, one for each file. */
function marksOf({ seen }: ClusterBrick): HealEntry[] {
  const marked = (seen?.heals?.entries ?? []).filter(({ markedSince }) => markedSince !== null);
  return [...new Map(marked.map((entry) => [entry.gfid, entry])).values()];
}
