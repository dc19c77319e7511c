// What a server remembers of its bricks in order to notice their crashes. PURE. Times are ms since 1970.
import { type Static, Type } from 'typebox';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { type Brick, mostBricks } from '../../../../shared/model/report/brick.ts';
import { BrickCrash } from '../../../../shared/model/report/crash.ts';
import { Nullable } from '../../../../shared/model/schema.ts';

const Noted = Type.Object({
  volumeId: Type.String(),
  path: Type.String(),
  pid: Nullable(Type.Integer()),
  /** The last look at which its filesystem worked. */
  seenAt: Type.Integer(),
  hasPendingHeals: Type.Boolean(),
  hasFailed: Type.Boolean(),
  /** Set until its first process is seen. */
  isNew: Type.Optional(Type.Boolean()),
  restartedAt: Type.Integer(),
  crash: Type.Optional(BrickCrash),
  /** The last one that its stamp has got, and the `restartedAt` of the last start whose stamp was checked. */
  generation: Type.Optional(Type.Integer()),
  checkedAt: Type.Optional(Type.Integer()),
});
export type Noted = Static<typeof Noted>;

export const CrashRecord = Type.Object({
  boot: Type.String(),
  seenAt: Type.Integer(),
  /** How long the kernel may keep a change in memory. */
  marginMs: Type.Integer(),
  bricks: Type.Array(Noted),
  /** Set if it stands for a record that could not be read. */
  isLost: Type.Optional(Type.Boolean()),
});
export type CrashRecord = Static<typeof CrashRecord>;

export interface Look {
  readonly bricks: readonly Brick[];
  readonly now: number;
  /** The start of the bricks that the record lacks. */
  readonly newSince: number;
  /** The record of a boot that has crashed, at the first look after it. It lacks the bricks that were created in its last seconds. */
  readonly crashed?: CrashRecord | undefined;
}

/** Linux writes a change after `dirty_expire_centisecs`, but an overloaded server was seen to take ten minutes. */
export function marginOf(expireCentiseconds: number): number {
  return Math.max(15 * minuteMs, 30 * expireCentiseconds || 0);
}

/** An unreadable record may have had open crashes of any age. So all bricks have crashed, and may have had the only copy of a change. */
export function lostRecord(marginMs: number, now: number): CrashRecord {
  return { boot: `lost.${now}`, seenAt: 0, marginMs, bricks: [], isLost: true };
}

export function afterBoot(record: CrashRecord, boot: string, wasOrderly: boolean, now: number): CrashRecord {
  const bricks = record.bricks.map((noted) => ({
    ...noted,
    pid: null,
    restartedAt: now,
    ...(!wasOrderly && { crash: crashOf(noted, record.boot, record) }),
  }));
  return { boot, seenAt: record.seenAt, marginMs: record.marginMs, bricks };
}

export function afterLook(record: CrashRecord, look: Look): CrashRecord {
  const known = new Map(record.bricks.map((noted) => [keyOf(noted), noted]));
  const listed = look.bricks.map((brick) => follow(known.get(keyOf(brick)), brick, record, look));
  for (const noted of listed) known.delete(keyOf(noted));
  // A look leaves out the bricks of a volume that it cannot read.
  const unlisted = [...known.values()].filter(({ crash }) => crash !== undefined);
  return { ...record, seenAt: look.now, bricks: [...listed, ...unlisted].slice(0, 2 * mostBricks) };
}

/** From when on a crash may have lost changes; null without one. A failed filesystem only gets its crash when it works again. */
export function lostSince(noted: Noted | undefined, marginMs: number): number | null {
  return noted?.crash?.since ?? (noted?.hasFailed ? Math.max(0, noted.seenAt - marginMs) : null);
}

export function keyOf({ volumeId, path }: { readonly volumeId: string; readonly path: string }): string {
  return `${volumeId} ${path}`;
}

function follow(known: Noted | undefined, brick: Brick, record: CrashRecord, look: Look): Noted {
  const { now } = look;
  const before = known ?? firstNote(brick, look);
  // Such a filesystem has dropped what it had not written yet.
  if (brick.lostDisk?.state === 'failed' || brick.lostDisk?.state === 'shut-down')
    return {
      ...before,
      pid: null,
      restartedAt: before.pid === null ? before.restartedAt : now,
      hasFailed: true,
    };
  const pid = brick.isUp === null ? before.pid : brick.pid;
  const isSame = pid === before.pid || before.isNew === true;
  const { isNew, ...old } = before;
  const noted = { ...(pid === null ? before : old), pid, restartedAt: isSame ? before.restartedAt : now };
  if (brick.hasVolumeId !== true || brick.lostDisk !== undefined) return noted;
  return {
    ...noted,
    seenAt: now,
    hasPendingHeals: brick.pendingHeals === null ? before.hasPendingHeals : brick.pendingHeals > 0,
    hasFailed: false,
    ...(before.hasFailed && { crash: crashOf(before, `${record.boot}.${before.seenAt}`, record) }),
  };
}

function firstNote({ volumeId, path }: Brick, { now, newSince, crashed }: Look): Noted {
  const seenAt = crashed?.seenAt ?? now;
  const hasPendingHeals = crashed?.isLost === true;
  const noted = { volumeId, path, pid: null, seenAt, hasPendingHeals, hasFailed: false, isNew: true };
  return {
    ...noted,
    restartedAt: newSince,
    ...(crashed && { crash: crashOf(noted, crashed.boot, crashed) }),
  };
}

function crashOf(
  { crash, seenAt, hasPendingHeals }: Pick<Noted, 'crash' | 'seenAt' | 'hasPendingHeals'>,
  id: string,
  { marginMs }: CrashRecord,
): BrickCrash {
  const at = Math.min(seenAt, crash?.at ?? seenAt);
  return {
    id,
    ...(crash?.cause && { cause: crash.cause }),
    at,
    since: Math.max(0, Math.min(at - marginMs, crash?.since ?? at)),
    hadPendingHeals: hasPendingHeals || crash?.hadPendingHeals === true,
  };
}
