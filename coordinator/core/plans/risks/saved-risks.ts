// What is lost if saved copies are deleted, or replace something else.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { atTime } from '../../../../shared/lib/time.ts';
import { type Risk, riskOf } from '../../../../shared/model/plan/risk.ts';
import type { Stake } from '../../../../shared/model/plan/stake.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { describeCopy, keyOf, savedCopies } from '../../cluster/saved-copies.ts';
import type { StakeContext } from './step-harm.ts';

/** Nothing says whether the volume has the same content, so each copy counts as the only one. */
export function savedStakes({ server, parts }: StepOf<'delete-saved'>, { cluster }: StakeContext): Stake[] {
  const keys = new Set(parts.map((part) => keyOf({ ...part, server })));
  return savedCopies(cluster).flatMap((copy) => {
    const own = copy.parts.filter((part) => keys.has(keyOf(part)));
    const sentence = `${describeCopy(copy)} (${formatBytes(copy.sizeBytes)}, saved at ${atTime(copy.savedAt)} as ${copy.id}) may exist nowhere else, and is lost for good`;
    // The parts keep their names while the others are deleted.
    return own.map((part) => ({
      subject: keyOf(part),
      survivors: [],
      writers: [],
      losses: [
        { code: 'saved-copy-deleted', sentence, name: keyOf(part), files: null, bytes: null } as const,
      ],
    }));
  });
}

export function overwriteStakes({ volume, destination, contentOf }: StepOf<'restore-saved'>): Stake[] {
  if (contentOf !== destination) return [];
  const name = `/${destination} of ${volume}`;
  const sentence = `the present owner, mode, ACLs and attributes of ${name} are overwritten, and remain only as a saved copy`;
  const losses = [{ code: 'file-replaced', sentence, name, files: 1, bytes: 0 } as const];
  return [{ subject: name, survivors: [], writers: [], losses }];
}

export function replacingRisks(steps: readonly StepOf<'restore-saved'>[]): Risk[] {
  return steps.flatMap(({ destination, contentOf, isReplacing, copy }) =>
    riskOf(
      'file-replaced',
      isReplacing && contentOf !== destination
        ? `if /${destination} exists, it gets the ending .replaced-${copy}; programs that have it open, and its other hard links, keep using that one`
        : null,
    ),
  );
}
