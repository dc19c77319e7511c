// The risks of steps that add subvolumes or fix the layout. Most concern clients that mount a directory (clients/directory-mounts.ts).
import { type Risk, riskOf } from '../../../shared/model/plan/risk.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { isSharded, type Volume } from '../../../shared/model/volume/volume.ts';
import { hasDirectoryMounts } from '../clients/directory-mounts.ts';
import { type Cluster, volumeById } from '../cluster/cluster.ts';
import { sharesIn } from '../cluster/share-use.ts';
import type { State } from '../cluster/state.ts';
import { areFilesHidden, lookupOption } from '../gates/rebalance-gates.ts';
import { whatIsNotTold } from '../gates/unsupported-volume.ts';
import { movesFiles, turnsLookupOptimizeOff } from './check-move.ts';

export function layoutRisks(steps: readonly Step[], cluster: Cluster, state: State): Risk[] {
  return steps.flatMap((step) => {
    if (step.kind !== 'add-brick' && step.kind !== 'fix-layout') return [];
    const volume = volumeById(cluster, step.volumeId)?.volume;
    if (volume === undefined) return [];
    const own = steps.filter((each) => 'volumeId' in each && each.volumeId === volume.id);
    if (step.kind === 'fix-layout') return lookupRisks(own, cluster, volume);
    const getsLayout = own.some((each) => each.kind === 'fix-layout' || movesFiles(each));
    return [
      ...riskOf('thin-arbiter-unknown', whatIsNotTold(volume)),
      ...riskOf('directories-missing', getsLayout ? null : warnOfMissingLayout(state, cluster, volume)),
    ];
  });
}

function lookupRisks(steps: readonly Step[], cluster: Cluster, volume: Volume): Risk[] {
  if (!areFilesHidden(volume)) return [];
  if (steps.some(turnsLookupOptimizeOff)) {
    const price = `${lookupOption} is turned off: more writes to new shards can then fail below cluster.min-free-disk`;
    return riskOf('shard-writes-fail', isSharded(volume) ? price : null);
  }
  const will = hasDirectoryMounts(cluster, volume) ? 'will' : 'would';
  return riskOf(
    'older-files-hidden',
    `${lookupOption} stays on, so clients that mount a directory ${will} miss older files`,
  );
}

function warnOfMissingLayout({ shares }: State, cluster: Cluster, volume: Volume): string | null {
  return hasDirectoryMounts(cluster, volume) || sharesIn(shares, volume.name).length > 0
    ? `the new bricks will lack the existing directories, so clients may be unable to mount these until you run: mortar rebalance ${volume.name} --layout-only`
    : null;
}
