// Notices the crashes of this server's bricks, and keeps each on disk until the coordinator settles it. A new boot without a note of an
// orderly shutdown is a crash. A container gets a new boot ID at each start, although it shares the kernel.

import { join } from 'node:path';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import type { BrickCrash } from '../../../../shared/model/report/crash.ts';
import { warnOfFailure } from '../../../../shared/runtime/failures.ts';
import { readTextOrNull } from '../../../../shared/runtime/files.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { openStateFile } from '../../host/state-file.ts';
import {
  afterBoot,
  afterLook,
  CrashRecord,
  keyOf,
  lostRecord,
  marginOf,
  type Noted,
} from './follow-crashes.ts';
import { awaitShutdown, readOrderlyBoot, type ShutdownEdges } from './note-shutdown.ts';

type RecordEdges = Pick<HostEdges, 'filesystem' | 'stateDirectory' | 'procDirectory'>;
type OfBrick = Pick<Noted, 'volumeId' | 'path'>;

export interface Memory extends Pick<CrashRecord, 'bricks' | 'marginMs'> {
  /** Whether no brick has been seen running in this boot. */
  readonly hasBooted: boolean;
}

export interface CrashWatch {
  readonly marginMs: number;
  of(brick: OfBrick): Noted | undefined;
  /** Takes each look at the bricks, and adds `crash` and `restartedAt`. Its errors are only logged. */
  withCrashes(bricks: Brick[]): Promise<Brick[]>;
  /** Replaces the crash of a brick, or with null ends it. Resolves when that is on disk. */
  change(brick: OfBrick, crash: BrickCrash | null): Promise<void>;
  amend(bricks: readonly OfBrick[], values: Pick<Noted, 'generation' | 'checkedAt'>): Promise<void>;
}

/** The time of the last look is stored this often. It tells whether another brick was restarted before or after a crash. */
const storeEveryMs = 20_000;
/** The servers of a new volume notice it up to this long after each other. */
const noticedWithinMs = 30_000;
const bootFile = 'sys/kernel/random/boot_id';
const stateFile = { name: 'crashes.json', schema: CrashRecord, ifDamaged: 'throw' } as const;

export async function openCrashWatch(
  edges: ShutdownEdges & Pick<HostEdges, 'clock' | 'log' | 'procDirectory'>,
): Promise<CrashWatch> {
  const { clock, log, filesystem } = edges;
  const file = openStateFile(edges, stateFile);
  const warn = warnOfFailure(log, 'cannot watch for crashes');
  const readKernel = async (name: string): Promise<string> =>
    (await readTextOrNull(filesystem, join(edges.procDirectory, name), 1024).catch(warn))?.trim() ?? '';
  const boot = await readKernel(bootFile);
  const marginMs = marginOf(Number(await readKernel('sys/vm/dirty_expire_centisecs')));
  const last = await file.read().catch((error: unknown) => {
    warn(error);
    return lostRecord(marginMs, clock.now());
  });
  let record: CrashRecord = last ?? { boot, seenAt: clock.now(), marginMs, bricks: [] };
  let stored = last ?? null;
  let crashed: CrashRecord | undefined;
  let isAwaiting = false;
  // An earlier agent would not have noticed if they crashed at this boot.
  let bootedAt = last
    ? null
    : clock.now() - Math.floor(1_000 * Number.parseFloat(await readKernel('uptime')));

  async function save(): Promise<void> {
    const current = record;
    await file.write(current);
    stored = current;
  }

  async function keep(): Promise<void> {
    const isOld = record.bricks.length > 0 && Math.abs(record.seenAt - (stored?.seenAt ?? 0)) >= storeEveryMs;
    if (isOld || outlineOf(record) !== outlineOf(stored)) await save();
    if (!isAwaiting) await awaitShutdown(edges);
    isAwaiting = true;
  }

  if (last && boot !== '' && last.boot !== boot) {
    const isOrderly = (await readOrderlyBoot(edges).catch(warn)) === last.boot;
    if (!isOrderly) log.warn({ boot: last.boot }, 'the last boot has ended without an orderly shutdown');
    crashed = isOrderly ? undefined : last;
    record = { ...afterBoot(last, boot, isOrderly, clock.now()), marginMs };
    // The bricks of a lost record are only known at the first look.
    if (!last.isLost) await keep().catch(warn);
  }

  return {
    marginMs,
    of: (brick) => record.bricks.find((noted) => keyOf(noted) === keyOf(brick)),

    async withCrashes(bricks) {
      if (boot === '') return bricks;
      const now = clock.now();
      const newSince = Math.max(0, bootedAt || now - noticedWithinMs);
      if (crashed?.isLost && bricks.length === 0) return bricks;
      record = afterLook(record, { bricks, now, newSince, crashed });
      [bootedAt, crashed] = [null, undefined];
      await keep().catch(warn);
      const byKey = new Map(record.bricks.map((noted) => [keyOf(noted), noted]));
      return bricks.map((brick) => {
        const { crash, restartedAt } = byKey.get(keyOf(brick)) ?? {};
        return { ...brick, ...(crash && { crash }), ...(restartedAt !== undefined && { restartedAt }) };
      });
    },

    change(brick, crash) {
      const bricks = record.bricks.map((noted) => {
        const { crash: _, ...rest } = noted;
        return keyOf(noted) === keyOf(brick) ? { ...rest, ...(crash && { crash }) } : noted;
      });
      record = { ...record, bricks };
      return save();
    },

    amend(bricks, values) {
      const keys = new Set(bricks.map(keyOf));
      const amended = record.bricks.map((noted) =>
        keys.has(keyOf(noted)) ? { ...noted, ...values } : noted,
      );
      record = { ...record, bricks: amended };
      return save();
    },
  };
}

/** Null if the watch has never run. It changes nothing, and also works before or during the start of the watch. */
export async function readMemory(edges: RecordEdges): Promise<Memory | null> {
  // The watch deletes this note after it has stored the new boot.
  const orderlyBoot = await readOrderlyBoot(edges);
  const last = await openStateFile(edges, stateFile).read();
  if (last === null) return null;
  const boot = (await readTextOrNull(edges.filesystem, join(edges.procDirectory, bootFile), 1024))?.trim();
  const { bricks } = boot && boot !== last.boot ? afterBoot(last, boot, orderlyBoot === last.boot, 0) : last;
  return { bricks, marginMs: last.marginMs, hasBooted: bricks.every(({ pid }) => pid === null) };
}

function outlineOf(record: CrashRecord | null): string {
  return JSON.stringify(record, (key, value) => (key === 'seenAt' ? undefined : value));
}
