// Walks the bricks of this server continuously at a low rate, taking some entries of each brick in turn. This finds direct writes to a
// brick within days, without a noticeable load. After an error, such as a disk that does not respond, a brick is skipped for a while.
import { join } from 'node:path';
import { AssertionError } from '../../../../shared/lib/assert.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import type { BrickWalk } from '../../../../shared/model/report/brick-walk.ts';
import type { BrickWalkConfig } from '../../../../shared/protocol/agent-config.ts';
import type { Timer } from '../../../../shared/runtime/clock.ts';
import { statfs } from '../../../../shared/runtime/file-calls.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { expectBrick } from '../../brick/read-brick-attributes.ts';
import { readStore, type VolumeShape } from '../../gluster/read-store.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { lookAtEntries, mostEntries } from './look-at-entries.ts';
import { askBrick, readWindowsBelow } from './read-window.ts';
import { rowsPerBrick } from './tally-usage.ts';
import { type OneBrickWalk, walkBrick } from './walk-brick.ts';
import { type BrickKey, openWalkStore } from './walk-store.ts';
import { isOver } from './watch-list.ts';

/** Long enough for one entry per second. */
const maxPauseMs = 1_200_000;
const firstTurnMs = 1_000;
/** Interval of checks while nothing is due. */
const idleMs = 5_000;
/** Interval of updates of the list of bricks. */
const listEveryMs = 30_000;
/** How long a brick counts as present without another check. If it disappears within this time, its entries are only not found. */
const thereMs = 30_000;
/** Pause after an error of a brick. */
const retryMs = 600_000;
/** A small brick costs little, so it rests only this long. Otherwise a new volume would seem empty for a day. */
const shortRest = { leastMs: 600_000, msPerEntry: 10_000 };

export interface WalkerEdges
  extends Pick<
    HostEdges,
    'clock' | 'log' | 'filesystem' | 'runCommand' | 'oneAtATime' | 'storeDirectory' | 'stateDirectory'
  > {
  config: BrickWalkConfig;
}

export interface Walker {
  /** Returns the results for a brick; null until it is listed. */
  told(brick: BrickKey): BrickWalk | null;
  /** Has the walk look at these paths of the brick in its next turn. */
  suspect(brick: BrickKey, paths: readonly string[]): void;
  /** Resolves when no read is in progress. */
  stop(): Promise<void>;
}

interface Turner extends BrickKey {
  hasTimes: boolean;
  shape: VolumeShape;
  walk: OneBrickWalk | null;
  /** A time of `clock.elapsed`. */
  retryAt: number;
  /** Time when it was last confirmed to be the brick of its volume. */
  thereAt: number;
}

/** Starts the walk; with a rate of 0 entries per second it does nothing. */
export async function startWalker(edges: WalkerEdges): Promise<Walker> {
  const { config, clock, log } = edges;
  if (config.entriesPerSecond === 0) return { told: () => null, suspect: () => {}, stop: async () => {} };
  const store = await openWalkStore(edges.filesystem, join(edges.stateDirectory, 'walk'));
  const stopping = new AbortController();
  let bricks: Turner[] = [];
  let listedAt = Number.NEGATIVE_INFINITY;
  let timer: Timer = clock.after(firstTurnMs, run);
  let running: Promise<void> = Promise.resolve();

  function run(): void {
    running = work().then((pauseMs) => {
      if (!stopping.signal.aborted) timer = clock.after(pauseMs, run);
    });
  }

  /** Runs one turn for the next brick with due work. Returns the pause after it in ms. */
  async function work(): Promise<number> {
    const beganAt = clock.now();
    await list().catch(quiet('cannot list the bricks'));
    for (let tries = bricks.length; tries > 0; tries -= 1) {
      const brick = bricks[0] as Turner;
      const count = await turn(brick).catch(pause(brick));
      bricks.push(bricks.shift() as Turner);
      if (count > 0) return pauseAfter(count, clock.now() - beganAt);
    }
    return Math.min(idleMs, config.restMs, config.lookAgainMs);
  }

  function pauseAfter(count: number, tookMs: number): number {
    const bySpeed = (count * 1_000) / config.entriesPerSecond - tookMs;
    return Math.min(maxPauseMs, Math.max(0, bySpeed, tookMs * (1 / config.busyShare - 1)));
  }

  async function list(): Promise<void> {
    if (clock.now() - listedAt < listEveryMs && clock.now() >= listedAt) return;
    listedAt = clock.now();
    const { uuid, volumes } = await readStore(edges, edges.storeDirectory);
    const found = volumes.flatMap(({ id, hasTimes, shape, bricks: all }) =>
      all.filter(({ peer }) => peer === uuid).map(({ path }) => ({ volumeId: id, path, hasTimes, shape })),
    );
    // Ordered by last turn, so every brick gets one.
    const known = bricks.flatMap((brick) => found.filter((each) => isSameBrick(each, brick)));
    const fresh = found.filter((brick) => knownOf(brick) === undefined);
    // The walk of a known brick refers to its object.
    bricks = [...known, ...fresh].map((brick) =>
      Object.assign(knownOf(brick) ?? { walk: null, retryAt: 0, thereAt: 0 }, brick),
    );
    // Gates need the stored results, and the last of many bricks gets its turn only after minutes.
    for (const brick of bricks.filter(({ retryAt }) => retryAt === 0))
      await walkOf(brick).catch(pause(brick));
    await store.keepOnly(bricks);
  }

  function knownOf(key: BrickKey): Turner | undefined {
    return bricks.find((brick) => isSameBrick(brick, key));
  }

  async function turn(brick: Turner): Promise<number> {
    if (clock.elapsed() < brick.retryAt) return 0;
    return (await walkOf(brick)).turn(brick.hasTimes);
  }

  async function walkOf(brick: Turner): Promise<OneBrickWalk> {
    brick.walk ??= await walkBrick(brick, {
      clock,
      store,
      restMs: (entries) =>
        config.isRestFixed
          ? config.restMs
          : Math.min(config.restMs, shortRest.leastMs + entries * shortRest.msPerEntry),
      readUsedBytes: () => readUsedBytes(brick),
      tallyRules: () => ({
        ...brick.shape,
        rows: rowsPerBrick(bricks.length),
      }),
      lookAgainMs: config.lookAgainMs,
      count: mostEntries,
      mustBeThere: () => mustBeThere(brick),
      readWindow: readWindowsBelow(brick.path, edges.oneAtATime, runStoppable),
      look: (paths) => lookAtEntries(brick.path, paths, runStoppable),
    });
    return brick.walk;
  }

  const runStoppable: RunCommand = (command) => edges.runCommand({ ...command, signal: stopping.signal });

  async function readUsedBytes({ path }: Turner): Promise<number> {
    const { blocks, bfree, bsize } = await askBrick(path, edges.oneAtATime, () => statfs(path));
    return (blocks - bfree) * bsize;
  }

  /** A program meets a hanging disk before a thread does, and can be ended. */
  async function mustBeThere(brick: Turner): Promise<void> {
    if (!isOver(brick.thereAt, thereMs, clock.now())) return;
    await expectBrick(brick, runStoppable);
    brick.thereAt = clock.now();
  }

  const pause = (brick: Turner) => quiet(`the walk of ${brick.path} pauses`, brick);

  function quiet(what: string, brick?: Turner): (error: unknown) => number {
    return (error) => {
      if (error instanceof AssertionError) throw error;
      if (brick) brick.retryAt = clock.elapsed() + retryMs;
      if (!stopping.signal.aborted) log.info({ error: describeError(error) }, what);
      return 0;
    };
  }

  return {
    told: (brick) => knownOf(brick)?.walk?.told() ?? null,
    suspect: (brick, paths) => knownOf(brick)?.walk?.suspect(paths),
    async stop() {
      stopping.abort();
      timer.cancel();
      await running;
    },
  };
}

function isSameBrick(one: BrickKey, other: BrickKey): boolean {
  return one.volumeId === other.volumeId && one.path === other.path;
}
