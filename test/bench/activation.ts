// What an activation costs the core when each server sends a beat a second, one of its disks is written to all the time, and its view and its
// report come every 30 s. Only the CPU time of the thread counts, beside that for reading the beats and views: both depend on the machine, and
// neither on its other work.

import { openPlans } from '../../coordinator/core/cluster/plan-index.ts';
import type { State } from '../../coordinator/core/cluster/state.ts';
import { subvolumeKeyAt } from '../../coordinator/core/cluster/subvolume-key.ts';
import { beginMaintenance } from '../../coordinator/core/maintenance/follow-maintenance.ts';
import { reconcile } from '../../coordinator/core/reconcile.ts';
import type { LiveState } from '../../coordinator/loop/live-state.ts';
import { endedPlansInMemory } from '../../coordinator/store/store.ts';
import { assert } from '../../shared/lib/assert.ts';
import { dayMs, hourMs } from '../../shared/lib/time.ts';
import type { Reading, View } from '../../shared/model/mesh/view.ts';
import type { PlanId } from '../../shared/model/names.ts';
import type { PlanRecord } from '../../shared/model/plan/plan.ts';
import { answering } from '../../shared/model/report/filesystem.ts';
import type { Report } from '../../shared/model/report/report.ts';
import { seen } from '../../shared/model/report/section.ts';
import { subvolumeSize, type Volume } from '../../shared/model/volume/volume.ts';
import { decodeMessage, encodeMessage } from '../../shared/protocol/messages.ts';
import { declareFleet } from '../support/clusters/declare-fleet.ts';
import { emptyLiveState } from '../support/clusters/empty-live-state.ts';
import { fleetOf, manyVolumes, poolSize } from '../support/clusters/fleet-of.ts';
import { tebibyte } from '../support/clusters/large-cluster.ts';
import { addBrick, poolAt, recordOf } from '../support/plans/plan-in-flight.ts';
import { beatOf } from '../support/reports/beat-of.ts';
import { poolConditions, withFullVolume } from '../support/reports/pool-conditions.ts';
import type { Bench, BenchRow } from './bench.ts';
import { medianOf } from './bench.ts';

interface Size {
  readonly name: string;
  readonly fleet: (condition: Condition) => Report[];
  readonly conditions: (isShort: boolean) => readonly Condition[];
  /** The share of the servers that have sent a beat since the activation before. */
  readonly share: number;
  /** How long an activation may take. */
  readonly mostMs?: number;
  /** How many are measured. */
  readonly runs: number;
}

const sizes: readonly Size[] = [
  {
    ...{ name: '1000 servers', fleet: () => fleetOf(1_000), share: 1 / 40, mostMs: 5, runs: 360 },
    conditions: (isShort) =>
      isShort ? conditions : [...conditions, 'one in maintenance', ...changes.keys()],
  },
  {
    ...{ name: '10000 servers', fleet: () => fleetOf(10_000), share: 1 / 10, mostMs: 20, runs: 60 },
    conditions: (isShort) => (isShort ? [null] : conditions),
  },
  {
    ...{ name: '300 volumes on 6 servers', share: 1 / 6, runs: 60 },
    fleet: (condition) => manyVolumes(300, condition === allPending ? 4 : 50),
    conditions: (isShort) => (isShort ? [longPast] : [null, 'declared', longPast, allPending]),
  },
];
const sampleCount = 6;
/** Node compiles the core in the first seconds of the cluster's time. */
const usualWarmUpMs = 6_000;
const reportEveryMs = 30_000;
const probed = 20;

/** A healthy cluster without a declaration, and the most common differences from it. */
const conditions = [null, 'one offline', 'one path blocked', 'declared'] as const;
type Condition = string | null;
/** The proposals follow the hold time of an emergency. They are checked every 5 s, so each sample covers that long. */
const pending = { condition: 'two plans pending approval', warmUpMs: 12_000, runs: 1_200 };
const allPending = 'all pending approval';
const proposalsIn = new Map<Condition, number>([
  [pending.condition, 2],
  [allPending, 300],
]);
const longPast = `${endedPlansInMemory} ended plans`;
/** These concern only the pool, so they are measured without clients. */
const changes = new Map<Condition, (report: Report) => Report>(
  Object.entries({ ...poolConditions, [pending.condition]: withFullVolume }),
);

export const activation: Bench = {
  name: 'activation',
  question: 'What does an activation cost as the cluster grows?',
  run: async (say, isShort) =>
    sizes.flatMap((size) =>
      size.conditions(isShort === true).map((condition) => {
        const row = measure(size, condition);
        say(`  ${row.group}: ${medianOf(row.samples).toFixed(1)} ms`);
        return row;
      }),
    ),
};

function measure(size: Size, condition: Condition): BenchRow {
  const { share, mostMs } = size;
  const proposals = proposalsIn.get(condition) ?? 0;
  const { runs } = condition === pending.condition ? pending : size;
  const warmUpMs = proposals > 0 ? pending.warmUpMs : usualWarmUpMs;
  const fleet = size.fleet(condition).map((report) => changes.get(condition)?.(report) ?? report);
  const isOneOffline = condition === 'one offline';
  let now = fleet[0]?.sentAt ?? 0;
  const histories = growingHistories(fleet[0] as Report, now);
  const live = emptyLiveState({ histories: () => histories });
  const viewOf = ({ server, run }: Report, at: number): View => ({
    ...{ server, run, sequence: now, sentAt: now, isFull: true, roster: null, slowness: 0 },
    readings: readingsOf(fleet, at, condition),
  });
  if (isOneOffline) live.takeReport(fleet[0] as Report, now - hourMs);
  const online = fleet.slice(isOneOffline ? 1 : 0);
  online.forEach((report, at) => {
    live.takeReport(report, now);
    hearBeat(live, report, now);
    live.takeView(viewOf(report, at), now);
  });
  const reports = condition === 'declared' ? declareFleet(live, online, now) : online;
  for (const report of new Set(reports).difference(new Set(online))) live.takeReport(report, now);
  if (condition === 'one in maintenance') startMaintenance(live, fleet[0] as Report, now);
  if (condition === longPast) live.apply({ plans: endedGrowths(fleet[0] as Report, now) });
  const [activationMs, intakeMs]: [number[], number[]] = [[], []];
  const cycleMs = Math.round(1_000 * share);
  const warmUps = Math.ceil(warmUpMs / cycleMs);
  for (let run = 0; run < warmUps + runs; run += 1) {
    now += cycleMs;
    const sendersOf = (everyMs: number) => inTurn(reports, run, (fleet.length * cycleMs) / everyMs);
    const [beating, reporting] = [sendersOf(1_000), sendersOf(reportEveryMs)];
    const intake = cpuMs(() => {
      for (const [report] of beating) hearBeat(live, report, now);
      for (const [report, at] of reporting) live.takeView(viewOf(report, at), now);
    });
    for (const [report] of reporting) live.takeReport(nextReport(report, now), now);
    const took = cpuMs(() => live.adopt(reconcile(live.view(), now)));
    if (run < warmUps) continue;
    activationMs.push(took);
    intakeMs.push(intake);
  }
  assert(openPlans(live.view()).length === proposals, 'only full volumes have proposals');
  const samples = { unit: 'ms', values: meansOf(activationMs) };
  return {
    group: `${size.name}${condition === null ? '' : `, ${condition}`}`,
    what: 'an activation',
    samples,
    besides: { what: 'its messages read and checked', samples: { unit: 'ms', values: meansOf(intakeMs) } },
    goal:
      mostMs === undefined ? null : { sentence: `at most ${mostMs} ms`, isMet: medianOf(samples) <= mostMs },
  };
}

function startMaintenance(live: LiveState, { server }: Report, now: number): void {
  const maintenance = beginMaintenance(
    [server],
    { limitMs: hourMs, reason: null, by: 'bench', total: 1 },
    now,
  );
  live.apply({ intent: { ...live.view().intent, maintenance } });
}

/** One a day, of each volume in turn. */
function endedGrowths({ sections }: Report, now: number): PlanRecord[] {
  const volumes = seen(sections.gluster)?.volumes ?? [];
  const sample = recordOf(poolAt(addBrick).pool);
  return Array.from({ length: endedPlansInMemory }, (_, ago): PlanRecord => {
    const { name, id } = volumes[ago % volumes.length] as Volume;
    const at = now - ago * dayMs;
    const goal = { kind: 'grow', volume: name, volumeId: id } as const;
    const plan = { ...sample.plan, id: `grow-${name}-${at}` as PlanId, goal, writtenAt: at };
    return { ...sample, plan, status: 'done', startedAt: at, endedAt: at };
  });
}

/** A week in which each subvolume grew by 1 GiB an hour, so that each has a forecast. */
function growingHistories({ sections }: Report, now: number): State['histories'] {
  const hours = Array.from({ length: 7 * 24 }, (_, ago) => ({
    at: now - ago * hourMs,
    sizeBytes: 10 * tebibyte,
    usedBytes: 5 * tebibyte - ago * 1024 ** 3,
  })).reverse();
  const keys = (seen(sections.gluster)?.volumes ?? []).flatMap((volume) =>
    Array.from({ length: volume.bricks.length / subvolumeSize(volume) }, (_, at) =>
      subvolumeKeyAt(volume, at),
    ),
  );
  return new Map(keys.map((key) => [key, { hours, recent: [] }]));
}

/** The servers whose turn it is in this run, each with its place. On average, these are `perRun`. */
function inTurn(reports: readonly Report[], run: number, perRun: number): [Report, number][] {
  const first = Math.floor(run * perRun);
  return Array.from({ length: Math.floor((run + 1) * perRun) - first }, (_, next) => {
    const at = (first + next) % reports.length;
    return [reports[at] as Report, at];
  });
}

function nextReport(report: Report, now: number): Report {
  const value = withWrites(answering(seen(report.sections.filesystems) ?? []), now);
  return {
    ...report,
    sentAt: now,
    sections: { ...report.sections, filesystems: { kind: 'seen', seenAt: now, value } },
  };
}

/** Changes the free space of the first filesystem. */
function withWrites<T extends { readonly freeBytes: number }>(
  [written, ...others]: readonly T[],
  now: number,
): T[] {
  return written === undefined
    ? []
    : [{ ...written, freeBytes: written.freeBytes - (now % 1_000_000) }, ...others];
}

/** The next beat of a server, as it comes over the bus. */
function hearBeat(live: LiveState, report: Report, now: number): void {
  const { filesystems, ...beat } = beatOf(report);
  const message = { ...beat, filesystems: withWrites(filesystems, now), sequence: now, sentAt: now };
  const decoded = decodeMessage('beat', encodeMessage('beat', message));
  if (!decoded.ok) throw new Error('the beat cannot be read');
  live.takeBeat(decoded.body, now);
}

/** What the agent at this place has found about some other servers. Only the first server can be unreachable. */
function readingsOf(fleet: readonly Report[], at: number, condition: Condition): Reading[] {
  const missesFirst =
    condition === 'one offline' || (condition === 'one path blocked' && at === poolSize - 7);
  return Array.from({ length: Math.min(probed, fleet.length) }, (_, next): Reading => {
    const other = (at + 7 * next) % Math.min(poolSize, fleet.length);
    return {
      ...{ server: (fleet[other] as Report).server, address: `10.1.${other >> 8}.${other & 255}` },
      ...{ probedAgoMs: 100, helpers: { reached: 0, failed: 0 }, closed: [] },
      ...(missesFirst && other === 0
        ? { reach: 'unreachable', result: 'timeout', answeredAgoMs: hourMs, open: [] }
        : { reach: 'answers', result: 'open', answeredAgoMs: 100, open: [49_152] }),
    };
  });
}

/** The means of many times each: the system counts a thread's time in steps of some ms. */
function meansOf(times: readonly number[]): number[] {
  const groups = Map.groupBy(times.keys(), (at) => Math.floor((at * sampleCount) / times.length));
  return [...groups.values()].map(
    (group) => group.reduce((sum, at) => sum + (times[at] ?? 0), 0) / group.length,
  );
}

function cpuMs(work: () => unknown): number {
  const before = process.threadCpuUsage();
  work();
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1_000;
}
