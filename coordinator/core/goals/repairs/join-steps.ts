// The steps for foreign entries that several bricks have. All bricks join theirs before any is looked up in the volume.
import type { RepairFiles } from '../../../../shared/model/plan/repair-files.ts';
import type { DamagedFile } from '../../../../shared/model/report/damaged-files.ts';
import { bricksOf, type ClusterBrick, type ClusterVolume } from '../../cluster/cluster.ts';
import type { Fate } from './file-fates.ts';

export const aboutVersions =
  'where bricks have different files of one name, or directories with different permissions, that of the volume keeps it, or else that of this brick; the others become NAME.from-brick-NUMBER';

export function joinSteps(
  fates: readonly Fate[],
  volume: ClusterVolume,
  stepOn: (member: ClusterBrick, stage: RepairFiles['stage'], files: readonly DamagedFile[]) => RepairFiles,
): RepairFiles[] {
  const positionsOf = (members: readonly ClusterBrick[]): number[] =>
    members.map((member) => bricksOf(volume).indexOf(member));
  const groups = Map.groupBy(
    fates.filter((fate) => fate.kind === 'join'),
    ({ inside, outside }) => `${positionsOf(inside)} ${positionsOf(outside)}`,
  );
  const stepsOf = (stage: 'join' | 'adopt'): RepairFiles[] =>
    [...groups.values()].flatMap((group) => {
      const { inside = [], outside = [] } = group[0] ?? {};
      const holders = positionsOf([...inside, ...outside]);
      const files = group.map(({ file }) => file);
      // The first holder has nothing to compare with.
      const members = stage === 'join' && inside.length === 0 ? outside.slice(1) : outside;
      return members.map((member) => ({ ...stepOn(member, stage, files), holders }));
    });
  return [...stepsOf('join'), ...stepsOf('adopt')];
}
