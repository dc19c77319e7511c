// A simulated year of a volume on unequal disks, with the real core. The volume fills at varying speed, and one subvolume gets more than
// its share, as where old files are appended to.
import * as fc from 'fast-check';
import { fillVolumes } from '../../../../coordinator/core/what-if/fill-volumes.ts';
import { placeDescribed } from '../../../../coordinator/core/what-if/place-described.ts';
import { createSampleLog } from '../../../../coordinator/core/what-if/sample-log.ts';
import { samplePool } from '../../../../coordinator/core/what-if/sample-pool.ts';
import { settle } from '../../../../coordinator/core/what-if/settle.ts';
import { createPool, usedBytesOf, write } from '../../../../coordinator/core/what-if/synthetic-pool.ts';
import { noMemory } from '../../../../coordinator/core/what-if/synthetic-state.ts';
import { present } from '../../../../shared/lib/assert.ts';
import { defaultPolicy, type Policy } from '../../../../shared/model/policy/policy.ts';
import { cluster, monday, servers, TiB, volume } from '../what-if/describe.ts';

const hourMs = 3_600_000;
const days = 365;
/** Of each disk, GlusterFS keeps 1% (storage.reserve). */
const usableShare = 0.99;

/** Expands automatically, with the default settings for moving files. */
export const autoPolicy: Policy = {
  ...defaultPolicy,
  mode: 'auto',
  limits: { maxBricks: 100, maxSizeBytes: null, maxGrowthsPerDay: 4 },
};

/** Also moves files without approval. */
export const movingPolicy: Policy = { ...autoPolicy, balance: { ...autoPolicy.balance, mode: 'auto' } };

/** How fast the volume fills in a week, in TiB a day, and which subvolume gets how many times that in addition. */
export interface Week {
  readonly perDay: number;
  readonly hot: number;
  readonly extra: number;
}

const week: fc.Arbitrary<Week> = fc.record({
  perDay: fc.constantFrom(0, 0.02, 0.05, 0.1),
  hot: fc.nat({ max: 9 }),
  extra: fc.constantFrom(0, 0, 0.5, 1),
});

/** Any 52 weeks. */
export const anyWeeks: fc.Arbitrary<Week[]> = fc.array(week, { minLength: 52, maxLength: 52 });

export interface Move {
  readonly day: number;
  /** How full each subvolume is after files were moved, as a share of its size. */
  readonly after: readonly number[];
}

export interface Year {
  readonly moves: readonly Move[];
  readonly movedBytes: number;
  readonly writtenBytes: number;
  /** What clients could not append because one subvolume was full, while the volume as a whole had space. */
  readonly refusedBytes: number;
  /** New files that found no room. */
  readonly unwrittenBytes: number;
  /** For how long a rebalance had been pending approval when the first append failed; null if none failed. */
  readonly noticeDays: number | null;
  readonly subvolumes: number;
}

/** The weeks are repeated until the year is over. An operator approves each proposal after `approvalMs`. */
export function liveAYear(weeks: readonly Week[], policy: Policy = autoPolicy, approvalMs = 0): Year {
  const growth = { kind: 'bytes' as const, bytesPerDay: 0 };
  const described = volume('films', {
    ...{ kind: 'distribute', members: 1, sizeBytes: null, subvolumes: 3 },
    ...{ used: { percent: 40 }, growth, policy },
  });
  const disks = [4, 10, 6, 8, 12, 5, 9, 7, 10, 6];
  const pool = createPool(cluster({ days, approvalMs, servers: servers(2, disks), volumes: [described] }));
  const problems = placeDescribed(pool, pool.described.volumes, monday);
  if (problems.length > 0) throw new Error(problems.join('; '));
  const films = present(pool.volumes[0], 'the volume');
  const usedBytes = () => films.subvolumes.map((subvolume) => subvolume.usedBytes);
  const bytesBefore = usedBytesOf(films);
  const samples = createSampleLog();
  const moves: Move[] = [];
  let memory = noMemory;
  let movedBytes = 0;
  let refusedBytes = 0;
  let unwrittenBytes = 0;
  let pendingSince: number | null = null;
  let noticeDays: number | null = null;
  for (let hour = 1; hour <= days * 24; hour += 1) {
    const now = monday + hour * hourMs;
    const { perDay, hot, extra } = present(weeks[Math.floor(hour / 168) % weeks.length], 'a week');
    growth.bytesPerDay = perDay * TiB;
    const wantedBytes = usedBytesOf(films) + growth.bytesPerDay / 24;
    fillVolumes(pool, 1);
    unwrittenBytes += Math.max(0, Math.floor(wantedBytes - usedBytesOf(films)));
    const target = present(films.subvolumes[hot % films.subvolumes.length], 'a subvolume');
    const appended = (extra * perDay * TiB) / 24;
    const room = Math.max(0, usableShare * target.sizeBytes - target.usedBytes);
    write(films, target, Math.min(room, appended));
    refusedBytes += Math.max(0, appended - room);
    if (appended > room) noticeDays ??= (now - (pendingSince ?? now)) / (24 * hourMs);
    samples.add(samplePool(pool, now));
    if (hour % 24 !== 0) continue;
    const before = usedBytes();
    memory = settle(pool, { ...memory, histories: samples.histories() }, now).memory;
    const isPending = memory.plans.values().some(({ status }) => status === 'proposed');
    pendingSince = isPending ? (pendingSince ?? now) : null;
    const gained = usedBytes().reduce(
      (sum, bytes, index) => sum + Math.max(0, bytes - (before[index] ?? 0)),
      0,
    );
    if (gained < 1) continue;
    movedBytes += gained;
    moves.push({ day: hour / 24, after: films.subvolumes.map((one) => one.usedBytes / one.sizeBytes) });
  }
  const writtenBytes = usedBytesOf(films) - bytesBefore;
  return {
    moves,
    movedBytes,
    writtenBytes,
    refusedBytes,
    unwrittenBytes,
    noticeDays,
    subvolumes: films.subvolumes.length,
  };
}
