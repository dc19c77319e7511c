// Runs the moves off this server's bricks in the background, and settles each interrupted move to one of them.
import { join } from 'node:path';
import { Type } from 'typebox';
import { present } from '../../../../shared/lib/assert.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import { dayMs, hourMs, minuteMs } from '../../../../shared/lib/time.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { type Gluster, mostEntries } from '../../../../shared/model/report/gluster.ts';
import { losesDataInRebalance } from '../../../../shared/model/report/gluster-version.ts';
import {
  BrickMove,
  mostDoubtfulFiles,
  mostMoveMessageChars,
  type UnsettledMove,
} from '../../../../shared/model/report/moves.ts';
import { hasAnyMark, markedBricks } from '../../../../shared/model/volume/leaving-mark.ts';
import { isOptionOn, leavingOption } from '../../../../shared/model/volume/volume.ts';
import { warnOfFailure } from '../../../../shared/runtime/failures.ts';
import { unlessMissing, writeFileDurably } from '../../../../shared/runtime/files.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { openStateFile } from '../../host/state-file.ts';
import type { JobTools } from '../../jobs/job.ts';
import type { WithRunner } from '../../jobs/runner.ts';
import { stampFileOf } from '../crash/stamp.ts';
import { type Applied, applyChange, refused, type Verb } from '../verb.ts';
import { volumeOfStep } from '../volume-of-step.ts';
import { readDoubts } from './doubtful-files.ts';
import { emptyBrick } from './empty-brick.ts';
import type { Mover } from './move-pass.ts';
import { relieveBrick } from './relieve-brick.ts';
import { hasOpenMove } from './stamp-modes.ts';
import { createFilterKeeper } from './volfile-filter.ts';

type Move = Pick<BrickMove, 'id' | 'volume' | 'volumeId' | 'path'> &
  Pick<StepOf<'rebalance'>, 'isEmptying' | 'takesBusy'>;

export interface Moves {
  /** The newest rebalance of the brick at `path`. */
  of(path: string): BrickMove | undefined;
  /** Continues the counts of one with the same ID. */
  start(move: Move): Promise<void>;
  /** Resolves when its file is settled. */
  stop(path: string): Promise<void>;
  /** Adds `moves`, `doubtfulFiles` and `unsettledMoves`. */
  withMoves(gluster: Gluster): Promise<Gluster>;
  /** Takes each look at the bricks, and returns it unchanged. */
  settleOpen(bricks: Brick[]): Brick[];
}

const mostFailures = 5;
/** Most moves are over after the first pause. The later ones are for a large file, or for a brick that is down. */
const settlePausesMs = [3_000, ...Array.from({ length: 10 }, () => 5_000), 30_000, minuteMs];
const unit = ['Description=Mortar: moves files', 'TasksMax=infinity'];
const Stored = Type.Array(BrickMove);

export async function openMoves(edges: HostEdges & WithRunner): Promise<Moves> {
  const { filesystem, storeDirectory, stateDirectory, clock, log } = edges;
  const places = { storeDirectory, stateDirectory };
  /** A batch works while its file exists. Removing one needs no room on the system disk. */
  const permits = join(stateDirectory, 'moving');
  await filesystem.rm(permits, { recursive: true, force: true });
  const jobs = await edges.runner.addStored<Move, BrickMove>(
    {
      failure: 'cannot move files',
      keyOf: ({ path }) => path,
      run,
      ifFailed(message, _, last) {
        const failures = (last?.failures ?? 0) + 1;
        return last && { ...last, status: failures < mostFailures ? 'stopped' : 'failed', failures, message };
      },
    },
    openStateFile(edges, { name: 'moves.json', schema: Stored, ifDamaged: 'ignore' }),
    ({ path }) => path,
  );
  const settlings = edges.runner.add<Brick, void>({
    failure: 'cannot settle an interrupted move',
    keyOf: ({ path }) => path,
    run: settle,
  });
  const keepFilter = createFilterKeeper(edges);
  const unsettled = new Map<string, UnsettledMove>();
  const stored = (path: string): BrickMove => present(jobs.resultOf(path), 'the move of a brick');

  async function run(move: Move, tools: JobTools<BrickMove>): Promise<BrickMove> {
    const { id, volume, volumeId, path: brick } = move;
    const task = { ...places, volume, volumeId, brick };
    const permit = join(permits, filesystem.randomName());
    const withdraw = () =>
      filesystem.rm(permit, { force: true }).catch(warnOfFailure(log, 'cannot stop a move'));
    await filesystem.mkdir(permits, { recursive: true, mode: 0o700 });
    await writeFileDurably(filesystem, permit, '', { mode: 0o600 });
    tools.signal.addEventListener('abort', withdraw);
    try {
      const mover: Mover = {
        ...{ ...tools, brick, volumeId },
        async moveBatch(batch) {
          tools.signal.throwIfAborted();
          const input = { ...batch, ...task, id, permit };
          // With a signal of its own, it settles its file after a stop.
          const limits = { timeoutMs: 7 * dayMs, unit, signal: AbortSignal.any([]) };
          const result = await tools.runTask('move-files', input, limits);
          const { files, bytes, failures } = stored(brick);
          const sums = { files: files + result.files, bytes: bytes + result.bytes };
          await jobs.setResult(brick, {
            ...stored(brick),
            ...sums,
            failures: result.files > 0 ? 0 : failures,
          });
          return result;
        },
      };
      const say = (message: string): BrickMove => ({
        ...stored(brick),
        message: message.slice(0, mostMoveMessageChars),
      });
      if (!move.isEmptying) return { ...say(await relieveBrick(mover)), status: 'done' };
      const left = await emptyBrick({
        ...mover,
        takesBusy: move.takesBusy === true,
        elapsed: () => clock.elapsed(),
        handOver: (what) => tools.runTask('hand-over', { ...task, what }, { timeoutMs: 7 * dayMs, unit }),
        say: (message) => jobs.setResult(brick, { ...say(message), failures: 0 }),
      });
      return { ...say(left), status: left === '' ? 'done' : 'failed' };
    } finally {
      await withdraw();
    }
  }

  async function settle(
    { volume, volumeId, path, crash }: Brick,
    { pause, runTask }: JobTools<void>,
  ): Promise<void> {
    for (const [at, pauseMs] of settlePausesMs.entries()) {
      const before = await openMoveAt(path);
      if (before === null) return;
      // The scrub after a crash must know that at once. On another brick, the move may still be running.
      if (crash !== undefined && !unsettled.has(path))
        unsettled.set(path, { volumeId, message: 'a brick has crashed' });
      await pause(pauseMs);
      if ((await openMoveAt(path)) !== before) return;
      const input = { ...places, volume, volumeId, brick: path };
      await runTask('settle-moves', input, { timeoutMs: 12 * hourMs, unit }).catch((error: unknown) => {
        unsettled.set(path, { volumeId, message: describeError(error).slice(0, mostMoveMessageChars) });
        if (at === settlePausesMs.length - 1) throw error;
      });
    }
  }

  /** The time of the open move to a brick; null if it has none. */
  async function openMoveAt(brick: string): Promise<number | null> {
    const stamp = await unlessMissing(filesystem.lstat(stampFileOf(brick)));
    if (stamp !== null && hasOpenMove(stamp.mode)) return stamp.mtimeMs ?? 0;
    unsettled.delete(brick);
    return null;
  }

  function withJob(move: BrickMove): BrickMove {
    const isOver = move.status === 'running' && jobs.of(move.path)?.status !== 'running';
    return isOver ? { ...move, status: 'stopped' } : move;
  }

  return {
    of: (path) => (jobs.resultOf(path) === undefined ? undefined : withJob(stored(path))),

    async start(move) {
      await jobs.stop(move.path);
      const last = jobs.resultOf(move.path);
      const counts = last?.id === move.id ? last : { files: 0, bytes: 0, failures: 0 };
      const { isEmptying: _, takesBusy: __, ...named } = move;
      await jobs.setResult(move.path, { ...counts, ...named, status: 'running', message: '' });
      jobs.start(move);
    },

    stop: jobs.stop,

    async withMoves(gluster) {
      const isAnyLeaving = gluster.volumes.some(hasAnyMark);
      await keepFilter(gluster.version, isAnyLeaving).catch(warnOfFailure(log, 'cannot mark leaving bricks'));
      const exists = ({ volumeId }: Pick<Move, 'volumeId'>) =>
        gluster.volumes.some(({ id }) => id === volumeId);
      const moves = jobs.results().filter(exists).slice(0, mostEntries).map(withJob);
      const doubts = await readDoubts(clock.now(), edges).catch(
        warnOfFailure(log, 'cannot read doubtful files'),
      );
      const doubtfulFiles = doubts?.filter(exists).slice(0, mostDoubtfulFiles) ?? [];
      const unsettledMoves = unsettled.values().filter(exists).take(mostDoubtfulFiles).toArray();
      return {
        ...gluster,
        ...(moves.length > 0 && { moves }),
        ...(doubtfulFiles.length > 0 && { doubtfulFiles }),
        ...(unsettledMoves.length > 0 && { unsettledMoves }),
      };
    },

    settleOpen(bricks) {
      settlings.keepOnly(bricks.map(({ path }) => path));
      for (const path of unsettled.keys())
        if (!bricks.some((each) => each.path === path)) unsettled.delete(path);
      for (const brick of bricks) if (brick.isUp && !brick.isDiskHanging) settlings.startIfDue(brick);
      return bricks;
    },
  };
}

export const rebalance: Verb<'rebalance', { moves: Moves }> = {
  async isDone({ path = '', move }, { moves }) {
    const last = moves.of(path);
    return last !== undefined && last.id === move && last.status !== 'stopped';
  },

  async apply(step: StepOf<'rebalance'>, edges): Promise<Applied> {
    const { volume, volumeId, path, move: id } = step;
    const version = await edges.gluster.readVersion();
    if (losesDataInRebalance(version))
      return refused(`Gluster ${version} can delete files that it moves; update to 11.1 first`);
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    if (found.volume.status !== 'started')
      return refused(`${volume} is ${found.volume.status}, and only a started volume moves files`);
    if (!isOptionOn(found.volume, 'features.ctime', true))
      return refused(`features.ctime of ${volume} is off, so changes during a move would go unnoticed`);
    if (id === undefined || path === undefined || !found.volume.bricks.some((brick) => brick.path === path))
      return refused(`${path} is not a brick of ${volume}`);
    const { isEmptying, takesBusy } = step;
    if (isEmptying) {
      const leaving = found.volume.options[leavingOption];
      if (leaving === undefined || !markedBricks(found.volume).some((brick) => brick.path === path))
        return refused(`${path} is not leaving ${volume}`);
      // By now all servers have the filter, so this gives clients the mark.
      const marked = await applyChange(['volume', 'set', volume, leavingOption, leaving], '', edges);
      if (marked.kind !== 'applied') return marked;
    }
    await edges.moves.start({
      id,
      volume,
      volumeId,
      path,
      ...(isEmptying && { isEmptying }),
      ...(takesBusy && { takesBusy }),
    });
    return { kind: 'begun', message: `started to move files off ${path}` };
  },
};

export const stopMoves: Verb<'stop-moves', { moves: Moves }> = {
  async isDone({ path, move }, { moves }) {
    const last = moves.of(path);
    return last === undefined || last.id !== move || last.status !== 'running';
  },

  async apply({ path }, { moves }) {
    await moves.stop(path);
    return { kind: 'applied', message: `stopped moving files off ${path}` };
  },
};
