// A brick may only give up a copy while its set can replace it at once.
import type { LosingCopy } from '../../../../shared/model/plan/copy-steps.ts';
import type { RepairFiles } from '../../../../shared/model/plan/repair-files.ts';
import { type Copy, describeEntry } from '../../../../shared/model/report/heal-entries.ts';
import { isUnavailable } from '../../cluster/brick-port.ts';
import { brickSpec, bricksOf, type ClusterBrick, type ClusterVolume } from '../../cluster/cluster.ts';
import { listBricks } from '../../cluster/wording.ts';
import { describeDaemonsDown, isHealingOff, lacksHealDaemon } from '../heal-daemons.ts';
import { inspectionOf } from './compared-entries.ts';

interface BrickPlace {
  readonly server: string;
  readonly path: string;
}

/** Why the brick must keep its copies now, in one sentence; null if it need not. */
export function whyCopiesNeeded(whole: ClusterVolume, place: BrickPlace): string | null {
  const { volume } = whole;
  const set = setAt(whole, place);
  if (set.length === 0) return `${place.server}:${place.path} is not a brick of ${volume.name}`;
  const away = set.filter((member) => member.isUp !== true || isUnavailable(member));
  if (away.length > 0) return `${listBricks(away)} must be up and reachable`;
  if (isHealingOff(volume))
    return `self-heal is turned off. To turn it on: mortar repair heals-waiting ${volume.name}`;
  const idle = set.filter(lacksHealDaemon);
  return idle.length > 0 ? describeDaemonsDown(volume, idle) : null;
}

/** Why the approval of a discard no longer holds; null unless the reports show that. The agent looks at the bricks itself. */
export function whyKeptIsLost(
  volume: ClusterVolume,
  { copies, ...place }: BrickPlace & { readonly copies: readonly LosingCopy[] },
): string | null {
  const own = setAt(volume, place).find(
    ({ server, brick }) => server?.name === place.server && brick.path === place.path,
  );
  const lost = copies.find((copy) => {
    const { kept, loses } = copy;
    const keeper = bricksOf(volume).find(({ brick }) => brickSpec(brick) === kept?.brick);
    if (own === undefined || kept === undefined) return false;
    const [loser, winner] = [shownBy(own, copy), keeper && shownBy(keeper, copy)];
    // After the discard, clients may change the file.
    const isDue = loses.kind === 'content' ? blamedBy(loser).includes(kept.brick) : loser?.gfid === copy.gfid;
    if (!isDue || winner === undefined) return false;
    if (winner?.gfid !== kept.gfid || (kept.sizeBytes ?? winner.sizeBytes) !== winner.sizeBytes) return true;
    return kept.blamesLoser && !blamedBy(winner).includes(brickSpec(own.brick));
  });
  return lost === undefined
    ? null
    : `the copy of ${describeEntry(lost)} that was to be kept on ${lost.kept?.brick} is gone or has changed since the preview: run mortar repair again`;
}

/** The same for bad copies: another brick of the set now reports one of the files that it was to heal. */
export function whyPartnerIsDamaged(volume: ClusterVolume, step: RepairFiles): string | null {
  const own = bricksOf(volume)[step.position];
  const healed = step.files.filter(({ path }) => !step.lost?.some((lost) => lost.path === path));
  for (const member of setAt(volume, step)) {
    if (member === own || member.brick.isArbiter) continue;
    const damaged = [...(member.seen?.walk?.damaged ?? []), ...(member.seen?.corruptFiles ?? [])];
    const both = healed.find(({ path }) => damaged.some((other) => other.path === path));
    if (both !== undefined)
      return `${brickSpec(member.brick)} now reports ${both.path} too, so no good copy may remain`;
  }
  return null;
}

/** Undefined if the brick was not asked. */
function shownBy(member: ClusterBrick, { gfid, path, loses }: LosingCopy): Copy | null | undefined {
  const entries = inspectionOf(member)?.entries;
  return loses.kind === 'name'
    ? entries?.find((entry) => entry.path === path)?.atPath
    : entries?.find((entry) => entry.gfid === gfid)?.copy;
}

function blamedBy(copy: Copy | null | undefined): string[] {
  return copy ? [...copy.blames.data, ...copy.blames.metadata] : [];
}

export function setAt({ subvolumes }: ClusterVolume, place: BrickPlace): readonly ClusterBrick[] {
  const isThere = ({ server, brick }: ClusterBrick): boolean =>
    server?.name === place.server && brick.path === place.path;
  return subvolumes.find(({ bricks }) => bricks.some(isThere))?.bricks ?? [];
}
