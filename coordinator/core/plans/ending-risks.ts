// The risks of stopping a volume, of purging the bricks of a deleted one, and of deleting a snapshot.
import { type Risk, riskOf } from '../../../shared/model/plan/risk.ts';
import type { Stake } from '../../../shared/model/plan/stake.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { areClientsKnown } from '../clients/lost-clients.ts';
import { usersOf } from '../clients/volume-users.ts';
import { type Cluster, volumeById } from '../cluster/cluster.ts';
import { sharesIn } from '../cluster/share-use.ts';
import type { State } from '../cluster/state.ts';
import { listNames } from '../cluster/wording.ts';

export function purgeStakes({ server, path, volume }: StepOf<'purge-brick'>): Stake[] {
  const name = `${server}:${path}`;
  const sentence = `all files of the deleted volume ${volume} are lost for good`;
  const losses = [{ code: 'files-deleted', sentence, name, files: null, bytes: null } as const];
  return [{ subject: name, survivors: [], writers: [], losses }];
}

export function snapshotStakes({ snapshot: name }: StepOf<'delete-snapshot'>): Stake[] {
  const sentence = `${name} will be deleted: files that exist only in it are lost, and its mounts stop working`;
  const losses = [{ code: 'snapshot-deleted', sentence, name, files: null, bytes: null } as const];
  return [{ subject: name, survivors: [], writers: [], losses }];
}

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
