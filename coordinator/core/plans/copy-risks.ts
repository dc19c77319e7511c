// The risk of choosing among the copies of a file.
import { type Risk, riskOf } from '../../../shared/model/plan/risk.ts';
import type { Step } from '../../../shared/model/plan/step.ts';

const sentence =
  'changes that only the discarded copies have disappear from the volume, for a directory with all its files; they remain in the saved copies';

export function copyRisks(steps: readonly Step[]): Risk[] {
  const isChoosing = steps.some(
    (step) => step.kind === 'discard-copies' && step.copies.some(({ loses }) => loses.kind !== 'remains'),
  );
  return riskOf('copies-discarded', isChoosing ? sentence : null);
}
