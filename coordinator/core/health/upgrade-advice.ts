// Replaces remedies that remove the configuration of a volume, while its pool runs both GlusterFS 10 and 11. It would not come back.
import { type Finding, findingCatalogue } from '../../../shared/model/finding.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { membersAmong } from '../cluster/members.ts';
import { inMixedPools, upgradeAdvice } from '../membership/mixed-versions.ts';

const advice = {
  cause:
    'The pool runs both GlusterFS 10 and 11. Version 11 stores volumes differently, and cannot copy their configuration from version 10.',
  remedy: `Do not change a volume until the servers agree. Do not restart glusterd, remove its files or upgrade another server yet: bricks could stay offline. First ${upgradeAdvice}.`,
};

export function withUpgradeAdvice(findings: Finding[], { servers }: Cluster): Finding[] {
  if (!findings.some(reliesOnCopy)) return findings;
  const names = new Set<string>(
    inMixedPools(membersAmong(servers)).flatMap(({ name, gluster }) => [
      name,
      ...gluster.volumes.map((volume) => volume.name),
    ]),
  );
  return findings.map((each) =>
    reliesOnCopy(each) && names.has(each.subject) ? { ...each, ...advice } : each,
  );
}

function reliesOnCopy({ code, cause }: Finding): boolean {
  const isRejected = cause === findingCatalogue['peer-disconnected'].cases.rejected.cause;
  return isRejected || code === 'volume-diverged' || code === 'volume-unreadable';
}
