// Tracks since when each finding exists. A finding that disappears and soon returns counts as the same one, so it is remembered for a
// while. The functions have no state: the known findings are passed in and returned.
import { minuteMs } from '../../../shared/lib/time.ts';
import { type Finding, type FindingCode, findingCatalogue } from '../../../shared/model/finding.ts';
import type { FindingKind } from '../../../shared/model/finding-catalogue/finding-kind.ts';

export interface KnownFinding {
  readonly code: FindingCode;
  readonly subject: string;
  /** When it was first seen, in ms since 1970. */
  readonly since: number;
  /** Since when it no longer exists; null while it does. */
  readonly goneAt: number | null;
}

/** By `findingId`. */
export type KnownFindings = ReadonlyMap<string, KnownFinding>;

/** A finding that returns within this time was not resolved: a restart of a server takes a few minutes. */
export const returnMs = 10 * minuteMs;

export function findingId({ code, subject }: Pick<Finding, 'code' | 'subject'>): string {
  return `${code} ${subject}`;
}

/** The known findings after `findings` were found at `now` (ms since 1970); `known` itself if nothing has changed. */
export function followFindings(
  known: KnownFindings,
  findings: readonly Finding[],
  now: number,
): KnownFindings {
  const next = new Map<string, KnownFinding>();
  for (const { code, subject } of findings) {
    const id = findingId({ code, subject });
    const before = known.get(id);
    if (before === undefined || isForgotten(before, now)) {
      next.set(id, { code, subject, since: now, goneAt: null });
    } else next.set(id, before.goneAt === null ? before : { ...before, goneAt: null });
  }
  for (const [id, before] of known) {
    if (next.has(id) || isForgotten(before, now)) continue;
    next.set(id, before.goneAt === null ? { ...before, goneAt: now } : before);
  }
  const isSame = next.size === known.size && [...next].every(([id, one]) => known.get(id) === one);
  return isSame ? known : next;
}

function isForgotten({ goneAt }: KnownFinding, now: number): boolean {
  return goneAt !== null && now - goneAt >= returnMs;
}

/** Whether a finding that is `ageMs` old has lasted longer than normal short interruptions, such as a restart of glusterd. */
export function hasLasted(code: FindingCode, ageMs: number): boolean {
  const { graceMs = 0 }: FindingKind = findingCatalogue[code];
  return ageMs >= graceMs;
}

/** The finding with its severity after `ageMs`: `info` until it has lasted. */
export function damp<T extends Finding>(finding: T, ageMs: number): T {
  return hasLasted(finding.code, ageMs) ? finding : { ...finding, severity: 'info' };
}
