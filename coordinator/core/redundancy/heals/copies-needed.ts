// A brick may only give up a copy while its set can replace it at once.
import { isUnavailable } from '../../cluster/brick-port.ts';
import type { ClusterBrick, ClusterVolume } from '../../cluster/cluster.ts';
import { listBricks } from '../../cluster/wording.ts';
import { describeDaemonsDown, isHealingOff, lacksHealDaemon } from '../heal-daemons.ts';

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

export function setAt({ subvolumes }: ClusterVolume, place: BrickPlace): readonly ClusterBrick[] {
  const isThere = ({ server, brick }: ClusterBrick): boolean =>
    server?.name === place.server && brick.path === place.path;
  return subvolumes.find(({ bricks }) => bricks.some(isThere))?.bricks ?? [];
}
