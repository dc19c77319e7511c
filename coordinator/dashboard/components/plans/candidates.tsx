// All slots considered, and why each was chosen or not.
import { counted } from '../../../../shared/lib/counted.ts';
import type { Candidate } from '../../../../shared/model/plan/plan.ts';
import { candidateFields } from '../../../columns/plans.ts';
import { Badge, type Tone } from '../elements/badge.tsx';
import { Table } from '../elements/table.tsx';

const order = ['chosen', 'possible', 'refused'] as const;
const tones: Readonly<Record<Candidate['verdict'], Tone>> = {
  chosen: 'good',
  possible: 'quiet',
  refused: 'critical',
};
/** A longer list would not be read. */
const shownAtOnce = 8;

export function Candidates({ candidates }: { candidates: readonly Candidate[] }) {
  if (candidates.length === 0) return null;
  const sorted = order.flatMap((verdict) => candidates.filter((candidate) => candidate.verdict === verdict));
  const counts = order.map(
    (verdict) => `${sorted.filter((each) => each.verdict === verdict).length} ${verdict}`,
  );
  return (
    <div class="candidates">
      <p class="fine">
        {counted(candidates.length, 'slot')} considered: {counts.join(', ')}
      </p>
      <Table<Candidate>
        caption="Slots considered"
        items={sorted}
        atOnce={shownAtOnce}
        keyOf={({ server, slot }) => `${server}:${slot}`}
        fields={candidateFields}
        looks={{ verdict: { cell: ({ verdict }) => <Badge tone={tones[verdict]}>{verdict}</Badge> } }}
        onPhone={['slot', 'verdict', 'reason']}
      />
    </div>
  );
}
