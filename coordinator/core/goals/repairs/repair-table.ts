// The repair of each code. A finding can be repaired if its case in the catalogue has the action `repair`.
import type { Finding, FindingCode } from '../../../../shared/model/findings/finding.ts';
import { addThirdBricks } from './add-third-bricks.ts';
import { healCorrupt, healTampered, settleHalfMoved } from './file-repairs.ts';
import { recountBricks, startGlusterd } from './glusterd-repairs.ts';
import { weighLayout } from './option-repairs.ts';
import { rejoinPool } from './rejoin-pool.ts';
import type { Repair } from './repair.ts';
import { resolveSplitBrain } from './split-brain-repair.ts';
import { clearStuckHeals } from './stuck-heal-repair.ts';
import { extendPool } from './thin-pool-repair.ts';

export const repairTable: { readonly [Code in FindingCode]?: Repair } = {
  'brick-tampered': healTampered,
  'files-corrupt': healCorrupt,
  'files-half-moved': settleHalfMoved,
  'split-brain': resolveSplitBrain,
  'heals-stuck': clearStuckHeals,
  'layout-unweighted': weighLayout,
  'thin-pool-low': extendPool,
  'thin-pool-full': extendPool,
  'thin-metadata-low': extendPool,
  'thin-metadata-full': extendPool,
  'thin-pool-stopped': extendPool,
  'glusterd-down': startGlusterd,
  'peer-disconnected': rejoinPool,
  'volume-diverged': rejoinPool,
  'df-too-small': recountBricks,
  'two-copies': addThirdBricks,
};

/** The repair of `finding`; undefined if an operator has to follow its remedy. */
export function repairOf({ code, actions }: Finding): Repair | undefined {
  return actions?.some(({ kind }) => kind === 'repair') ? repairTable[code] : undefined;
}
