// main.ts NAME: runs one of the scenarios in a new process, as after a start of the coordinator, and prints its cost as JSON. Each machine
// sends a beat a second, one of its disks is written to all the time, and its view and its report come every 30 s.

import { openPlans } from '../../../coordinator/core/cluster/plan-index.ts';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { subvolumeKeyAt } from '../../../coordinator/core/cluster/subvolume-key.ts';
import { reconcile } from '../../../coordinator/core/reconcile.ts';
import type { LiveState } from '../../../coordinator/loop/live-state.ts';
import { endedPlansInMemory } from '../../../coordinator/store/store.ts';
import { assert, present } from '../../../shared/lib/assert.ts';
import { dayMs, hourMs } from '../../../shared/lib/time.ts';
import type { Reading } from '../../../shared/model/mesh/view.ts';
import type { PlanId, ServerName } from '../../../shared/model/names.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { answering } from '../../../shared/model/report/filesystem.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { subvolumeSize, type Volume } from '../../../shared/model/volume/volume.ts';
import { decodeMessage, encodeMessage } from '../../../shared/protocol/messages.ts';
import { declareFleet } from '../../support/clusters/declare-fleet.ts';
import { emptyLiveState } from '../../support/clusters/empty-live-state.ts';
import { tebibyte } from '../../support/clusters/large-cluster.ts';
import { addBrick, poolAt, recordOf } from '../../support/plans/plan-in-flight.ts';
import { beatOf } from '../../support/reports/beat-of.ts';
import { type Cost, type Scenario, scenarios } from './scenarios.ts';

const reportEverySeconds = 30;
const probed = 20;
/** Node compiles the core during the first ones, and the hold time of an emergency passes. */
const warmUps = 12;
const measured = 15;
const mostActivations = 400;

const scenario = present(
  scenarios.find(({ name }) => name === process.argv[2]),
  'the scenario',
);
process.stdout.write(JSON.stringify(measure(scenario)));

function measure({ fleet, isDeclared, proposals = 0, isBlocked, finding }: Scenario): Cost {
  let reports = fleet();
  const first = present(reports[0], 'a report');
  const pool = reports.filter(({ sections }) => sections.bricks.kind === 'seen').map(({ server }) => server);
  let now = first.sentAt;
  const histories = growingHistories(first, now);
  const live = emptyLiveState({ histories: () => histories });
  const hear = (report: Report, at: number): void => {
    const { server, run } = report;
    const readings = readingsOf(pool, at, isBlocked);
    live.takeReport(nextReport(report, now), now);
    live.takeView(
      { server, run, sequence: now, sentAt: now, isFull: true, roster: null, slowness: 0, readings },
      now,
    );
  };
  reports.forEach(hear);
  for (const report of reports) hearBeat(live, report, now);
  if (isDeclared) {
    reports = declareFleet(live, reports, now);
    reports.forEach(hear);
    live.apply({ plans: endedGrowths(first, now) });
  }
  const [activationMs, intakeMs]: [number[], number[]] = [[], []];
  const codes = new Set<string>();
  const activate = (): void => {
    assert(activationMs.length < mostActivations, 'all volumes get their turn');
    now += 1_000;
    for (const [at, report] of reports.entries())
      if ((at + activationMs.length) % reportEverySeconds === 0) hear(report, at);
    intakeMs.push(
      cpuMs(() => {
        for (const report of reports) hearBeat(live, report, now);
      }),
    );
    activationMs.push(
      cpuMs(() => {
        const result = reconcile(live.view(), now);
        live.adopt(result);
        for (const { code } of result.findings) codes.add(code);
      }),
    );
  };
  while (activationMs.length < warmUps || openPlans(live.view()).length < proposals) activate();
  for (let run = 0; run < measured; run += 1) activate();
  assert(openPlans(live.view()).length === proposals, 'only full volumes have proposals');
  assert(finding === undefined || codes.has(finding), `the findings (${[...codes]}) include ${finding}`);
  return {
    activationMs: activationMs.slice(-measured),
    intakeMs: intakeMs.slice(-measured),
    longestMs: Math.max(...activationMs),
    mebibytes: process.resourceUsage().maxRSS / 1_024,
  };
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

/** What the agent at this place has found about some other servers. */
function readingsOf(pool: readonly ServerName[], at: number, isBlocked: Scenario['isBlocked']): Reading[] {
  return Array.from({ length: probed }, (_, next): Reading => {
    const other = (at + 7 * next) % pool.length;
    return {
      ...{ server: pool[other] as ServerName, address: `10.1.${other >> 8}.${other & 255}` },
      ...{ probedAgoMs: 100, helpers: { reached: 0, failed: 0 }, closed: [] },
      ...(isBlocked?.(at, other)
        ? { reach: 'unreachable', result: 'timeout', answeredAgoMs: hourMs, open: [] }
        : { reach: 'answers', result: 'open', answeredAgoMs: 100, open: [49_152] }),
    };
  });
}

function cpuMs(work: () => unknown): number {
  const before = process.threadCpuUsage();
  work();
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1_000;
}
