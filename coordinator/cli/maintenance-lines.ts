// The lines of a running `mortar maintenance`, PURE: one for each phase of each server, and a reason that lasts.
import { minuteMs } from '../../shared/lib/time.ts';
import type { MaintenanceView } from '../api/views/maintenance-view.ts';
import { noteReason, type Reason, reasonLine } from './lasting-reason.ts';
import { printable } from './table.ts';

/** Longer than the minute in which the heals of a started brick are unknown. */
export const lastingMs = 1.5 * minuteMs;
const mostWarnings = 8;

export interface Told {
  readonly last: MaintenanceView | null;
  /** The last line about a phase. */
  readonly phase: string;
  readonly warnings: readonly string[];
  readonly reason: Reason | null;
}

export const nothingTold: Told = { last: null, phase: '', warnings: [], reason: null };

/** The text that follows `before`. `hasRun`: the command for the server has run, so the server may be shutting down. */
export function tellProgress(
  before: Told,
  view: MaintenanceView,
  { now, hasRun }: { readonly now: number; readonly hasRun: boolean },
): { readonly told: Told; readonly text: string } {
  const { last } = before;
  const { server, total, next, reasons } = view;
  const phase = describePhase(view, hasRun) ?? before.phase;
  const [text] = reasons;
  const { reason, isDue } = noteReason(before.reason, text, { now, afterMs: last === null ? 0 : lastingMs });
  // A single server has room for all effects.
  const effects = (total === 1 ? view.effects : (view.warnings ?? view.effects)).slice(0, mostWarnings);
  const warnings =
    last?.server === server && last.phase === 'ready'
      ? []
      : effects.filter((each) => !before.warnings.includes(each));
  const place = total === 1 ? '' : ` (server ${total - next.length} of ${total})`;
  const lines = [
    ...(last?.next[0] === server ? [`MAINTENANCE  ${last.server} is online and healed`] : []),
    ...(phase === before.phase ? [] : [`MAINTENANCE  ${phase}${place}`]),
    ...(isDue && text !== undefined ? [reasonLine(text)] : []),
    ...warnings.map((each) => `  - ${each}`),
  ];
  return {
    told: {
      last: view,
      phase,
      warnings: [...before.warnings, ...warnings],
      reason,
    },
    text: lines.map((line) => `${printable(line)}\n`).join(''),
  };
}

/** Null if there is nothing true to add. */
function describePhase(view: MaintenanceView, hasRun: boolean): string | null {
  const { server, phase, wasOffline = false, isOnline = true } = view;
  switch (phase) {
    case 'waiting':
      return hasRun ? null : `${server} must not go offline yet`;
    case 'ready':
      return hasRun ? null : `${server} can go offline now`;
    case 'offline':
      return `${server} is offline`;
    case 'returning':
      if (!wasOffline) return `the work on ${server} is done; waiting for a restart, or two healthy minutes`;
      return isOnline ? `${server} is online again; waiting for heals and one healthy minute` : null;
  }
}
