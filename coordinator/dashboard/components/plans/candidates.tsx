// All slots considered, and why each was chosen or not.
import type { Candidate } from '../../../../shared/model/plan/plan.ts';
import { candidateFields, countCandidates, verdicts } from '../../../columns/plans.ts';
import { Badge } from '../elements/badge.tsx';
import { Table } from '../elements/table.tsx';

const tones = { chosen: 'good', possible: 'quiet', refused: 'critical' } as const;
/** A longer list would not be read. */
const shownAtOnce = 8;

export function Candidates({ candidates }: { candidates: readonly Candidate[] }) {
  if (candidates.length === 0) return null;
  const sorted = verdicts.flatMap((verdict) =>
    candidates.filter((candidate) => candidate.verdict === verdict),
  );
  return (
    <div class="candidates">
      <p class="fine">{countCandidates(candidates)}</p>
      <Table
        caption="Slots considered"
        items={sorted}
        atOnce={shownAtOnce}
        fields={candidateFields}
        looks={{
          reason: false,
          verdict: {
            cell: ({ verdict, reason }) => (
              <>
                <Badge tone={tones[verdict]}>{verdict}</Badge> <small class="why">{reason}</small>
              </>
            ),
          },
        }}
        onPhone={['slot', 'verdict']}
      />
    </div>
  );
}
