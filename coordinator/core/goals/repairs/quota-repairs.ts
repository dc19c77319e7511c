// Repairs of the quota on the root of a volume: a higher limit, or the same one again for subvolumes that lack it.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { bricksOf } from '../../cluster/cluster.ts';
import { listBricks, listed } from '../../cluster/wording.ts';
import { fullPercent } from '../../growth/level.ts';
import type { Repair } from './repair.ts';
import { draftForVolume, proofInVolume } from './volume-parts.ts';

const limiting = {
  choices: ['sizeBytes'],
  steps: ['set-quota'],
  passesPlans: true,
  whyNotEnded: proofInVolume((volume, { steps: [step] }) => {
    const without = bricksOf(volume).filter(
      ({ brick, seen }) =>
        !brick.isArbiter && step?.kind === 'set-quota' && seen?.quota?.limitBytes !== step.limitBytes,
    );
    return without.length === 0 ? null : `the limit is not reported by ${listBricks(without)}`;
  }),
} as const;

export const raiseQuota: Repair = {
  ...limiting,
  summary: 'Raise the quota',
  draft: draftForVolume(({ volume: { quota, space }, policy, finding, choices: { sizeBytes }, on }) => {
    if (quota.kind !== 'set') return { refusal: `the quota of ${on.volume} is unknown` };
    const { limitBytes, usedBytes } = quota;
    const freePercent = finding.code === 'quota-full' ? fullPercent : policy.level.freePercent;
    const leastBytes = Math.max(limitBytes, Math.ceil((100 * usedBytes) / Math.max(1, 100 - freePercent)));
    const figures = [limitBytes, usedBytes, space?.freeBytes].map((bytes) =>
      bytes === undefined ? '-' : formatBytes(bytes),
    );
    const details = [
      { title: `Quota of ${on.volume}`, columns: ['Limit', 'Used', 'Free on bricks'], rows: [figures] },
    ];
    if (sizeBytes === undefined || sizeBytes <= leastBytes)
      return {
        details,
        refusal: `choose a new limit of more than ${formatBytes(leastBytes)}, which leaves ${freePercent}% free`,
      };
    return { details, steps: [{ kind: 'set-quota', ...on, limitBytes: sizeBytes }] };
  }),
};

export const copyQuota: Repair = {
  ...limiting,
  summary: 'Set the quota on all subvolumes',
  draft: draftForVolume(({ volume, choices: { sizeBytes }, on }) => {
    const limits = [...new Set(bricksOf(volume).flatMap(({ seen }) => seen?.quota?.limitBytes ?? []))];
    const [limitBytes, other] = sizeBytes === undefined ? limits : [sizeBytes];
    if (limitBytes === undefined) return { refusal: `the quota of ${on.volume} is unknown` };
    if (other !== undefined) {
      const sizes = listed(limits.map((bytes) => formatBytes(bytes)));
      return { refusal: `the bricks have the limits ${sizes}, so choose one` };
    }
    const reasons = ['a limit on the number of files (limit-objects) is not copied'];
    return { steps: [{ kind: 'set-quota', ...on, limitBytes }], reasons };
  }),
};
