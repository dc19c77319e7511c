// Has GlusterFS move one file, and vetoes that at any change of the old copy.
import { fstatSync, watch } from 'node:fs';
import { open } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { minuteMs } from '../../../../../shared/lib/time.ts';
import { tryOrNull } from '../../../../../shared/runtime/failures.ts';
import type { CommandResult } from '../../../../../shared/runtime/run-command.ts';
import { attribute } from '../../../brick/attributes.ts';
import type { OpenEntry } from '../../../brick/entries/open-entry.ts';
import { tryLockByte } from '../../../brick/system-calls.ts';
import { linkMode, readState } from './file-state.ts';
import { judgeWatch, type Sample, type Watched } from './judge-watch.ts';
import { type MoveWork, syncBricks } from './move-mounts.ts';

export interface Migration extends Watched {
  readonly last: Sample;
  /** Whether GlusterFS has not begun, because the file is locked or has got a hard link. */
  readonly isRefused: boolean;
  /** Whether the old copy was deleted while it was a file: by a client, or by GlusterFS after a chmod that followed its switch. */
  readonly isDeleted: boolean;
}

/** No program locks a byte so far out, except with its whole file. */
const vetoByte = 2n ** 62n;
/** A veto does not end the copying, so after this time its mount is killed. */
const vetoedMs = 2_000;
/** A brick notes the time of a call after it has made it. */
const stampMs = 20;
/** Ends a call of GlusterFS that loops. */
const slowestBytesPerMs = 2_000;
/** For the calls that a brick has accepted from a mount that was killed. The sync that follows queues behind them. */
const drainMs = 1_000;

export function takeSample(descriptor: number): Sample {
  const { size, mtimeNs, nlink } = fstatSync(descriptor, { bigint: true });
  // The mode is read last, so that no sample has the old mode with what follows the switch.
  const state = readState(descriptor);
  return { ...state, onDisk: `${size} ${mtimeNs} ${nlink}` };
}

/** `first` is the sample of `source`, which is on the local brick, from before the record. `mounted` is the same file in `part`. */
export async function watchMove(
  { source, mounted, part, first }: { source: OpenEntry; mounted: OpenEntry; part: string; first: Sample },
  isStopped: () => boolean,
  work: MoveWork,
): Promise<Migration> {
  const samples = [first];
  const limitMs = 2 * minuteMs + Number(mounted.stats.size) / slowestBytesPerMs;
  const moverPid = await work.pidOf(part);
  let [watched, vetoedAt, isKilled] = [judgeWatch(samples), Infinity, false];
  let failure: unknown;
  let result: CommandResult | undefined;
  const file = await open(mounted.pinned);

  function look(): void {
    try {
      const sample = takeSample(source.descriptor);
      if (!isDeepStrictEqual(sample, samples.at(-1))) samples.push(sample);
      watched = judgeWatch(samples);
    } catch (error) {
      failure ??= error;
    }
  }

  function kill(): void {
    if (!isKilled) tryOrNull(() => process.kill(moverPid, 'SIGKILL'));
    isKilled = true;
  }

  function guard(): void {
    look();
    if (result !== undefined || isKilled || samples.at(-1)?.mode === linkMode) return;
    // After a chmod, writes reach only the old copy. The lock may come too late to keep GlusterFS from emptying that.
    if (watched.chosenMode !== null) kill();
    else if (
      vetoedAt === Infinity &&
      ((watched.isTouched && !work.isForced) || failure !== undefined || isStopped())
    )
      vetoedAt = tryOrNull(() => tryLockByte(file.fd, vetoByte)) ? performance.now() : Infinity;
  }

  const watcher = watch(source.pinned, guard).on('error', (error) => (failure ??= error));
  const timer = setInterval(guard, 5);
  try {
    guard();
    const endsAt = performance.now() + limitMs;
    const args = ['-n', attribute.migrate, '-v', 'force', mounted.pinned];
    const call = work.runCommand({
      file: 'setfattr',
      args,
      timeoutMs: limitMs + minuteMs,
      maxOutputBytes: 4_096,
    });
    while (result === undefined) {
      if (performance.now() > Math.min(endsAt, vetoedAt + vetoedMs)) kill();
      result = await Promise.race([call, sleep(100, undefined)]);
    }
    const isRefused = /not permitted/.test(result.stderr);
    await sleep(isKilled ? drainMs : stampMs);
    if (isKilled)
      await Promise.all([work.unmount(part), syncBricks(work.bricksOf(work.own.subvolume), work)]);
    look();
    if (failure !== undefined) throw failure;
    const last = samples.at(-1) ?? first;
    const isDeleted = last.mode !== linkMode && fstatSync(source.descriptor).nlink < 2;
    return { ...judgeWatch(samples, isRefused), last, isRefused, isDeleted };
  } finally {
    clearInterval(timer);
    watcher.close();
    // The file may be gone, or its mount.
    await file.close().catch(() => null);
  }
}
