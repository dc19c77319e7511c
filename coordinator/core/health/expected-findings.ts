// Marks the findings that the maintenance of a server explains. They are listed but do not count as problems. Loss of access to files is
// expected only where the operator has accepted it, because the check before the outage has excluded the rest.

import { minuteMs } from '../../../shared/lib/time.ts';
import type { Finding, FindingCode } from '../../../shared/model/findings/finding.ts';
import type { Maintenance } from '../../../shared/model/maintenance.ts';
import { brickSpec, type Cluster, subvolumesOn } from '../cluster/cluster.ts';
import { subvolumeSubject } from '../cluster/wording.ts';
import { findingId } from './follow-findings.ts';
import { isRestartEffect } from './restart-effects.ts';
import { serverIn } from './trouble-by-server.ts';

/** About the volumes with a brick on it. */
const ofVolume: readonly FindingCode[] = ['heals-waiting', 'heal-daemon-down'];

/** While servers are updated one after the other. */
const ofUpdates: readonly FindingCode[] = ['versions-differ', 'gluster-versions-differ'];

const neverExpected: readonly FindingCode[] = ['subvolume-down', 'mount-not-answering', 'network-split'];

/** A disk or a service that is still missing this long after the return of its server will not come. */
export const startingMs = 5 * minuteMs;

export function markExpected(
  findings: readonly Finding[],
  maintenance: Maintenance | undefined,
  cluster: Cluster,
): readonly Finding[] {
  if (maintenance === undefined) return findings;
  const { server, endsAt, backAt = cluster.now, allowOutage = [] } = maintenance;
  const mayRestart = cluster.now - backAt < startingMs;
  const affected = cluster.volumes.filter((volume) => subvolumesOn(volume, server).length > 0);
  const own = affected
    .flatMap((volume) => subvolumesOn(volume, server).flatMap(({ bricks }) => bricks))
    .filter((member) => mayRestart && member.server?.name === server);
  const subjects = new Set([
    ...own.map(({ brick }) => findingId({ code: 'brick-down', subject: brickSpec(brick) })),
    ...affected.flatMap(({ volume }) => ofVolume.map((code) => findingId({ code, subject: volume.name }))),
    findingId({ code: 'server-dead', subject: server }),
  ]);
  const accepted = affected
    .filter(({ volume }) => allowOutage.includes(volume.name))
    .flatMap((whole) =>
      subvolumesOn(whole, server)
        .filter(({ bricks }) => bricks.every((member) => member.isUp || member.server?.name === server))
        .map(({ index }) => subvolumeSubject(whole.volume, index)),
    );
  const isExplained = (finding: Pick<Finding, 'code' | 'subject'>): boolean =>
    subjects.has(findingId(finding)) ||
    (mayRestart && isRestartEffect(finding.code) && serverIn(finding.subject) === server) ||
    ofUpdates.includes(finding.code);
  return findings.map((finding) => {
    const { code, causedBy = [] } = finding;
    // Bricks of other servers that lose their server quorum are not expected.
    const follows = code !== 'brick-down' && causedBy.length > 0 && causedBy.every(isExplained);
    const isAccepted = code === 'subvolume-down' && accepted.includes(finding.subject);
    const isExpected = isAccepted || (!neverExpected.includes(code) && (isExplained(finding) || follows));
    return isExpected ? { ...finding, expected: { server, until: endsAt } } : finding;
  });
}
