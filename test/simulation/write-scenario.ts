// Generates the initial world of a seed: servers, disks, volumes, policies, and the kinds of faults. Each seed has only some kinds of
// faults, because one that is always present hides the effects of others.

import { defaultPolicy } from '../../shared/model/policy/policy.ts';
import { GiB } from '../support/clusters/cluster-builder.ts';
import { stepKinds } from './drills.ts';
import { type FaultKind, faultKinds } from './fault-kinds.ts';
import { firstJob } from './first-job.ts';
import type { Random } from './random.ts';
import type {
  DeclaredState,
  FixedPool,
  Focus,
  Scenario,
  ScenarioServer,
  ScenarioVolume,
} from './scenario.ts';
import { writePolicy } from './write-policy.ts';

type Shape = Pick<ScenarioVolume, 'kind' | 'members' | 'redundancy'>;

const shapes: readonly Shape[] = [
  { kind: 'distribute', members: 1, redundancy: 0 },
  { kind: 'replicate', members: 2, redundancy: 0 },
  { kind: 'replicate', members: 3, redundancy: 0 },
  { kind: 'arbiter', members: 3, redundancy: 0 },
  { kind: 'disperse', members: 3, redundancy: 1 },
  { kind: 'disperse', members: 6, redundancy: 2 },
];

/** Each of these uses its own stream, so that existing seeds keep their other faults. */
const newerKinds: readonly FaultKind[] = [
  'set-clock',
  'add-by-hand',
  'make-volume',
  'slow-names',
  'lose-views',
  'retire-server',
];

/** Generates a scenario that is random, except for what `focus` sets. */
export function writeScenario(random: Random, focus: Focus = {}): Scenario {
  const { pool = {}, usage, policy, volumes: given, optionalFaults = [], ...fixed } = focus;
  const isCalm = random.chance(0.1);
  const wish = fixed.wish ?? (random.stream('wish').chance(0.35) ? 'rearrange' : 'grow');
  const servers = writeServers(wish, random.stream('servers'), pool);
  const volumes = (
    given?.map((volume) => ({ ...volume, policy: defaultPolicy })) ??
    writeVolumes(wish, servers, random.stream('volumes'), pool)
  ).map((volume) => ({ ...volume, ...usage, policy: { ...volume.policy, ...policy } }));
  const work = random.stream('work');
  const scenario: Scenario = {
    wish,
    servers,
    volumes,
    jobs: volumes.slice(0, 1).map((volume) => firstJob(wish, volume, work)),
    isStormEarly: work.chance(0.2),
    targets: isCalm ? [] : stepKinds.filter(() => work.chance(0.5)),
    glusterVersion: random.pick(['10.3', '11.1', '11.1', '11.0']),
    faults: isCalm
      ? []
      : faultKinds.filter((kind) => (newerKinds.includes(kind) ? random.stream(kind) : random).chance(0.35)),
    faultEveryMs: random.pick([2_000, 5_000, 10_000, 20_000]),
    stormMs: random.between(30, 120) * 1000,
    operatorEveryMs:
      wish === 'grow' && random.chance(0.3)
        ? 0
        : random.pick([3_000, 8_000, wish === 'rearrange' ? 3_000 : 20_000]),
    isCrowded: random.stream('crowd').chance(0.3),
    ...fixed,
  };
  const further = optionalFaults.filter((kind) => random.stream(kind).chance(0.25));
  return { ...scenario, faults: [...scenario.faults, ...further] };
}

function writeServers(wish: Scenario['wish'], random: Random, pool: FixedPool): ScenarioServer[] {
  const counts = pool.servers ?? (wish === 'grow' ? [1, 2, 3, 3, 3, 4, 4, 5, 6] : [3, 4, 4, 5, 6]);
  const count = typeof counts === 'number' ? counts : random.pick(counts);
  const zones = pool.zones ?? (random.chance(0.3) ? random.between(2, 3) : 0);
  const disks = random.between(wish === 'grow' ? 2 : 3, 5);
  const sizeBytes = random.pick([10, 20, 100]) * GiB;
  // Shuffled, because otherwise the first servers by name would always be in different zones.
  const racks = random.stream('zones').shuffled(Array.from({ length: count }, (_, index) => index % zones));
  const whole = random.stream('whole disks');
  const mounted = whole.chance(0.5) ? whole.between(1, disks - 1) : disks;
  return Array.from({ length: count }, (_, index) => ({
    name: `g${index + 1}`,
    zone: zones === 0 ? null : `dc1/rack${(racks[index] ?? 0) + 1}`,
    disks: Array.from({ length: disks }, (_, disk) => ({
      name: `d${disk + 1}`,
      sizeBytes: random.chance(0.1) ? sizeBytes * 2 : sizeBytes,
      ...(disk < mounted
        ? {}
        : { declared: whole.pick<DeclaredState>(['blank', 'blank', 'blank', 'signed', 'in-fstab']) }),
    })),
  }));
}

function writeVolumes(
  wish: Scenario['wish'],
  servers: readonly ScenarioServer[],
  random: Random,
  pool: FixedPool,
): ScenarioVolume[] {
  // Moving a brick needs one more server and a disk with free space.
  const most = wish === 'grow' ? servers.length : servers.length - 1;
  const fitting = shapes.filter(({ members }) => members <= most);
  const volumes: ScenarioVolume[] = [];
  const taken = new Set<string>();
  const windows = random.stream('windows');
  const reserves = random.stream('reserves');
  for (const name of random.chance(0.5) ? ['vol1', 'vol2'] : ['vol1']) {
    const shape: Shape =
      pool.replicas === undefined
        ? random.pick(fitting)
        : { kind: 'replicate', members: pool.replicas, redundancy: 0 };
    const bricks = placeSubvolume(servers, shape, taken, random);
    if (bricks === null) continue;
    if (random.chance(wish === 'grow' ? 0.4 : 0.7))
      bricks.push(...(placeSubvolume(servers, shape, taken, random) ?? []));
    // With its files, the first volume of a growing world is past its threshold.
    const [least, fullest] = wish === 'grow' ? [name === 'vol1' ? 0.77 : 0.45, 0.85] : [0, 0.25];
    volumes.push({
      name,
      ...shape,
      bricks,
      policy: writePolicy(random, windows),
      files: 5,
      fill: least + (fullest - least) * random.next(),
      fillPerSecond: random.pick(wish === 'grow' ? [0, 0.002, 0.005, 0.01, 0.02] : [0, 0.001, 0.002]),
      ...(reserves.chance(0.3) ? { reserve: reserves.pick([0, 5, 15]) } : {}),
    });
  }
  return volumes;
}

/** Returns a free disk on as many servers as a subvolume needs; null if there are not enough. */
function placeSubvolume(
  servers: readonly ScenarioServer[],
  { members }: Shape,
  taken: Set<string>,
  random: Random,
): { server: string; disk: string }[] | null {
  const chosen: { server: string; disk: string }[] = [];
  for (const server of random.shuffled(servers)) {
    const disk = server.disks.find(
      ({ name, declared }) => declared === undefined && !taken.has(`${server.name} ${name}`),
    );
    if (disk === undefined || chosen.length === members) continue;
    chosen.push({ server: server.name, disk: disk.name });
  }
  if (chosen.length < members) return null;
  for (const { server, disk } of chosen) taken.add(`${server} ${disk}`);
  return chosen;
}
