// Gives a volume the space that it can get without new disks. That always needs an approval.
import type { Step } from '../../../../shared/model/plan/step.ts';
import { bricksOf, filesystemAt } from '../../cluster/cluster.ts';
import { listBricks } from '../../cluster/wording.ts';
import { growthOfLayers } from '../../growth/grow-in-place.ts';
import type { Repair } from './repair.ts';
import { draftForVolume, proofInVolume, whyBricksUnseen } from './volume-parts.ts';

export const emptyTrash: Repair = {
  summary: 'Empty the trash',
  steps: ['empty-trash'],

  draft: draftForVolume(({ volume, on }) => {
    const members = bricksOf(volume);
    const uncounted = members.filter(({ seen }) => seen?.waste?.count === undefined);
    if (uncounted.length > 0) return { refusal: `the trash of ${listBricks(uncounted)} is not counted yet` };
    const found = members.flatMap(({ server, brick: { path }, seen }) => {
      const trash = seen?.waste?.count?.trash;
      return server && trash ? { ...on, server: server.name, path, ...trash } : [];
    });
    // A file that was deleted between two counts must stay on all bricks of its set.
    const before = Math.min(...found.map((each) => each.before));
    const reasons = [
      'files stay if they were deleted after the count, or have no time of deletion in their names',
    ];
    if (found.some(({ shardedBytes }) => shardedBytes > 0))
      reasons.push(
        `the shards of large files become waste. To free them afterwards: mortar volume usage ${on.volume} --refresh, then mortar repair space-wasted ${on.volume}`,
      );
    return { steps: found.map((each): Step => ({ kind: 'empty-trash', ...each, before })), reasons };
  }),

  // A newer count only adds files that the plan leaves.
  holds: () => true,
  isPartial: () => true,
  // Each step has counted again before it ended.
  whyNotEnded: proofInVolume((volume) => whyBricksUnseen(bricksOf(volume))),
};

export const allocateSpace: Repair = {
  summary: 'Enlarge the layers below the filesystems',
  steps: ['grow-layers', 'grow-filesystem'],

  draft: draftForVolume(({ state, volume, on }) => {
    const growth = growthOfLayers(state, volume);
    if (growth === null) return { refusal: `no disk of ${on.volume} has unused space` };
    const steps = growth.filesystems.flatMap(({ layers, step }): Step[] => {
      const { server, mountPoint, device, type } = step;
      return [{ kind: 'grow-layers', ...on, server, mountPoint, device, type, layers }, step];
    });
    return { steps };
  }),

  // The bricks of other volumes may leave their share of a volume group unused.
  isPartial: () => true,
  whyNotEnded({ steps }, cluster) {
    const small = steps
      .filter((step) => step.kind === 'grow-filesystem')
      .find(
        ({ server, mountPoint, sizeBytesBefore }) =>
          (filesystemAt(cluster, server, mountPoint)?.sizeBytes ?? 0) <= sizeBytesBefore,
      );
    return small === undefined
      ? null
      : `no report shows a larger filesystem on ${small.server}:${small.mountPoint}`;
  },
};
