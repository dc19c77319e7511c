// Generates the initial world of a seed: servers, disks, volumes, policies, and the kinds of faults. Each seed has only some kinds of
// faults, because one that is always present hides the effects of others.

import type { StepKind } from '../../shared/model/plan/step.ts';
import { defaultPolicy, type Policy } from '../../shared/model/policy/policy.ts';
import type { VolumeKind } from '../../shared/model/volume/volume.ts';
import { GiB } from '../support/clusters/cluster-builder.ts';
import { stepKinds } from './drills.ts';
import { type FaultKind, faultKinds } from './fault-kinds.ts';
import { firstJob } from './first-job.ts';
import type { Job } from './jobs.ts';
import type { Random } from './random.ts';
import { writePolicy } from './write-policy.ts';

export interface ScenarioDisk {
  readonly name: string;
  readonly sizeBytes: number;
  /** The initial state of a disk that its agent declares for formatting. Without it the disk is mounted. */
  readonly declared?: DeclaredState;
}

/** Blank, with another filesystem, or reserved by a line in fstab although it is still empty. */
export type DeclaredState = 'blank' | 'signed' | 'in-fstab';

export interface ScenarioServer {
  readonly name: string;
  readonly zone: string | null;
  readonly disks: readonly ScenarioDisk[];
}

export interface ScenarioVolume {
  readonly name: string;
  readonly kind: VolumeKind;
  /** Bricks per subvolume, including arbiters and redundancy. */
  readonly members: number;
  readonly redundancy: number;
  /** `server` and `disk` of each brick, in Gluster's order. */
  readonly bricks: readonly { readonly server: string; readonly disk: string }[];
  readonly policy: Policy;
  /** The initial fill level of its bricks, 0 to 1, and the share of a disk by which it grows per second. */
  readonly fill: number;
  readonly fillPerSecond: number;
  /** The number of files that each subvolume starts with, in addition to `fill`. Each takes one percent of a disk. */
  readonly files?: number;
  /** The value of storage.reserve in percent; not set if omitted. */
  readonly reserve?: number;
}

export interface Scenario {
  /** glusterd has never run, so there is no pool and no volume. */
  isBare?: boolean;
  /** What operators mostly request: expansions, or changes such as replacing bricks, retiring servers and shrinking volumes. */
  readonly wish: 'grow' | 'rearrange';
  readonly servers: readonly ScenarioServer[];
  readonly volumes: readonly ScenarioVolume[];
  readonly glusterVersion: string;
  readonly faults: readonly FaultKind[];
  /** Average time between faults in ms. */
  readonly faultEveryMs: number;
  /** Duration of the storm with faults, writers and operators in ms; after it, only time passes. */
  readonly stormMs: number;
  /** Average time between operator actions in ms; 0 means never. */
  readonly operatorEveryMs: number;
  /** Whether several operators act at the same time and interfere with each other. */
  readonly isCrowded?: boolean;
  /** The work that the world starts with. */
  readonly jobs?: readonly Job[];
  /** Whether the storm begins with the start of the programs, instead of with the first order. */
  readonly isStormEarly?: boolean;
  /** The kinds of steps whose first order is hit by a fault (order-faults.ts). */
  readonly targets?: readonly StepKind[];
  /** The size of the logical volumes that Mortar may create. Without it there is no disk provider. */
  readonly logicalVolumeBytes?: number;
}

/** The fixed parts of a scenario (focuses.ts). `usage` and `policy` apply to every volume. */
export interface Focus extends Partial<Omit<Scenario, 'volumes'>> {
  /** Their policy is the default one, except for `policy`. */
  readonly volumes?: readonly Omit<ScenarioVolume, 'policy'>[];
  readonly pool?: FixedPool;
  readonly usage?: Pick<ScenarioVolume, 'fill' | 'fillPerSecond'>;
  readonly policy?: Partial<Policy>;
}

type FixedPool = Partial<Readonly<Record<'servers' | 'zones' | 'replicas', number>>>;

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
  const { pool = {}, usage, policy, volumes: given, ...fixed } = focus;
  const isCalm = random.chance(0.1);
  const wish = fixed.wish ?? (random.stream('wish').chance(0.35) ? 'rearrange' : 'grow');
  const servers = writeServers(wish, random.stream('servers'), pool);
  const volumes = (
    given?.map((volume) => ({ ...volume, policy: defaultPolicy })) ??
    writeVolumes(wish, servers, random.stream('volumes'), pool)
  ).map((volume) => ({ ...volume, ...usage, policy: { ...volume.policy, ...policy } }));
  const work = random.stream('work');
  return {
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
}

function writeServers(wish: Scenario['wish'], random: Random, pool: FixedPool): ScenarioServer[] {
  const count = pool.servers ?? random.pick(wish === 'grow' ? [1, 2, 3, 3, 3, 4, 4, 5, 6] : [3, 4, 4, 5, 6]);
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
