// Steps with whole volumes: creating them, setting options and quotas, adding bricks and rebalancing. PURE.
import type { Random } from '../../../simulation/random.ts';
import { type Shape, shapes } from '../cluster/volume.ts';
import {
  brickOn,
  bricksOf,
  type Cluster,
  type DrawStep,
  disksPerServer,
  membersOf,
  pickVolume,
  type Step,
  spell,
  type Volume,
  volumeNamed,
  withSet,
  withVolume,
} from './cluster-model.ts';
import { awaitHeal, gluster, newSpecsOf, rebalance, specsOf } from './typed-commands.ts';

/** Names given by people and by programs. Kubernetes names volumes after the claim, its namespace and a UUID. */
const volumeNames = [
  ...['films', 'data', 'gv0', 'Ober_Fl-1', 'HOME', '2024', '_scratch', 'a', 'VM-images_old-2'],
  'vol_monitoring-production_prometheus-data-claim_0f3c2a1e-5b7d-4c1b-9a52-6d1f0e7c9b34',
  'heketi-openshift-logging-elasticsearch-data-elasticsearch-cdm-1_9c0e7f5a-1d2b-4e3f-8a6b-7c5d4e3f2a1b',
];
const stems = ['brick', 'Größe_', 'vol.', 'brick_0c1d2e3f-', 'DATA'];

/** The oracle creates a directory of this name in each volume that it has checked. */
export const keptDirectory = '/kept';

/** More volumes would only make a history slower. */
const mostVolumes = 3;
const mostSets = 4;

/** The type of a volume after adding one copy. */
const nextShape: { readonly [S in Shape]?: Shape } = { distribute: 'replica 2', 'replica 2': 'replica 3' };

/** Common option values; none of them restricts clients. */
const everydayOptions: Readonly<Record<string, readonly string[]>> = {
  'performance.cache-size': ['64MB', '128 MB'],
  'performance.readdir-ahead': ['off'],
  'performance.stat-prefetch': ['off'],
  'network.ping-timeout': ['10', '30'],
  'cluster.lookup-optimize': ['off'],
  'cluster.min-free-disk': ['5%', '10%'],
  'cluster.server-quorum-type': ['server'],
  'client.event-threads': ['4'],
  'server.event-threads': ['4'],
  'features.shard': ['on'],
  'storage.health-check-interval': ['10'],
  'diagnostics.client-log-level': ['WARNING'],
  'user.note': ['belongs to accounting'],
};

export const createVolume: DrawStep = (cluster, random) => {
  const { volumes, wound } = cluster;
  if (wound !== null || volumes.length >= mostVolumes) return null;
  const name = random.pick(volumeNames.filter((free) => !volumes.some((volume) => volume.name === free)));
  const members = membersOf(cluster).length;
  const fitting = (Object.keys(shapes) as Shape[]).filter((shape) => shapes[shape].bricks <= members);
  const shape = random.pick(fitting);
  const empty: Volume = { name, shape, stem: random.pick(stems), sets: [], options: {}, leaving: null };
  let after: Cluster = { ...cluster, volumes: [...volumes, empty] };
  for (let sets = random.between(1, shape === 'distribute' ? 3 : 2); sets > 0; sets -= 1) {
    after = withSet(after, volumeNamed(after, name), random);
  }
  const words = [name, ...shapes[shape].args, newSpecsOf(bricksOf(volumeNamed(after, name)))].join(' ');
  return {
    commands: [
      gluster(cluster, random, `volume create ${words}`),
      gluster(cluster, random, `volume start ${name}`),
    ],
    after,
  };
};

export const setOption: DrawStep = (cluster, random) => {
  const volume = pickVolume(cluster, random);
  const [option, values] = random.pick(Object.entries(everydayOptions));
  return volume && set(cluster, random, volume, option, random.pick(values));
};

/** Allows only the site's machines to mount the volume, by their addresses. */
export const restrictClients: DrawStep = (cluster, random) => {
  const volume = pickVolume(cluster, random);
  const machines = [...cluster.isMember, 'the client'].map((_, at) => spell(cluster, at + 1, 'address'));
  return volume && set(cluster, random, volume, 'auth.allow', machines.join(','));
};

export const reserveSpace: DrawStep = (cluster, random) => {
  const volume = pickVolume(cluster, random);
  return volume && set(cluster, random, volume, 'storage.reserve', `${random.between(2, 30)}`);
};

export const limitUsage: DrawStep = (cluster, random) => {
  const volume = pickVolume(cluster, random, ({ quotaDirectory }) => quotaDirectory === undefined);
  if (volume === null) return null;
  const { name, options } = volume;
  const quotaDirectory = random.pick(['/', keptDirectory]);
  return {
    commands: [
      gluster(cluster, random, `volume quota ${name} enable`),
      gluster(cluster, random, `volume quota ${name} limit-usage ${quotaDirectory} 300MB`),
    ],
    after: withVolume(cluster, {
      ...volume,
      quotaDirectory,
      options: { ...options, 'features.quota': 'on' },
    }),
  };
};

export const addBricks: DrawStep = (cluster, random) => {
  const volume = pickVolume(cluster, random, ({ shape, sets, leaving }) => {
    return leaving === null && sets.length < mostSets && shapes[shape].bricks <= membersOf(cluster).length;
  });
  if (volume === null) return null;
  const after = withSet(cluster, volume, random);
  const added = volumeNamed(after, volume.name).sets.at(-1) ?? [];
  const follow = random.pick([null, 'fix-layout start', 'start'] as const);
  return {
    commands: [
      gluster(cluster, random, `volume add-brick ${volume.name} ${newSpecsOf(added)}`),
      ...(follow === null ? [] : rebalance(cluster, random, volume, follow)),
    ],
    after,
  };
};

/** Adds one brick to each subvolume: from one copy to two, or from two to three. */
export const addCopies: DrawStep = (cluster, random) => {
  const volume = pickVolume(cluster, random, ({ shape, leaving }) => {
    return (
      leaving === null && nextShape[shape] !== undefined && shapes[shape].bricks < membersOf(cluster).length
    );
  });
  const shape = volume && nextShape[volume.shape];
  if (volume === null || shape == null) return null;
  const added = volume.sets.map((set, at) => {
    const free = membersOf(cluster).filter((server) => !set.some((brick) => brick.server === server));
    const place = { server: random.pick(free), disk: random.between(1, disksPerServer) };
    return brickOn(cluster, place, `${volume.stem}${cluster.made + at}`);
  });
  const sets = volume.sets.map((set, at) => [...set, ...added.slice(at, at + 1)]);
  return {
    commands: [
      gluster(
        cluster,
        random,
        // GlusterFS 11 takes the new copies of several subvolumes for one subvolume.
        `volume add-brick ${volume.name} ${shapes[shape].args.join(' ')} ${specsOf(added)} force`,
      ),
      awaitHeal(cluster, random, volume),
    ],
    after: withVolume({ ...cluster, made: cluster.made + added.length }, { ...volume, shape, sets }),
  };
};

export const rebalanceVolume: DrawStep = (cluster, random) => {
  const volume = pickVolume(cluster, random, ({ sets, leaving }) => leaving === null && sets.length > 1);
  if (volume === null) return null;
  const how = random.pick(['fix-layout start', 'start'] as const);
  return { commands: rebalance(cluster, random, volume, how), after: cluster };
};

function set(cluster: Cluster, random: Random, volume: Volume, option: string, value: string): Step {
  return {
    commands: [gluster(cluster, random, `volume set ${volume.name} ${option} '${value}'`)],
    after: withVolume(cluster, { ...volume, options: { ...volume.options, [option]: value } }),
  };
}
