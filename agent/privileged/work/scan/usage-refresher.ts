// Has the reader count the usage of bricks when an operator asks for it, one brick at a time. A result is only in memory, and is reported
// until the slow walk has a newer one.
import { MortarError } from '../../../../shared/lib/errors.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import type { UsageInquiry, UsageRefresh } from '../../../../shared/model/report/brick-usage.ts';
import { describeFailure } from '../../../../shared/runtime/failures.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { runReader } from '../../brick/run-reader.ts';
import { readStore } from '../../gluster/read-store.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { rowsPerBrick } from './tally-usage.ts';
import type { BrickKey } from './walk-store.ts';

export interface UsageRefresher {
  /** A brick that is being counted is counted once more, because its files may have changed since the start. */
  refresh(inquiry: UsageInquiry): void;
  withRefreshes(bricks: Brick[]): Brick[];
  stop(): Promise<void>;
}

export function createUsageRefresher(
  edges: Pick<HostEdges, 'clock' | 'filesystem' | 'runCommand' | 'storeDirectory'>,
): UsageRefresher {
  const keyOf = ({ volumeId, path }: BrickKey): string => `${volumeId} ${path}`;
  const told = new Map<string, UsageRefresh>();
  const waiting = new Map<string, BrickKey>();
  const stopping = new AbortController();
  const runCommand: RunCommand = (command) => edges.runCommand({ ...command, signal: stopping.signal });
  let running: Promise<void> | null = null;

  async function count({ volumeId, path }: BrickKey): Promise<Pick<UsageRefresh, 'last'>> {
    const from = Math.round(edges.clock.now());
    const { uuid, volumes } = await readStore(edges, edges.storeDirectory);
    const own = volumes.flatMap(({ id, shape, bricks }) =>
      bricks.filter(({ peer }) => peer === uuid).map((brick) => ({ id, shape, path: brick.path })),
    );
    const shape = own.find((brick) => brick.id === volumeId && brick.path === path)?.shape;
    if (shape === undefined) throw new MortarError('not-found', 'it is no brick of this server');
    const input = { volumeId, path, rules: { ...shape, rows: rowsPerBrick(own.length) } };
    const limits = { timeoutMs: dayMs, maxOutputBytes: 1024 ** 2 };
    return { last: { from, usage: await runReader('usage', input, limits, runCommand) } };
  }

  /** The loop also takes what is added meanwhile. */
  async function work(): Promise<void> {
    for (const [key, brick] of waiting) {
      waiting.delete(key);
      const result = await count(brick).catch((error) => ({ problem: describeFailure(error).slice(0, 512) }));
      const known = told.get(key);
      if (known && !waiting.has(key)) told.set(key, { ...known, ...result, isRunning: false });
    }
    running = null;
  }

  return {
    refresh({ askedAt, volumeId, paths }) {
      for (const brick of paths.map((path) => ({ volumeId, path }))) {
        const last = told.get(keyOf(brick))?.last;
        told.set(keyOf(brick), { askedAt, isRunning: true, ...(last && { last }) });
        waiting.set(keyOf(brick), brick);
      }
      if (waiting.size > 0) running ??= work();
    },
    withRefreshes(bricks) {
      if (told.size === 0) return bricks;
      const present = new Set(bricks.map(keyOf));
      for (const key of told.keys()) if (!present.has(key)) told.delete(key);
      return bricks.map((brick) => {
        const known = told.get(keyOf(brick));
        if (known === undefined) return brick;
        const { last, ...usageRefresh } = known;
        const isOutdated = last && brick.walk?.usage && (brick.walk.passedFrom ?? 0) > last.from;
        return { ...brick, usageRefresh: isOutdated ? usageRefresh : known };
      });
    },
    async stop() {
      waiting.clear();
      stopping.abort();
      await running;
    },
  };
}
