// Has the reader count the usage of bricks when an operator asks for it, one brick at a time. A result is only in memory, and is reported
// until the slow scan has a newer one.
import { MortarError } from '../../../../shared/lib/errors.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import type { UsageInquiry, UsageRefresh } from '../../../../shared/model/report/brick-usage.ts';
import type { WithReader } from '../../brick/run-task.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { WithRunner } from '../../jobs/runner.ts';
import { type BrickKey, keyOfBrick, readOwnBricks } from './own-bricks.ts';

export interface UsageRefresher {
  /** The count of a brick that is being counted begins again, because its files may have changed since the start. */
  refresh(inquiry: UsageInquiry): void;
  withRefreshes(bricks: Brick[]): Brick[];
}

export function createUsageRefresher(
  edges: Pick<HostEdges, 'clock' | 'filesystem' | 'storeDirectory'> & WithReader & WithRunner,
): UsageRefresher {
  const counts = edges.runner.add<
    BrickKey & Pick<UsageInquiry, 'askedAt'>,
    NonNullable<UsageRefresh['last']>
  >({
    failure: 'cannot count the usage of a brick',
    keyOf: keyOfBrick,
    isSerial: true,
    async run(asked, { signal }) {
      const from = Math.round(edges.clock.now());
      const own = (await readOwnBricks(edges)).find((each) => keyOfBrick(each) === keyOfBrick(asked));
      if (own === undefined) throw new MortarError('not-found', 'it is no brick of this server');
      const { path: brick, volumeId, rules } = own;
      return {
        from,
        usage: await edges.runTask('usage', { brick, volumeId, rules }, { timeoutMs: dayMs, signal }),
      };
    },
  });

  function withRefresh(brick: Brick): Brick {
    const [job, last] = [counts.of(keyOfBrick(brick)), counts.resultOf(keyOfBrick(brick))];
    if (job === undefined) return brick;
    const { input, status, problem } = job;
    const isCurrent = last && !(brick.walk?.usage && (brick.walk.passedFrom ?? 0) > last.from);
    const usageRefresh = {
      askedAt: input.askedAt,
      isRunning: status === 'running',
      ...(problem !== null && { problem }),
      ...(isCurrent && { last }),
    };
    return { ...brick, usageRefresh };
  }

  return {
    refresh({ askedAt, volumeId, paths }) {
      for (const path of paths) counts.start({ askedAt, volumeId, path });
    },
    withRefreshes(bricks) {
      counts.keepOnly(bricks.map(keyOfBrick));
      return bricks.map(withRefresh);
    },
  };
}
