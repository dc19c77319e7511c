// Tracks since when each finding exists. A finding that disappears and soon returns counts as the same one, so it is remembered for a
// while. The functions have no state: the known findings are passed in and returned.
import { formatDuration } from '../../../shared/lib/duration.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { FindingKind } from '../../../shared/model/findings/catalogue/finding-kind.ts';
import { type Finding, type FindingCode, findingCatalogue } from '../../../shared/model/findings/finding.ts';

export interface KnownFinding {
  readonly code: FindingCode;
  readonly subject: string;
  /** When it was first seen, in ms since 1970. */
  readonly since: number;
  /** Since when it no longer exists; null while it does. */
  readonly goneAt: number | null;
  /** The start of the present outage, if an earlier one counts in `since`. It is not stored. */
  readonly backAt?: number;
}

/** By `findingId`. */
export type KnownFindings = ReadonlyMap<string, KnownFinding>;

/** A finding that returns within this time was not resolved: a restart of a server takes a few minutes. */
export const returnMs = 10 * minuteMs;

/** Findings with a longer grace period have lasting causes, which single reports can miss. They keep their start after a gap. */
const longestBriefMs = minuteMs;

/** The age that a finding in a short grace period loses per ms of a gap. It still lasts if it exists for a tenth of the time. */
const fadingRate = 0.1;

/** A shorter gap is no return of a server or brick, but a change of the evidence. */
const shortestReturnMs = 5_000;

/** Outages without a grace period. Other such findings, such as a failed disk, also have gaps while their server is offline. */
const outages: readonly FindingCode[] = ['server-dead', 'server-off-bus', 'network-split'];

export function findingId({ code, subject }: Pick<Finding, 'code' | 'subject'>): string {
  return `${code} ${subject}`;
}

/**
 * The known findings after `findings` were found at `now` (ms since 1970); `known` itself if nothing has changed. What was missing at the
 * first look of this coordinator, at `firstAt`, only lacked evidence.
 */
export function followFindings(
  known: KnownFindings,
  findings: readonly Finding[],
  now: number,
  firstAt?: number,
): KnownFindings {
  const next = new Map<string, KnownFinding>();
  for (const { code, subject } of findings) {
    const id = findingId({ code, subject });
    const before = known.get(id);
    // After the clock was set back, a start in the future would keep any finding in its grace period.
    if (before === undefined || isForgotten(before, now) || before.since > now) {
      next.set(id, { code, subject, since: now, goneAt: null });
    } else if (before.goneAt === null) next.set(id, before);
    else {
      const isOutage = outages.includes(code) || (briefMsOf(code) > 0 && hasLasted(code, longestBriefMs));
      const isBack = isOutage && before.goneAt !== firstAt && now - before.goneAt >= shortestReturnMs;
      next.set(id, { ...afterGap(before, before.goneAt, now), ...(isBack && { backAt: now }) });
    }
  }
  for (const [id, before] of known) {
    if (next.has(id) || isForgotten(before, now)) continue;
    next.set(id, before.goneAt === null ? { ...before, goneAt: now } : before);
  }
  const isSame = next.size === known.size && [...next].every(([id, one]) => known.get(id) === one);
  return isSame ? known : next;
}

/** Two normal operations within minutes are not one lasting problem, so the time between them does not count. */
function afterGap(before: KnownFinding, goneAt: number, now: number): KnownFinding {
  const { code, since } = before;
  const ageMs = goneAt - since;
  if (!hasLasted(code, longestBriefMs)) return { ...before, goneAt: null };
  if (hasLasted(code, ageMs)) {
    // Its first start would give it an age during most of which it did not exist. It needs no second grace period.
    const isNew = now - goneAt > Math.max(ageMs, longestBriefMs);
    return { ...before, since: isNew ? now - briefMsOf(code) : since, goneAt: null };
  }
  // Findings with `quietMs` are real outages, so they add up.
  const fadedMs = 'quietMs' in findingCatalogue[code] ? 0 : Math.round(fadingRate * Math.abs(now - goneAt));
  return { ...before, since: now - Math.max(0, ageMs - fadedMs), goneAt: null };
}

function isForgotten({ goneAt }: KnownFinding, now: number): boolean {
  return goneAt !== null && now - goneAt >= returnMs;
}

/** Whether a finding that is `ageMs` old has lasted longer than normal short interruptions, such as a restart of glusterd. */
export function hasLasted(code: FindingCode, ageMs: number): boolean {
  return ageMs >= briefMsOf(code);
}

function briefMsOf(code: FindingCode): number {
  // The journal can have a code of an earlier release.
  const { graceMs, quietMs }: Partial<FindingKind> = findingCatalogue[code] ?? {};
  return graceMs ?? quietMs ?? 0;
}

/** The finding with its severity after `ageMs`: `info` during its grace period. */
export function damp<T extends Finding>(finding: T, ageMs: number): T {
  const { graceMs = 0 }: FindingKind = findingCatalogue[finding.code];
  return ageMs >= graceMs ? finding : { ...finding, severity: 'info' };
}

/** Advises against the remedy of a finding that may end within seconds: some remedies restart glusterd. `finding` is damped already. */
export function withAdviceToWait<T extends Finding>(finding: T, ageMs: number): T {
  const { graceMs = 0 }: FindingKind = findingCatalogue[finding.code];
  if (finding.severity !== 'info' || Math.abs(ageMs) >= graceMs || graceMs > longestBriefMs) return finding;
  const advice = `Wait before you act: normal operations can cause this for ${formatDuration(graceMs)}.`;
  return { ...finding, remedy: `${advice} ${finding.remedy}` };
}
