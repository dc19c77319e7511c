// Counts the findings about each server and its parts: `gluster1`, `gluster1:/bricks/b1` and `gluster1/gluster2` all belong to gluster1.
import type { ListedFinding } from '../../../shared/model/findings/finding.ts';

export interface Trouble {
  readonly critical: number;
  readonly warning: number;
}

export const noTrouble: Trouble = { critical: 0, warning: 0 };

/** The first name in the subject of a finding, which is a server if the finding is about one. IPv6 addresses contain colons themselves. */
export function serverIn(subject: string): string {
  return subject.split(/:?\//, 1)[0] ?? subject;
}

/** The number of findings for each server. Muted ones do not count, as in the cluster's health. */
export function troubleByServer(findings: readonly ListedFinding[]): ReadonlyMap<string, Trouble> {
  const counts = new Map<string, Trouble>();
  for (const { severity, subject, mutedUntil } of findings) {
    if (severity === 'info' || mutedUntil !== null) continue;
    const server = serverIn(subject);
    const known = counts.get(server) ?? noTrouble;
    counts.set(server, { ...known, [severity]: known[severity] + 1 });
  }
  return counts;
}
