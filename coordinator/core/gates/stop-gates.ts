// Whether a volume may be stopped, and whether it may be deleted.
import { areClientsKnown } from '../clients/lost-clients.ts';
import { usersOf } from '../clients/volume-users.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { sharesIn } from '../cluster/space/share-use.ts';
import type { State } from '../cluster/state.ts';
import { sessionsOf } from '../cluster/volume-sessions.ts';
import {
  describeUnknownSnapshots,
  hasSnapshots,
  restoredBricksOf,
  snapshotsOf,
} from '../cluster/volume-snapshots.ts';
import { listed, listNames } from '../cluster/wording.ts';
import { closedGates, type GateInput } from './volume-gates.ts';

/** The bricks need not be healthy. */
export function closedStopGates(input: GateInput): string[] {
  const { name } = input.volume.volume;
  return [
    ...closedGates(input, [
      'volume-started',
      'bricks-up',
      'brick-ports-listening',
      'tls-usable',
      'brick-filesystems-mounted',
      'heals-done',
    ]),
    ...sessionsOf(input.volume)
      .filter(({ isStopped }) => !isStopped)
      .map(
        ({ target }) =>
          `its geo-replication must stop first: gluster volume geo-replication ${name} ${target} stop`,
      ),
  ];
}

/** The same for a deletion, which also needs to know what `findUses` looks for. */
export function closedDeletionGates(input: GateInput): string[] {
  const { volume } = input;
  const { name } = volume.volume;
  return [
    ...closedStopGates(input),
    ...(snapshotsOf(volume) === null ? [describeUnknownSnapshots(volume)] : []),
    ...(areClientsKnown(volume)
      ? []
      : [
          `no brick of ${name} reports all its clients. If it has none, first run: mortar volume stop ${name}`,
        ]),
  ];
}

/** All that depends on the volume, and so rules out its deletion, one sentence each. */
export function findUses({ declaration, shares }: State, cluster: Cluster, volume: ClusterVolume): string[] {
  const { name } = volume.volume;
  const own = sharesIn(shares, name);
  const declared = (declaration?.cluster.mounts ?? [])
    .filter((mount) => mount.volume === name)
    .flatMap(({ on, at }) => on.map((host) => `${host}:${at}`));
  const users = usersOf(cluster, volume);
  return [
    own.length > 0 && `${name} is in use by shares: delete ${listNames(own)} first`,
    declared.length > 0 &&
      `${name} is in use by declared mounts: remove ${listed(declared)} from cluster.toml first`,
    users.length > 0 && `${name} is in use by ${listNames(users)}: unmount it there first`,
    hasSnapshots(volume) && `${name} has snapshots, which must be deleted first: mortar snapshots ${name}`,
    restoredBricksOf(volume).length > 0 &&
      `the bricks of ${name} come from a snapshot, so its files could not be kept`,
    ...sessionsOf(volume).map(
      ({ target }) =>
        `${name} is geo-replicated. Stop that, then run: gluster volume geo-replication ${name} ${target} delete`,
    ),
  ].filter((use) => use !== false);
}
