// Files whose move to another subvolume was interrupted. Another move can overwrite such a file with its old copy.
import { counted } from '../../../shared/lib/counted.ts';
import type { StepProgress } from '../../../shared/model/plan.ts';
import { isTaskActive, type Volume } from '../../../shared/model/volume.ts';
import { brickSpec, type ClusterVolume, type Subvolume } from '../cluster/cluster.ts';
import { searchSubvolumes } from '../cluster/search-subvolumes.ts';
import { freshReportsOf } from '../cluster/volume-reports.ts';

const advice = 'follow /usr/share/doc/mortar-cli/guide/half-moved-files.md on the coordinator host';

/** All bricks of a subvolume have the same files, so only the first that reports some is listed. */
export function halfMovedOn(subvolume: Subvolume, volume: Volume): { spec: string; sentence: string }[] {
  const member = subvolume.bricks.find(({ server, seen }) => server?.isFresh && seen?.walk?.halfMoved);
  const files = member?.seen?.walk?.halfMoved;
  if (member === undefined || files === undefined || isMoving(volume, subvolume)) return [];
  const spec = brickSpec(member.brick);
  const sentence = `the brick ${spec} has ${counted(files.count, 'half-moved file')}, such as ${files.examples.join(', ')}`;
  return [{ spec, sentence }];
}

const halfMovedIn = searchSubvolumes(halfMovedOn);

/** Why files of `volume` must be repaired before others move, in one sentence; null if none are known. */
export function whyHalfMoved(volume: ClusterVolume): string | null {
  const [first] = halfMovedIn(volume);
  return first === undefined
    ? null
    : `${first.sentence}, and another move can restore old content: ${advice}`;
}

/** The note for a move that was started again. The scan of the bricks can take days. */
export function noteRestart({ failedTasks = 0 }: StepProgress): string[] {
  return failedTasks === 0 ? [] : [`an earlier attempt failed, which can leave half-moved files: ${advice}`];
}

/** A file is moved by one of the servers that have it. */
function isMoving(volume: Volume, { bricks }: Subvolume): boolean {
  const servers = bricks.flatMap(({ server }) => server ?? []);
  return freshReportsOf(servers, volume).some((report) => isTaskActive(report.volume.rebalance.status));
}
