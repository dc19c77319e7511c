// Steps with single bricks and subvolumes: replacing and resetting bricks, starting and cancelling removals, and replacing disks. PURE.
import type { Random } from '../../../simulation/random.ts';
import { unmount } from '../servers/unmount.ts';
import {
  type Brick,
  brickOn,
  bricksOf,
  type Cluster,
  type Command,
  type DrawStep,
  disksPerServer,
  hasCopies,
  membersOf,
  pickVolume,
  specOf,
  spell,
  type Volume,
  withVolume,
} from './cluster-model.ts';
import { acceptsAddresses } from './site.ts';
import { awaitEnd, awaitHeal, gluster, specsOf } from './typed-commands.ts';

export const replaceBrick: DrawStep = (cluster, random) => {
  const volume = pickVolume(cluster, random, canRenewBricks);
  if (volume === null) return null;
  const set = random.pick(volume.sets);
  const old = random.pick(set);
  const others = set.filter((brick) => brick !== old).map(({ server }) => server);
  const place = {
    server: random.pick(membersOf(cluster).filter((server) => !others.includes(server))),
    disk: random.between(1, disksPerServer),
  };
  const fresh = brickOn(cluster, place, `${volume.stem}${cluster.made}`);
  return {
    commands: [
      gluster(cluster, random, `volume replace-brick ${volume.name} ${specsOf([old, fresh])} commit force`),
      awaitHeal(cluster, random, volume),
    ],
    after: withBrick({ ...cluster, made: cluster.made + 1 }, volume, old, fresh),
  };
};

/** Empties a brick, as after a damaged filesystem. The brick may be named by its server's address from then on. */
export const resetBrick: DrawStep = (cluster, random) => {
  const volume = pickVolume(cluster, random, canRenewBricks);
  if (volume === null) return null;
  const old = random.pick(bricksOf(volume));
  const fresh =
    random.chance(0.3) && acceptsAddresses(cluster)
      ? { ...old, host: spell(cluster, old.server, 'address') }
      : old;
  return {
    commands: [
      gluster(cluster, random, `volume reset-brick ${volume.name} ${specOf(old)} start`),
      { on: old.server, line: `rm -r '${old.path}'` },
      gluster(cluster, random, `volume reset-brick ${volume.name} ${specsOf([old, fresh])} commit force`),
      awaitHeal(cluster, random, volume),
    ],
    after: withBrick(cluster, volume, old, fresh),
  };
};

/** Starts to remove a subvolume, and then stops the removal or leaves it open. */
export const abandonRemoval: DrawStep = (cluster, random) => {
  const volume = pickVolume(cluster, random, ({ sets, leaving }) => leaving === null && sets.length > 1);
  if (volume === null) return null;
  const leaving = random.between(0, volume.sets.length - 1);
  const isStopped = random.chance(0.5);
  return {
    commands: [
      ...removal(cluster, random, volume, leaving, 'start'),
      ...(isStopped ? removal(cluster, random, volume, leaving, 'stop') : []),
    ],
    after: isStopped ? cluster : withVolume(cluster, { ...volume, leaving }),
  };
};

/** Ends an open removal, in one way or the other. */
export const endRemoval: DrawStep = (cluster, random) => {
  const volume = pickVolume(cluster, random, ({ leaving }) => leaving !== null);
  if (volume === null || volume.leaving === null) return null;
  const { leaving, sets } = volume;
  const end = random.pick(['stop', 'commit'] as const);
  const left = end === 'stop' ? sets : sets.filter((_, at) => at !== leaving);
  return {
    commands: removal(cluster, random, volume, leaving, end),
    after: withVolume(cluster, { ...volume, sets: left, leaving: null }),
  };
};

/** Replaces a failed disk with a new one at the same mount point. Only possible if each of its bricks has copies elsewhere. */
export const swapDisk: DrawStep = (cluster, random) => {
  if (cluster.wound !== null) return null;
  const places = membersOf(cluster).flatMap((server) =>
    Array.from({ length: disksPerServer }, (_, at) => ({ server, disk: at + 1 })),
  );
  const canDie = places.filter((place) => {
    const holders = cluster.volumes.filter((volume) => bricksOf(volume).some(isOn(place)));
    return holders.length > 0 && holders.every(canRenewBricks);
  });
  if (canDie.length === 0) return null;
  const { server, disk } = random.pick(canDie);
  const device = `/dev/vd${'abcdefgh'[disk]}`;
  const lines = [
    `kill $(cat /run/gluster/vols/*/*-bricks-b${disk}-*.pid)`,
    unmount(`/bricks/b${disk}`),
    `mkfs.xfs -q -f -i size=512 -m uuid=$(blkid --probe -s UUID -o value ${device}) ${device}`,
    `systemctl start bricks-b${disk}.mount`,
  ];
  return {
    commands: lines.map((line) => ({ on: server, line })),
    after: { ...cluster, wound: { server, disk } },
  };
};

/** Restores the bricks of a new disk from their copies. */
export const refillDisk: DrawStep = (cluster, random) => {
  const { wound } = cluster;
  if (wound === null || wound.disk === null) return null;
  const place = { server: wound.server, disk: wound.disk };
  const commands = cluster.volumes.flatMap((volume) => {
    const lost = bricksOf(volume).filter(isOn(place));
    return [
      ...lost.flatMap((brick) => [
        gluster(cluster, random, `volume reset-brick ${volume.name} ${specOf(brick)} start`),
        gluster(cluster, random, `volume reset-brick ${volume.name} ${specsOf([brick, brick])} commit force`),
      ]),
      ...(lost.length === 0 ? [] : [awaitHeal(cluster, random, volume)]),
    ];
  });
  return { commands, after: { ...cluster, wound: null } };
};

/**
 * If a volume has auth.allow set, replacing or resetting a brick leaves a different value on each server, and the next restart of glusterd
 * breaks the pool apart. Experienced administrators do not do this by hand; Mortar can.
 */
function canRenewBricks(volume: Volume): boolean {
  return hasCopies(volume) && volume.leaving === null && volume.options['auth.allow'] === undefined;
}

function isOn({ server, disk }: Pick<Brick, 'server' | 'disk'>): (brick: Brick) => boolean {
  return (brick) => brick.server === server && brick.disk === disk;
}

function withBrick(cluster: Cluster, volume: Volume, old: Brick, fresh: Brick): Cluster {
  const sets = volume.sets.map((set) => set.map((brick) => (brick === old ? fresh : brick)));
  return withVolume(cluster, { ...volume, sets });
}

/** Returns the commands for one phase of a removal; `start` includes a wait until all files have moved. */
function removal(
  cluster: Cluster,
  random: Random,
  { name, sets }: Volume,
  leaving: number,
  verb: 'start' | 'stop' | 'commit',
): Command[] {
  const words = `volume remove-brick ${name} ${specsOf(sets[leaving] ?? [])}`;
  const command = gluster(cluster, random, `${words} ${verb}`);
  return verb === 'start' ? [command, awaitEnd(cluster, random, `${words} status`)] : [command];
}
