// Scans the bricks of this server continuously at a low rate. This finds direct writes to a brick within days, without a noticeable load.
// Starting a reader costs as much as thousands of entries, so the turns are large and rare, and one reader serves all bricks in each.
import { hash } from 'node:crypto';
import { join } from 'node:path';
import { AssertionError } from '../../../../shared/lib/assert.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { BrickWalk } from '../../../../shared/model/report/brick-walk.ts';
import type { BrickWalkConfig } from '../../../../shared/protocol/agent-config.ts';
import { unlessMissing } from '../../../../shared/runtime/files.ts';
import type { WithReader } from '../../brick/run-task.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { openStateFile, type StateFile } from '../../host/state-file.ts';
import type { WithRunner } from '../../jobs/runner.ts';
import { type BrickKey, keyOfBrick, type OwnBrick, readOwnBricks } from './own-bricks.ts';
import {
  afterTurn,
  inPass,
  isPassDue,
  nothingYet,
  reportOf,
  ScanState,
  upgradeState,
  withSuspects,
} from './scan-state.ts';
import { dueForLook, isOver, lookedAgain } from './watch-list.ts';

/** A turn reads what the rate allows in this time, and then pauses. */
const turnEveryMs = 5 * minuteMs;
/** On a slow disk, a turn ends early. */
const longestTurnMs = 30_000;
const longestPauseMs = 20 * minuteMs;
const firstTurnMs = 1_000;
/** Interval of checks for due work. */
const idleMs = 5_000;
/** Interval of updates of the list of bricks. */
const listEveryMs = 30_000;
/** Pause after an error of a brick. */
const retryMs = 10 * minuteMs;
/** A small brick costs little, so it rests only this long. Otherwise a new volume would seem empty for a day. */
const shortRest = { leastMs: 10 * minuteMs, msPerEntry: 10_000 };
/** On a busy disk, the lowest priority can delay a reader for minutes. */
const limits = { timeoutMs: 5 * minuteMs, maxOutputBytes: 16 * 1024 ** 2, isIdle: true };
const directory = 'walk';

export interface ScannerEdges
  extends Pick<HostEdges, 'clock' | 'log' | 'filesystem' | 'storeDirectory' | 'stateDirectory'>,
    WithReader,
    WithRunner {
  config: BrickWalkConfig;
  /** The paths of the handles that have no name because a hold keeps their open files. */
  keptHandles(volumeId: string): Promise<ReadonlySet<string>>;
}

export interface Scanner {
  /** Returns the results for a brick; null until it is listed. */
  told(brick: BrickKey): BrickWalk | null;
  /** Has the scan look at these paths of the brick soon, wherever its pass is. They are texts of `pathText`. */
  suspect(brick: BrickKey, paths: readonly string[]): void;
}

interface Scanned {
  brick: OwnBrick;
  readonly file: StateFile<ScanState>;
  state: ScanState;
  suspected: readonly string[];
  /** A time of `clock.elapsed`. */
  retryAt: number;
}

/** With a rate of 0 entries per second it does nothing. */
export function startScanner(edges: ScannerEdges): Scanner {
  const { config, clock, log, filesystem, runTask } = edges;
  let bricks = new Map<string, Scanned>();
  let [listedAt, turnAt] = [Number.NEGATIVE_INFINITY, 0];

  /** Gates need the stored results, so all states are read before the first turn. */
  async function list(): Promise<void> {
    listedAt = clock.now();
    const own = await readOwnBricks(edges);
    const listed = new Map<string, Scanned>();
    for (const brick of own) {
      const scanned = bricks.get(keyOfBrick(brick)) ?? (await open(brick).catch(noteFailure(brick.path)));
      if (scanned !== undefined) listed.set(keyOfBrick(brick), Object.assign(scanned, { brick }));
    }
    bricks = listed;
    const [path, kept] = [join(edges.stateDirectory, directory), own.map(fileNameOf)];
    for (const name of (await unlessMissing(filesystem.readdir(path))) ?? [])
      if (!kept.includes(name)) await filesystem.rm(join(path, name), { force: true });
  }

  /** The state is only a cache: if it is damaged, the scan starts from the beginning. */
  async function open(brick: OwnBrick): Promise<Scanned> {
    const name = join(directory, fileNameOf(brick));
    const file = openStateFile(edges, {
      name,
      schema: ScanState,
      ifDamaged: 'ignore',
      upgrade: upgradeState,
    });
    return { brick, file, state: (await file.read()) ?? nothingYet, suspected: [], retryAt: 0 };
  }

  async function lookAtSuspects(scanned: Scanned, signal: AbortSignal): Promise<void> {
    const { brick, state, suspected } = scanned;
    const due = dueForLook(state.watched, config.lookAgainMs, clock.now()).map(({ path }) => path);
    const paths = [...due, ...suspected];
    if (paths.length === 0) return;
    const { path, volumeId, hasTimes } = brick;
    const found = await runTask(
      'scan-look',
      { brick: path, volumeId, hasTimes, paths },
      { ...limits, signal },
    );
    const handles = await edges.keptHandles(volumeId);
    const watched = lookedAgain(
      state.watched,
      new Map(due.map((each, at) => [each, handles.has(each) ? null : (found[at] ?? null)])),
      clock.now(),
    );
    const suspects = found.slice(due.length).filter((each) => each !== null && each !== 'unreadable');
    if (scanned.suspected === suspected) scanned.suspected = [];
    await save(scanned, withSuspects({ ...state, watched }, suspects, clock.now()));
  }

  /** The bricks that are due share the turn. What a small one leaves goes to the next. */
  async function takeTurn(signal: AbortSignal): Promise<void> {
    const due = ready().filter(({ state }) => isPassDue(state, restMs(state), clock.now()));
    const [beganAt, allowed] = [clock.elapsed(), (config.entriesPerSecond * turnEveryMs) / 1_000];
    let reads = 0;
    for (const [at, scanned] of due.entries()) {
      const share = {
        mostReads: Math.ceil((allowed - reads) / (due.length - at)),
        mostMs: longestTurnMs / due.length,
      };
      reads += (await goOn(scanned, share, signal).catch(pauseBrick(scanned, signal))) ?? 0;
    }
    const tookMs = clock.elapsed() - beganAt;
    const periodMs = Math.max((reads * 1_000) / config.entriesPerSecond, tookMs / config.busyShare);
    turnAt = beganAt + Math.min(periodMs, tookMs + longestPauseMs);
  }

  /** Returns the number of entries that it has read. */
  async function goOn(
    scanned: Scanned,
    share: { mostReads: number; mostMs: number },
    signal: AbortSignal,
  ): Promise<number> {
    const { path, volumeId, hasTimes, rules } = scanned.brick;
    const state = inPass(scanned.state, clock.now());
    const { cursor, tally } = state;
    const task = { brick: path, volumeId, hasTimes, rules, cursor, tally, ...share };
    const turn = await runTask('scan-turn', task, { ...limits, signal });
    if (turn.gap !== null && !state.hasGap)
      log.warn({ error: turn.gap }, `the scan of ${path} is not complete`);
    await save(scanned, afterTurn(state, turn, clock.now()));
    return turn.reads;
  }

  function restMs({ entries }: ScanState): number {
    if (config.isRestFixed) return config.restMs;
    return Math.min(config.restMs, shortRest.leastMs + entries * shortRest.msPerEntry);
  }

  function ready(): Scanned[] {
    return [...bricks.values()].filter(({ retryAt }) => clock.elapsed() >= retryAt);
  }

  function save(scanned: Scanned, state: ScanState): Promise<void> {
    scanned.state = state;
    return scanned.file.write(state);
  }

  /** After an error, such as a disk that does not respond, a brick is skipped for a while. */
  function pauseBrick(scanned: Scanned, signal: AbortSignal): (error: unknown) => undefined {
    return (error) => {
      signal.throwIfAborted();
      scanned.retryAt = clock.elapsed() + retryMs;
      return noteFailure(scanned.brick.path)(error);
    };
  }

  function noteFailure(place: string): (error: unknown) => undefined {
    return (error) => {
      if (error instanceof AssertionError) throw error;
      log.info({ error: describeError(error) }, `the scan of ${place} pauses`);
    };
  }

  const job = edges.runner.add<null, never>({
    failure: 'the scan of the bricks has ended',
    keyOf: () => 'scan',
    async run(_, { pause, signal }) {
      await pause(firstTurnMs);
      for (;;) {
        if (isOver(listedAt, listEveryMs, clock.now())) await list().catch(noteFailure('the bricks'));
        for (const scanned of ready())
          await lookAtSuspects(scanned, signal).catch(pauseBrick(scanned, signal));
        if (clock.elapsed() >= turnAt) await takeTurn(signal);
        const isInPass = ready().some(({ state }) => state.cursor !== null);
        const untilTurnMs = isInPass ? Math.max(0, turnAt - clock.elapsed()) : Infinity;
        await pause(Math.min(idleMs, config.restMs, config.lookAgainMs, untilTurnMs));
      }
    },
  });
  if (config.entriesPerSecond > 0) job.start(null);

  return {
    told(brick) {
      const scanned = bricks.get(keyOfBrick(brick));
      return scanned === undefined ? null : reportOf(scanned.state);
    },
    suspect(brick, paths) {
      const scanned = bricks.get(keyOfBrick(brick));
      if (scanned !== undefined && paths.length > 0) scanned.suspected = paths;
    },
  };
}

function fileNameOf(brick: BrickKey): string {
  return `${hash('sha1', keyOfBrick(brick))}.json`;
}
