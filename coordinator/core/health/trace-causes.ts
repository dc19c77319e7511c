// Links findings to their causes. A consequence remains a separate finding that names its cause, so it can still be found by its code.
import type { Finding, FindingName } from '../../../shared/model/finding.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { findingId } from './follow-findings.ts';
import { suspectsOf } from './suspects.ts';

/** `findings` about `cluster`. Each consequence gets the names of its root causes. */
export function traceCauses(findings: readonly Finding[], cluster: Cluster): Finding[] {
  const subjects = new Map(
    [...Map.groupBy(findings, ({ code }) => code)].map(([code, alike]) => [
      code,
      new Set(alike.map(({ subject }) => subject)),
    ]),
  );
  const isFound = ({ code, subject }: FindingName): boolean => subjects.get(code)?.has(subject) === true;
  const traced = new Map<string, readonly FindingName[]>();

  /** The root causes of this finding; empty if it is one itself. */
  function originsOf({ code, subject }: FindingName): readonly FindingName[] {
    const id = findingId({ code, subject });
    const known = traced.get(id);
    if (known !== undefined) return known;
    // Prevents cycles: a finding cannot be its own cause.
    traced.set(id, []);
    const isCause = (suspect: FindingName) =>
      isFound(suspect) && (suspect.code !== code || suspect.subject !== subject);
    const causes = new Set(
      suspectsOf[code]?.(subject, cluster, isFound).map((suspects) => suspects.find(isCause)),
    );
    const origins = [...causes].flatMap((cause) => {
      if (cause === undefined) return [];
      const behind = originsOf(cause);
      return behind.length === 0 ? [{ code: cause.code, subject: cause.subject }] : behind;
    });
    const unique = [...new Map(origins.map((origin) => [findingId(origin), origin])).values()];
    traced.set(id, unique);
    return unique;
  }

  return findings.map((finding) => {
    const causedBy = originsOf(finding);
    return causedBy.length === 0 ? finding : { ...finding, causedBy: [...causedBy] };
  });
}
