// The risks of stopping a volume.
import { type Risk, riskOf } from '../../../../shared/model/plan/risk.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { areClientsKnown } from '../../clients/lost-clients.ts';
import { usersOf } from '../../clients/volume-users.ts';
import { type Cluster, volumeById } from '../../cluster/cluster.ts';
import { sharesIn } from '../../cluster/space/share-use.ts';
import type { State } from '../../cluster/state.ts';
import { listNames } from '../../cluster/wording.ts';

export function stopRisks(
  steps: readonly StepOf<'stop-volume'>[],
  cluster: Cluster,
  { shares }: State,
): Risk[] {
  return steps.flatMap((step) => {
    const volume = step.mustBeUnused ? undefined : volumeById(cluster, step.volumeId);
    if (volume?.volume.status !== 'started') return [];
    const { name } = volume.volume;
    const users = [
      ...usersOf(cluster, volume),
      ...sharesIn(shares, name).map((share) => ({ name: `the share ${share.name}` })),
    ];
    return [
      ...riskOf(
        'volume-stopped',
        `until ${name} is started again, no client can mount, read or write it, and its copies are not healed`,
      ),
      ...riskOf(
        'clients-cut-off',
        users.length === 0
          ? null
          : `${name} is in use by ${listNames(users)}: reads and writes fail until it is started again`,
      ),
      ...riskOf(
        'clients-unknown',
        areClientsKnown(volume) ? null : `no brick of ${name} reports all its clients: any client is cut off`,
      ),
    ];
  });
}
