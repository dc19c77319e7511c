// Links findings to their causes. A consequence remains a separate finding that names its cause, so it can still be found by its code.

import { present } from '../../../shared/lib/assert.ts';
import type { Finding, FindingCode, FindingName } from '../../../shared/model/findings/finding.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { findingId } from './follow-findings.ts';
import { suspectsOf } from './suspects.ts';

/** `findings` about `cluster`. Each consequence gets the names of its root causes. */
export function traceCauses(findings: readonly Finding[], cluster: Cluster): Finding[] {
  /** The root causes by code and subject; null until they are traced. */
  const traced = new Map<FindingCode, Map<string, readonly FindingName[] | null>>();
  for (const { code, subject } of findings)
    traced.set(code, (traced.get(code) ?? new Map()).set(subject, null));
  const hasCode = (code: FindingCode): boolean => traced.has(code);
  const isFound = ({ code, subject }: FindingName): boolean => traced.get(code)?.has(subject) === true;

  /** The root causes of this finding; empty if it is one itself. */
  function originsOf({ code, subject }: FindingName): readonly FindingName[] {
    const ofCode = present(traced.get(code), code);
    const known = ofCode.get(subject);
    if (known) return known;
    // Prevents cycles: a finding cannot be its own cause.
    ofCode.set(subject, []);
    const isCause = (suspect: FindingName) =>
      isFound(suspect) && (suspect.code !== code || suspect.subject !== subject);
    const origins: FindingName[] = [];
    for (const suspects of suspectsOf[code]?.(subject, cluster, isFound, hasCode) ?? []) {
      const cause = suspects.find(isCause);
      if (cause === undefined) continue;
      const behind = originsOf(cause);
      origins.push(...(behind.length === 0 ? [{ code: cause.code, subject: cause.subject }] : behind));
    }
    const unique =
      origins.length < 2
        ? origins
        : [...new Map(origins.map((origin) => [findingId(origin), origin])).values()];
    ofCode.set(subject, unique);
    return unique;
  }

  return findings.map((finding) => {
    const causedBy = originsOf(finding);
    return causedBy.length === 0 ? finding : { ...finding, causedBy: [...causedBy] };
  });
}
