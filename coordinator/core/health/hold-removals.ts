// Some remedies remove the configuration of the one server that disagrees with its pool. A server that cannot be read might agree with it.
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { hasFailed } from '../../../shared/model/report/section.ts';
import { type Cluster, type ClusterServer, volumesNamed } from '../cluster/cluster.ts';
import { isKnownToPeer } from '../cluster/unknown-volumes.ts';
import { inMixedPools } from '../pool/mixed-versions.ts';
import { makeFinding } from './make-finding.ts';

/** Replaces these remedies while the glusterd of an online member cannot be read. */
export function holdRemovals(findings: Finding[], cluster: Cluster): Finding[] {
  if (!findings.some((finding) => isByComparison(finding, cluster))) return findings;
  const unread = cluster.servers.find((server) => isUnread(server) && isKnownToPeer(cluster, server));
  if (unread === undefined) return findings;
  return findings.map((finding) => {
    const { code, subject, sentence } = finding;
    if (!isByComparison(finding, cluster)) return finding;
    const doubt = `${subject} may have left the pool: no readable server lists it as a peer`;
    return makeFinding(code, subject, code === 'peer-outside' ? doubt : sentence, {
      as: 'unread-pool',
      SERVER: unread.name,
    });
  });
}

/** The advice for a pool with mixed versions removes nothing, and has a more urgent warning. */
function isByComparison({ code, subject }: Finding, cluster: Cluster): boolean {
  if (code !== 'volume-diverged') return code === 'peer-outside';
  const mixed = inMixedPools(cluster.servers);
  return !volumesNamed(cluster, subject).some(({ knownBy }) => knownBy.some((name) => mixed.has(name)));
}

/** A volume with half-added bricks is listed as unread, although it was read. */
function isUnread({ isFresh, gluster, state }: ClusterServer): boolean {
  const isPartlyRead =
    gluster?.unread?.some(({ listedBrickCount }) => listedBrickCount === undefined) === true;
  return isFresh && (isPartlyRead || hasFailed(state.report.sections.gluster));
}
