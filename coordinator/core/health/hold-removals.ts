// Some remedies remove the configuration of the one server that disagrees with its pool. A server that cannot be read might agree with it.
import { type Finding, findingCatalogue } from '../../../shared/model/findings/finding.ts';
import { hasFailed } from '../../../shared/model/report/section.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import { isKnownToPeer } from '../cluster/unknown-volumes.ts';
import { makeFinding } from './make-finding.ts';

/** Replaces these remedies while the glusterd of an online member cannot be read. */
export function holdRemovals(findings: Finding[], cluster: Cluster): Finding[] {
  if (!findings.some(isByComparison)) return findings;
  const unread = cluster.servers.find((server) => isUnread(server) && isKnownToPeer(cluster, server));
  if (unread === undefined) return findings;
  return findings.map((finding) => {
    const { code, subject, sentence } = finding;
    if (!isByComparison(finding)) return finding;
    const doubt = `${subject} may have left the pool: no readable server lists it as a peer`;
    return makeFinding(code, subject, code === 'peer-outside' ? doubt : sentence, {
      as: 'unread-pool',
      SERVER: unread.name,
    });
  });
}

/** This advice removes nothing, and has a more urgent warning. */
const duringUpgrade = findingCatalogue['volume-diverged'].cases['mixed-pool'];

function isByComparison({ code, remedy }: Finding): boolean {
  return code === 'peer-outside' || (code === 'volume-diverged' && remedy !== duringUpgrade.remedy);
}

/** A volume with half-added bricks is listed as unread, although it was read. */
function isUnread({ isFresh, gluster, state }: ClusterServer): boolean {
  const isPartlyRead =
    gluster?.unread?.some(({ listedBrickCount }) => listedBrickCount === undefined) === true;
  return isFresh && (isPartlyRead || hasFailed(state.report.sections.gluster));
}
