// Reports the thin pools. Only a program that runs as root can read their fill. A pool writes its metadata within a second of each change
// of its fill, so that program is not started while the kernel counts no such write.
import { minuteMs } from '../../shared/lib/time.ts';
import { groupOf, hasRoom, type ThinPool } from '../../shared/model/report/thin-pool.ts';
import type { LookValue } from '../../shared/protocol/privileged.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import { describeFailure } from '../../shared/runtime/failures.ts';
import type { OneAtATime } from '../../shared/runtime/one-at-a-time.ts';
import { type Files, timeOf } from './files.ts';
import { type FoundPool, findThinPools } from './find-thin-pools.ts';
import { type Look, type Observer, rootLimitMs } from './observer.ts';

/** How long a reading is used without a sign of a change. A full pool changes its mode without a write. */
const keptMs = { usual: 10 * minuteMs, statusOfShortPool: 5_000, groupsOfShortPool: 30_000 };
/** LVM reads all disks, which must not delay the news of a full pool. A late answer is used by the next look. */
const groupsLimitMs = 2_000;
/** LVM replaces a file here after each change of a volume group. */
const lvmBackups = '/etc/lvm/backup';
/** A pool is looked at again before 1 GiB per second can take a tenth of its free space. */
const freeBytesPerMs = (10 * 1024 ** 3) / 1_000;

export function observeThinPools(
  files: Files,
  clock: Clock,
  oneAtATime: OneAtATime,
  look: Look,
): Observer<'thinPools'> {
  const keptPools = createKept<FoundPool[]>(clock);
  const keptStatuses = createKept<LookValue<'thinPools'>>(clock);
  const keptGroups = createKept<LookValue<'volumeGroups'>>(clock);
  let groups: LookValue<'volumeGroups'> = [];
  let isShort = false;

  async function readGroups(partitions: string): Promise<void> {
    const sign = `${await timeOf(lvmBackups, files).catch(() => null)} ${partitions}`;
    const maxAgeMs = isShort ? keptMs.groupsOfShortPool : keptMs.usual;
    // Without an answer, the room of the groups is unknown.
    groups = await keptGroups(sign, maxAgeMs, () => look('volumeGroups').catch(() => []));
  }

  return {
    limitMs: rootLimitMs,
    async look() {
      const partitions = files.readKernelText('/proc/partitions') ?? '';
      const found = await keptPools(partitions, keptMs.usual, () => findThinPools(partitions, files));
      if (found.length === 0) return [];
      const sign = `${found.map((pool) => metadataWrites(pool, files))} ${partitions}`;
      const [read] = await Promise.allSettled([
        keptStatuses(sign, isShort ? keptMs.statusOfShortPool : keptMs.usual, () => look('thinPools')),
        oneAtATime.run('the volume groups', groupsLimitMs, () => readGroups(partitions)),
      ]);
      const pools = found.map((pool) => describePool(pool, read, groups));
      isShort = pools.some((pool) => !hasRoom(pool) || pool.group === null);
      return pools;
    },
  };
}

/** The time until `pools` must be looked at again. */
export function thinPoolsPeriodMs(pools: readonly ThinPool[]): number {
  const periods = pools.map((pool) => {
    if (pool.fill === null) return keptMs.statusOfShortPool;
    return hasRoom(pool) ? pool.fill.data.freeBytes / freeBytesPerMs : 0;
  });
  return Math.min(...periods);
}

function describePool(
  { name, mappedName, devices, raids }: FoundPool,
  read: PromiseSettledResult<LookValue<'thinPools'>>,
  groups: LookValue<'volumeGroups'>,
): ThinPool {
  const known = {
    name,
    devices,
    ...raids,
    group: groups.find((group) => group.name === groupOf(name))?.room ?? null,
  };
  const status =
    read.status === 'fulfilled' ? read.value.find((each) => each.name === mappedName)?.status : null;
  if (status && status.mode !== 'unknown') return { ...known, ...status, problem: null };
  const problem = read.status === 'rejected' ? describeFailure(read.reason) : 'dmsetup shows no valid status';
  return { ...known, mode: 'unknown', fill: null, problem: problem.slice(0, 1024) };
}

/** The fifth field counts completed writes (Documentation/block/stat.rst). */
function metadataWrites({ metadataDevice }: FoundPool, files: Files): string | undefined {
  return files.readKernelText(`/sys/block/${metadataDevice}/stat`)?.trim().split(/ +/)[4];
}

/** Keeps the result of `read` until `sign` changes or it is too old. A failure is not kept. */
function createKept<T>(clock: Clock): (sign: string, maxAgeMs: number, read: () => Promise<T>) => Promise<T> {
  let kept: { readonly sign: string; readonly at: number; readonly value: T } | null = null;
  return async (sign, maxAgeMs, read) => {
    const at = clock.elapsed();
    if (kept?.sign !== sign || at - kept.at >= maxAgeMs) kept = { sign, at, value: await read() };
    return kept.value;
  };
}
