// Simulates a described cluster: its volumes fill hour by hour, and the coordinator's core monitors and expands them. Samples are taken
// each hour, as the forecast needs them. The core is activated every 6 h, and every hour while a volume waits or fills by more than 1% in
// 6 h. The results are given in days, so this is precise enough.
import { present } from '../../../shared/lib/assert.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import { volumeOf } from '../../../shared/model/plan/goal.ts';
import { type Candidate, isUnderWay, type PlanRecord, type Space } from '../../../shared/model/plan/plan.ts';
import type { ShareName } from '../../../shared/model/share/share.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { decideGrowth } from '../decisions/decide-growth.ts';
import { bricksToAdd } from '../plans/plan-validity.ts';
import { viewCluster } from '../view/view-cluster.ts';
import { type Balance, balanceOf } from './balance.ts';
import type { DescribedCluster } from './described-cluster.ts';
import { fillVolumes, growthOf, isFull, isShareFull } from './fill-volumes.ts';
import type { Growth, Outlook, PlacedSubvolume, Rebalance, ShareOutlook, VolumeOutlook } from './outlook.ts';
import { placeDescribed } from './place-described.ts';
import type { Seen } from './quiet-hour.ts';
import { createSampleLog, type SampleLog } from './sample-log.ts';
import { samplePool } from './sample-pool.ts';
import { settle } from './settle.ts';
import { createStopLog, type StopLog } from './stop-log.ts';
import { sumUp } from './sum-up.ts';
import { addHardware, createPool, type SyntheticPool } from './synthetic-pool.ts';
import { type Memory, noMemory, stateOf } from './synthetic-state.ts';

const dayHours = 24;
const restHours = 6;
const quickShare = 0.01;

/** The state of the simulation. */
interface Life {
  readonly pool: SyntheticPool;
  readonly samples: SampleLog;
  readonly growths: Growth[];
  readonly rebalances: Rebalance[];
  readonly stops: StopLog;
  readonly started: Map<VolumeName, Space>;
  readonly fullOn: Map<VolumeName, number>;
  readonly sharesFullOn: Map<ShareName, number>;
  memory: Memory;
  seen: Seen | null;
  isWaiting: boolean;
}

/** Simulates `described`. A volume that cannot be created is listed as a stop, and the simulation continues without it. */
export function simulate(described: DescribedCluster): Outlook {
  const life: Life = {
    pool: createPool(described),
    samples: createSampleLog(),
    growths: [],
    rebalances: [],
    stops: createStopLog(),
    started: new Map(),
    fullOn: new Map(),
    sharesFullOn: new Map(),
    memory: noMemory,
    seen: null,
    isWaiting: false,
  };
  makeVolumes(life, 0, described.startAt);
  const atStart = balanceOf(look(life, described.startAt));
  for (let hour = 0; hour <= described.days * dayHours; hour += 1) liveHour(life, hour);
  return outlookOf(life, atStart);
}

function liveHour(life: Life, hour: number): void {
  const { pool } = life;
  const { startAt } = pool.described;
  const now = startAt + hour * hourMs;
  const day = Math.floor(hour / dayHours);
  if (hour > 0) fillVolumes(pool, 1);
  if (hour > 0 && hour % dayHours === 0) beginDay(life, day, now);
  for (const volume of pool.volumes) {
    const { name } = volume.described;
    if (isFull(volume) && !life.fullOn.has(name)) life.fullOn.set(name, day);
    for (const share of volume.shares.filter(isShareFull)) {
      const { name: full } = share.described;
      if (!life.sharesFullOn.has(full)) life.sharesFullOn.set(full, day);
    }
  }
  life.samples.add(samplePool(pool, now));
  if (hour % restHours !== 0 && !life.isWaiting && !isQuick(pool)) return;
  const memory = { ...life.memory, histories: life.samples.histories() };
  const settled = settle(pool, memory, now, isLossNext(pool, hour) ? null : life.seen);
  life.memory = settled.memory;
  life.seen = settled.seen;
  // A running plan may also be waiting for its maintenance window.
  life.isWaiting =
    settled.decisions.some(({ kind }) => kind === 'waiting') ||
    [...settled.memory.plans.values()].some(({ status }) => isUnderWay(status));
  for (const record of settled.ended) {
    if (record.status === 'failed') life.stops.fail(record, day);
    else if (record.plan.goal.kind === 'grow') life.growths.push(growthFrom(record, now, day));
    else life.rebalances.push(rebalanceFrom(record, now, day));
  }
  for (const decision of settled.decisions) {
    life.stops.see(decision, day, () => slotsFor(life, decision.volume, now));
  }
}

/** Whether servers fail in the hour after `hour`: they remain known as the core sees them now. */
function isLossNext({ described }: SyntheticPool, hour: number): boolean {
  return described.losses.some(({ fromDay }) => fromDay * dayHours === hour + 1);
}

/** Every slot with the reason why `name` does not use it. */
function slotsFor({ pool, memory }: Life, name: VolumeName, now: number): readonly Candidate[] {
  const state = stateOf(pool, now, memory);
  const cluster = viewCluster(state, now);
  const volume = cluster.volumes.find((candidate) => candidate.volume.name === name);
  return volume === undefined ? [] : decideGrowth(state, cluster, volume).decision.candidates;
}

/** Applies the events of a day at its start: new hardware and volumes, and servers that fail or return. */
function beginDay(life: Life, day: number, now: number): void {
  const { pool } = life;
  const { losses } = pool.described;
  addHardware(pool, day);
  const lost = new Set(
    losses
      .filter(({ fromDay, untilDay }) => fromDay <= day && (untilDay === null || day < untilDay))
      .flatMap(({ servers }) => servers),
  );
  const changed = pool.servers.filter(({ name, silent }) => lost.has(name) !== (silent !== null));
  const before = changed.length === 0 ? null : stateOf(pool, now - hourMs);
  for (const server of changed) {
    server.silent = lost.has(server.name) ? (before?.servers.get(server.name) ?? null) : null;
    pool.revision += 1;
  }
  makeVolumes(life, day, now);
}

/** Creates the volumes of that day. */
function makeVolumes({ pool, started, stops }: Life, day: number, now: number): void {
  const due = pool.described.volumes.filter(({ fromDay }) => fromDay === day);
  const unplaced = placeDescribed(pool, due, now);
  for (const each of unplaced) stops.refuse(each, day);
  if (due.length > unplaced.length) {
    for (const { volume, space } of viewCluster(stateOf(pool, now), now).volumes) {
      if (space !== null && !started.has(volume.name)) started.set(volume.name, space);
    }
  }
}

function look({ pool, memory }: Life, now: number): Cluster {
  return viewCluster(stateOf(pool, now, memory), now);
}

function isQuick({ volumes }: SyntheticPool): boolean {
  return volumes.some((volume) => {
    const sizeBytes = volume.subvolumes.reduce((sum, subvolume) => sum + subvolume.sizeBytes, 0);
    return growthOf(volume, restHours) > quickShare * sizeBytes;
  });
}

function aboutPlan({ plan }: PlanRecord, at: number, day: number) {
  return { at, day, volume: present(volumeOf(plan.goal), plan.id), plan: plan.id, reasons: plan.reasons };
}

function rebalanceFrom(record: PlanRecord, at: number, day: number): Rebalance {
  return { ...aboutPlan(record, at, day), movedBytes: record.plan.balance?.movingBytes ?? 0 };
}

function growthFrom(record: PlanRecord, at: number, day: number): Growth {
  const { plan } = record;
  return {
    ...aboutPlan(record, at, day),
    subvolumesAdded: plan.after.subvolumes - plan.before.subvolumes,
    before: plan.before,
    after: plan.after,
    bricks: bricksToAdd(plan).map(({ host, path }) => `${host}:${path}`),
  };
}

function outlookOf(life: Life, atStart: Balance): Outlook {
  const { pool, growths, rebalances, stops } = life;
  const { startAt, days } = pool.described;
  const cluster = look(life, startAt + days * dayHours * hourMs);
  const seen = new Map(cluster.volumes.map((volume) => [volume.volume.name, volume]));
  const volumes = pool.described.volumes.map(({ name }): VolumeOutlook => {
    const volume = seen.get(name);
    return {
      name,
      atStart: life.started.get(name) ?? null,
      atEnd: volume?.space ?? null,
      freePercent: volume?.fullest?.freePercent ?? null,
      fullOnDay: life.fullOn.get(name) ?? null,
    };
  });
  const shares = sharesOf(life);
  const told = {
    startAt,
    days,
    volumes,
    shares,
    subvolumes: subvolumesOf(life),
    growths,
    rebalances,
    stops: stops.all(),
    atStart,
    atEnd: balanceOf(cluster),
  };
  const isFine =
    told.stops.length === 0 && [...volumes, ...shares].every(({ fullOnDay }) => fullOnDay === null);
  return { summary: sumUp(pool, told), isFine, ...told };
}

function sharesOf({ pool, sharesFullOn }: Life): ShareOutlook[] {
  return pool.described.volumes.flatMap((described) => {
    const volume = pool.volumes.find((each) => each.described === described);
    return described.shares.map(({ name, sizeBytes, usedBytes }, at) => ({
      name,
      volume: described.name,
      sizeBytes,
      usedAtStart: volume === undefined ? null : usedBytes,
      usedAtEnd: volume?.shares[at]?.usedBytes ?? null,
      fullOnDay: sharesFullOn.get(name) ?? null,
    }));
  });
}

function subvolumesOf({ pool, growths }: Life): PlacedSubvolume[] {
  const zones = new Map<string, string | null>(pool.servers.map(({ name, zone }) => [name, zone]));
  return pool.volumes.flatMap(({ described, subvolumes }) =>
    subvolumes.map(({ bricks, sizeBytes }, index) => {
      const growth = growths.find(
        ({ volume, before, after }) =>
          volume === described.name && index >= before.subvolumes && index < after.subvolumes,
      );
      return {
        volume: described.name,
        index,
        sizeBytes,
        sinceDay: growth?.day ?? described.fromDay,
        bricks: bricks.map(({ brick: { host, path, isArbiter } }) => ({
          zone: zones.get(host) ?? null,
          server: host,
          path,
          isArbiter,
        })),
      };
    }),
  );
}
