// Gives the directories of added subvolumes the ACLs of their originals. The agents go on after their steps, so no other plan waits for them.
import { dayMs } from '../../../../shared/lib/time.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { brickSpec, bricksOf, volumeById } from '../../cluster/cluster.ts';
import type { Repair } from './repair.ts';
import { draftForVolume, proofInVolume, whyBricksUnseen } from './volume-parts.ts';

export const restoreAcls: Repair = {
  summary: 'Restore the ACLs of directories',
  steps: ['restore-acls'],
  endsWithinMs: 7 * dayMs,

  draft: draftForVolume(({ volume, on }) => {
    const found = bricksOf(volume).flatMap(({ server, brick, seen }) =>
      server && seen?.inheritedAcls ? { server: server.name, brick, ...seen.inheritedAcls } : [],
    );
    const rows = found.map(({ brick, count, examples }) => [
      brickSpec(brick),
      `${count}`,
      examples.join(', '),
    ]);
    const unseen = whyBricksUnseen(bricksOf(volume));
    return {
      steps: found.map(
        ({ server, brick: { path } }): Step => ({ kind: 'restore-acls', ...on, server, path }),
      ),
      details: [{ title: 'Inherited ACLs', columns: ['Brick', 'Directories', 'Examples'], rows }],
      reasons: [
        'what was created in these directories since the expansion keeps the ACLs that it has inherited',
      ],
      obstacles: unseen === null ? [] : [unseen],
    };
  }),

  whyNotEnded: proofInVolume((volume) => whyBricksUnseen(bricksOf(volume))),

  whyInVain(plan, cluster, _state, hasReports) {
    if (!hasReports) return null;
    const left = plan.goal.volumes
      .flatMap(({ volumeId }) => volumeById(cluster, volumeId) ?? [])
      .flatMap((volume) => bricksOf(volume).flatMap(({ seen }) => seen?.inheritedAcls ?? []));
    return left.length === 0 || left.some(({ isRepairing }) => isRepairing)
      ? null
      : `the repair has ended, but ${left[0]?.examples[0]} still has inherited ACLs`;
  },
};
