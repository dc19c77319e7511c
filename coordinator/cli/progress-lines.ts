// The lines of a command that waits, PURE: one for each phase, and a reason that lasts.
import { minuteMs } from '../../shared/lib/time.ts';
import { noteReason, type Reason, reasonLine } from './lasting-reason.ts';

export interface Progress {
  /** What is in progress. */
  readonly phase: string;
  /** How far it is, such as `25%, about 12 m left`. */
  readonly detail?: string | undefined;
  /** What it is waiting for. It may be a finding that passes. */
  readonly reason?: string | undefined;
  /** Whether the phase only fills the gaps between others, so that one line is enough for all of them. */
  readonly isGap?: boolean;
}

export interface Shown {
  readonly phase: string | null;
  readonly hadGap: boolean;
  /** The last detail with a line of its own, and when that or the phase was shown. */
  readonly detail: { readonly text: string | undefined; readonly at: number };
  readonly reason: Reason | null;
}

export const nothingShown: Shown = {
  phase: null,
  hadGap: false,
  detail: { text: undefined, at: 0 },
  reason: null,
};

/** Longer than an agent needs to apply a configuration and to report it. */
export const passingMs = 30_000;
/** A log shows that a rebalance of days is getting on. */
export const remindMs = 10 * minuteMs;

/** The lines that follow `before`. `isLive`: the caller shows the details itself. `isStuck`: the last line is a reason. */
export function tellPhase(
  before: Shown,
  { phase, detail, reason: text, isGap = false }: Progress,
  { now, isLive }: { readonly now: number; readonly isLive: boolean },
): { readonly shown: Shown; readonly lines: readonly string[]; readonly isStuck: boolean } {
  const { reason, isDue } = noteReason(before.reason, text, { now, afterMs: passingMs });
  const isNew = phase !== before.phase && (isDue || !(isGap && before.hadGap));
  const isReminded =
    !isLive && detail !== undefined && detail !== before.detail.text && now - before.detail.at >= remindMs;
  const lines = [
    ...(isNew ? [phase] : isReminded ? [`  ${detail}`] : []),
    ...(isDue && text !== undefined ? [reasonLine(text)] : []),
  ];
  const shown = {
    phase: isNew ? phase : before.phase,
    hadGap: before.hadGap || isGap,
    detail: isNew || isReminded ? { text: isNew ? undefined : detail, at: now } : before.detail,
    reason,
  };
  return { shown, lines, isStuck: isDue };
}
