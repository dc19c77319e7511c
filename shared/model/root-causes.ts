// Shortens lists of findings for users: consequences are shown with their cause. This is not in finding.ts, so the dashboard does not load
// the whole catalogue.
import type { ListedFinding } from './finding.ts';

/** Returns `findings` without those that are listed as consequences of another one. */
export function causesAmong<T extends ListedFinding>(findings: readonly T[]): T[] {
  const named = new Set(findings.map(({ code, subject }) => `${code} ${subject}`));
  return findings.filter(
    ({ causedBy = [] }) => !causedBy.some(({ code, subject }) => named.has(`${code} ${subject}`)),
  );
}

/** Returns the first finding of each code, then the second, and so on. Hundreds of one code must not push the others off a short list. */
export function evenlyByCode<T extends { readonly code: string }>(findings: readonly T[]): T[] {
  return [...Map.groupBy(findings, ({ code }) => code).values()]
    .flatMap((group) => group.map((finding, turn) => ({ finding, turn })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ finding }) => finding);
}
