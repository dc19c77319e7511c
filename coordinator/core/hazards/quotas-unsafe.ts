// The quota daemon of GlusterFS 11 can serve only one volume. Agents check this too, so the rule is in shared/model/volume/quota-daemon.ts.

import { memoize } from '../../../shared/lib/memoize.ts';
import { servesOneQuota, unsafeQuotasOn } from '../../../shared/model/volume/quota-daemon.ts';
import { hasQuota } from '../../../shared/model/volume/volume.ts';
import { membersAmong, type ReportingMember } from '../cluster/members.ts';
import { listed } from '../cluster/wording.ts';
import type { Hazard, Symptom } from './hazard.ts';

export const quotasUnsafe: Hazard = {
  id: 'quotas-unsafe',
  versions: { name: '11', includes: servesOneQuota },
  appliesTo: ({ volume }) => hasQuota(volume.volume),
  trigger: 'Two volumes of a pool have quotas.',
  harm: 'Their clients can hang.',
  response: 'Reports it, and keeps all shares on one volume.',
  advice: 'Use quotas on one volume.',
  guide: { page: 'recovery.md', heading: 'Quotas on several volumes' },
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
  poolFindings: ({ servers }) => findUnsafeQuotas(membersAmong(servers)),
};

const findUnsafeQuotas = memoize((members: readonly ReportingMember[]): readonly Symptom[] => {
  const names = new Set(members.flatMap(({ gluster }) => unsafeQuotasOn(gluster)));
  const sentence = `${listed([...names].sort())} have quotas, but GlusterFS 11 can only serve those of one volume per pool: their clients can hang`;
  return names.size === 0 ? [] : [{ code: 'quotas-unsafe', subject: 'servers', sentence }];
});
