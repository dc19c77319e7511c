// Generates the initial world of a seed: servers, disks, volumes, policies, and the kinds of faults. Each seed has only some kinds of
// faults, because one that is always present hides the effects of others.

import { defaultPolicy, type Policy } from '../../shared/model/policy.ts';
import type { VolumeKind } from '../../shared/model/volume.ts';
import type { MaintenanceWindow } from '../../shared/model/window.ts';
import { GiB, morning } from '../support/clusters/cluster-builder.ts';
import { type FaultKind, faultKinds } from './fault-kinds.ts';
import type { Random } from './random.ts';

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
}

/** The fixed parts of a scenario (focuses.ts). `usage` and `policy` apply to every volume. */
export interface Focus extends Partial<Omit<Scenario, 'servers' | 'volumes'>> {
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
  const { pool = {}, usage, policy, ...fixed } = focus;
  const isCalm = random.chance(0.1);
  const wish = fixed.wish ?? (random.stream('wish').chance(0.35) ? 'rearrange' : 'grow');
  const servers = writeServers(wish, random.stream('servers'), pool);
  return {
    wish,
    servers,
    volumes: writeVolumes(wish, servers, random.stream('volumes'), pool).map((volume) => ({
      ...volume,
      ...usage,
      policy: { ...volume.policy, ...policy },
    })),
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
    volumes.push({
      name,
      ...shape,
      bricks,
      policy: writePolicy(random, windows),
      fill: wish === 'grow' ? 0.5 + 0.4 * random.next() : 0.3 * random.next(),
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

/**
 * Generates a policy whose plans complete within a short storm, without waiting for hours. `windows` determines when long work may start,
 * and its speed.
 */
export function writePolicy(random: Random, windows: Random): Policy {
  const window = windows.chance(0.4) ? writeWindow(windows) : null;
  return {
    ...defaultPolicy,
    mode: random.pick(['off', 'plan', 'plan', 'auto', 'auto', 'auto', 'auto']),
    forecast: null,
    holdSeconds: random.pick([0, 2, 5, 15]),
    cooldownSeconds: random.pick([0, 10, 60]),
    // In an emergency long work does not wait for a window.
    emergency: window !== null && windows.chance(0.7) ? { freePercent: 0 } : defaultPolicy.emergency,
    limits: {
      maxBricks: random.pick([6, 12, 30]),
      maxSizeBytes: null,
      maxGrowthsPerDay: random.pick([1, 3, 6]),
    },
    window,
    longWork: {
      outsideWindow: windows.pick(['wait', 'wait', 'start']),
      throttle: windows.pick([null, null, 'lazy', 'normal', 'aggressive']),
    },
    balance: {
      mode: windows.pick(['off', 'plan', 'auto', 'auto']),
      minDifferencePercent: windows.pick([1, 10]),
      intervalSeconds: windows.pick([0, 30]),
      window: null,
    },
    rebalance: random.pick(['none', 'layout', 'layout', 'data']),
  };
}

/**
 * Generates a window that opens or closes during the storm or soon after it, by a clock that may be off by half a minute, or one that is
 * closed for days.
 */
function writeWindow(random: Random): MaintenanceWindow {
  const opensAt = random.between(-10, 8);
  // A window of almost a day extends past midnight and is only closed for a short time.
  const minutes = random.pick([1, 2, 4, 10, 20, 24 * 60 - random.between(2, 20)]);
  return {
    days: random.pick<MaintenanceWindow['days']>([
      ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'],
      ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'],
      ['fri', 'sat'],
      ['wed'],
    ]),
    from: timeOfDay(opensAt),
    to: timeOfDay(opensAt + minutes),
  };
}

/** Returns HH:MM, this many minutes after the start of the world. */
function timeOfDay(minutes: number): string {
  return new Date(morning + minutes * 60_000).toISOString().slice(11, 16);
}
