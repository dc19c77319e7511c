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

const mostPerCode = 8;

/** Returns the first few `findings` of each code, in their order. Hundreds of one code must not push the others off a short list. */
export function fewOfEachCode<T extends { readonly code: string }>(findings: readonly T[]): T[] {
  const byCode = Map.groupBy(findings, ({ code }) => code);
  const few = new Set([...byCode.values()].flatMap((same) => same.slice(0, mostPerCode)));
  return findings.filter((finding) => few.has(finding));
}
