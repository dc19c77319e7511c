// What a record keeps of a plan: all that is carried out, and of the slots that were looked at only so many.
import { expect, test } from 'vitest';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import type { AbsolutePath, ServerName } from '../../../../shared/model/names.ts';
import type { Candidate } from '../../../../shared/model/plan/plan.ts';
import { samplePlan } from '../../store/samples.ts';

const { plan } = samplePlan(1, 'proposed');

/** Slots of which each thousandth was chosen. */
function candidates(count: number): Candidate[] {
  return Array.from({ length: count }, (_, index) => ({
    server: `gluster${index}` as ServerName,
    slot: '/bricks/b1' as AbsolutePath,
    verdict: index % 1000 === 999 ? 'chosen' : 'refused',
    reason: 'a sentence',
    ...{ expectedFillPercent: null, freeBytes: null, sizeBytes: null },
  }));
}

test('a plan for a small cluster is kept as it was written', () => {
  const written = { ...plan, candidates: candidates(100) };
  expect(proposePlan(written).plan).toBe(written);
});

test('of thousands of slots the chosen ones are kept, and a hundred others', () => {
  const written = { ...plan, candidates: candidates(24_000) };
  const kept = proposePlan(written).plan;
  expect(kept.candidates.filter(({ verdict }) => verdict === 'chosen')).toHaveLength(24);
  expect(kept.candidates).toHaveLength(124);
  expect({ ...kept, candidates: [] }).toEqual({ ...written, candidates: [] });
});
