// Findings about the root directory of a volume, whose permissions and quota GlusterFS can lose when bricks are added.

import type { Finding } from '../../../shared/model/findings/finding.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import { bricksOf } from '../cluster/cluster.ts';
import { missingAcl, missingQuota } from '../cluster/root-attributes.ts';
import { makeFinding } from './make-finding.ts';

export function rootFindings(volume: ClusterVolume): Finding[] {
  return [...findLocked(volume), ...findMissingAcl(volume), ...findMissingQuota(volume)];
}

function findLocked(whole: ClusterVolume): Finding[] {
  if (!bricksOf(whole).some(({ seen, server, isUp }) => seen?.isRootLocked && isUp && server?.isFresh))
    return [];
  const { name } = whole.volume;
  const sentence = `the root directory of ${name} has mode 000, so only root can use the volume`;
  return [makeFinding('root-locked', name, sentence)];
}

function findMissingAcl(whole: ClusterVolume): Finding[] {
  const missing = missingAcl(whole);
  if (missing === null) return [];
  const details = { SERVER: missing.source.server?.name, SOURCE: missing.source.brick.path };
  return [makeFinding('root-acl-missing', whole.volume.name, missing.sentence, details)];
}

function findMissingQuota(whole: ClusterVolume): Finding[] {
  const missing = missingQuota(whole);
  if (missing === null) return [];
  const details = { NUMBER: missing.source.seen?.quota?.limitBytes?.toString() };
  return [makeFinding('root-quota-missing', whole.volume.name, missing.sentence, details)];
}
