// Repairs of quotas that were set by hand: a higher limit on the bytes or the files of a directory.

import { formatAmount } from '../../../../shared/lib/format-amount.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import { type QuotaUnit, quotaArgument } from '../../../../shared/model/report/directory-quota.ts';
import { directoryQuotasOf, quotaSubject } from '../../cluster/space/directory-quotas.ts';
import { fullPercent } from '../../growth/level.ts';
import type { Repair } from './repair.ts';
import { draftForVolume, proofInVolume } from './volume-parts.ts';

export const raiseDirectoryQuota = raising('bytes', 'sizeBytes');
export const raiseFileQuota = raising('files', 'files');

function raising(unit: QuotaUnit, choice: 'sizeBytes' | 'files'): Repair {
  return {
    summary: 'Raise the quota',
    choices: [choice],
    steps: ['set-directory-quota'],
    passesPlans: true,
    draft: draftForVolume(({ state, volume, finding, choices, on }) => {
      const quota = directoryQuotasOf(volume, state.shares).find(
        (each) => each.unit === unit && quotaSubject(on.volume, each) === finding.subject,
      );
      if (quota?.used == null) return { refusal: `the quota of ${finding.subject} is unknown` };
      const { path, limit, used } = quota;
      if (quotaArgument(path) === null)
        return { refusal: `the name of ${path} cannot be passed to gluster: rename the directory` };
      const rows = [[limit, used].map((amount) => formatAmount(amount, unit))];
      const details = [{ title: `Quota of ${path} in ${on.volume}`, columns: ['Limit', 'Used'], rows }];
      const least = Math.max(limit, Math.ceil((100 * used) / (100 - fullPercent)));
      const wanted = choices[choice];
      if (wanted === undefined || wanted <= least)
        return {
          details,
          refusal: `choose a new limit of more than ${formatAmount(least, unit)}, which leaves ${fullPercent}% free`,
        };
      return {
        details,
        steps: [{ kind: 'set-directory-quota', ...on, path: path as AbsolutePath, unit, limit: wanted }],
      };
    }),
    whyNotEnded: proofInVolume((volume, { steps: [step] }) => {
      if (step?.kind !== 'set-directory-quota') return null;
      const quota = directoryQuotasOf(volume, []).find(
        (each) => each.unit === unit && each.path === step.path,
      );
      return quota?.limit === step.limit && quota.used !== null
        ? null
        : `the bricks do not report the new limit of ${step.path}`;
    }),
  };
}
