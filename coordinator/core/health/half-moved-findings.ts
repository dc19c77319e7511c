// The finding about files whose move to another subvolume was interrupted.
import { counted } from '../../../shared/lib/counted.ts';
import type { Finding } from '../../../shared/model/finding.ts';
import { isTaskActive, type Volume } from '../../../shared/model/volume.ts';
import { brickSpec, type Subvolume } from '../cluster/cluster.ts';
import { freshReportsOf } from '../cluster/volume-reports.ts';
import { makeFinding } from './make-finding.ts';

/** All bricks of a subvolume have the same files, so only the first that reports some is named. */
export function halfMovedFindings(volume: Volume, subvolume: Subvolume): Finding[] {
  const member = subvolume.bricks.find(({ server, seen }) => server?.isFresh && seen?.walk?.halfMoved);
  const files = member?.seen?.walk?.halfMoved;
  if (member === undefined || files === undefined || isMoving(volume, subvolume)) return [];
  const spec = brickSpec(member.brick);
  const sentence = `the brick ${spec} has ${counted(files.count, 'half-moved file')}, such as ${files.examples.join(', ')}: clients of ${volume.name} may read outdated copies`;
  return [makeFinding('files-half-moved', spec, sentence, { VOLUME: volume.name })];
}

/** A file is moved by one of the servers that have it. */
function isMoving(volume: Volume, { bricks }: Subvolume): boolean {
  const servers = bricks.flatMap(({ server }) => server ?? []);
  return freshReportsOf(servers, volume).some((report) => isTaskActive(report.volume.rebalance.status));
}
