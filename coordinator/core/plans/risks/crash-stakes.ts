// What a crashed brick loses when it is healed from bricks that may be behind it.
import { lossOf, type Stake } from '../../../../shared/model/plan/stake.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { brickSpec, volumeById } from '../../cluster/cluster.ts';
import { crashedSetsOf } from '../../redundancy/crashed-bricks.ts';
import type { StakeContext } from './step-harm.ts';

export function crashStakes(step: StepOf<'approve-heal'>, { cluster }: StakeContext): Stake[] {
  const volume = volumeById(cluster, step.volumeId);
  return (volume === undefined ? [] : crashedSetsOf(volume)).flatMap(({ crashed, survivors, doubt }) => {
    const own = crashed.find(
      ({ server, member }) => server.name === step.server && member.brick.path === step.path,
    );
    if (own === undefined) return [];
    const subject = brickSpec(own.member.brick);
    const sentence = `${doubt}, so ${subject} may have the only copy of recent changes, and the repair replaces them. It saves whole files, but not all fragments and shards can be restored`;
    return {
      subject,
      survivors: survivors.map(({ brick }) => brickSpec(brick)),
      writers: [],
      losses: lossOf('only-copy-lost', subject, doubt === null || survivors.length === 0 ? null : sentence),
    };
  });
}
